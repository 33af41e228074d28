//! Contract use cases: drafting clauses, claims and settlements, and replaying a contract for audit.

mod actions;
mod amendments;
mod clauses;
#[cfg(test)]
mod dispute_tests;
mod disputes;
mod earlier;
pub(crate) mod pdf;
mod replay;
mod sign_preview;
#[cfg(test)]
mod tests;
mod weights;

pub(crate) use clauses::{clause_templates, clause_text};
pub(crate) use disputes::contestable_entries;
pub(crate) use replay::replay;

use super::pdf_data::PdfData;
use super::system::{AvailableAction, BusinessSystem, HomeNote, PendingAction, SigningContext, Viewer};
use crate::api::{PdfKind, SigningEffect, View};
use crate::core::workspace::Workspace;
use crate::error::{Result, UserError};
use crate::records::compose::PrivateValues;
use ledger::{Party, Record};
use systems::{Payload, RuleSet};

/// The contracts system.
pub(super) struct Contracts;

impl BusinessSystem for Contracts {
    fn complete_view(&self, workspace: &Workspace, view: &mut View) -> Result<()> {
        match view {
            View::Dispute(view) => disputes::complete_view(workspace, view),
            _ => Ok(()),
        }
    }

    fn actions(&self, view: &View, viewer: &Viewer<'_>) -> Vec<AvailableAction> {
        let has_set_2 = || viewer.workspace.node.rule_status().current >= RuleSet::Two;
        match view {
            View::Order(view) => actions::order_actions(view, &viewer.us, has_set_2()),
            View::Contract(view) => actions::contract_actions(view, &viewer.us, has_set_2()),
            View::Dispute(view) => disputes::actions(view, &viewer.us),
            _ => Vec::new(),
        }
    }

    fn pending_actions(&self, view: &View) -> Vec<PendingAction> {
        match view {
            View::Contract(view) => actions::pending_actions(view),
            _ => Vec::new(),
        }
    }

    fn home_notes(&self, view: &View, us: &Party) -> Vec<HomeNote> {
        match view {
            View::Contract(view) => actions::home_notes(view, us),
            View::Dispute(view) => Vec::from_iter(disputes::home_note(view, us)),
            _ => Vec::new(),
        }
    }

    fn complete_payload(&self, workspace: &Workspace, payload: &mut Payload) -> Result<Option<Payload>> {
        earlier::complete_payload(workspace, payload)
    }

    fn derived_private_fields(&self, workspace: &Workspace, payload: &Payload) -> Result<PrivateValues> {
        disputes::forwarded_fields(workspace, payload)
    }

    fn check(&self, workspace: &Workspace, payload: &Payload, _earlier: &[Record]) -> Result<Option<UserError>> {
        earlier::check_acceptance(workspace, payload)
    }

    fn agreed_amount(&self, workspace: &Workspace, payload: &Payload) -> Result<Option<Record>> {
        sign_preview::agreed_amount(workspace, payload)
    }

    fn sign_preview(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        let mut effects = sign_preview::signing_effects(signing)?;
        effects.extend(amendments::signing_effects(signing)?);
        effects.extend(earlier::signing_effects(signing)?);
        effects.extend(disputes::signing_effects(signing)?);
        Ok(effects)
    }

    fn pdf(&self, workspace: &Workspace, kind: PdfKind, view: &View) -> Option<Result<PdfData>> {
        match (kind, view) {
            (PdfKind::Penalties, View::Contract(view)) => Some(pdf::penalties_pdf(workspace, view)),
            _ => None,
        }
    }
}
