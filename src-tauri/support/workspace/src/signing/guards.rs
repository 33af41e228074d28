//! Asks the guards of the business systems. A guard stops a record that the rules allow, until somebody decides.
//!
//! Every submission passes here, and one refusal stops all its records. Bulk work therefore asks for the [`refusals`]
//! in its dry run, and leaves out only the rows concerned.

use crate::open_ledger::Workspace;
use crate::records::compose::{SaltedFields, record_openings};
use crate::records::details::Change;
use crate::records::{parts, private};
use base::error::{Result, UserError};
use ledger::Record;
use std::collections::BTreeMap;
use systems::parties::sealed;
use systems::{KindId, Payload};

/// The position of a record, and why it is stopped.
pub type Refusal = (usize, UserError);

/// Records that are signed together. A guard decodes only those of its own kinds, so the others cost nothing.
pub struct GuardedRecords<'a> {
    /// Reads the state before all of them.
    pub workspace: &'a Workspace,
    pub records: &'a [Record],
    salted: &'a [SaltedFields],
}

impl<'a> GuardedRecords<'a> {
    /// Private fields that `salted` lacks are read from the local store.
    pub const fn new(workspace: &'a Workspace, records: &'a [Record], salted: &'a [SaltedFields]) -> Self {
        Self {
            workspace,
            records,
            salted,
        }
    }

    /// The whole document of a record, with its sealed texts opened.
    pub fn payload(&self, at: usize) -> Result<Payload> {
        let record = &self.records[at];
        let payload = Payload::parse(record.kind(), record.body_json())?;
        parts::join(self.workspace, payload, &self.records[..at])
    }

    /// Like [`Self::payload`], with the private fields and a sealed profile.
    pub fn change(&self, at: usize) -> Result<Change> {
        let record = &self.records[at];
        let openings = match self.salted.get(at) {
            _ if record.commits().is_empty() => Vec::new(),
            Some(salted) if !salted.is_empty() => record_openings(record.id(), salted.clone()),
            _ => self.workspace.private.stored_openings(&record.id())?,
        };
        let fields = private::values_of(&openings, |_| None);
        let mut payload = self.payload(at)?;
        sealed::open(&mut payload, record.party(), &fields);
        Ok((payload, fields))
    }

    /// Whether a record is a packing that only names goods which have left already: with their lots unknown, or as
    /// these records report. A recall must learn where such goods have gone.
    pub fn is_late_packing(&self, payload: &Payload) -> Result<bool> {
        let Payload::Packed(packed) = payload else {
            return Ok(false);
        };
        for at in self.of_kinds(&[KindId::Departed, KindId::Arrived]) {
            if self.records[at].subjects().contains(&packed.shipment) && self.payload(at)?.is_reported() {
                return Ok(true);
            }
        }
        (self.workspace.systems.questions.awaits_lots)(&self.workspace.pending(), &packed.shipment)
    }

    /// The positions of the records of these kinds.
    pub fn of_kinds(&self, kinds: &[KindId]) -> Vec<usize> {
        let has_kind = |record: &Record| kinds.iter().any(|kind| kind.text() == record.kind().as_str());
        let positions = 0..self.records.len();
        positions.filter(|at| has_kind(&self.records[*at])).collect()
    }

    /// Like [`Self::of_kinds`], without the later steps of plans. A plan has checked those on the state that its
    /// earlier steps leave, which may allow what the state before it forbids.
    pub fn unplanned(&self, kinds: &[KindId]) -> Vec<usize> {
        let follows_step = |at: usize| at > 0 && self.records[at].refers().contains(&self.records[at - 1].id());
        let mut positions = self.of_kinds(kinds);
        positions.retain(|at| !follows_step(*at));
        positions
    }
}

/// The first refusal of each record that a guard stops, by its position.
pub fn refusals(
    workspace: &Workspace,
    records: &[Record],
    salted: &[SaltedFields],
) -> Result<BTreeMap<usize, UserError>> {
    let guarded = GuardedRecords::new(workspace, records, salted);
    let mut refusals = BTreeMap::new();
    for system in workspace.systems.signing {
        for (at, refusal) in system.guard(&guarded)? {
            if !workspace.carried.overruled.contains(&refusal) {
                refusals.entry(at).or_insert(refusal);
            }
        }
    }
    Ok(refusals)
}

/// Fails with the first refusal.
pub fn require(workspace: &Workspace, records: &[Record], salted: &[SaltedFields]) -> Result<()> {
    let first = refusals(workspace, records, salted)?.into_values().next();
    first.map_or(Ok(()), Err)
}

/// A handle that signs despite these refusals, because a person has seen them and decided so.
pub(super) fn overruling(workspace: &Workspace, overruled: Vec<UserError>) -> Workspace {
    let mut workspace = workspace.clone();
    workspace.carried.overruled = overruled;
    workspace
}
