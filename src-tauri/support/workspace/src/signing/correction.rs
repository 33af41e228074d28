//! Plans a correction: the voids of a record and of what rests on it, a replacement, and what must be entered again.
//!
//! While a [`Correction`] lives, its steps are the end of the outbox to this thread, private fields included. Whatever
//! reads pending records therefore sees the state after them; the read model does not.

use super::review::{self, Batch};
use super::types::{Correcting, Review, SigningEffect};
use super::{consent, late_entry};
use crate::context::CONTEXT;
use crate::hooks;
use crate::open_ledger::Workspace;
use crate::query::{names, overwritten, voided};
use crate::records::compose::{PrivateValues, SaltedFields, record_openings};
use crate::records::details::Change;
use crate::records::{parts, private, subjects};
use base::error::{ErrorCode, Result, UserError};
use ledger::{Hash, Record};
use node::PlannedRecords;
use std::collections::BTreeSet;
use systems::Payload;
use systems::shared::void::Void;

/// Code points of a reason.
const MAX_REASON: usize = 1_000;

/// A record that a correction takes back or adds.
#[derive(Clone, Debug)]
pub struct Step {
    pub record: Record,
    /// Of a closing record, the whole document.
    pub payload: Payload,
    /// The private fields that this device reads.
    pub private: PrivateValues,
}

impl Step {
    /// Reads a confirmed, pending or planned record.
    pub fn read(workspace: &Workspace, id: &Hash) -> Result<Self> {
        let record = private::find_record(workspace, id)?;
        let record = record.ok_or_else(|| ErrorCode::UnknownRecord.at("record").with("value", id))?;
        Ok(Self {
            payload: parts::join(workspace, Payload::parse(record.kind(), record.body_json())?, &[])?,
            private: private::readable_fields(workspace, id)?,
            record,
        })
    }

    /// Names this record in an error, as the one that stands in the way. The window links to it.
    pub fn in_the_way(&self, workspace: &Workspace, error: UserError) -> Result<UserError> {
        if error.values.contains_key("blocker") {
            return Ok(error);
        }
        Ok(error
            .with("blocker", self.record.id())
            .with("blocker_kind", self.payload.kind_id().name())
            .with(
                "blocker_number",
                names::row(workspace, &subjects::topic(&self.record)?)?.number,
            ))
    }
}

/// Steps that are reviewed, signed and stored together. Each counts only after the one before it.
pub struct Correction {
    plan: PlannedRecords,
    batch: Batch,
    visited: BTreeSet<Hash>,
    effects: Vec<SigningEffect>,
    reason: Option<String>,
    /// The record that the user has chosen.
    pub target: Option<Hash>,
    /// Whether the user enters something in its place.
    pub is_replaced: bool,
    /// What is taken back, in that order.
    pub voided: Vec<Step>,
    /// The payments among them that only stood in the way, until they are entered again.
    pub displaced_payments: Vec<Hash>,
    /// Likewise the stock counts.
    pub displaced_counts: Vec<Hash>,
    /// All steps so far.
    pub added: Vec<Step>,
}

impl Correction {
    /// Begins one without steps. Only one may live on a thread.
    pub fn begin(reason: Option<&str>) -> Result<Self> {
        let reason = reason.map(str::trim).filter(|reason| !reason.is_empty());
        if reason.is_some_and(|reason| reason.chars().count() > MAX_REASON) {
            return Err(ErrorCode::CorrectReason.at("reason").with("most", MAX_REASON));
        }
        Ok(Self {
            plan: PlannedRecords::begin(),
            batch: Batch::default(),
            visited: BTreeSet::new(),
            effects: Vec::new(),
            reason: reason.map(str::to_owned),
            target: None,
            is_replaced: false,
            voided: Vec::new(),
            displaced_payments: Vec::new(),
            displaced_counts: Vec::new(),
            added: Vec::new(),
        })
    }

    /// Begins with the void of the record that the user has chosen.
    pub fn of(workspace: &Workspace, corrects: &Correcting, is_replaced: bool) -> Result<Self> {
        let unknown = |_| ErrorCode::UnknownRecord.at("record").with("value", &corrects.record);
        let id: Hash = corrects.record.trim().parse().map_err(unknown)?;
        if voided::void_of(workspace, &Step::read(workspace, &id)?.record)?.is_some() {
            return Err(ErrorCode::SharedVoidAgain.into());
        }
        let mut correction = Self::begin(corrects.reason.as_deref())?;
        (correction.target, correction.is_replaced) = (Some(id), is_replaced);
        correction.take_back(workspace, &id)?;
        Ok(correction)
    }

    pub fn reason(&self) -> Option<&str> {
        self.reason.as_deref()
    }

    /// Takes back a record with all that rests on it, as its system says; nothing if that was done or is under way.
    pub fn take_back(&mut self, workspace: &Workspace, id: &Hash) -> Result<()> {
        if !self.visited.insert(*id) {
            return Ok(());
        }
        let original = Step::read(workspace, id)?;
        if voided::void_of(workspace, &original.record)?.is_some() {
            return Ok(());
        }
        match self.ask_systems(workspace, &original) {
            Ok(()) => self.voided.push(original),
            Err(error) if self.target == Some(*id) => return Err(error),
            Err(error) => return Err(original.in_the_way(workspace, error)?),
        }
        Ok(())
    }

