//! Finds and erases the sealed texts that mention a person. A text is erased by its token, so it goes from every record
//! that has it. The opening that lists it is destroyed whole, and its other texts live on by themselves.

use super::mentions::PersonalValues;
use super::statements::Request;
use super::texts::TOPIC;
use super::types::FieldId;
use base::error::Result;
use ledger::{Hash, Opening, Party, Record, Subject};
use node::{ErasedTexts, Mail, RecordCursor};
use serde::Deserialize as _;
use std::collections::{BTreeMap, BTreeSet};
use systems::logistics::plan::plan_of;
use systems::sealed_texts::{SealedText, TEXTS_FIELD, is_token};
use workspace::open_ledger::Workspace;
use workspace::reads::Lookups;
use workspace::records::private::find_record;
use workspace::records::subjects::parse_payload;
use workspace::records::{profiles, texts, transport_numbers};

/// What the bytes of every record with sealed texts contain.
const TEXTS_COMMITMENT: &str = "\"texts\"";
/// The members of a consumer that identify the person.
const CONSUMER_MEMBERS: [&str; 4] = ["email", "name", "phone", "street"];

/// A sealed text that mentions a person.
pub(super) struct MentioningText {
    pub(super) token: String,
    pub(super) text: String,
    /// The records that have it. There is none if its record was refused.
    pub(super) records: Vec<Record>,
}

/// What `select` returns for each opening of texts that is held here.
fn find_openings<T>(workspace: &Workspace, select: impl Fn(&Opening) -> Option<T>) -> Result<Vec<T>> {
    let of_texts = |opening: &Opening| (opening.name == TEXTS_FIELD).then(|| select(opening))?;
    let mut found = workspace.private.find_readable(&workspace.party(), of_texts)?;
    found.extend(transport_numbers::find(workspace, of_texts)?);
    Ok(found)
}

/// The held openings that list one of these texts.
fn openings_with(workspace: &Workspace, tokens: &BTreeSet<String>) -> Result<Vec<Opening>> {
    find_openings(workspace, |opening| {
        let listed = texts::listed_in([opening]);
        let has_one = listed.keys().any(|token| tokens.contains(token));
        has_one.then(|| opening.clone())
    })
}

/// The known records that have each of these tokens.
fn records_with(workspace: &Workspace, tokens: &BTreeSet<String>) -> Result<BTreeMap<String, Vec<Record>>> {
    let mut found = BTreeMap::<String, Vec<Record>>::new();
    if tokens.is_empty() {
        return Ok(found);
    }
    let mut seen = BTreeSet::new();
    let mut note = |record: Record| {
        let mut own = texts::tokens_of(&record);
        own.retain(|token| tokens.contains(token));
        if !own.is_empty() && seen.insert(record.id()) {
            for token in own {
                found.entry(token).or_default().push(record.clone());
            }
        }
    };
    workspace.node.outbox()?.into_iter().for_each(&mut note);
    let mut cursor = RecordCursor::default();
    loop {
        let (records, next) = workspace.node.scan_records(cursor, &[TEXTS_COMMITMENT])?;
        records.into_iter().for_each(&mut note);
        if std::mem::replace(&mut cursor, next) == next {
            break;
        }
    }
    // The scan leaves out the archive of a former ledger.
    for opening in openings_with(workspace, tokens)? {
        find_record(workspace, &opening.record)?.into_iter().for_each(&mut note);
    }
    Ok(found)
}

/// Release 0.5.0 destroyed the openings of texts, and kept the texts. Returns those of its erasures from this profile
/// that no other record has.
fn left_by_earlier_erasures(workspace: &Workspace, subject: &Subject) -> Result<BTreeMap<String, SealedText>> {
    let erased = ErasedTexts::load(&workspace.local_store)?;
    let mut destroyed = BTreeSet::new();
    let mut tokens = BTreeSet::new();
    let requests = super::destroy::requests(workspace)?.into_iter();
    let requests = requests.map(|(_, signed)| signed.statement);
    for field in requests
        .filter(|one| one.subject == *subject)
        .flat_map(|one| one.fields)
    {
        if field.name == TEXTS_FIELD
            && let Some(record) = find_record(workspace, &field.record)?
            && let own = texts::tokens_of(&record)
            && !own.iter().any(|token| erased.contains(token))
        {
            destroyed.insert(field.record);
            tokens.extend(own);
        }
    }
    let mut left = BTreeMap::new();
    for (token, records) in records_with(workspace, &tokens)? {
        if records.iter().all(|record| destroyed.contains(&record.id())) {
            left.extend(texts::find(workspace, &token)?.map(|text| (token, text)));
        }
    }
    Ok(left)
}

/// The texts held here that mention a person of this profile, whoever wrote them, and the `spared` ones.
pub(super) fn mentioning(
    workspace: &Workspace,
    subject: &Subject,
    values: &PersonalValues,
    spared: &BTreeSet<FieldId>,
) -> Result<Vec<MentioningText>> {
    let mut found = texts::search(workspace, |text| values.occur_in(text))?;
    let listed = find_openings(workspace, |opening| {
        let mut listed = texts::listed_in([opening]);
        listed.retain(|_, sealed| values.occur_in(&sealed.text));
        Some(listed).filter(|listed| !listed.is_empty())
    })?;
    found.extend(listed.into_iter().flatten());
    found.extend(left_by_earlier_erasures(workspace, subject)?);
    for token in spared.iter().map(|field| &field.name).filter(|name| is_token(name)) {
        found.extend(texts::find(workspace, token)?.map(|sealed| (token.clone(), sealed)));
    }
    let mut records = records_with(workspace, &found.keys().cloned().collect())?;
    let texts = found.into_iter().map(|(token, sealed)| MentioningText {
        records: records.remove(&token).unwrap_or_default(),
        token,
        text: sealed.text,
    });
    Ok(texts.collect())
}

