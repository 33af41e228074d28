//! Advances a light node's chain with certified headers and records whose inclusion is proved.

use super::Chain;
use crate::chain::execute::Overlay;
use crate::error::Result;
use crate::store::{HashedSubject, RecordPosition, SubjectRow, Touch};
use crate::types::{Head, Outcome};
use ledger::{Hash, Record, Subject, ValidatorSet};
use std::borrow::Cow;
use tracing::{debug, info};

impl RecordPosition {
    /// The confirmed outcome of the record at this position.
    pub fn outcome(&self) -> Outcome {
        Outcome::Confirmed {
            height: self.height,
            index: u32::try_from(self.index).unwrap_or(u32::MAX),
        }
    }
}

impl Chain {
    /// Sets the head and the validator set of the next block.
    pub fn set_head(&mut self, head: Option<Head>, validators: ValidatorSet) -> Result<()> {
        self.head = head;
        debug!(height = self.height(), "trusted a new header");
        if self.validators != validators {
            info!(
                height = self.height(),
                validators = validators.validators().len(),
                "validator set changed"
            );
        }
        self.validators = validators;
        self.reload_rules()?;
        self.next_validators = self.load_next_validators()?;
        Ok(())
    }

    /// Returns a subject's local number, allocating one if needed.
    pub fn subject_number(&mut self, subject: &Subject) -> Result<u64> {
        if let Some(row) = self.store.subject(subject)? {
            return Ok(row.number);
        }
        self.newest_subject += 1;
        Ok(self.newest_subject)
    }

    /// Releases subject and record numbers that were allocated but not stored.
    pub fn reset_numbering(&mut self) -> Result<()> {
        self.newest_subject = self.store.newest_subject_number()?;
        self.next_record = self.store.next_record_number()?;
        self.overlay = Overlay::new(self.newest_subject);
        Ok(())
    }

    /// Stores a record unless it is stored already, within the caller's transaction. Returns its number.
    pub fn import_record(&mut self, record: &Record, place: &RecordPosition) -> Result<u64> {
        if let Some(number) = self.store.record_number(&record.id())? {
            return Ok(number);
        }
        let number = self.next_record;
        self.next_record += 1;
        self.store.insert_records(number, std::slice::from_ref(record))?;
        self.store.save_position(number, place)?;
        Ok(number)
    }

    /// Stores a subject's state after `records`, its newest records, and any of those that are missing, within the
    /// caller's transaction. Returns the records' outcomes.
    pub fn import_records(
        &mut self,
        subject: &Subject,
        row: &SubjectRow,
        hashed: &HashedSubject,
        records: &[(Record, RecordPosition)],
    ) -> Result<Vec<(Hash, Outcome)>> {
        let previous_count = row
            .entry
            .count
            .saturating_sub(u64::try_from(records.len()).unwrap_or(0));
        let mut outcomes = Vec::with_capacity(records.len());
        for (at, (record, place)) in (previous_count..).zip(records) {
            let number = self.import_record(record, place)?;
            self.store.save_touches(&[Touch {
                subject: row.number,
                place: at,
                record: number,
            }])?;
            outcomes.push((record.id(), place.outcome()));
        }
        // The subject was numbered earlier, so it may or may not be stored already.
        let state = hashed.state.as_deref().map(Cow::Borrowed);
        self.store
            .save_subjects(self.newest_subject, [(subject, row, hashed.key, state)])?;
        self.overlay.evict(subject);
        Ok(outcomes)
    }
}
