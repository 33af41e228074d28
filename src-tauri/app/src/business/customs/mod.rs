//! Customs use cases: drafting and checking declarations, decisions and appeals, and exports for customs systems.

mod actions;
pub(crate) mod authority;
mod case;
mod ceb;
mod codes;
mod draft;
mod enclosed;
mod eu_export;
pub(crate) mod export;
mod filings;
mod fob;
mod form_details;
mod goods;
pub(crate) mod import_form;
pub(crate) mod pdf;
pub(crate) mod receipts;
pub(crate) mod rule_files;
mod sign_preview;
mod source;
#[cfg(test)]
mod tests;
mod trade_documents;
mod units;

pub(crate) use case::{check, risk_points};
pub(crate) use ceb::{NAMESPACE as PARTICULARS_NAMESPACE, export as messages, save_particulars};
pub(crate) use draft::draft_declaration;
pub(crate) use eu_export::eu_data_elements;
pub(crate) use filings::{find_filing, newest_filings};

use super::pdf_data::PdfData;
use super::system::{AvailableAction, BusinessSystem, PendingAction, SigningContext, Viewer};
use crate::api::{PdfKind, SigningEffect, View};
use crate::core::workspace::Workspace;
use crate::error::Result;
use crate::records::compose::PrivateValues;
use systems::Payload;

/// The customs system.
pub(super) struct Customs;

impl BusinessSystem for Customs {
    fn actions(&self, view: &View, viewer: &Viewer<'_>) -> Vec<AvailableAction> {
        match view {
            View::Filing(view) => actions::filing_actions(view, &viewer.us),
            _ => Vec::new(),
        }
    }

    fn pending_actions(&self, view: &View) -> Vec<PendingAction> {
        match view {
            View::Filing(view) => actions::pending_actions(view),
            _ => Vec::new(),
        }
    }

    fn derived_private_fields(&self, workspace: &Workspace, payload: &Payload) -> Result<PrivateValues> {
        enclosed::derived_private_fields(workspace, payload)
    }

    fn correction_hint(&self, payload: &Payload) -> Option<&'static str> {
        match payload {
            Payload::FilingMade(_) | Payload::FilingAmended(_) => Some("consequence.amended"),
            _ => None,
        }
    }

    fn sign_preview(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        sign_preview::signing_effects(signing)
    }

    fn pdf(&self, workspace: &Workspace, kind: PdfKind, view: &View) -> Option<Result<PdfData>> {
        match (kind, view) {
            (PdfKind::CustomsCase, View::Filing(view)) => Some(pdf::case_pdf(workspace, view)),
            _ => None,
        }
    }
}
