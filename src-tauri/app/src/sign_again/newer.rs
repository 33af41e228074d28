//! Finds rejected details and publications of which a newer version was saved since. The last record on the ledger
//! counts, and no rule would keep a copy from overwriting that version.

use super::original::Original;
use super::references::Successors;
use base::error::Result;
use ledger::{Hash, Record, Subject, Time};
use node::ATTACHMENT_PREFIX;
use serde_json::Value;
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use systems::Payload;
use workspace::open_ledger::Workspace;
use workspace::records::details::Declaration;
use workspace::records::private::read_private_field;
use workspace::records::shape::Shape;

/// Records read per query.
const PAGE_SIZE: u32 = 100;
/// The fields of annotations that add to the earlier ones. Any other is taken to replace them, so the user is asked.
const CUMULATIVE_FIELDS: [&str; 7] = [
    "amount",
    "code_secret",
    "labelled",
    "receipt",
    "removes",
    "text",
    "transfer",
];

/// A field's name and, if each of its versions holds one row of a register, what identifies that row.
fn value_name(workspace: &Workspace, record: &Record, field: &str) -> Result<String> {
    let mut declared = workspace.systems.details.iter().copied().flatten();
    let rules = declared.find(|one| one.name == field).and_then(Declaration::rules);
    let Some(Shape::Register(rows)) = rules.map(|rules| rules.shape) else {
        return Ok(field.to_owned());
    };
    let row = read_private_field::<Value>(workspace, &record.id(), field)?.unwrap_or_default();
    Ok(format!(
        "{field} {}",
        Value::from_iter(rows.key.iter().map(|member| row[*member].clone()))
    ))
}

/// The names of the values that a record replaces.
fn replaced_values(workspace: &Workspace, record: &Record, payload: &Payload) -> Result<Vec<String>> {
    match payload {
        Payload::Published(published) => Ok(vec![published.topic.clone()]),
        _ if payload.annotation().is_some() => {
            let names = record.commits().iter().map(|commitment| commitment.name.clone());
            names
                .filter(|name| !CUMULATIVE_FIELDS.contains(&name.as_str()) && !name.starts_with(ATTACHMENT_PREFIX))
                .map(|name| value_name(workspace, record, &name))
                .collect()
        }
        _ => Ok(Vec::new()),
    }
}

/// The ids of the records that would overwrite a newer version.
pub(super) fn outdated(workspace: &Workspace, originals: &[Original], successors: &Successors) -> Result<Vec<Hash>> {
    let outbox = workspace.node.outbox()?;
    let last_saved = |subject: &Subject| -> Result<BTreeMap<String, Time>> {
        let mut records = Vec::new();
        let mut times = BTreeMap::new();
        let count = workspace.node.entry(subject)?.map_or(0, |entry| entry.count);
        for start in (0..count).step_by(PAGE_SIZE as usize) {
            records.extend(
                workspace
                    .node
                    .history(subject, start, PAGE_SIZE)?
                    .into_iter()
                    .map(|stored| stored.record),
            );
        }
        for record in records
            .iter()
            .chain(outbox.iter().filter(|record| record.subjects().contains(subject)))
        {
            let names = replaced_values(workspace, record, &Payload::parse(record.kind(), record.body_json())?)?;
            times.extend(names.into_iter().map(|name| (name, successors.first_signed(record))));
        }
        Ok(times)
    };
    let mut by_subject = BTreeMap::new();
    let mut outdated = Vec::new();
    for original in originals {
        let record = original.record();
        // The newer versions are then those of the namesake.
        if successors.numbers.update(record.body_json(), record) != record.body_json() {
            continue;
        }
        let names = replaced_values(workspace, record, &original.payload)?;
        let signed = successors.first_signed(record);
        for subject in record.subjects().iter().filter(|_| !names.is_empty()) {
            let times = match by_subject.entry(subject) {
                Entry::Vacant(new) => new.insert(last_saved(subject)?),
                Entry::Occupied(known) => known.into_mut(),
            };
            if names
                .iter()
                .any(|name| times.get(name).is_some_and(|saved| *saved > signed))
            {
                outdated.push(original.id());
            }
        }
    }
    Ok(outdated)
}