    fn ask_systems(&mut self, workspace: &Workspace, original: &Step) -> Result<()> {
        if *original.record.party() != workspace.party() {
            return Err(ErrorCode::SharedVoidAuthor.into());
        }
        for system in workspace.systems.corrections {
            system.before_void(workspace, self, original)?;
        }
        for system in workspace.systems.corrections {
            if system.take_back(workspace, self, original)? {
                return Ok(());
            }
        }
        self.add_void(workspace, overwritten::void_with_figures(workspace, &original.record)?)
    }

    /// Adds a void with the reason and the consents that it needs, without asking what rests on its original.
    pub fn add_void(&mut self, workspace: &Workspace, mut void: Void) -> Result<()> {
        if !void.is_defined() {
            return Err(ErrorCode::SharedVoidKind.into());
        }
        let note = self
            .reason
            .iter()
            .map(|reason| ("note".to_owned(), reason.as_str().into()));
        let private: PrivateValues = note.collect();
        loop {
            match self.add(workspace, vec![(void.clone().into_payload(), private.clone())]) {
                Err(refusal) if refusal.code == ErrorCode::SharedVoidConsent => {
                    consent::cite(workspace, &mut self.plan, &mut void, refusal)?;
                }
                added => return added.map(drop),
            }
        }
    }

    /// Adds records and returns their ids. The first broken rule is the error, and then none is added.
    pub fn add(&mut self, workspace: &Workspace, changes: Vec<Change>) -> Result<Vec<Hash>> {
        if changes.is_empty() {
            return Ok(Vec::new());
        }
        let (payloads, private): (Vec<Payload>, Vec<PrivateValues>) = changes.into_iter().unzip();
        let payloads = hooks::complete_payloads(workspace, payloads)?;
        self.add_completed(workspace, &payloads, Vec::new(), &private)
    }

    pub(super) fn add_completed(
        &mut self,
        workspace: &Workspace,
        payloads: &[Payload],
        attached: Vec<String>,
        private: &[PrivateValues],
    ) -> Result<Vec<Hash>> {
        for system in workspace.systems.corrections {
            system.before_steps(workspace, self, payloads)?;
        }
        let mut batch = Batch::compose(workspace, payloads, attached, private)?;
        batch.sign_in_sequence(workspace, self.batch.records.last().map(Record::id))?;
        if let Some(problem) = batch.check(workspace)?.into_iter().next() {
            return Err(problem);
        }
        for (record, salted) in batch.records.iter().zip(&batch.salted) {
            self.plan
                .push(record.clone(), record_openings(record.id(), salted.clone()));
        }
        let closing = parts::documents(&batch.records).filter_map(<[Record]>::last);
        let ids: Vec<Hash> = closing.map(Record::id).collect();
        self.batch.append(batch);
        for id in &ids {
            self.added.push(Step::read(workspace, id)?);
        }
        Ok(ids)
    }

    /// Adds a sentence about the whole to the top of the review: what follows for stock, orders, documents or filings.
    pub fn explain(&mut self, effect: SigningEffect) {
        self.effects.push(effect);
    }

    /// Runs queries on the state before the first step, to compare it with the planned one.
    pub fn before<T>(queries: impl FnOnce() -> T) -> T {
        let _hidden = PlannedRecords::begin();
        queries()
    }

    /// Lets the systems add what follows, and returns the signed steps with their private fields, for a caller that has
    /// a preview of its own and submits many corrections together.
    pub fn into_records(mut self, workspace: &Workspace) -> Result<(Vec<Record>, Vec<SaltedFields>)> {
        for system in workspace.systems.corrections {
            system.complete_correction(workspace, &mut self)?;
        }
        if late_entry::answer().is_some() {
            for system in workspace.systems.corrections {
                system.close_correction(workspace, &mut self)?;
            }
        }
        Ok((self.batch.records, self.batch.salted))
    }

    /// Lets the systems add and explain what follows, and opens the review of all steps.
    pub fn review(mut self, workspace: &Workspace) -> Result<Review> {
        for system in workspace.systems.corrections {
            system.complete_correction(workspace, &mut self)?;
        }
        for system in workspace.systems.corrections {
            system.close_correction(workspace, &mut self)?;
        }
        for system in workspace.systems.corrections {
            let effects = system.explain_correction(workspace, &self)?;
            self.effects.extend(effects);
        }
        self.batch.add_warnings(workspace);
        drop(self.plan);
        if self.batch.records.is_empty() {
            return Err(ErrorCode::SharedVoidAgain.into());
        }
        let mut review = review::open(workspace, self.batch, None, Vec::new())?;
        review.correction = Some(self.effects);
        Ok(review)
    }
}

/// Runs a use case as if the record were void. A review that it opens is that of the whole correction, with the use
/// case's records as the replacement.
pub fn replacing<T>(
    workspace: &Workspace,
    corrects: Option<&Correcting>,
    use_case: impl FnOnce() -> Result<T>,
) -> Result<T> {
    struct Discard;
    impl Drop for Discard {
        fn drop(&mut self) {
            drop(take_awaiting());
        }
    }
    let Some(corrects) = corrects else { return use_case() };
    let correction = Correction::of(workspace, corrects, true)?;
    CONTEXT.with(|context| context.awaiting_replacement.replace(Some(correction)));
    let _discard = Discard;
    use_case()
}

/// The correction of an enclosing [`replacing`], for a use case that adds its steps one by one.
pub fn take_awaiting() -> Option<Correction> {
    CONTEXT.with(|context| context.awaiting_replacement.take())
}
