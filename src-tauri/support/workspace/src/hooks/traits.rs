//! The hooks of the business systems into the general features. Each hook is called on every system that
//! [`Systems`](super::Systems) lists for its trait, so a system handles only its own views and payloads. The defaults
//! add nothing.

#![expect(unused_variables, reason = "the defaults name their parameters for the reader")]

use super::system::{AvailableAction, HomeNote, PendingAction, SigningContext, Viewer};
use crate::firm_data::Shared;
use crate::open_ledger::Workspace;
use crate::query::list_types::TradeFacts;
use crate::query::pending::PendingView;
use crate::query::view_types::View;
use crate::read_model::Derivation;
use crate::records::compose::PrivateValues;
use crate::signing::guards::{GuardedRecords, Refusal};
use crate::signing::plan::{Plan, Step};
use crate::signing::types::{ReviewRecord, SigningEffect};
use base::error::{Result, UserError};
use ledger::{Hash, Party, Record, Subject};
use systems::view::Row;
use systems::{Payload, SubjectType};

/// What a system adds to the read model.
pub trait DerivationHooks: Sync {
    /// The types of the subjects for which [`Self::derive`] is called.
    fn derived_types(&self) -> &'static [SubjectType];

    /// Adds a subject's relations, tasks, facts, money entries and stock moves to the read model.
    fn derive(&self, derivation: &Derivation<'_>) -> Result<()>;
}

/// What a system adds to lists, detail pages and Home.
pub trait PageHooks: Sync {
    /// What a list shows beside a row of one of this system's types.
    fn list_facts(&self, pending: &PendingView<'_>, row: &Row) -> Result<Option<TradeFacts>> {
        Ok(None)
    }

    /// Adds to the view of a detail page what its own records do not tell.
    fn complete_view(&self, workspace: &Workspace, view: &mut View) -> Result<()> {
        Ok(())
    }

    /// The actions that the state allows; the rules decide when the form is validated.
    fn actions(&self, view: &View, viewer: &Viewer<'_>) -> Vec<AvailableAction> {
        Vec::new()
    }

    /// The answers awaited on a subject.
    fn pending_actions(&self, view: &View) -> Vec<PendingAction> {
        Vec::new()
    }

    /// Our party's other home page entries for an open subject.
    fn home_notes(&self, view: &View, us: &Party) -> Vec<HomeNote> {
        Vec::new()
    }
}

/// How a system completes and checks the records that are signed here.
pub trait SigningHooks: Sync {
    /// Fills in the members of a payload that are derived, and returns a record that must follow it.
    fn complete_payload(&self, workspace: &Workspace, payload: &mut Payload) -> Result<Option<Payload>> {
        Ok(None)
    }

    /// Private fields that are derived rather than entered by the user.
    fn derived_private_fields(&self, workspace: &Workspace, payload: &Payload) -> Result<PrivateValues> {
        Ok(PrivateValues::new())
    }

    /// Adds the defaults of private fields that the user has left out.
    fn complete_private_fields(
        &self,
        workspace: &Workspace,
        payload: &Payload,
        private: &mut PrivateValues,
    ) -> Result<()> {
        Ok(())
    }

    /// Refuses to review a payload that the rules allow but that would do harm here.
    fn check_before_review(&self, workspace: &Workspace, payload: &Payload) -> Result<()> {
        Ok(())
    }

    /// Finds a problem that the rules cannot see. `earlier` are the records signed together with this one.
    fn check(&self, workspace: &Workspace, payload: &Payload, earlier: &[Record]) -> Result<Option<UserError>> {
        Ok(None)
    }

    /// The records that must wait for somebody's decision. Every submission asks, so many records must cost little.
    fn guard(&self, guarded: &GuardedRecords<'_>) -> Result<Vec<Refusal>> {
        Ok(Vec::new())
    }

    /// The problem, if a payload binds its author to a private amount that cannot be read here.
    fn unread_amount(&self, workspace: &Workspace, payload: &Payload) -> Result<Option<UserError>> {
        Ok(None)
    }

