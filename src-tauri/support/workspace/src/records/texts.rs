//! Keeps the texts behind the tokens of sealed places and free text, and opens records and states with them
//! (`docs/protocol.md`, section 27).

use super::subjects::parse_payload;
use super::transport_numbers;
use crate::open_ledger::Workspace;
use base::error::Result;
use ledger::{Hash, Opening, Record, Subject};
use node::{ErasedTexts, LocalStore, PrivateValue, REMAINDER_SALT};
use parking_lot::Mutex;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::Arc;
use systems::sealed_texts::{self, SealedText, TEXTS_FIELD};
use systems::{Entry, Payload, State};

/// Local store namespace of the texts, by token.
const TEXTS_NAMESPACE: &str = "sealed-texts";
/// Local store namespace of the first token of each text, by the text's hash.
const TOKENS_NAMESPACE: &str = "sealed-text-tokens";
/// Above the texts of the largest import. Those that are dropped are still in the fields of their drafts.
const MAX_UNSTORED: usize = 500_000;
/// More new texts than daily work signs at once.
const MIN_QUEUED_TEXTS: usize = 100;
/// Texts that are read from the local store at a time.
const PAGE_SIZE: u32 = 5_000;

/// Texts that are not stored: those of drafts, which may never be signed, and those just read from a record's field.
#[derive(Default)]
struct Unstored {
    by_token: HashMap<String, SealedText>,
    tokens: HashMap<String, String>,
}

/// Lets a text be found until it is stored or the ledger is closed.
pub(super) fn remember(workspace: &Workspace, sealed: SealedText) {
    let unstored = workspace.extension::<Mutex<Unstored>>();
    let mut unstored = unstored.lock();
    if unstored.by_token.len() >= MAX_UNSTORED {
        *unstored = Unstored::default();
    }
    let token = sealed.token();
    unstored.tokens.entry(sealed.text.clone()).or_insert(token.clone());
    unstored.by_token.insert(token, sealed);
}

/// The text behind a token, if it was opened to us.
pub fn find(workspace: &Workspace, token: &str) -> Result<Option<SealedText>> {
    // A token has only one text. Memory comes first, since an import's threads would queue for the local store.
    let unstored = workspace.extension::<Mutex<Unstored>>();
    let remembered = unstored.lock().by_token.get(token).cloned();
    match remembered {
        Some(sealed) => {
            ErasedTexts::note_as_input();
            Ok(Some(sealed))
        }
        None => Ok(workspace.local_store.get_as(TEXTS_NAMESPACE, token)?),
    }
}

/// The token that a text already has.
pub(super) fn token_of(workspace: &Workspace, text: &str) -> Result<Option<String>> {
    let stored = workspace.local_store.get_as(TOKENS_NAMESPACE, &text_key(text))?;
    let unstored = workspace.extension::<Mutex<Unstored>>();
    Ok(stored.or_else(|| unstored.lock().tokens.get(text).cloned()))
}

fn text_key(text: &str) -> String {
    Hash::of(text.as_bytes()).to_string()
}

/// The texts that these openings list, by token.
pub fn listed_in<'a>(openings: impl IntoIterator<Item = &'a Opening>) -> BTreeMap<String, SealedText> {
    let lists = openings.into_iter().filter(|opening| opening.name == TEXTS_FIELD);
    let lists = lists.filter_map(|opening| base::json::from_value(PrivateValue::from_opening(opening)?.value).ok());
    let texts = lists.flat_map(|list: Vec<SealedText>| list);
    texts.map(|sealed| (sealed.token(), sealed)).collect()
}

/// Stores the texts that these openings list, unless they were erased, and shows them in the rows.
pub fn store<'a>(workspace: &Workspace, openings: impl IntoIterator<Item = &'a Opening>) -> Result<()> {
    show_in_rows(workspace, &store_new(workspace, openings)?)
}

