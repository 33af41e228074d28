//! Marketplace use cases: listings, certificates and reviews, orders and invoices.

mod actions;
mod bank_warnings;
mod buyers;
mod cargo;
pub(crate) mod dates;
pub(crate) mod home;
pub(crate) mod pictures;
mod rejected_billing;
mod sign_preview;
#[cfg(test)]
mod tests;

use super::system::{AvailableAction, BusinessSystem, PendingAction, SigningContext, Viewer};
use crate::api::{SigningEffect, View};
use crate::business::unread_amount::incomplete_balance_warning;
use crate::core::workspace::Workspace;
use crate::error::{Result, UserError};
use ledger::Record;
use systems::Payload;

/// The marketplace system.
pub(super) struct Marketplace;

impl BusinessSystem for Marketplace {
    fn complete_view(&self, workspace: &Workspace, view: &mut View) -> Result<()> {
        match view {
            View::Order(order) => cargo::fill_packed_quantities(workspace, order),
            _ => Ok(()),
        }
    }

    fn actions(&self, view: &View, viewer: &Viewer<'_>) -> Vec<AvailableAction> {
        let us = &viewer.us;
        match view {
            View::Product(view) => Vec::from_iter(actions::product_action(view, viewer.is_owner)),
            View::Partner(_) if viewer.is_owner => vec![actions::quotation_action(viewer.workspace)],
            View::Party(_) if !viewer.is_owner => vec![actions::quotation_action(viewer.workspace)],
            View::Listing(view) => actions::listing_actions(viewer, view),
            View::Certificate(view) => actions::certificate_actions(view, us),
            View::Review(view) => actions::review_actions(view, us),
            View::Tender(view) => buyers::tender_actions(view, us),
            View::Order(view) => actions::order_actions(view, us),
            View::Invoice(view) => {
                let credit = actions::credit_action(viewer.workspace, view, us);
                actions::invoice_actions(view, us).into_iter().chain(credit).collect()
            }
            View::Shipment(view) => Vec::from_iter(actions::shipment_action(viewer, &view.subject)),
            _ => Vec::new(),
        }
    }

    fn pending_actions(&self, view: &View) -> Vec<PendingAction> {
        match view {
            View::Order(view) => actions::order_pending_actions(view),
            View::Invoice(view) => actions::invoice_pending_actions(view),
            _ => Vec::new(),
        }
    }

    fn complete_payload(&self, workspace: &Workspace, payload: &mut Payload) -> Result<Option<Payload>> {
        dates::date_invoice(workspace, payload).map(|()| None)
    }

    fn check(&self, workspace: &Workspace, payload: &Payload, _earlier: &[Record]) -> Result<Option<UserError>> {
        Ok(dates::expired_quotation_error(workspace, payload))
    }

    fn agreed_amount(&self, workspace: &Workspace, payload: &Payload) -> Result<Option<Record>> {
        sign_preview::agreed_amount(workspace, payload)
    }

    fn correction_hint(&self, payload: &Payload) -> Option<&'static str> {
        match payload {
            Payload::GoodsReceived(_) => Some("consequence.permanent"),
            Payload::Listed(_) | Payload::ListingChanged(_) | Payload::ListingEnded(_) => {
                Some("consequence.page-replaced")
            }
            Payload::Certified(_) | Payload::TenderOpened(_) => Some("consequence.ended"),
            Payload::OpinionStated(_) => Some("consequence.opinion-replaced"),
            _ => None,
        }
    }

    fn sign_preview(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        let mut effects = bank_warnings::bank_warnings(signing)?;
        effects.extend(sign_preview::signing_effects(signing)?);
        effects.extend(rejected_billing::warning(signing)?);
        effects.extend(buyers::publicity(signing)?);
        effects.extend(incomplete_balance_warning(signing.workspace, signing.payload)?);
        Ok(effects)
    }
}
