//! Lets the projection read a full node's ledger, within a budget.

use crate::error::NodeError;
use crate::store::{Store, StoredRecord};
use ledger::{Hash, Subject};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use systems::projection::{Committed, ProjectionError, Source};
use systems::{Entry, KindId, Payload};

/// Subjects that one request may read.
const MAX_SUBJECTS: usize = 50_000;
/// Records whose kind one request may look at.
const MAX_SCANNED_RECORDS: u64 = 500_000;
/// Records that one request may parse.
const MAX_PARSED_RECORDS: u64 = 100_000;

/// A view of the ledger in which each subject stays as it was first read, while blocks go on being committed.
pub(super) struct LedgerSource<'a> {
    store: &'a Store,
    /// Each subject's row number and entry.
    subjects: RefCell<BTreeMap<Subject, Option<(u64, Entry)>>>,
    scannable: Cell<u64>,
    parsable: Cell<u64>,
}

fn unreadable(error: NodeError) -> ProjectionError {
    ProjectionError::Unreadable(error.to_string())
}

fn spend(budget: &Cell<u64>, amount: u64) -> Result<(), ProjectionError> {
    budget.set(budget.get().checked_sub(amount).ok_or(ProjectionError::TooLarge)?);
    Ok(())
}

fn decode(stored: StoredRecord) -> Result<Committed, ProjectionError> {
    let record = stored.record;
    let payload = Payload::parse(record.kind(), record.body_json())
        .map_err(|violation| ProjectionError::Unreadable(format!("record {}: {violation}", record.id())))?;
    Ok(Committed {
        record,
        payload,
        height: stored.height,
        time: stored.time,
    })
}

impl<'a> LedgerSource<'a> {
    pub(super) const fn new(store: &'a Store) -> Self {
        Self {
            store,
            subjects: RefCell::new(BTreeMap::new()),
            scannable: Cell::new(MAX_SCANNED_RECORDS),
            parsable: Cell::new(MAX_PARSED_RECORDS),
        }
    }

    fn row(&self, subject: &Subject) -> Result<Option<(u64, Entry)>, ProjectionError> {
        let mut subjects = self.subjects.borrow_mut();
        if let Some(known) = subjects.get(subject) {
            return Ok(known.clone());
        }
        if subjects.len() >= MAX_SUBJECTS {
            return Err(ProjectionError::TooLarge);
        }
        let row = self.store.subject(subject).map_err(unreadable)?;
        let row = row.map(|row| (row.number, row.entry));
        subjects.insert(subject.clone(), row.clone());
        Ok(row)
    }
}

impl Source for LedgerSource<'_> {
    fn entry(&self, subject: &Subject) -> Result<Option<Entry>, ProjectionError> {
        Ok(self.row(subject)?.map(|(_, entry)| entry))
    }

    fn records(&self, subject: &Subject, kinds: Option<&[KindId]>) -> Result<Vec<Committed>, ProjectionError> {
        let Some((row, entry)) = self.row(subject)? else {
            return Ok(Vec::new());
        };
        spend(&self.scannable, entry.count)?;
        let count = u32::try_from(entry.count).unwrap_or(u32::MAX);
        let mut numbers = self.store.record_numbers(row, 0, count).map_err(unreadable)?;
        if numbers.len() as u64 != entry.count {
            return Err(ProjectionError::Unreadable(format!("records of {subject} are missing")));
        }
        if let Some(kinds) = kinds {
            numbers = self.store.numbers_naming_kinds(&numbers, kinds).map_err(unreadable)?;
        }
        spend(&self.parsable, numbers.len() as u64)?;
        let stored = self.store.stored_records(&numbers).map_err(unreadable)?;
        let mut records = stored.into_iter().map(decode).collect::<Result<Vec<_>, _>>()?;
        records.retain(|one| kinds.is_none_or(|kinds| kinds.contains(&one.payload.kind_id())));
        Ok(records)
    }

    fn record(&self, id: &Hash) -> Result<Option<Committed>, ProjectionError> {
        spend(&self.parsable, 1)?;
        let Some(number) = self.store.record_number(id).map_err(unreadable)? else {
            return Ok(None);
        };
        decode(self.store.stored_record(number).map_err(unreadable)?).map(Some)
    }
}
