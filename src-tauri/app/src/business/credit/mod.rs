//! Credit use cases: scores, inquiries, guarantees, invoice financing and loans.

mod actions;
mod attested;
mod lending;
mod open_inquiry;
pub(crate) mod pdf;
pub(crate) mod proof_field;
pub mod report;
mod sign_preview;
#[cfg(test)]
mod tests;

pub(crate) use report::{credit_page, deposit_model};

use super::pdf_data::PdfData;
use super::system::{AvailableAction, BusinessSystem, HomeNote, PendingAction, SigningContext, Viewer};
use crate::api::{PdfKind, SigningEffect, View};
use crate::core::workspace::Workspace;
use crate::error::{Result, UserError};
use crate::records::compose::PrivateValues;
use ledger::{Party, Record};
use systems::Payload;

/// The credit system.
pub(super) struct Credit;

impl BusinessSystem for Credit {
    fn on_open(&self, workspace: &Workspace) {
        workspace.node.prefetch_credit_files();
    }

    fn actions(&self, view: &View, viewer: &Viewer<'_>) -> Vec<AvailableAction> {
        let us = &viewer.us;
        match view {
            View::Party(_) => actions::firm_actions(viewer.is_owner),
            View::Credit(view) => actions::firm_actions(view.party == us.to_string()),
            View::Invoice(view) => actions::invoice_actions(view, us),
            View::Contract(view) => actions::contract_actions(view, us),
            View::Inquiry(view) => actions::inquiry_actions(view, us),
            View::Guarantee(view) => actions::guarantee_actions(view, us),
            View::Finance(view) => actions::finance_actions(view, us, viewer.workspace.node.rule_status().current),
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
            View::Guarantee(view) => actions::guarantee_notes(view, us),
            View::Finance(view) => actions::finance_notes(view, us),
            _ => Vec::new(),
        }
    }

    fn derived_private_fields(&self, workspace: &Workspace, payload: &Payload) -> Result<PrivateValues> {
        report::derived_private_fields(workspace, payload)
    }

    fn check(&self, workspace: &Workspace, payload: &Payload, _earlier: &[Record]) -> Result<Option<UserError>> {
        match payload {
            Payload::CreditInquired(asked) => open_inquiry::find_conflict(workspace, asked),
            _ => Ok(lending::unread_terms_error(workspace, payload)),
        }
    }

    fn agreed_amount(&self, workspace: &Workspace, payload: &Payload) -> Result<Option<Record>> {
        sign_preview::agreed_amount(workspace, payload)
    }

    fn sign_preview(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        let mut effects = sign_preview::signing_effects(signing)?;
        effects.extend(lending::signing_effects(signing)?);
        Ok(effects)
    }

    fn pdf(&self, workspace: &Workspace, kind: PdfKind, view: &View) -> Option<Result<PdfData>> {
        Some(match (kind, view) {
            (PdfKind::CreditReport, View::Inquiry(view)) => pdf::inquiry_report(workspace, view),
            (PdfKind::CreditReport, View::Credit(view)) => pdf::own_report(workspace, view),
            _ => return None,
        })
    }
}
