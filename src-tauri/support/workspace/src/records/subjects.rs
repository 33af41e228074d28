//! Finds the subjects that a record is about, the record that created a subject, and the original of a copy.

use crate::open_ledger::Workspace;
use base::error::{ErrorCode, Result, UserError};
use ledger::{Record, Subject};
use systems::brought::{self, Prefix};
use systems::shared::corrections::creates;
use systems::{Access, Payload};

/// The subjects that a payload creates when `party` submits it.
pub fn created_subjects(payload: &Payload, party: &ledger::Party) -> Vec<Subject> {
    let access_set = payload.access_set(party).unwrap_or_default();
    let creates = access_set
        .writes
        .into_iter()
        .filter(|write| write.access == Access::Create);
    creates.map(|write| write.subject).collect()
}

/// The subjects that a payload writes when `party` submits it.
pub fn written_subjects(payload: &Payload, party: &ledger::Party) -> Vec<Subject> {
    payload
        .access_set(party)
        .map(|access_set| access_set.subjects())
        .unwrap_or_default()
}

/// The main subject that a record creates or changes, as opposed to those it only notifies.
pub fn main_subject(record: &Record) -> Result<Subject> {
    let access_set =
        parse_payload(record).and_then(|payload| payload.voided().unwrap_or(&payload).access_set(record.party()).ok());
    let writes = access_set.into_iter().flat_map(|access_set| access_set.writes);
    let own = writes.filter(|write| write.access != Access::Upsert && write.subject.owner().is_some());
    let first = own.min_by_key(|write| match write.access {
        Access::Create => 0,
        Access::Exclusive => 1,
        _ => 2,
    });
    let about = first.map(|write| write.subject);
    let about = about.or_else(|| record.subjects().first().cloned());
    about.ok_or_else(|| UserError::new(ErrorCode::BadRecord))
}

/// Like [`main_subject`], but of an annotation the subject that it is about.
pub fn topic(record: &Record) -> Result<Subject> {
    let about = parse_payload(record)
        .and_then(|payload| Some(payload.voided().unwrap_or(&payload).annotation()?.about.clone()));
    about.map_or_else(|| main_subject(record), Ok)
}

pub fn parse_payload(record: &Record) -> Option<Payload> {
    Payload::parse(record.kind(), record.body_json()).ok()
}

/// The subject that a record is shown with. It is never a credit file, which covers all of a firm's trade and is held
/// locally only if it is ours.
pub fn display_subject(record: &Record) -> Option<&Subject> {
    let mut subjects = record.subjects().iter();
    subjects.find(|subject| !systems::is_sink(subject))
}

/// The record that created a subject, confirmed or pending.
pub fn creating_record(workspace: &Workspace, subject: &Subject) -> Result<Option<Record>> {
    let pending = workspace.pending();
    let waiting = pending.outbox_of(subject)?;
    if let Some(newest) = waiting.iter().rfind(|record| creates(record, subject)) {
        return Ok(Some(newest.clone()));
    }
    let confirmed = workspace.node.creation(subject)?.map(|stored| stored.record);
    Ok(confirmed.or_else(|| waiting.first().cloned()))
}

/// The start of the nonce of a record that was signed again in place of another.
const COPY_MARK: &[u8; 8] = b"repeated";

/// The beginning of the id with which a record was first signed. A copy keeps that of its original.
pub fn first_id(record: &Record) -> Prefix {
    let repeated = record
        .nonce()
        .strip_prefix(COPY_MARK)
        .and_then(|rest| rest.try_into().ok());
    let original = repeated.or_else(|| brought::original(record));
    original.unwrap_or_else(|| brought::prefix(&record.id()))
}

/// The nonce of a record that is signed in place of this one.
pub fn nonce_of_copy(original: &Record) -> [u8; 16] {
    let mut nonce = [0; 16];
    let (mark, first) = nonce.split_at_mut(COPY_MARK.len());
    mark.copy_from_slice(COPY_MARK);
    first.copy_from_slice(&first_id(original));
    nonce
}
