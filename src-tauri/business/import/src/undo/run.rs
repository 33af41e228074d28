//! Goes through the units of an import (see [`Unit`]), to preview or to undo them. Each unit is a small correction of
//! its own, so the time grows linearly and an interruption leaves no unit half done.

use super::earlier_year;
use super::plan::{self, LaterWork, Unit};
use super::steps::Undoing;
use crate::history::marks;
use crate::history::types::{KeptSubject, UndoReport};
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result, UserError};
use ledger::{Hash, Record, Subject};
use parking_lot::Mutex;
use std::collections::BTreeSet;
use systems::{HasSubjectType, SubjectType};
use workspace::local::settings;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::records::compose::SaltedFields;
use workspace::records::private;
use workspace::records::submit::{signed_from_receipts, submit_with_timeout};
use workspace::signing::guards;

/// A batch is submitted once it has this many records.
const BATCH_RECORDS: usize = 500;
/// Units that a preview also checks against the rules.
const MAX_TRIED: usize = 100;
/// Subjects that a report names.
const MAX_NAMED: usize = 500;

/// Steps that are signed and not yet submitted.
#[derive(Default)]
struct Batch {
    records: Vec<Record>,
    salted: Vec<SaltedFields>,
    /// Each record that is undone or undoes, with the last record of its unit's correction.
    marks: Vec<(Hash, Hash)>,
    written: BTreeSet<Subject>,
}

pub(super) struct Run<'a> {
    workspace: &'a Workspace,
    report: &'a Mutex<UndoReport>,
    reason: &'static str,
    later: LaterWork,
    batch: Batch,
}

impl<'a> Run<'a> {
    pub(super) fn load(workspace: &'a Workspace, report: &'a Mutex<UndoReport>) -> Result<(Self, Vec<Unit>)> {
        let import = report.lock().import.id;
        let (units, later) = plan::load(workspace, import)?;
        report.lock().of = saturating_u32(units.len() as u64);
        let reason = marks::reason(settings::language(&workspace.local_store)?);
        Ok((
            Self {
                workspace,
                report,
                reason,
                later,
                batch: Batch::default(),
            },
            units,
        ))
    }

    pub(super) fn preview(mut self, units: &[Unit]) -> Result<()> {
        let mut removed = Vec::new();
        for (position, unit) in units.iter().enumerate() {
            // Only the lowest level is tried, since the rules would refuse a higher one while the lower still stands.
            let is_tried = position < MAX_TRIED && unit.level() == units[0].level();
            let outcome = Undoing::of(self.workspace, unit, &self.later).and_then(|undoing| {
                if is_tried {
                    undoing.sign(self.workspace, &self.later, self.reason)?;
                }
                Ok(undoing)
            });
            if outcome
                .as_ref()
                .is_ok_and(|undoing| undoing.is_new || !unit.invoices.is_empty())
            {
                removed.push(unit);
            }
            self.count(unit, outcome)?;
        }
        self.report.lock().earlier_year = earlier_year::find(self.workspace, &removed)?;
        Ok(())
    }

    /// Returns false if it was stopped.
    pub(super) fn undo(mut self, units: &[Unit], is_stopped: &dyn Fn() -> bool) -> Result<bool> {
        for level in units.chunk_by(|unit, next| unit.level() == next.level()) {
            for unit in level {
                if is_stopped() {
                    return Ok(false);
                }
                let outcome = match Undoing::of(self.workspace, unit, &self.later) {
                    Ok(undoing) => self.add(unit, &undoing)?.map(|()| undoing),
                    refused => refused,
                };
                self.count(unit, outcome)?;
                if self.batch.records.len() >= BATCH_RECORDS {
                    self.submit()?;
                }
            }
            self.submit()?;
        }
        Ok(true)
    }

