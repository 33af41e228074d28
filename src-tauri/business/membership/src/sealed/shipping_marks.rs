//! Erases a person from shipping marks, which are made from the consignee's name. They share a private field with the
//! cartons' masses and sizes, so that field is signed again without the person before it is destroyed.

use super::destroy::held_opening;
use super::mentions::PersonalValues;
use super::types::FieldId;
use base::error::Result;
use ledger::{Opening, Record};
use node::PrivateValue;
use serde_json::Value;
use systems::Payload;
use systems::shared::annotation::notes_subject;
use workspace::open_ledger::Workspace;
use workspace::records::compose::PrivateValues;
use workspace::records::details::{self, Change};
use workspace::records::private::{find_record, store_openings};
use workspace::records::subjects::parse_payload;
use workspace::records::submit::{sign_all, signed_from_receipts, submit_with_timeout};
use workspace::signing::sign::{compose_all, find_problems};

/// The member of a packing's details that has the lines of the marks.
const MARKS_MEMBER: &str = "marks";
/// The details that hold nothing but earlier marks.
const INHERITED_FIELD: &str = "inherited_marks";
/// Records that are signed together.
const BATCH: usize = 500;

/// The value of our own field without the lines of marks that mention the person; `None` if anything else does.
fn without_person(workspace: &Workspace, record: &Record, opening: &Opening, values: &PersonalValues) -> Option<Value> {
    let is_details = matches!(parse_payload(record), Some(Payload::LogisticsAnnotated(_)));
    let private = PrivateValue::from_opening(opening).filter(|_| is_details && *record.party() == workspace.party());
    let mut value = private?.value;
    values.find(&value)?;
    let lines = value.get_mut(MARKS_MEMBER)?.as_array_mut()?;
    lines.retain(|line| values.find(line).is_none());
    let is_clean = values.find(&value).is_none();
    is_clean.then_some(value)
}

/// Whether a field mentions the person only in shipping marks, so that erasing it loses nothing else.
pub(super) fn is_only_mention(
    workspace: &Workspace,
    record: &Record,
    opening: &Opening,
    values: &PersonalValues,
) -> bool {
    opening.name == INHERITED_FIELD || without_person(workspace, record, opening, values).is_some()
}

/// What takes the place of a field, if it is the current version of a packing's details.
fn replacement(workspace: &Workspace, field: &FieldId, values: &PersonalValues) -> Result<Option<Change>> {
    let Some(record) = find_record(workspace, &field.record)? else {
        return Ok(None);
    };
    let Some(Payload::LogisticsAnnotated(annotation)) = parse_payload(&record) else {
        return Ok(None);
    };
    let opening = held_opening(workspace, field)?;
    let Some(value) = opening.and_then(|opening| without_person(workspace, &record, &opening, values)) else {
        return Ok(None);
    };
    let is_shared = annotation.shared_with.is_some();
    let notes = notes_subject(&workspace.party(), &annotation.about, is_shared);
    let history = workspace.pending().history(&notes)?;
    let mut versions = history.iter().map(|decoded| &decoded.stored.record);
    let newest = versions.rfind(|version| version.commits().iter().any(|one| one.name == field.name));
    if newest.map(Record::id) != Some(field.record) {
        return Ok(None);
    }
    let annotation = details::annotation(workspace, &annotation.about, is_shared)?;
    let private = PrivateValues::from([(field.name.clone(), value)]);
    Ok(Some((Payload::LogisticsAnnotated(annotation), private)))
}

/// Signs the packings among these fields again, without the person. It takes no review, since the hooks that follow
/// one would wait for the erasure.
pub(super) fn replace(workspace: &Workspace, fields: &[FieldId], values: &PersonalValues) -> Result<()> {
    let mut changes = Vec::new();
    for field in fields {
        changes.extend(replacement(workspace, field, values)?);
    }
    let identity = workspace.identity();
    for batch in changes.chunks(BATCH) {
        let (payloads, private): (Vec<Payload>, Vec<PrivateValues>) = batch.iter().cloned().unzip();
        let (drafts, salted) = compose_all(workspace, &identity, &payloads, &private)?;
        let records = sign_all(workspace, &identity, &drafts)?;
        if let Some(problem) = find_problems(workspace, &records)?.into_iter().next() {
            return Err(problem);
        }
        store_openings(workspace, &records, salted)?;
        signed_from_receipts(submit_with_timeout(workspace, records)?)?;
    }
    Ok(())
}
