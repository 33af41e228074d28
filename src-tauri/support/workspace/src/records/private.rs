//! Commits to, stores and reads private fields: prices, amounts and notes that only a record's readers see
//! (`docs/protocol.md`, section 19).

use super::compose::{self, PrivateValues, SaltedFields};
use super::subjects::{created_subjects, parse_payload};
use super::{checked_openings, pieces, profiles, texts, transport_numbers};
use crate::open_ledger::Workspace;
use base::error::{ErrorCode, Result};
use ledger::{Hash, Opening, Party, Record, RecordDraft};
use node::{ATTACHMENT_PREFIX, Outcome, PrivateValue, Receipt};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use systems::Payload;
use systems::parties::sealed::PROFILE_FIELD;
use systems::sealed_texts::TEXTS_FIELD;

/// The field that forwards the private fields of several other records.
pub const ENCLOSED_FIELD: &str = "enclosed";
/// A note for our own firm: its only reader is its author, and no PDF or export holds it.
pub const INTERNAL_NOTE: &str = "internal_note";
/// A note for the other readers of the record.
const NOTE_FIELD: &str = "note";
/// A note to be printed for the partner, who may have no key and so be no reader.
pub const PARTNER_NOTE: &str = "partner_note";

/// Whether an opening must never leave our firm. This includes a plain note with no other reader, since it was reviewed
/// as internal.
pub fn is_internal(opening: &Opening) -> bool {
    let has_no_other_reader =
        || PrivateValue::from_opening(opening).is_some_and(|private_value| private_value.readers.len() < 2);
    opening.name == INTERNAL_NOTE || (opening.name == NOTE_FIELD && has_no_other_reader())
}

/// The private fields that [`printed_note`] reads.
pub const PRINTED_NOTE_FIELDS: [&str; 2] = [NOTE_FIELD, PARTNER_NOTE];

/// A record's notes for the partner, to be printed.
pub fn printed_note(workspace: &Workspace, record: &Hash) -> Result<Option<String>> {
    let mut notes = readable_openings(workspace, record)?;
    notes.retain(|opening| PRINTED_NOTE_FIELDS.contains(&opening.name.as_str()) && !is_internal(opening));
    let notes = values_of(&notes, |_| None);
    let texts: Vec<&str> = notes.values().filter_map(Value::as_str).collect();
    Ok((!texts.is_empty()).then(|| texts.join("\n")))
}

/// Adds commitments to private fields for `readers` to a draft, and returns their salts and values.
pub(crate) fn commit_for_readers(
    draft: &mut RecordDraft,
    readers: &BTreeSet<Party>,
    private: &PrivateValues,
) -> Result<SaltedFields> {
    if let Some(name) = private.keys().find(|name| name.starts_with(ATTACHMENT_PREFIX)) {
        // Such names are reserved for attached documents.
        return Err(ErrorCode::BadCall.with("what", name));
    }
    let with_readers = |(name, mut value): (String, Value)| {
        // A signed text cannot hold a line break or a tab.
        if let Value::String(note) = &mut value
            && [NOTE_FIELD, PARTNER_NOTE, INTERNAL_NOTE].contains(&name.as_str())
            && note.contains(char::is_control)
        {
            *note = note.split_whitespace().collect::<Vec<_>>().join(" ");
        }
        let private_value = PrivateValue {
            readers: if name == INTERNAL_NOTE {
                vec![draft.party]
            } else {
                readers.iter().copied().collect()
            },
            value,
        };
        (name, private_value)
    };
    let fields: Vec<(String, PrivateValue)> = pieces::split(private)?.into_iter().map(with_readers).collect();
    let values = fields
        .iter()
        .map(|(name, private_value)| (name.clone(), json!(private_value)));
    // Texts that cannot be signed are rejected here, with the reason.
    let salted = compose::commit_private_fields(draft, values)?;
    match fields.iter().find(|(_, private_value)| !private_value.is_valid()) {
        Some((name, _)) => Err(ErrorCode::PrivateTooLong.at(name)),
        None => Ok(salted),
    }
}

