//! Plans steps that are reviewed, signed and stored together.
//!
//! A correction is a plan that begins with the voids of a record and of what rests on it. Its replacement follows, and
//! then what must be entered again.

use super::consent::{self, MissingConsents};
use super::review::{self, Batch};
use super::types::{Correcting, Review, SignResult, SigningEffect};
use super::{guards, late_entry};
use crate::hooks;
use crate::hooks::traits::CorrectionHooks;
use crate::open_ledger::Workspace;
use crate::query::{names, overwritten, voided};
use crate::records::compose::{PrivateValues, SaltedFields, record_openings};
use crate::records::details::Change;
use crate::records::{parts, private, subjects};
use base::error::{ErrorCode, Result, UserError};
use ledger::{Hash, Record, Subject};
use std::collections::BTreeSet;
use systems::shared::void::Void;
use systems::{Payload, State};

/// Code points of a reason.
const MAX_REASON: usize = 1_000;

/// A record that a plan takes back or adds.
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
///
/// Code that adds steps takes the plan and no workspace beside it, and reads through [`Plan::after`]. That borrows the
/// plan, so no reader outlasts the next step.
pub struct Plan {
    before: Workspace,
    after: Workspace,
    batch: Batch,
    visited: BTreeSet<Hash>,
    effects: Vec<SigningEffect>,
    reason: Option<String>,
    /// The consents that are missing, if the plan goes on as if every firm agreed.
    pub(super) assumed_consents: Option<MissingConsents>,
    /// The record that the user has chosen to correct.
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

impl Plan {
    /// A plan without steps.
    pub fn new(workspace: &Workspace) -> Self {
        Self {
            before: workspace.without_plan(),
            after: workspace.without_plan(),
            batch: Batch::default(),
            visited: BTreeSet::new(),
            effects: Vec::new(),
            reason: None,
            assumed_consents: None,
            target: None,
            is_replaced: false,
            voided: Vec::new(),
            displaced_payments: Vec::new(),
            displaced_counts: Vec::new(),
            added: Vec::new(),
        }
    }

    /// A plan without steps, whose voids will state a reason.
    pub fn with_reason(workspace: &Workspace, reason: Option<&str>) -> Result<Self> {
        Ok(Self {
            reason: checked_reason(reason)?,
            ..Self::new(workspace)
        })
    }

    /// A plan that takes back the record that the user has chosen.
    pub fn voiding(workspace: &Workspace, corrects: &Correcting) -> Result<Self> {
        let mut plan = Self::new(workspace);
        plan.take_back_target(corrects)?;
        Ok(plan)
    }

    /// A plan that begins with the void of the record that the user replaces, if there is one.
    pub fn replacing(workspace: &Workspace, corrects: Option<&Correcting>) -> Result<Self> {
        let mut plan = Self::new(workspace);
        if let Some(corrects) = corrects {
            plan.is_replaced = true;
            plan.take_back_target(corrects)?;
        }
        Ok(plan)
    }

    /// Reads the state before the first step.
    pub const fn before(&self) -> &Workspace {
        &self.before
    }

    /// Reads the state after the steps so far, as if they were the end of the outbox. The read model never has them.
    pub const fn after(&self) -> &Workspace {
        &self.after
    }

    pub fn reason(&self) -> Option<&str> {
        self.reason.as_deref()
    }

    pub(super) fn take_back_target(&mut self, corrects: &Correcting) -> Result<()> {
        let unknown = |_| ErrorCode::UnknownRecord.at("record").with("value", &corrects.record);
        let id: Hash = corrects.record.trim().parse().map_err(unknown)?;
        if voided::void_of(&self.after, &Step::read(&self.after, &id)?.record)?.is_some() {
            return Err(ErrorCode::SharedVoidAgain.into());
        }
        self.reason = checked_reason(corrects.reason.as_deref())?;
        self.target = Some(id);
        self.take_back(&id)
    }

    /// Takes back a record with all that rests on it, as its system says; nothing if that was done or is under way.
    pub fn take_back(&mut self, id: &Hash) -> Result<()> {
        if !self.visited.insert(*id) {
            return Ok(());
        }
        let original = Step::read(&self.after, id)?;
        if voided::void_of(&self.after, &original.record)?.is_some() {
            return Ok(());
        }
        match self.ask_systems(&original) {
            Ok(()) => self.voided.push(original),
            Err(error) if self.target == Some(*id) => return Err(error),
            Err(error) => return Err(original.in_the_way(&self.after, error)?),
        }
        Ok(())
    }

    fn systems(&self) -> &'static [&'static dyn CorrectionHooks] {
        self.after.systems.corrections
    }

    fn ask_systems(&mut self, original: &Step) -> Result<()> {
        if *original.record.party() != self.after.party() {
            return Err(ErrorCode::SharedVoidAuthor.into());
        }
        for system in self.systems() {
            system.before_void(self, original)?;
        }
        for system in self.systems() {
            if system.take_back(self, original)? {
                return Ok(());
            }
        }
        self.add_void(overwritten::void_with_figures(&self.after, &original.record)?)
    }

