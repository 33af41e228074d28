//! Finds pending records that build on a subject which another pending record creates. A subject is named by its
//! number, so if another computer of the firm takes that number, they would count on the namesake.

use super::InvalidatedRecords;
use super::execute::{Candidate, node_violation};
use crate::error::Result;
use crate::store::Store;
use ledger::{Hash, Party, Record, Subject};
use std::collections::BTreeSet;
use systems::parties::records::Holder;
use systems::{Access, HasSubjectType, Payload, State, SubjectType, Violation};

/// The subjects that the records added so far create.
#[derive(Default)]
struct Creations(BTreeSet<Subject>);

impl Creations {
    /// A malformed record creates nothing.
    fn add(&mut self, record: &Record) {
        let payload = Payload::parse(record.kind(), record.body_json());
        let access = payload.and_then(|payload| payload.access_set(record.party()));
        let writes = access.into_iter().flat_map(|access| access.writes);
        self.0.extend(
            writes
                .filter(|write| write.access == Access::Create)
                .map(|write| write.subject),
        );
    }

    /// One that is the author's own, and that the record writes, reads or annotates.
    fn used_by(&self, record: &Record) -> Option<&Subject> {
        let is_annotation = record.subjects().iter().any(|subject| subject.is_a(SubjectType::Notes));
        let payload = is_annotation.then(|| Payload::parse(record.kind(), record.body_json()));
        let about = payload.and_then(|payload| Some(payload.ok()?.annotation()?.about.clone()));
        let named = record.subjects().iter().chain(record.reads()).chain(&about);
        named
            .filter_map(|subject| self.0.get(subject))
            .find(|subject| subject.owner() == Some(*record.party()))
    }
}

fn has_several_computers(store: &Store, party: &Party) -> Result<bool> {
    Ok(store
        .subject(&Subject::party(party))?
        .is_some_and(|row| match &*row.entry.state {
            State::Party(party) => party
                .keys
                .iter()
                .any(|mandate| matches!(mandate.holder, Some(Holder::Clerk | Holder::Device))),
            _ => false,
        }))
}

/// The records that may be submitted only once a subject's creation is confirmed.
pub fn awaiting_creation(store: &Store, outbox: &[Record]) -> Result<BTreeSet<Hash>> {
    let mut waiting = BTreeSet::new();
    for party in outbox.iter().map(Record::party).collect::<BTreeSet<_>>() {
        if !has_several_computers(store, party)? {
            continue;
        }
        let mut created = Creations::default();
        for record in outbox.iter().filter(|record| record.party() == party) {
            if created.used_by(record).is_some() {
                waiting.insert(record.id());
            }
            // The parts of a document have random numbers.
            if !systems::parts::is_part_kind(record.kind()) {
                created.add(record);
            }
        }
    }
    Ok(waiting)
}

/// A refused record without which this step of a correction never counts.
fn refused_step(record: &Record, refused: &BTreeSet<Hash>) -> Option<Hash> {
    let referred = record.refers().iter().find(|id| refused.contains(*id))?;
    Candidate::parse(record.clone())
        .required_records()
        .contains(referred)
        .then_some(*referred)
}

/// The other pending records that fall with the refused ones, or with the subjects which those would have created.
pub(super) fn built_on(store: &Store, refused: &[(Record, Violation)]) -> Result<Vec<(Record, Violation)>> {
    if refused.is_empty() {
        return Ok(Vec::new());
    }
    let refused: BTreeSet<Hash> = refused.iter().map(|(record, _)| record.id()).collect();
    let pending = store.pending_records()?;
    let mut lost = Creations::default();
    let mut fallen = Vec::new();
    let mut invalidated = InvalidatedRecords::<Violation>::new(store, &pending);
    for record in &pending {
        let inherited = invalidated.visit(record)?;
        if !refused.contains(&record.id()) {
            let why = lost
                .used_by(record)
                .map(Subject::to_string)
                .or_else(|| Some(refused_step(record, &refused)?.to_string()))
                .map(|cause| node_violation("rejected.depends", "", &cause));
            let Some(why) = why.or(inherited) else { continue };
            invalidated.invalidate_current(&why);
            fallen.push((record.clone(), why));
        }
        lost.add(record);
    }
    Ok(fallen)
}