/// The fields that erase a consumer from the sealed texts of an order's records. Other records are not searched, since
/// a name alone would find namesakes.
pub(super) fn of_consumer(workspace: &Workspace, fields: &[FieldId], records: &[Record]) -> Result<BTreeSet<FieldId>> {
    let mut values = PersonalValues::default();
    for field in fields {
        for value in profiles::field_values(&super::destroy::held_opening(workspace, field)?).values() {
            for address in [value, &value["new_address"]] {
                CONSUMER_MEMBERS.iter().for_each(|name| values.add(&address[name]));
            }
        }
    }
    let mut found = BTreeSet::new();
    for record in records {
        let mut tokens = texts::tokens_of(record);
        // An address may name the carrier's pick-up point, and the carrier is that of other parcels too.
        if let Some(carrier) = parse_payload(record)
            .as_ref()
            .and_then(|payload| plan_of(payload)?.carrier.as_ref())
        {
            tokens.remove(carrier);
        }
        for token in tokens {
            if texts::find(workspace, &token)?.is_some_and(|sealed| values.occur_in(&sealed.text)) {
                let names = [token, TEXTS_FIELD.to_owned()];
                found.extend(names.map(|name| FieldId {
                    name,
                    record: record.id(),
                }));
            }
        }
    }
    Ok(found)
}

impl MentioningText {
    /// What a request names to erase it: the text, and the opening of each of its records.
    pub(super) fn fields(&self) -> impl Iterator<Item = FieldId> {
        let openings = self.records.iter().map(|record| FieldId {
            name: TEXTS_FIELD.to_owned(),
            record: record.id(),
        });
        std::iter::once(self.field_in(self.records.first())).chain(openings)
    }

    /// The text as a field of one of its records.
    pub(super) fn field_in(&self, record: Option<&Record>) -> FieldId {
        FieldId {
            name: self.token.clone(),
            record: record.map_or(Hash([0; 32]), Record::id),
        }
    }
}

/// Whether one of these records agrees on terms with another firm, as an order does on its place of delivery.
pub(super) fn has_terms_of_trade(workspace: &Workspace, records: &[Record]) -> Result<bool> {
    let is_trade = |record: &&Record| matches!(record.kind().system(), "marketplace" | "contracts");
    for record in records.iter().filter(is_trade) {
        let Some(payload) = parse_payload(record) else { continue };
        let readers = Lookups::run(|lookups| {
            let lookup = |subject: &Subject| lookups.value(workspace.confirmed_state(subject));
            payload.readers(record.party(), &lookup)
        })?;
        if readers.len() > 1 {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Whether another firm may take a text back: it was the first to sign it, and no trade depends on it.
fn may_take_back(workspace: &Workspace, firm: &Party, records: &[Record]) -> Result<bool> {
    let mut authors = Vec::new();
    for record in records {
        let position = workspace.node.record_position(&record.id())?;
        // Unconfirmed records come last.
        authors.push((position.is_none(), position, record.party()));
    }
    let is_first = authors.into_iter().min().is_none_or(|(.., author)| author == firm);
    Ok(is_first && !has_terms_of_trade(workspace, records)?)
}

/// The tokens of a request's texts that this device erases, and how many others it retains.
pub(super) fn granted(workspace: &Workspace, request: &Request) -> Result<(BTreeSet<String>, u32)> {
    let names = request.fields.iter().map(|field| &field.name);
    let mut tokens: BTreeSet<String> = names.filter(|name| is_token(name)).cloned().collect();
    let mut retained = 0;
    if request.party != workspace.party() {
        for (token, records) in records_with(workspace, &tokens)? {
            if !may_take_back(workspace, &request.party, &records)? {
                tokens.remove(&token);
                retained += 1;
            }
        }
    }
    Ok((tokens, retained))
}

/// Destroys these texts, and every opening that lists one.
pub(super) fn destroy(workspace: &Workspace, tokens: &BTreeSet<String>) -> Result<()> {
    if tokens.is_empty() {
        return Ok(());
    }
    ErasedTexts::add(&workspace.local_store, tokens)?;
    super::texts::store_remainders(workspace)?;
    let openings = openings_with(workspace, tokens)?;
    texts::store(workspace, &openings)?;
    let fields = Vec::from_iter(openings.iter().map(|opening| (opening.record, TEXTS_FIELD)));
    super::destroy::erase_openings(workspace, &fields)?;
    transport_numbers::erase(workspace, &fields)?;
    erase_mail(workspace)?;
    texts::forget(workspace, tokens)
}

/// Destroys the mail, received or sent, that lists an erased text, and keeps its other texts.
pub(super) fn erase_mail(workspace: &Workspace) -> Result<()> {
    let Some(network) = workspace.network() else {
        return Ok(());
    };
    let erased = ErasedTexts::load(&workspace.local_store)?;
    let remainder = |mail: &Mail| erased.remainder(&Opening::deserialize(&mail.body).ok()?);
    let remainders = Vec::from_iter(network.inbox(TOPIC)?.iter().filter_map(remainder));
    texts::store(workspace, &remainders)?;
    Ok(network.erase_mail(TOPIC, |mail| remainder(mail).is_some())?)
}
