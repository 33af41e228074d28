//! Builds the UI view of one owner's grants to one reader, as of a time.

use super::records::grant_reader;
use super::state::{GrantState, is_in_force};
use crate::Payload;
use crate::shared::context::{CommittedRecord, Lookup};
use crate::shared::row::Row;
use ledger::{Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use ts_rs::TS;

/// The grants of one owner to one reader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct GrantsView {
    pub subject: Subject,
    /// The firm that gave them.
    pub owner: String,
    /// The firm that may read.
    pub reader: String,
    /// The newest grant of each subject, in the order of the subjects.
    pub grants: Vec<GrantView>,
}

/// A grant of one subject.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct GrantView {
    /// The granted subject.
    pub subject: Subject,
    /// The firm that gave it.
    pub owner: String,
    /// The firm that may read.
    pub reader: String,
    /// When it was given.
    pub given: String,
    /// Its last moment, if it was given with one.
    pub until: Option<String>,
    /// When it was ended or expired; null while it is in force.
    pub ended: Option<String>,
}

/// The view of a `grant:` subject from its records, oldest first.
#[must_use]
pub fn grants_view(subject: &Subject, history: &[CommittedRecord<'_>], now: Time) -> Option<GrantsView> {
    let owner = subject.owner()?.to_string();
    let reader = grant_reader(subject)?.to_string();
    let mut grants: BTreeMap<&Subject, GrantView> = BTreeMap::new();
    for committed in history {
        match committed.payload {
            Payload::GrantGiven(record) => {
                let until = record.until.map(|until| until.to_string());
                let view = GrantView {
                    subject: record.subject.clone(),
                    owner: owner.clone(),
                    reader: reader.clone(),
                    given: committed.time.to_string(),
                    ended: until.clone().filter(|_| !is_in_force(record.until, now)),
                    until,
                };
                grants.insert(&record.subject, view);
            }
            Payload::GrantEnded(record) => {
                if let Some(view) = grants.get_mut(&record.subject) {
                    view.ended = Some(committed.time.to_string());
                }
            }
            _ => {}
        }
    }
    Some(GrantsView {
        subject: subject.clone(),
        owner,
        reader,
        grants: grants.into_values().collect(),
    })
}

/// Fills in the table row, which is known by the other firm's name and has no number.
pub(crate) fn fill_row(row: &mut Row, grants: &GrantState, lookup: &Lookup<'_>) {
    row.number.clear();
    row.set_counterparty([Subject::party(&grants.reader)], lookup);
}
