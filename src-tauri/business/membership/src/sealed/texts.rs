//! Passes the sealed places and texts of a subject on to the firms that read it, and stores those that we are sent.
//!
//! A firm sends what it holds when it signs a record about the subject. The subject's owner also passes on what others
//! sign, since they need not know every earlier reader.

use super::erased_texts;
use base::error::Result;
use ledger::{Hash, Opening, Party, Record, Subject};
use node::{ErasedTexts, Network, TEXT_REMAINDERS_SPACE};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use systems::parties::introductions::text_readers;
use systems::sealed_texts::TEXTS_FIELD;
use workspace::open_ledger::Workspace;
use workspace::reads::Lookups;
use workspace::records::subjects::parse_payload;
use workspace::records::{texts, transport_numbers};

/// The topic of mail with the opening of one record's texts.
pub(super) const TOPIC: &str = "texts";
/// Local store namespace of the firms that have come to read a subject.
const READERS_NAMESPACE: &str = "text-readers";
/// Local store namespace of the firms that were sent a record's texts.
const SENT_NAMESPACE: &str = "texts-sent";
/// Local store namespace of our firm's records whose texts have not arrived from the device that signed them.
const AWAITED_NAMESPACE: &str = "texts-awaited";

fn parties_in(workspace: &Workspace, namespace: &str, key: &str) -> Result<BTreeSet<Party>> {
    Ok(workspace.local_store.get_as(namespace, key)?.unwrap_or_default())
}

/// Sends the texts of each subject of these records to those of its readers that lack them.
pub(super) fn share_for(workspace: &Workspace, records: &[Record]) -> Result<()> {
    let Some(network) = workspace.network() else {
        return Ok(());
    };
    let us = workspace.party();
    let states = workspace.pending();
    let mut needs: BTreeMap<Subject, BTreeSet<Party>> = BTreeMap::new();
    for record in records {
        let Some(payload) = parse_payload(record) else { continue };
        let readers =
            Lookups::run(|lookups| text_readers(record, &payload, &|subject| lookups.value(states.state(subject))))?;
        for (subject, reader) in readers {
            if *record.party() == us || subject.owner() == Some(us) {
                needs.entry(subject).or_default().insert(reader);
            }
        }
    }
    for (subject, mut readers) in needs {
        let earlier = parties_in(workspace, READERS_NAMESPACE, subject.as_str())?;
        readers.extend(&earlier);
        readers.remove(&us);
        if readers.is_empty() {
            continue;
        }
        if readers != earlier {
            let store = &workspace.local_store;
            store.put(READERS_NAMESPACE, subject.as_str(), &json!(readers))?;
        }
        let confirmed = workspace.node.history(&subject, 0, u32::MAX)?;
        let confirmed = confirmed.iter().map(|stored| &stored.record);
        for record in confirmed.chain(states.outbox_of(&subject)?) {
            send(workspace, network, record, &readers)?;
        }
    }
    Ok(())
}

/// Sends a record's texts to those of the readers that lack them.
fn send(workspace: &Workspace, network: &Network, record: &Record, readers: &BTreeSet<Party>) -> Result<()> {
    if !texts::has_texts(record) {
        return Ok(());
    }
    let key = record.id().to_string();
    let mut sent = parties_in(workspace, SENT_NAMESPACE, &key)?;
    // A record's author has its texts already.
    let due = readers.difference(&sent).filter(|reader| *reader != record.party());
    let due: Vec<Party> = due.copied().collect();
    if !due.is_empty()
        && let Some(opening) = passed_opening(workspace, record)?
    {
        network.send_mail(&due, TOPIC, json!(opening))?;
        sent.extend(due);
        workspace.local_store.put(SENT_NAMESPACE, &key, &json!(sent))?;
    }
    Ok(())
}

/// The opening of a record's texts or, if that was erased, what remains of it.
fn passed_opening(workspace: &Workspace, record: &Record) -> Result<Option<Opening>> {
    if workspace.private.is_erased(&record.id(), TEXTS_FIELD)? {
        texts::remainder(workspace, record)
    } else {
        texts::held_opening(workspace, record)
    }
}

/// The firms to which this device has sent a record's texts.
pub(super) fn recipients(workspace: &Workspace, record: &Hash) -> Result<BTreeSet<Party>> {
    parties_in(workspace, SENT_NAMESPACE, &record.to_string())
}