    /// Adds a void with the reason and the consents that it needs, without asking what rests on its original.
    pub fn add_void(&mut self, mut void: Void) -> Result<()> {
        if !void.is_defined() {
            return Err(ErrorCode::SharedVoidKind.into());
        }
        let note = self
            .reason
            .iter()
            .map(|reason| ("note".to_owned(), reason.as_str().into()));
        let private: PrivateValues = note.collect();
        loop {
            match self.add(vec![(void.clone().into_payload(), private.clone())]) {
                Err(refusal) if refusal.code == ErrorCode::SharedVoidConsent => {
                    consent::cite(self, &mut void, refusal)?;
                }
                added => return added.map(drop),
            }
        }
    }

    /// Adds records and returns their ids. The first broken rule is the error, and then none is added.
    pub fn add(&mut self, changes: Vec<Change>) -> Result<Vec<Hash>> {
        if changes.is_empty() {
            return Ok(Vec::new());
        }
        let (payloads, private): (Vec<Payload>, Vec<PrivateValues>) = changes.into_iter().unzip();
        let payloads = hooks::complete_payloads(&self.after, payloads)?;
        self.add_completed(&payloads, Vec::new(), &private)
    }

    pub(super) fn add_completed(
        &mut self,
        payloads: &[Payload],
        attached: Vec<String>,
        private: &[PrivateValues],
    ) -> Result<Vec<Hash>> {
        for system in self.systems() {
            system.before_steps(self, payloads)?;
        }
        let mut batch = Batch::compose(&self.after, payloads, attached, private)?;
        batch.sign_in_sequence(&self.after, self.batch.records.last().map(Record::id))?;
        if let Some(problem) = batch.check(&self.after)?.into_iter().next() {
            return Err(problem);
        }
        self.after = after_records(&self.after, &batch.records, &batch.salted);
        let closing = parts::documents(&batch.records).filter_map(<[Record]>::last);
        let ids: Vec<Hash> = closing.map(Record::id).collect();
        self.batch.append(batch);
        for id in &ids {
            self.added.push(Step::read(&self.after, id)?);
        }
        Ok(ids)
    }

    /// Lets the further steps read a subject that is on no ledger.
    pub(super) fn assume(&mut self, subject: Subject, state: State) {
        let mut planned = self.after.node.planned().clone();
        planned.assume(subject, state);
        self.after = self.after.with_planned(planned);
    }

    /// Adds a sentence about the whole to the top of the review: what follows for stock, orders, documents or filings.
    pub fn explain(&mut self, effect: SigningEffect) {
        self.effects.push(effect);
    }

    /// Why a guard would stop the steps so far.
    pub fn refusal(&self) -> Result<Option<UserError>> {
        let refusals = guards::refusals(&self.before, &self.batch.records, &self.batch.salted)?;
        Ok(refusals.into_values().next())
    }

    /// Lets the systems add the steps that follow from these.
    pub(super) fn complete(&mut self) -> Result<()> {
        let mut systems = self.systems().iter();
        systems.try_for_each(|system| system.complete_correction(self))
    }

    /// Lets the systems ask their questions about all steps, or act on the answers.
    fn close(&mut self) -> Result<()> {
        let mut systems = self.systems().iter();
        systems.try_for_each(|system| system.close_correction(self))
    }

    /// Lets the systems add what follows, and returns the signed steps with their private fields, for a caller that has
    /// a preview of its own and submits many plans together.
    pub fn into_records(mut self) -> Result<(Vec<Record>, Vec<SaltedFields>)> {
        self.complete()?;
        if late_entry::answer(&self.after).is_some() {
            self.close()?;
        }
        Ok((self.batch.records, self.batch.salted))
    }

    /// Lets the systems add and explain what follows, and opens the review of all steps.
    pub fn review(mut self) -> Result<Review> {
        self.complete()?;
        self.close()?;
        for system in self.systems() {
            let effects = system.explain_correction(&self)?;
            self.effects.extend(effects);
        }
        self.batch.add_warnings(&self.after);
        if self.batch.records.is_empty() {
            return Err(ErrorCode::SharedVoidAgain.into());
        }
        let mut review = review::open(&self.before, self.batch, None, Vec::new())?;
        review.correction = Some(self.effects);
        Ok(review)
    }

    /// Opens the review of the steps so far and the records that a use case has built on them.
    pub fn review_with(self, changes: Vec<Change>) -> Result<Review> {
        let (payloads, private): (Vec<Payload>, Vec<PrivateValues>) = changes.into_iter().unzip();
        review::review_after(self, &payloads, Vec::new(), &private)
    }

    /// Signs the steps without showing their review.
    pub fn sign(self) -> Result<SignResult> {
        let workspace = self.before.clone();
        review::sign(&workspace, &self.review()?.review, None)
    }
}

fn checked_reason(reason: Option<&str>) -> Result<Option<String>> {
    let reason = reason.map(str::trim).filter(|reason| !reason.is_empty());
    if reason.is_some_and(|reason| reason.chars().count() > MAX_REASON) {
        return Err(ErrorCode::CorrectReason.at("reason").with("most", MAX_REASON));
    }
    Ok(reason.map(str::to_owned))
}

/// A handle that reads the state which these further records leave, private fields included.
pub(super) fn after_records(workspace: &Workspace, records: &[Record], salted: &[SaltedFields]) -> Workspace {
    let mut planned = workspace.node.planned().clone();
    for (record, salted) in records.iter().zip(salted) {
        planned.push(record.clone(), record_openings(record.id(), salted.clone()));
    }
    workspace.with_planned(planned)
}