/// Like [`store`], for records of ours that are submitted next. A firm on its own has no rows of them before their
/// block is indexed, so a large import need not wait until the indexer is done with its earlier blocks.
pub(super) fn store_own(workspace: &Workspace, openings: &[Opening]) -> Result<()> {
    let texts = store_new(workspace, openings)?;
    if texts.len() < MIN_QUEUED_TEXTS || workspace.is_alliance() {
        return show_in_rows(workspace, &texts);
    }
    workspace.node.queue_opened_texts(texts);
    Ok(())
}

/// Returns the texts that were not stored before, with their tokens.
fn store_new<'a>(
    workspace: &Workspace,
    openings: impl IntoIterator<Item = &'a Opening>,
) -> Result<Vec<(String, SealedText)>> {
    let store = &workspace.local_store;
    let mut texts = Vec::new();
    let mut tokens = BTreeMap::new();
    let erased = ErasedTexts::load(store)?;
    for (token, sealed) in listed_in(openings) {
        if !erased.contains(&token) && store.get(TEXTS_NAMESPACE, &token)?.is_none() {
            let key = text_key(&sealed.text);
            if store.get(TOKENS_NAMESPACE, &key)?.is_none() {
                tokens.insert(key, json!(token));
            }
            texts.push((token, sealed));
        }
    }
    let values = texts.iter().map(|(token, sealed)| (token.clone(), json!(sealed)));
    store.put_all(TEXTS_NAMESPACE, values)?;
    store.put_all(TOKENS_NAMESPACE, tokens.into_iter())?;
    let unstored = workspace.extension::<Mutex<Unstored>>();
    for (token, sealed) in &texts {
        let mut unstored = unstored.lock();
        unstored.by_token.remove(token);
        unstored.tokens.remove(&sealed.text);
    }
    Ok(texts)
}

fn show_in_rows(workspace: &Workspace, texts: &[(String, SealedText)]) -> Result<()> {
    if texts.is_empty() {
        return Ok(());
    }
    announce(workspace, &workspace.node.add_opened_texts(texts)?);
    Ok(())
}

fn announce(workspace: &Workspace, changed: &BTreeSet<Subject>) {
    if !changed.is_empty() {
        let event = json!({ "event": "touched", "height": workspace.height(), "subjects": changed });
        workspace.listeners.emit(&event);
    }
}

/// Whether a local store, which may be that of a copy, has the text behind a token.
pub fn is_stored(store: &LocalStore, token: &str) -> Result<bool> {
    Ok(store.get(TEXTS_NAMESPACE, token)?.is_some())
}

/// The stored texts that match, by token.
pub fn search(workspace: &Workspace, matches: impl Fn(&str) -> bool) -> Result<BTreeMap<String, SealedText>> {
    let mut found = BTreeMap::new();
    let mut after = String::new();
    loop {
        let page: Vec<(String, SealedText)> = workspace.local_store.page_as(TEXTS_NAMESPACE, &after, PAGE_SIZE)?;
        let Some((last, _)) = page.last() else { return Ok(found) };
        after.clone_from(last);
        found.extend(page.into_iter().filter(|(_, sealed)| matches(&sealed.text)));
    }
}

/// Takes erased texts out of the store, the memory and the rows. If one is entered again, it gets a new token.
pub fn forget(workspace: &Workspace, tokens: &BTreeSet<String>) -> Result<()> {
    let store = &workspace.local_store;
    let mut keys = Vec::new();
    for token in tokens {
        keys.extend(find(workspace, token)?.map(|sealed| text_key(&sealed.text)));
    }
    // First, because only the text leads to its hash, against which a guess could be tested.
    store.delete_all(TOKENS_NAMESPACE, keys.into_iter())?;
    store.delete_all(TEXTS_NAMESPACE, tokens.iter().cloned())?;
    let unstored = workspace.extension::<Mutex<Unstored>>();
    unstored.lock().by_token.retain(|token, _| !tokens.contains(token));
    unstored.lock().tokens.retain(|_, token| !tokens.contains(token));
    announce(workspace, &workspace.node.remove_opened_texts(tokens)?);
    Ok(())
}