/// Stores the openings of private fields, and queues them and any pictures for the mailbox, before the records are
/// submitted, so that no record exists without them.
pub fn store_openings(workspace: &Workspace, records: &[Record], salted: Vec<SaltedFields>) -> Result<()> {
    let Some(author) = records.first().map(Record::party) else {
        return Ok(());
    };
    let opened = records.iter().zip(salted);
    let openings = opened.flat_map(|(record, salted)| compose::record_openings(record.id(), salted));
    let openings: Vec<Opening> = openings.collect();
    texts::store_own(workspace, &openings)?;
    workspace.private.save_own(author, openings)?;
    if let Some(network) = workspace.network() {
        network.send_private_fields(records)?;
        network.publish_pictures(&records.iter().flat_map(listed_pictures).collect::<Vec<_>>())?;
    }
    // The rows of these records then show their sealed names from the start.
    let sealed = records.iter().filter_map(profiles::sealed_subject).cloned();
    profiles::refresh_names(workspace, &sealed.collect(), records)
}

/// The pictures that a record puts on a listing's page.
fn listed_pictures(record: &Record) -> Vec<Hash> {
    let page = match parse_payload(record) {
        Some(Payload::Listed(listed)) => listed.page,
        Some(Payload::ListingChanged(changed)) => changed.page,
        _ => return Vec::new(),
    };
    page.pictures.iter().map(|picture| picture.hash).collect()
}

/// Deletes the openings of the records that were refused.
pub fn discard_refused(workspace: &Workspace, receipts: &[Receipt]) -> Result<()> {
    let refused = receipts
        .iter()
        .filter(|receipt| matches!(receipt.outcome, Outcome::Refused(_)));
    discard(workspace, refused.map(|receipt| receipt.id))
}

/// Deletes the openings of records that will not be submitted, unless an earlier attempt has stored the record.
pub(super) fn discard_unsubmitted(workspace: &Workspace, records: &[Record]) -> Result<()> {
    let mut unknown = Vec::new();
    for id in records.iter().map(Record::id) {
        if find_record(workspace, &id)?.is_none() {
            unknown.push(id);
        }
    }
    discard(workspace, unknown)
}

fn discard(workspace: &Workspace, records: impl IntoIterator<Item = Hash>) -> Result<()> {
    let mut had_profile = false;
    for id in records {
        let openings = workspace.private.openings(&id)?;
        had_profile |= openings.iter().any(|opening| opening.name == PROFILE_FIELD);
        workspace.private.withdraw(&id)?;
    }
    if had_profile {
        profiles::restore_names(workspace)?;
    }
    Ok(())
}

/// The openings of a record's private fields that we may read. Filtered by reader, since all sample parties share one
/// local store. A value that is not what was signed is an error.
pub fn readable_openings(workspace: &Workspace, record: &Hash) -> Result<Vec<Opening>> {
    shared_openings(workspace, record).map(Arc::unwrap_or_clone)
}

fn shared_openings(workspace: &Workspace, record: &Hash) -> Result<Arc<Vec<Opening>>> {
    checked_openings::once(workspace, record, || {
        let us = workspace.party();
        let mut openings = workspace.private.checked_openings(&workspace.node, record)?;
        openings.retain(|opening| {
            PrivateValue::from_opening(opening).is_some_and(|private_value| private_value.readers.contains(&us))
        });
        Ok(openings)
    })
}

/// The private fields of a record that we may read: name → value.
pub fn readable_fields(workspace: &Workspace, record: &Hash) -> Result<PrivateValues> {
    let failure = OnceCell::new();
    let mut openings = shared_openings(workspace, record)?;
    if openings.iter().all(|opening| opening.name == TEXTS_FIELD) && workspace.is_alliance() {
        openings = Arc::new(transport_numbers::verified(workspace, record)?);
    }
    let values = values_of(openings.iter(), |id| {
        workspace.node.known_record(id).unwrap_or_else(|error| {
            failure.get_or_init(|| error);
            None
        })
    });
    failure.into_inner().map_or(Ok(values), |error| Err(error.into()))
}

