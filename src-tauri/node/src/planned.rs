//! Records that are planned but not submitted. To the queries of a `Node` handle that carries them they are the end of
//! the outbox, so that each step of a plan is built by the ordinary code, on the state that the steps before it leave.
//! Nothing is stored.

use crate::chain::execute::Candidate;
use ledger::{Hash, Opening, Record, Subject};
use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};
use systems::{Entry, State};

/// The records that a handle of a node [plans](crate::Node::with_planned), oldest first.
#[derive(Clone, Debug, Default)]
pub struct PlannedRecords {
    records: Vec<Record>,
    openings: BTreeMap<Hash, Arc<[Opening]>>,
    assumed: BTreeMap<Subject, Entry>,
    /// The states after the outbox and these records, once they were asked for.
    entries: OnceLock<Arc<BTreeMap<Subject, Entry>>>,
}

impl PlannedRecords {
    /// Adds a record with the openings of its private fields.
    pub fn push(&mut self, record: Record, openings: Vec<Opening>) {
        self.openings.insert(record.id(), openings.into());
        self.records.push(record);
        self.entries.take();
    }

    /// Lets the planned records read a subject that does not exist yet, to see what would follow if it did.
    pub fn assume(&mut self, subject: Subject, state: State) {
        let entry = Entry {
            state: Arc::new(state),
            count: 1,
            turn: 0,
            changed: 0,
        };
        self.assumed.insert(subject, entry);
    }

    /// The records in their order.
    #[must_use]
    pub fn records(&self) -> &[Record] {
        &self.records
    }

    /// Whether no record is planned.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.records.is_empty()
    }

    pub(crate) fn record(&self, id: &Hash) -> Option<&Record> {
        self.records.iter().rfind(|record| record.id() == *id)
    }

    pub(crate) fn openings(&self, record: &Hash) -> Option<&[Opening]> {
        self.openings.get(record).map(Arc::as_ref)
    }

    /// These records and then `further` for a dry run, each with the assumed states that it reads.
    pub(crate) fn candidates(&self, further: &[Record]) -> Vec<Candidate> {
        let candidate = |record: &Record| {
            let reads = record.reads().iter();
            let assumed = reads.filter_map(|read| Some((read.clone(), self.assumed.get(read)?.clone())));
            Candidate {
                assumed: assumed.collect(),
                ..Candidate::parse(record.clone())
            }
        };
        self.records.iter().chain(further).map(candidate).collect()
    }

    /// The states that the records leave. `replay` calculates them on first use.
    pub(crate) fn entries<E>(
        &self,
        replay: impl FnOnce(Vec<Candidate>) -> Result<BTreeMap<Subject, Entry>, E>,
    ) -> Result<&BTreeMap<Subject, Entry>, E> {
        if let Some(known) = self.entries.get() {
            return Ok(known);
        }
        let entries = replay(self.candidates(&[]))?;
        Ok(self.entries.get_or_init(|| Arc::new(entries)))
    }
}
