//! The calls of goods receipts.

use super::types::{GoodsReceiptDraft, GoodsReceiptInput, InvoiceMatch};
use super::{draft, warnings};
use base::error::Result;
use ledger::Subject;
use systems::shared::money::Money;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::types::{Review, SignResult};

calls!(
    /// The goods receipt of one delivery by lot: as it stands, or else what is expected.
    fn goods_receipt_draft(
        workspace: &Workspace,
        /// Our purchase.
        order: Subject,
        /// Without it, the next delivery.
        #[ts(optional)]
        shipment: Option<Subject>,
        /// Propose a receipt even if a member has packed nothing yet.
        #[ts(optional)]
        ahead: Option<bool>,
    ) -> Result<GoodsReceiptDraft> {
        draft::draft(workspace, &order, shipment.as_ref(), ahead == Some(true))
    }

    /// What the deliveries of a purchase have brought, by lot.
    fn goods_receipts(
        workspace: &Workspace,
        /// Our purchase.
        order: Subject,
    ) -> Result<Vec<GoodsReceiptDraft>> {
        draft::receipts(workspace, &order)
    }

    /// Compare the supplier's invoices of a purchase with what was ordered and received; null without its prices.
    fn invoice_match(
        workspace: &Workspace,
        /// Our purchase.
        order: Subject,
        /// The total of an invoice that is not saved yet.
        #[ts(optional)]
        entered: Option<Money>,
        /// The `id` of the invoice that it corrects.
        #[ts(optional)]
        replaces: Option<String>,
    ) -> Result<Option<InvoiceMatch>> {
        super::invoice_match::compare(workspace, &order, entered, replaces.as_deref())
    }

    /// Review a goods receipt or its correction, with the shipment, delivery, lots and stock that follow from it.
    fn review_goods_receipt(
        workspace: &Workspace,
        /// What has arrived.
        input: Box<GoodsReceiptInput>,
    ) -> Result<Review> {
        super::receipt::review(workspace, &input)
    }

    /// Review taking back a goods receipt, with the lots, delivery and shipment that it has made.
    fn review_goods_receipt_void(
        workspace: &Workspace,
        /// Our purchase.
        order: Subject,
        /// The shipment that was received.
        shipment: Subject,
        /// Why it was wrong.
        #[ts(optional)]
        reason: Option<String>,
    ) -> Result<Review> {
        super::receipt::review_void(workspace, &order, &shipment, reason.as_deref())
    }

    /// State that the stock is right although it differs from a goods receipt; signs at once.
    fn goods_receipt_keep_stock(
        workspace: &Workspace,
        /// Our purchase.
        order: Subject,
        /// The shipment that was received.
        shipment: Subject,
    ) -> Result<SignResult> {
        warnings::keep_stock(workspace, &order, &shipment)
    }
);
