//! The hooks by which the workspace calls the marketplace: listings, certificates and reviews, orders and invoices.
//! They derive the read model, offer actions on pages, and complete and explain records before these are signed.

mod actions;
mod bank_warnings;
mod buyers;
pub mod calls;
mod cargo;
mod claim_warnings;
mod consumer_order;
pub mod dates;
mod derive;
pub mod invoiced_shipments;
mod payer;
mod pictures;
pub mod ratings;
mod rejected_billing;
mod sign_preview;
mod types;
mod unbilled;
pub mod unread_amount;

use crate::billing::query::bank::attach_account;
use crate::orders::types::CustomerTerms;
use crate::sales::facts;
use base::error::{Result, UserError};
use ledger::{Hash, Record, Subject};
use systems::view::Row;
use systems::{HasSubjectType, KindId, Payload, SubjectType};
use unread_amount::{incomplete_balance_warning, unread_amount_error};
use workspace::hooks::system::{AvailableAction, PendingAction, SigningContext, Viewer};
use workspace::hooks::traits::{DerivationHooks, PageHooks, ReviewHooks, SigningHooks, StorageHooks};
use workspace::open_ledger::Workspace;
use workspace::query::list_types::TradeFacts;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::read_model::Derivation;
use workspace::records::compose::PrivateValues;
use workspace::records::details::{Declaration, Details as _, DetailsReader};
use workspace::signing::types::SigningEffect;

/// The types of sealed details that are declared here.
pub const DETAILS: &[Declaration] = &[Declaration::of::<unbilled::Dismissal>()];

/// The marketplace system.
pub struct Marketplace;

impl DerivationHooks for Marketplace {
    fn derived_types(&self) -> &'static [SubjectType] {
        &[
            SubjectType::Order,
            SubjectType::Listing,
            SubjectType::Certificate,
            SubjectType::Opinion,
            SubjectType::Tender,
        ]
    }

    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        derive::subject(derivation)
    }
}

impl PageHooks for Marketplace {
    fn list_facts(&self, pending: &PendingView<'_>, row: &Row) -> Result<Option<TradeFacts>> {
        match row.subject_type() {
            SubjectType::Order => facts::read(pending, &row.subject, row).map(Some),
            _ => Ok(None),
        }
    }

    fn complete_view(&self, workspace: &Workspace, view: &mut View) -> Result<()> {
        match view {
            View::Order(order) => {
                // An enquiry that joins a group order is answered with that group. Clearing the link lets its own page
                // show the seller's quotation as pending, as for any enquiry.
                order.answered_with = None;
                unbilled::mark(workspace, order)?;
                cargo::fill_packed_quantities(workspace, order)?;
                crate::purchases::fill_advised_quantities(workspace, order)
            }
            _ => Ok(()),
        }
    }

    fn actions(&self, view: &View, viewer: &Viewer<'_>) -> Vec<AvailableAction> {
        let us = &viewer.us;
        match view {
            View::Product(view) => Vec::from_iter(actions::product_action(view, viewer.is_owner)),
            // We can quote to a partner in our own address book, and to any member but ourselves.
            View::Partner(_) if viewer.is_owner => vec![(KindId::QuotationIssued, None)],
            View::Party(_) if !viewer.is_owner => vec![(KindId::QuotationIssued, None)],
            View::Listing(view) => actions::listing_actions(viewer, view),
            View::Certificate(view) => actions::certificate_actions(view, us),
            View::Review(view) => actions::review_actions(view, us),
            View::Tender(view) => buyers::tender_actions(view, us),
            View::Order(view) => actions::order_actions(view, us),
            View::Invoice(view) => {
                let credit = actions::credit_action(view, us);
                actions::invoice_actions(viewer, view)
                    .into_iter()
                    .chain(credit)
                    .chain(actions::linked_payer_action(viewer, view))
                    .collect()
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
}

impl SigningHooks for Marketplace {
    fn complete_payload(&self, workspace: &Workspace, payload: &mut Payload) -> Result<Option<Payload>> {
        ratings::name_replaced(workspace, payload)?;
        payer::restore_payment(workspace, payload)?;
        payer::name_partner(workspace, payload)?;
        dates::date_invoice(workspace, payload)?;
        Ok(None)
    }

    fn check(&self, workspace: &Workspace, payload: &Payload, _earlier: &[Record]) -> Result<Option<UserError>> {
        Ok(dates::expired_quotation_error(workspace, payload))
    }

    fn unread_amount(&self, workspace: &Workspace, payload: &Payload) -> Result<Option<UserError>> {
        match sign_preview::agreed_amount(workspace, payload)? {
            Some(theirs) => unread_amount_error(workspace, &theirs),
            None => Ok(None),
        }
    }

    fn complete_private_fields(
        &self,
        workspace: &Workspace,
        payload: &Payload,
        private: &mut PrivateValues,
    ) -> Result<()> {
        payer::mark_no_money(workspace, payload, private)?;
        attach_account(workspace, payload, private)
    }
}

impl ReviewHooks for Marketplace {
    /// Tells the signer that a mistake in these records is mended by replacing or ending them.
    fn correction_hint(&self, payload: &Payload) -> Option<&'static str> {
        match payload {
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
        effects.extend(claim_warnings::warnings(signing)?);
        effects.extend(buyers::publicity(signing)?);
        effects.extend(incomplete_balance_warning(signing.workspace, signing.payload)?);
        Ok(effects)
    }
}

impl StorageHooks for Marketplace {
    fn unfinished_with(&self, workspace: &Workspace, partner: &Subject) -> Result<Vec<(&'static str, String)>> {
        let orders = derive::UNBILLED_TO.subjects(workspace, partner.as_str())?;
        Ok(orders.iter().map(|order| ("unbilled", number_of(order))).collect())
    }

    fn personal_fields(&self, workspace: &Workspace, partner: &Subject) -> Result<Vec<(Hash, &'static str)>> {
        // A customer's terms hold its delivery addresses.
        let versions = DetailsReader::new(workspace)?.versions::<CustomerTerms>(partner)?;
        Ok(versions
            .into_iter()
            .map(|record| (record, CustomerTerms::NAME))
            .collect())
    }
}
