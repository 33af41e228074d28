//! Holds outbox records back from the validators until their private fields are stored (`docs/protocol.md`, section
//! 24).

use crate::error::Result;
use ledger::{Hash, Record, Subject};
use std::collections::BTreeSet;

/// Decides which records may not be submitted yet.
pub trait SubmissionGate: Send + Sync {
    /// Whether this record has a private field that is not stored yet.
    fn holds(&self, record: &Record) -> Result<bool>;
}

/// The outbox records that the gate holds, and those that depend on them.
pub fn held_records(gate: &dyn SubmissionGate, outbox: &[Record]) -> BTreeSet<Hash> {
    let mut held = BTreeSet::new();
    let mut written: BTreeSet<&Subject> = BTreeSet::new();
    for record in outbox {
        let depends = !held.is_empty() && {
            let author = Subject::party(record.party());
            let mut named = record.subjects().iter().chain(record.reads()).chain([&author]);
            named.any(|subject| written.contains(subject)) || record.refers().iter().any(|id| held.contains(id))
        };
        // After a read error the record waits for the next attempt.
        if depends || gate.holds(record).unwrap_or(true) {
            held.insert(record.id());
            written.extend(record.subjects().iter().filter(|subject| !systems::is_sink(subject)));
        }
    }
    held
}