    /// Runs when records have been signed and stored, so it cannot fail them.
    fn on_signed(&self, workspace: &Workspace, records: &[Record]) {}
}

/// What a system tells or asks the user before signing.
pub trait ReviewHooks: Sync {
    /// The message key that explains how a mistake can be fixed after signing; `None` if the record is final.
    fn correction_hint(&self, payload: &Payload) -> Option<&'static str> {
        None
    }

    /// The effects of signing: costs, proceeds and deadlines.
    fn sign_preview(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        Ok(Vec::new())
    }

    /// Warnings that a review shows before the effects of any system.
    fn sign_warnings(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        Ok(Vec::new())
    }

    /// Warnings about all records of a review. `workspace` reads the state after a plan, and before any other review.
    fn review_warnings(&self, workspace: &Workspace, records: &[ReviewRecord]) -> Vec<SigningEffect> {
        Vec::new()
    }

    /// Looks at records that are reviewed without a plan. If they are valid, `workspace` reads the state after them.
    fn inspect_review(&self, workspace: &Workspace, payloads: &[Payload], is_valid: bool) -> Result<()> {
        Ok(())
    }
}

/// The steps that a system adds to a plan, above all to a correction. A hook reads through the plan that it is given.
pub trait CorrectionHooks: Sync {
    /// Takes back what rests on `original`, newest first, or fails with what stands in the way.
    fn before_void(&self, correction: &mut Plan, original: &Step) -> Result<()> {
        Ok(())
    }

    /// Adds the steps that take back `original` and returns true, if one plain void does not do it.
    fn take_back(&self, correction: &mut Plan, original: &Step) -> Result<bool> {
        Ok(false)
    }

    /// Whether [`Self::complete_correction`] must also follow this payload when it is signed on its own.
    fn has_further_steps(&self, workspace: &Workspace, payload: &Payload) -> Result<bool> {
        Ok(false)
    }

    /// Adds the last steps of a correction: what was taken back only because it stood in the way is entered again.
    fn complete_correction(&self, correction: &mut Plan) -> Result<()> {
        Ok(())
    }

    /// Takes back what stands in the way of the next steps of a correction.
    fn before_steps(&self, correction: &mut Plan, payloads: &[Payload]) -> Result<()> {
        Ok(())
    }

    /// Runs once every system has completed a correction about which the user can be asked, or has been.
    fn close_correction(&self, correction: &mut Plan) -> Result<()> {
        Ok(())
    }

    /// What follows from all steps of a correction.
    fn explain_correction(&self, correction: &Plan) -> Result<Vec<SigningEffect>> {
        Ok(Vec::new())
    }
}

/// What a system stores beside the ledger, and which of it an erasure reaches.
pub trait StorageHooks: Sync {
    /// Runs once when a ledger has been opened.
    fn on_open(&self, workspace: &Workspace) {}

    /// The namespaces of the local store that an erasure must search for a person.
    fn personal_namespaces(&self) -> Vec<&'static str> {
        Vec::new()
    }

    /// The namespaces of the local store that all computers of the firm share.
    fn shared_namespaces(&self) -> Vec<Shared> {
        Vec::new()
    }

    /// Destroys what else is kept of a partner that is erased, and lets nothing more arrive from it.
    fn forget_partner(&self, workspace: &Workspace, partner: &Subject) -> Result<()> {
        Ok(())
    }

    /// Business for which a partner's name and address are still needed: each kind with a number.
    fn unfinished_with(&self, workspace: &Workspace, partner: &Subject) -> Result<Vec<(&'static str, String)>> {
        Ok(Vec::new())
    }

    /// The private fields beside a partner's profile that are erased with it, by record and name.
    fn personal_fields(&self, workspace: &Workspace, partner: &Subject) -> Result<Vec<(Hash, &'static str)>> {
        Ok(Vec::new())
    }
}