/// Finds a confirmed or pending record.
pub fn find_record(workspace: &Workspace, id: &Hash) -> Result<Option<Record>> {
    Ok(workspace.node.known_record(id)?)
}

/// The values of these openings, except those of attached documents and sealed texts. `find` looks up records.
pub fn values_of<'a>(
    openings: impl IntoIterator<Item = &'a Opening>,
    find: impl Fn(&Hash) -> Option<Record>,
) -> PrivateValues {
    let openings: Vec<&Opening> = openings.into_iter().filter(|one| one.name != TEXTS_FIELD).collect();
    let field = |opening: &&Opening| Some((opening.name.clone(), PrivateValue::from_opening(opening)?.value));
    let mut values = pieces::join(openings.iter().filter_map(field).collect());
    let value_of = |opening: &Opening| {
        let value = values.remove(&opening.name)?;
        let value = match forwarded_opening(&value) {
            _ if opening.name == ENCLOSED_FIELD => enclosed_values(&value, &find),
            Some(forwarded) => forwarded_value(opening, &forwarded, &find)?,
            None => value,
        };
        Some((opening.name.clone(), value))
    };
    openings.into_iter().filter_map(value_of).collect()
}

/// Parses a field that forwards another record's private field, whose opening is its value.
fn forwarded_opening(value: &Value) -> Option<Opening> {
    value.get("salt")?;
    base::json::from_value(value.clone()).ok()
}

/// The forwarded value, provided it is the field of the same name in the record that created a subject which this
/// record reads.
fn forwarded_value(by: &Opening, forwarded: &Opening, find: impl Fn(&Hash) -> Option<Record>) -> Option<Value> {
    let referrer = find(&by.record)?;
    let origin = find(&forwarded.record)?;
    let payload = parse_payload(&origin)?;
    let created = created_subjects(&payload, origin.party());
    let about = created.iter().any(|subject| referrer.reads().contains(subject));
    verified_value(forwarded, &origin).filter(|_| about && forwarded.name == by.name)
}

/// An opening's value, if the record commits to it.
fn verified_value(forwarded: &Opening, origin: &Record) -> Option<Value> {
    let is_committed = origin.commits().iter().any(|commitment| forwarded.opens(commitment));
    Some(PrivateValue::from_opening(forwarded).filter(|_| is_committed)?.value)
}

/// An opening that would nest too deeply is enclosed as its JSON text.
fn enclosed_opening(item: &Value) -> Option<Opening> {
    match item {
        Value::String(text) => forwarded_opening(&serde_json::from_str(text).ok()?),
        _ => forwarded_opening(item),
    }
}

/// The valid forwarded fields of a list: record → name → value.
fn enclosed_values(list: &Value, find: impl Fn(&Hash) -> Option<Record>) -> Value {
    let mut found: BTreeMap<Hash, PrivateValues> = BTreeMap::new();
    for forwarded in list.as_array().into_iter().flatten().filter_map(enclosed_opening) {
        if let Some(value) = find(&forwarded.record).and_then(|origin| verified_value(&forwarded, &origin)) {
            found.entry(forwarded.record).or_default().insert(forwarded.name, value);
        }
    }
    let joined = found.into_iter().map(|(record, fields)| (record, pieces::join(fields)));
    json!(BTreeMap::from_iter(joined))
}

/// Deserialises a private field of a record; `None` if it is not disclosed to us or is malformed.
pub fn read_private_field<T: DeserializeOwned>(workspace: &Workspace, record: &Hash, name: &str) -> Result<Option<T>> {
    let value = readable_fields(workspace, record)?.remove(name);
    Ok(value.and_then(|value| base::json::from_value(value).ok()))
}