    /// Adds the steps of a unit to the batch. The inner error says why the unit stays.
    fn add(&mut self, unit: &Unit, undoing: &Undoing<'_>) -> Result<Result<()>> {
        let mut signed = undoing.sign(self.workspace, &self.later, self.reason);
        let collides = |record: &Record| record.seen().keys().any(|subject| self.batch.written.contains(subject));
        // The steps were built without the batch. If they were refused or read what it writes, sign again after it.
        let is_independent = signed.as_ref().is_ok_and(|(records, _)| !records.iter().any(collides));
        if !is_independent && !self.batch.records.is_empty() {
            self.submit()?;
            signed = undoing.sign(self.workspace, &self.later, self.reason);
        }
        let signed = signed.and_then(|(records, salted)| {
            guards::require(self.workspace, &records, &salted)?;
            Ok((records, salted))
        });
        Ok(signed.map(|(records, salted)| {
            // If a later edit keeps a value, the unit is not marked as undone, so that it can be tried again.
            let undone = unit.records.iter().copied().filter(|_| undoing.edited.is_none());
            if let Some(last) = records.last().map(Record::id).or(unit.records.last().copied()) {
                self.batch
                    .marks
                    .extend(undone.chain(records.iter().map(Record::id)).map(|id| (id, last)));
            }
            self.batch
                .written
                .extend(records.iter().flat_map(Record::subjects).cloned());
            self.batch.records.extend(records);
            self.batch.salted.extend(salted);
        }))
    }

    fn submit(&mut self) -> Result<()> {
        let workspace = self.workspace;
        let batch = std::mem::take(&mut self.batch);
        marks::save(workspace, &batch.marks)?;
        if batch.records.is_empty() {
            return Ok(());
        }
        private::store_openings(workspace, &batch.records, batch.salted)?;
        let receipts = submit_with_timeout(workspace, batch.records.clone())?;
        private::discard_refused(workspace, &receipts)?;
        signed_from_receipts(receipts)?;
        for system in workspace.systems.signing {
            system.on_signed(workspace, &batch.records);
        }
        workspace.node.wait_for_views();
        self.later.known.extend(batch.records.iter().map(Record::id));
        self.later.catch_up(workspace)
    }

    /// Counts a unit in the report as removed, restored or kept.
    fn count(&mut self, unit: &Unit, outcome: Result<Undoing<'_>>) -> Result<()> {
        // Why the unit stays, wholly or in one edited value; `None` if it is undone in full.
        let kept = match outcome {
            Ok(_) if !unit.invoices.is_empty() => {
                let count = saturating_u32(unit.invoices.len() as u64);
                *self.report.lock().removed.entry(SubjectType::Invoice).or_default() += count;
                None
            }
            Ok(undoing) => {
                let report = &mut *self.report.lock();
                let counts = if undoing.is_new {
                    &mut report.removed
                } else {
                    &mut report.restored
                };
                *counts.entry(unit.subject.subject_type()).or_default() += 1;
                undoing.edited
            }
            Err(error) if is_fatal(&error) => return Err(error),
            Err(error) => {
                // What stays keeps its partners, products and lots.
                for id in &unit.records {
                    if let Some(record) = private::find_record(self.workspace, id)? {
                        self.later.add(self.workspace, &record)?;
                    }
                }
                Some(error)
            }
        };
        let mut report = self.report.lock();
        report.done += 1;
        report.kept_total += u32::from(kept.is_some());
        if let Some(reason) = kept
            && report.kept.len() < MAX_NAMED
        {
            let invoice = unit.invoices.first();
            let mut row = names::row(self.workspace, invoice.map_or(&unit.subject, |(holder, _)| holder))?;
            if let Some((_, number)) = invoice {
                row.r#type = SubjectType::Invoice;
                row.number.clone_from(number);
            }
            report.kept.push(KeptSubject { row, reason });
        }
        Ok(())
    }
}

/// Whether an error ends the whole run, as a missing key or a failing disk does. Any other keeps just one subject.
pub(crate) fn is_fatal(error: &UserError) -> bool {
    error.is_storage_failure()
        || error.code.starts_with("node.")
        || error.code == ErrorCode::Locked
        || error.code == ErrorCode::NoKey
}
