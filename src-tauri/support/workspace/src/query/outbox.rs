//! The outbox at one moment. It may hold thousands of records, so it is read and validated lazily and at most once.
//! Many readers ask about a single subject, so the first question goes to the node, which copies nothing and replays
//! only the records on which that subject depends.

use base::error::Result;
use ledger::{Record, Subject};
use node::{Node, NodeError};
use std::collections::BTreeMap;
use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, Ordering};
use systems::Entry;

#[derive(Default)]
pub(crate) struct OutboxSnapshot {
    records: OnceLock<Vec<Record>>,
    by_subject: OnceLock<BTreeMap<Subject, Vec<Record>>>,
    entries: OnceLock<BTreeMap<Subject, Entry>>,
    has_searched: AtomicBool,
    has_replayed: AtomicBool,
}

/// Returns the value of a cell, computing it on first use.
fn get_or_try_init<T>(cell: &OnceLock<T>, find: impl FnOnce() -> Result<T, NodeError>) -> Result<&T> {
    if let Some(known) = cell.get() {
        return Ok(known);
    }
    let found = find()?;
    Ok(cell.get_or_init(|| found))
}

impl OutboxSnapshot {
    /// Oldest first.
    pub(crate) fn records(&self, node: &Node) -> Result<&[Record]> {
        get_or_try_init(&self.records, || node.outbox()).map(Vec::as_slice)
    }

    pub(crate) fn records_of(&self, node: &Node, subject: &Subject) -> Result<&[Record]> {
        let records = self.records(node)?;
        let by_subject = self.by_subject.get_or_init(|| {
            let mut found = BTreeMap::<Subject, Vec<Record>>::new();
            for record in records {
                for subject in record.subjects() {
                    found.entry(subject.clone()).or_default().push(record.clone());
                }
            }
            found
        });
        Ok(by_subject.get(subject).map_or(&[], Vec::as_slice))
    }

    /// Whether any of the records writes a subject.
    pub(crate) fn writes(&self, node: &Node, subject: &Subject) -> Result<bool> {
        if self.records.get().is_none() && !self.has_searched.swap(true, Ordering::Relaxed) {
            return Ok(node.outbox_writes(subject)?);
        }
        Ok(!self.records_of(node, subject)?.is_empty())
    }

    /// The entry of a subject once the records are confirmed.
    pub(crate) fn entry(&self, node: &Node, subject: &Subject) -> Result<Option<Entry>> {
        if self.entries.get().is_none() && !self.has_replayed.swap(true, Ordering::Relaxed) {
            return Ok(node.pending_entry(subject)?);
        }
        // In this order, or a record that is confirmed in between would be in neither.
        let pending = self.entries(node)?.get(subject).cloned();
        let known = node.entry(subject)?;
        // An entry proved by evidence may be older than the one we have reached since.
        Ok(known.into_iter().chain(pending).max_by_key(|entry| entry.count))
    }

    /// The entry that a peer has proved of a subject which we do not hold and the records only read.
    pub(crate) fn proved_entry(&self, node: &Node, subject: &Subject) -> Result<Option<Entry>> {
        match self.entries.get() {
            Some(entries) => Ok(entries.get(subject).cloned()),
            None => Ok(node.proved_entry(subject)?),
        }
    }

    /// The states once the records are confirmed.
    pub(crate) fn entries(&self, node: &Node) -> Result<&BTreeMap<Subject, Entry>> {
        get_or_try_init(&self.entries, || node.pending_entries())
    }
}
