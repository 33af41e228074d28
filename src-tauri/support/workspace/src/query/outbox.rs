//! The outbox at one moment. It may hold thousands of records, so it is read and validated lazily and at most once.

use base::error::Result;
use ledger::{Record, Subject};
use node::{Node, NodeError};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};
use systems::Entry;

#[derive(Default)]
pub(crate) struct OutboxSnapshot {
    records: OnceLock<Vec<Record>>,
    by_subject: OnceLock<BTreeMap<Subject, Vec<Record>>>,
    entries: OnceLock<BTreeMap<Subject, Entry>>,
}

thread_local! {
    static PINNED: RefCell<Option<Arc<OutboxSnapshot>>> = const { RefCell::new(None) };
}

/// Unpins the snapshot when it is dropped.
pub(crate) struct PinGuard;

impl Drop for PinGuard {
    fn drop(&mut self) {
        PINNED.take();
    }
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
    /// Makes every new view on this thread use this snapshot, as all parts of a derivation must.
    pub(crate) fn pin(self: &Arc<Self>) -> PinGuard {
        PINNED.set(Some(Arc::clone(self)));
        PinGuard
    }

    pub(crate) fn pinned() -> Option<Arc<Self>> {
        PINNED.with_borrow(Clone::clone)
    }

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

    /// The states once the records are confirmed.
    pub(crate) fn entries(&self, node: &Node) -> Result<&BTreeMap<Subject, Entry>> {
        get_or_try_init(&self.entries, || node.pending_entries())
    }
}
