//! Looks up the numbers that a series has given. A number counts as given even if its record was rejected or lost,
//! since the document may already have been sent.

use super::after_restore::sent_numbers;
use super::derive::{NUMBERED, number_key, numbered};
use super::infer::Example;
use super::pattern::{Affixes, MAX_DIGITS};
use super::types::SeriesKind;
use base::error::Result;
use ledger::Subject;
use node::model::{CounterQuery, ReadModel};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use systems::SubjectType;
use workspace::open_ledger::Workspace;
use workspace::query::{days, numbering};
use workspace::read_model;
use workspace::records::subjects::parse_payload;

pub(crate) struct UsedNumbers<'a> {
    pub(super) workspace: &'a Workspace,
    pub(super) model: ReadModel<'a>,
    pub(super) kind: SeriesKind,
    /// The letter that sets this computer's numbers apart, if it has one.
    pub(super) letter: Option<String>,
    /// The numbers of this kind that may be on printed documents and are on no record: those of rejected records, the
    /// last first, and those that a restore has lost.
    pub(super) unrecorded: Vec<Example>,
    /// Numbers of any kind that are given and not on the ledger.
    pub(super) reserved: BTreeSet<String>,
}

impl<'a> UsedNumbers<'a> {
    /// For proposing a number.
    pub(crate) fn read(workspace: &'a Workspace, kind: SeriesKind) -> Result<Self> {
        Self::under(workspace, kind, numbering::proposed_letter(workspace)?)
    }

    /// For setting or checking this computer's own series, although its proposals carry other letters after a restore.
    pub(super) fn of_own_series(workspace: &'a Workspace, kind: SeriesKind) -> Result<Self> {
        Self::under(workspace, kind, numbering::own_letter(workspace)?)
    }

    fn under(workspace: &'a Workspace, kind: SeriesKind, letter: Option<String>) -> Result<Self> {
        let mut used = Self {
            workspace,
            model: read_model::current(workspace, &[kind.subject_type()])?,
            kind,
            letter,
            unrecorded: Vec::new(),
            reserved: BTreeSet::new(),
        };
        let us = workspace.party();
        for rejected in workspace.node.rejected_records()?.iter().rev() {
            let payload = parse_payload(&rejected.record).filter(|_| *rejected.record.party() == us);
            let Some((its_kind, number)) = payload.and_then(|payload| numbered(&payload, &us)) else {
                continue;
            };
            if its_kind.subject_type() == kind.subject_type() {
                used.reserved.insert(number.clone());
            }
            if its_kind == kind {
                let day = days::day_of(rejected.record.claimed());
                used.unrecorded.push(Example { number, day });
            }
        }
        used.unrecorded.extend(sent_numbers(workspace, kind)?);
        Ok(used)
    }

    /// The subjects on which a document of a kind has this number, even a void one.
    pub(crate) fn holders(&self, kind: SeriesKind, number: &str) -> Result<Vec<Subject>> {
        let target = number_key(kind, number.len(), number);
        let page = self.model.related(NUMBERED.name, &target, 0, u32::MAX)?;
        Ok(page.rows.into_iter().map(|row| row.subject).collect())
    }

    /// Whether any document of this subject type has the number. Invoices and credit notes may share a series, and so
    /// may all kinds of orders.
    pub(super) fn is_taken(&self, number: &str) -> Result<bool> {
        if self.reserved.contains(number) {
            return Ok(true);
        }
        let subject_type = self.kind.subject_type();
        for kind in [SeriesKind::Invoice, SeriesKind::CreditNote] {
            if subject_type == SubjectType::Invoice && !self.holders(kind, number)?.is_empty() {
                return Ok(true);
            }
        }
        // A subject is named after its number. A number that can name no subject cannot be taken.
        match subject_type.subject(&self.workspace.party(), number) {
            Ok(subject) => Ok(self.workspace.pending().state(&subject)?.is_some()),
            Err(_) => Ok(false),
        }
    }

    /// Candidates for the lowest or, if `descending`, the highest counter: one for each number of digits, and all
    /// counters that are on no record.
    fn counters(&self, affixes: &Affixes, within: RangeInclusive<u32>, descending: bool) -> Result<Vec<u32>> {
        let unrecorded = self.unrecorded.iter().filter_map(|one| affixes.counter(&one.number));
        let mut counters = Vec::from_iter(unrecorded.filter(|counter| within.contains(counter)));
        let after = affixes.suffix.to_ascii_uppercase();
        for digits in 1..=MAX_DIGITS {
            let length = affixes.prefix.len() + digits + affixes.suffix.len();
            let before = number_key(self.kind, length, &affixes.prefix);
            let query = CounterQuery {
                before: &before,
                digits,
                after: &after,
                within: within.clone(),
                descending,
            };
            counters.extend(self.model.first_counter(NUMBERED.name, &query)?);
        }
        Ok(counters)
    }

    pub(super) fn highest(&self, affixes: &Affixes, within: RangeInclusive<u32>) -> Result<Option<u32>> {
        Ok(self.counters(affixes, within, true)?.into_iter().max())
    }

    pub(super) fn lowest(&self, affixes: &Affixes, within: RangeInclusive<u32>) -> Result<Option<u32>> {
        Ok(self.counters(affixes, within, false)?.into_iter().min())
    }
}
