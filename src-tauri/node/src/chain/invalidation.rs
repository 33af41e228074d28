//! Finds outbox records that are invalid because an earlier one is, in a single pass in signing order.

use crate::error::Result;
use crate::store::Store;
use ledger::{Hash, Party, Record, Subject};
use std::collections::BTreeMap;
use systems::shared::amendment::amended_subject;

/// Identifies a run of consecutive updates by a firm to a subject: the record's turn minus the earlier updates in the
/// outbox. The value stays the same while updates, by any firm, follow turn by turn; it changes where the author had
/// seen others fill a gap.
type UpdateRun<'a> = (&'a Party, &'a Subject, u64);

/// The invalidated records with their reasons. A record is invalidated with an earlier one that it answers, or that its
/// firm builds on.
///
/// Turns alone are not enough: if another record replaced the first, the second would appear to build on the
/// replacement.
pub struct InvalidatedRecords<'a, T> {
    store: &'a Store,
    outbox: &'a [Record],
    records: BTreeMap<Hash, T>,
    /// For each run, the last turn from which an invalidated record advanced the subject.
    runs: BTreeMap<UpdateRun<'a>, (u64, T)>,
    /// The number of updates to each subject so far.
    update_counts: BTreeMap<&'a Subject, u64>,
    /// The subjects with an invalidated amendment, of which each later one is a copy.
    amended: BTreeMap<&'a Subject, T>,
    /// The record last visited, with its turns.
    current: Option<(&'a Record, Vec<(UpdateRun<'a>, u64)>)>,
}

impl<'a, T: Clone> InvalidatedRecords<'a, T> {
    /// Starts a pass over this outbox.
    pub const fn new(store: &'a Store, outbox: &'a [Record]) -> Self {
        Self {
            store,
            outbox,
            records: BTreeMap::new(),
            runs: BTreeMap::new(),
            update_counts: BTreeMap::new(),
            amended: BTreeMap::new(),
            current: None,
        }
    }

    /// Visits the next record; returns the reason if an earlier record invalidates it.
    pub fn visit(&mut self, record: &'a Record) -> Result<Option<T>> {
        let mut turns = Vec::with_capacity(record.seen().len());
        for (subject, turn) in record.seen() {
            let moves = self.update_counts.entry(subject).or_default();
            turns.push(((record.party(), subject, turn.wrapping_sub(*moves)), *turn));
            *moves += 1;
        }
        let mut why = record.refers().iter().find_map(|id| self.records.get(id)).cloned();
        why = why.or_else(|| self.amended.get(amended_subject(record)?).cloned());
        for (run, _) in &turns {
            if let Some((from, reason)) = self.runs.get(run)
                && why.is_none()
                && !self.answers_since(record, run.1, *from)?
            {
                why = Some(reason.clone());
            }
        }
        self.current = Some((record, turns));
        Ok(why)
    }

    /// Marks the record last visited as invalid.
    pub fn invalidate_current(&mut self, why: &T) {
        let Some((record, turns)) = self.current.take() else {
            return;
        };
        self.records.insert(record.id(), why.clone());
        self.amended
            .extend(amended_subject(record).map(|subject| (subject, why.clone())));
        let runs = turns.into_iter().map(|(run, turn)| (run, (turn, why.clone())));
        self.runs.extend(runs);
    }

    /// Whether the record answers one that advanced the subject from this turn or a later one; its validity then
    /// depends on that record instead.
    fn answers_since(&self, record: &Record, subject: &Subject, turn: u64) -> Result<bool> {
        for id in record.refers() {
            let answered = self.store.find_record(self.outbox, id)?;
            if answered.is_some_and(|one| one.seen().get(subject).is_some_and(|seen| *seen >= turn)) {
                return Ok(true);
            }
        }
        Ok(false)
    }
}
