//! Notes on which version each of this computer's edits builds, until it is known that no colleague's came in between.

use super::details::DetailsReader;
use crate::core::workspace::Workspace;
use crate::error::{Result, UserError};
use ledger::{Hash, Record, Subject, Time};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeMap;
use systems::shared::amendment::amended_subject;
use systems::shared::context::type_of;

/// The local store's namespace for the edits, by record.
const NAMESPACE: &str = "unsettled-edits";

/// The sealed details that people edit as a whole. The others are logs, counters, or go with a record of their own.
const EDITED_DETAILS: [&str; 7] = [
    "conformity_choices",
    "customer_terms",
    "lending_limits",
    "letterhead",
    "price_lists",
    "temperature_limits",
    "usual_packing",
];

/// What an edit replaces.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Target {
    /// The subject whose history holds its versions.
    pub(crate) subject: Subject,
    /// The name of the sealed details; `None` for an amendment.
    pub(crate) details: Option<String>,
}

impl Target {
    pub(crate) fn of(record: &Record) -> Option<Self> {
        let (subject, details) = match record.subjects() {
            [notes] if type_of(notes) == "notes" => {
                let mut names = record.commits().iter().map(|commitment| &commitment.name);
                (
                    notes,
                    Some(names.find(|name| EDITED_DETAILS.contains(&name.as_str()))?.clone()),
                )
            }
            _ => (amended_subject(record)?, None),
        };
        Some(Self {
            subject: subject.clone(),
            details,
        })
    }
}

/// An amendment, or a version of sealed details, that was signed here.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Edit {
    pub(crate) record: Hash,
    target: Target,
    /// The version that it was made from; `None` for the original record, or if there were no details.
    pub(crate) base: Option<Hash>,
    pub(crate) signed: Time,
    /// Its position among the records that were signed together.
    position: usize,
}

/// Notes the edits among records that are about to be submitted.
pub(crate) fn note(workspace: &Workspace, records: &[Record]) -> Result<()> {
    let with_target = |record: &Record| Some((Target::of(record)?, record.id()));
    let new: Vec<(Target, Hash)> = records.iter().filter_map(with_target).collect();
    if new.is_empty() || !workspace.is_alliance() {
        return Ok(());
    }
    let (reader, signed) = (DetailsReader::new(workspace)?, workspace.clock.now());
    let mut newest = BTreeMap::new();
    newest.extend(reader.outbox.iter().filter_map(with_target));
    let mut edits = Vec::new();
    for (position, (target, record)) in new.into_iter().enumerate() {
        let base = match (newest.insert(target.clone(), record), &target.details) {
            (Some(pending), _) => Some(pending),
            (None, Some(name)) => reader.newest_with(&target.subject, name)?.map(|version| version.id()),
            (None, None) => {
                (workspace.node.entry(&target.subject)?).and_then(|entry| Some(entry.state.version()?.record))
            }
        };
        let edit = Edit {
            record,
            target,
            base,
            signed,
            position,
        };
        edits.push((record.to_string(), json!(edit)));
    }
    Ok(workspace.local_store.put_all(NAMESPACE, edits.into_iter())?)
}

/// The noted edits, in signing order.
pub(crate) fn noted(workspace: &Workspace) -> Result<BTreeMap<Target, Vec<Edit>>> {
    let mut all: BTreeMap<Target, Vec<Edit>> = BTreeMap::new();
    for (_, stored, _) in workspace.local_store.list(NAMESPACE)? {
        let edit: Edit = serde_json::from_value(stored).map_err(UserError::bad_reply)?;
        all.entry(edit.target.clone()).or_default().push(edit);
    }
    for edits in all.values_mut() {
        edits.sort_by_key(|edit| (edit.signed, edit.position));
    }
    Ok(all)
}

pub(crate) fn forget(workspace: &Workspace, edits: &[Edit]) -> Result<()> {
    if edits.is_empty() {
        return Ok(());
    }
    let keys = edits.iter().map(|edit| edit.record.to_string());
    Ok(workspace.local_store.delete_all(NAMESPACE, keys)?)
}
