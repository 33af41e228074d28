//! Credit use cases: scores, inquiries, guarantees, invoice financing and loans.

mod actions;
mod attested;
pub mod calls;
pub(crate) mod derive;
mod lending;
mod open_inquiry;
pub mod pdf;
pub(crate) mod proof_field;
pub mod render;
pub mod report;
mod sign_preview;
pub mod summary;
pub mod types;

use base::error::{Result, UserError};
use ledger::{Party, Record};
use report::{credit_page, deposit_model};
use systems::{Payload, SubjectType};
use trade::marketplace::unread_amount::unread_amount_error;
use workspace::hooks::system::{AvailableAction, HomeNote, PendingAction, SigningContext, Viewer};
use workspace::hooks::traits::{DerivationHooks, PageHooks, ReviewHooks, SigningHooks, StorageHooks};
use workspace::open_ledger::Workspace;
use workspace::query::view_types::View;
use workspace::read_model::Derivation;
use workspace::records::compose::PrivateValues;
use workspace::signing::types::SigningEffect;

/// The credit system.
pub struct Credit;

impl DerivationHooks for Credit {
    fn derived_types(&self) -> &'static [SubjectType] {
        &[SubjectType::Inquiry, SubjectType::Guarantee, SubjectType::Finance]
    }

    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        derive::derive(derivation)
    }
}

impl PageHooks for Credit {
    fn actions(&self, view: &View, viewer: &Viewer<'_>) -> Vec<AvailableAction> {
        let us = &viewer.us;
        match view {
            View::Party(_) => actions::firm_actions(viewer.is_owner),
            View::Credit(view) => actions::firm_actions(view.party == us.to_string()),
            View::Invoice(view) => actions::invoice_actions(view, viewer),
            View::Contract(view) => actions::contract_actions(view, us),
            View::Inquiry(view) => actions::inquiry_actions(view, us),
            View::Guarantee(view) => actions::guarantee_actions(view, us),
            View::Finance(view) => actions::finance_actions(view, viewer),
            _ => Vec::new(),
        }
    }

    fn pending_actions(&self, view: &View) -> Vec<PendingAction> {
        match view {
            View::Inquiry(view) => actions::inquiry_pending_actions(view),
            View::Guarantee(view) => actions::guarantee_pending_actions(view),
            View::Finance(view) => actions::finance_pending_actions(view),
            _ => Vec::new(),
        }
    }

    fn home_notes(&self, view: &View, us: &Party) -> Vec<HomeNote> {
        match view {
            View::Inquiry(view) => actions::inquiry_notes(view, us),
            View::Finance(view) => actions::finance_notes(view, us),
            _ => Vec::new(),
        }
    }
}

impl SigningHooks for Credit {
    fn derived_private_fields(&self, workspace: &Workspace, payload: &Payload) -> Result<PrivateValues> {
        report::derived_private_fields(workspace, payload)
    }

    fn check(&self, workspace: &Workspace, payload: &Payload, _earlier: &[Record]) -> Result<Option<UserError>> {
        match payload {
            Payload::CreditInquired(asked) => open_inquiry::find_conflict(workspace, asked),
            Payload::FinanceRepaid(repaid) => lending::early_repayment_error(workspace, &repaid.finance),
            _ => Ok(lending::unread_terms_error(workspace, payload)),
        }
    }

    fn unread_amount(&self, workspace: &Workspace, payload: &Payload) -> Result<Option<UserError>> {
        sign_preview::agreed_amount(workspace, payload)?
            .map_or(Ok(None), |theirs| unread_amount_error(workspace, &theirs))
    }
}

impl ReviewHooks for Credit {
    fn correction_hint(&self, payload: &Payload) -> Option<&'static str> {
        match payload {
            Payload::FinanceOffered(_) => Some("consequence.finance-offer-changeable"),
            Payload::FinanceAccepted(_) => Some("consequence.pledge-endable"),
            _ => None,
        }
    }

    fn sign_preview(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        let mut effects = sign_preview::signing_effects(signing)?;
        effects.extend(lending::signing_effects(signing)?);
        Ok(effects)
    }
}

impl StorageHooks for Credit {
    fn on_open(&self, workspace: &Workspace) {
        workspace.node.prefetch_credit_files();
    }
}
