//! Goods receipts, which put purchased goods into stock, and the match of a supplier's invoices with them.

pub mod advised_packing;
pub mod ahead;
pub(crate) mod arrival;
mod billable;
mod by_product;
pub mod calls;
mod delivery;
mod draft;
mod entry;
pub mod expected;
pub mod found_goods;
mod input;
pub mod invoice_match;
mod lots;
mod purchase;
mod receipt;
pub(crate) mod sent_back;
pub mod types;
mod warnings;

pub use by_product::{changed_receipts, complete_counts};
pub(crate) use draft::fill_advised_quantities;
pub use receipt::drop_made_shipment;

use crate::consumers::derive::is_consumer_order;
use crate::orders::rest::Outstanding;
use base::error::Result;
use ledger::Subject;
use systems::{Payload, SubjectType};
use workspace::hooks::system::SigningContext;
use workspace::hooks::traits::{CorrectionHooks, DerivationHooks, ReviewHooks};
use workspace::open_ledger::Workspace;
use workspace::read_model::Derivation;
use workspace::records::details::Declaration;
use workspace::signing::plan::Plan;
use workspace::signing::types::SigningEffect;

/// The types of sealed details that are declared here.
pub const DETAILS: &[Declaration] = &[
    Declaration::of::<entry::Entry>(),
    Declaration::of::<entry::FormerEntries>(),
    Declaration::of::<crate::shipments::stated_packages::StatedOnePackage>(),
    Declaration::of::<crate::shipments::stated_route::AdvisedWithoutMode>(),
    Declaration::of::<crate::shipments::stated_route::StatedMode>(),
    Declaration::of::<warnings::KeptStock>(),
];

/// What is left to receive of a purchase.
pub(crate) fn outstanding(workspace: &Workspace, order: &Subject) -> Result<Outstanding> {
    Ok(purchase::Purchase::load(workspace, order)?.outstanding())
}

/// Keeps stock equal to the goods receipts. It precedes the corrections of goods, which complete its steps.
pub struct GoodsReceipts;

impl DerivationHooks for GoodsReceipts {
    fn derived_types(&self) -> &'static [SubjectType] {
        &[SubjectType::Order]
    }

    fn derive(&self, derivation: &Derivation<'_>) -> Result<()> {
        // A consumer signs no goods receipt. In our other sales, a member's receipt may wait for a step of ours.
        if is_consumer_order(derivation) {
            return Ok(());
        }
        if !purchase::is_purchase(derivation.workspace, derivation.subject)? {
            return warnings::derive_sale(derivation);
        }
        warnings::derive(derivation)
    }
}

impl ReviewHooks for GoodsReceipts {
    fn sign_warnings(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        warnings::of_packed_items(signing.workspace, signing.payload)
    }

    fn sign_preview(&self, signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
        // Accepting or paying an invoice is the moment to show that it bills more than was ordered or received.
        let invoice = match signing.payload {
            Payload::InvoiceAnswered(answer) if answer.owed => &answer.invoice,
            Payload::InvoicePaid(payment) => &payment.invoice,
            _ => return Ok(Vec::new()),
        };
        invoice_match::invoice_warnings(signing.workspace, invoice)
    }
}

impl CorrectionHooks for GoodsReceipts {
    fn has_further_steps(&self, workspace: &Workspace, payload: &Payload) -> Result<bool> {
        match payload {
            Payload::GoodsReceived(count) => by_product::changes_stock(workspace, count),
            _ => Ok(false),
        }
    }

    fn complete_correction(&self, correction: &mut Plan) -> Result<()> {
        by_product::follow_counts(correction)
    }
}
