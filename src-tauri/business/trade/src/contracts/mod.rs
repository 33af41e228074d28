//! Contract use cases: drafting clauses, claims and settlements, and replaying a contract for audit.

mod actions;
mod amendments;
pub mod calls;
mod clauses;
pub mod delays;
mod derive;
mod disputes;
mod earlier;
mod home;
pub mod pdf;
pub mod penalties;
mod replay;
mod sign_preview;
mod types;
mod weights;

use crate::billing::set_off;
use crate::marketplace::unread_amount::unread_amount_error;
use base::error::{Result, UserError};
use ledger::Record;
use systems::{Payload, SubjectType};
use workspace::hooks::system::{AvailableAction, PendingAction, SigningContext, Viewer};
use workspace::hooks::traits::{DerivationHooks, PageHooks, ReviewHooks, SigningHooks};
use workspace::open_ledger::Workspace;
use workspace::query::view_types::View;
use workspace::read_model::Derivation;
use workspace::records::compose::PrivateValues;
use workspace::signing::types::SigningEffect;

/// The contracts system.
pub struct Contracts;

impl DerivationHooks for Contracts {
    fn derived_types(&self) -> &'static [SubjectType] {
        &[SubjectType::Contract, SubjectType::Dispute]
    }

    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        derive::declare_moments(derivation)?;
        home::derive(derivation)
    }
}

impl PageHooks for Contracts {
    fn complete_view(&self, workspace: &Workspace, view: &mut View) -> Result<()> {
        match view {
            View::Dispute(view) => disputes::complete_view(workspace, view),
            _ => Ok(()),
        }
    }

    fn actions(&self, view: &View, viewer: &Viewer<'_>) -> Vec<AvailableAction> {
        match view {
            View::Order(view) => actions::order_actions(view, &viewer.us),
            View::Contract(view) => actions::contract_actions(view, &viewer.us),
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
}

impl SigningHooks for Contracts {
    fn complete_payload(&self, workspace: &Workspace, payload: &mut Payload) -> Result<Option<Payload>> {
        earlier::complete_payload(workspace, payload)
    }

    fn derived_private_fields(&self, workspace: &Workspace, payload: &Payload) -> Result<PrivateValues> {
        disputes::forwarded_fields(workspace, payload)
    }

    fn check(&self, workspace: &Workspace, payload: &Payload, _earlier: &[Record]) -> Result<Option<UserError>> {
        earlier::check_acceptance(workspace, payload)
    }

    fn unread_amount(&self, workspace: &Workspace, payload: &Payload) -> Result<Option<UserError>> {
        match sign_preview::agreed_amount(workspace, payload)? {
            Some(record) => unread_amount_error(workspace, &record),
            None => Ok(None),
        }
    }
}

impl ReviewHooks for Contracts {
    fn sign_preview(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        let mut effects = sign_preview::signing_effects(signing)?;
        effects.extend(amendments::signing_effects(signing)?);
        effects.extend(earlier::signing_effects(signing)?);
        effects.extend(disputes::signing_effects(signing)?);
        effects.extend(delays::signing_effect(signing)?);
        effects.extend(set_off::signing_effect(signing));
        Ok(effects)
    }
}