/// The tokens in a record.
pub fn tokens_of(record: &Record) -> BTreeSet<String> {
    let mut payload = parse_payload(record);
    let members = payload.iter_mut().flat_map(sealed_texts::sealable);
    let texts = members.map(|mut member| member.text().clone());
    texts.filter(|text| sealed_texts::is_token(text)).collect()
}

/// What is passed on in place of an erased opening: the record's other texts, each of which proves itself.
pub fn remainder(workspace: &Workspace, record: &Record) -> Result<Option<Opening>> {
    let mut texts = Vec::new();
    for token in tokens_of(record) {
        texts.extend(find(workspace, &token)?);
    }
    Ok((!texts.is_empty()).then(|| Opening {
        name: TEXTS_FIELD.to_owned(),
        record: record.id(),
        salt: REMAINDER_SALT,
        value: json!(PrivateValue {
            readers: vec![*record.party()],
            value: json!(texts),
        }),
    }))
}

/// Gives the views the texts that they lack, since they were rebuilt or a write was cut short.
pub fn restore_rows(workspace: &Workspace) -> Result<()> {
    if workspace.node.opened_text_count()? == workspace.local_store.count(TEXTS_NAMESPACE)? {
        return Ok(());
    }
    let mut after = String::new();
    loop {
        let page = workspace.local_store.page_as(TEXTS_NAMESPACE, &after, PAGE_SIZE)?;
        show_in_rows(workspace, &page)?;
        match page.last() {
            Some((last, _)) => after.clone_from(last),
            None => return Ok(()),
        }
    }
}

/// Whether a record has sealed texts.
pub fn has_texts(record: &Record) -> bool {
    record.commits().iter().any(|commitment| commitment.name == TEXTS_FIELD)
}

/// The opening of a record's texts, if we read the field or somebody has passed it on to us.
pub fn held_opening(workspace: &Workspace, record: &Record) -> Result<Option<Opening>> {
    if !has_texts(record) {
        return Ok(None);
    }
    let is_texts = |opening: &Opening| opening.name == TEXTS_FIELD;
    let id = record.id();
    match workspace
        .private
        .checked_openings(&workspace.node, &id)?
        .into_iter()
        .find(is_texts)
    {
        None => Ok(transport_numbers::verified(workspace, &id)?.into_iter().find(is_texts)),
        own => Ok(own),
    }
}

/// Replaces the tokens of a payload by their texts.
pub fn open(workspace: &Workspace, payload: &mut Payload) -> Result<()> {
    sealed_texts::open(payload, |token| find(workspace, token))
}

/// Like [`open`], and also reads the record's own field, which may have arrived before its texts are stored.
fn open_record(workspace: &Workspace, record: &Record, payload: &mut Payload) -> Result<()> {
    sealed_texts::open(payload, |token| match find(workspace, token)? {
        None => {
            for sealed in listed_in(&held_opening(workspace, record)?).into_values() {
                remember(workspace, sealed);
            }
            find(workspace, token)
        }
        known => Ok(known),
    })
}

/// The payload of a record, with its texts.
pub fn opened_payload(workspace: &Workspace, record: &Record) -> Result<Payload> {
    let mut payload = Payload::parse(record.kind(), record.body_json())?;
    open_record(workspace, record, &mut payload)?;
    Ok(payload)
}

/// Like [`open_record`], and also opens the original that a void repeats. Such a payload must not be signed.
pub fn open_for_display(workspace: &Workspace, record: &Record, payload: &mut Payload) -> Result<()> {
    open_record(workspace, record, payload)?;
    if let Some(mut void) = payload.void().cloned() {
        open(workspace, &mut void.original)?;
        *payload = void.into_payload();
    }
    Ok(())
}

/// Replaces the tokens of a state by their texts.
pub fn open_state(workspace: &Workspace, state: Arc<State>) -> Result<Arc<State>> {
    sealed_texts::open_state(state, |token| find(workspace, token))
}

/// Like [`open_state`], for the state of an entry.
pub fn open_entry(workspace: &Workspace, entry: Entry) -> Result<Entry> {
    let state = open_state(workspace, entry.state)?;
    Ok(Entry { state, ..entry })
}