/// Replaces the withdrawn mail of an erased opening, for the devices that have not fetched its other texts yet.
pub(super) fn send_remainder(workspace: &Workspace, network: &Network, record: &Hash) -> Result<()> {
    if workspace.private.is_erased(record, TEXTS_FIELD)?
        && let Some(known) = workspace.node.known_record(record)?
        && let Some(remainder) = texts::remainder(workspace, &known)?
    {
        let mut to = recipients(workspace, record)?;
        to.insert(workspace.party());
        network.send_mail(&Vec::from_iter(to), TOPIC, json!(remainder))?;
    }
    Ok(())
}

/// Stores the other texts of the private fields that were refused for an erased text.
pub(super) fn store_remainders(workspace: &Workspace) -> Result<()> {
    let store = &workspace.local_store;
    let remainders = store.list_as::<Opening>(TEXT_REMAINDERS_SPACE)?;
    if remainders.is_empty() {
        return Ok(());
    }
    texts::store(workspace, remainders.iter().map(|(_, remainder, _)| remainder))?;
    // The fields have waited here for their records.
    store.scrub()?;
    Ok(store.delete_all(TEXT_REMAINDERS_SPACE, remainders.into_iter().map(|(key, ..)| key))?)
}

/// Stores the texts in new mail, and passes them on to the readers of our subjects.
pub(super) fn receive(workspace: &Workspace, network: &Network, handled: &mut BTreeSet<Hash>) -> Result<()> {
    let mut inbox = network.inbox(TOPIC)?;
    inbox.retain(|mail| !handled.contains(&mail.id));
    let ids: Vec<Hash> = inbox.iter().map(|mail| mail.id).collect();
    let openings = inbox
        .into_iter()
        .filter_map(|mail| base::json::from_value(mail.body).ok());
    let mut openings: Vec<Opening> = openings.filter(|one: &Opening| one.name == TEXTS_FIELD).collect();
    let erased = ErasedTexts::load(&workspace.local_store)?;
    if openings.iter().any(|opening| erased.remainder(opening).is_some()) {
        // The request to erase has overtaken this mail, or its sender does not know of it.
        erased_texts::erase_mail(workspace)?;
        workspace.local_store.scrub()?;
        openings.retain(|opening| erased.remainder(opening).is_none());
    }
    texts::store(workspace, &openings)?;
    let mut records = Vec::new();
    for opening in &openings {
        // A record that has not arrived is examined when it does.
        records.extend(workspace.node.known_record(&opening.record)?);
    }
    transport_numbers::keep_any(workspace, openings)?;
    share_for(workspace, &records)?;
    handled.extend(ids);
    Ok(())
}

/// Stores the texts in the private fields of these confirmed records, and notes those of our firm that are missing.
pub(super) fn store_from(workspace: &Workspace, records: &[Record]) -> Result<()> {
    let mut openings = Vec::new();
    let mut awaited = Vec::new();
    for record in records.iter().filter(|record| texts::has_texts(record)) {
        match texts::held_opening(workspace, record)? {
            Some(opening) => openings.push(opening),
            None if *record.party() == workspace.party() => awaited.push((record.id().to_string(), json!(record.id()))),
            None => {}
        }
    }
    texts::store(workspace, &openings)?;
    Ok(workspace.local_store.put_all(AWAITED_NAMESPACE, awaited.into_iter())?)
}

/// Stores the texts that have since arrived from our firm's other devices.
pub(super) fn store_awaited(workspace: &Workspace) -> Result<()> {
    let mut openings = Vec::new();
    for (key, id, _) in workspace.local_store.list_as::<Hash>(AWAITED_NAMESPACE)? {
        if workspace.private.is_erased(&id, TEXTS_FIELD)? {
            workspace.local_store.delete(AWAITED_NAMESPACE, &key)?;
        } else if let Some(record) = workspace.node.known_record(&id)? {
            openings.extend(texts::held_opening(workspace, &record)?);
        }
    }
    if openings.is_empty() {
        return Ok(());
    }
    texts::store(workspace, &openings)?;
    workspace.listeners.emit_session_changed();
    let arrived = openings.iter().map(|opening| opening.record.to_string());
    Ok(workspace.local_store.delete_all(AWAITED_NAMESPACE, arrived)?)
}
