//! The calls of `packing`.

use super::types::{PackingDraft, PackingInput, PackingPreview, PackingReview};
use crate::shipments;
use crate::shipments::types::{PackingList, Shipped, UsualPacking};
use base::error::Result;
use ledger::Subject;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::types::{Correcting, SignResult};

calls!(
    /// Prefill the shipment of an order, or the correction of a shipment's packing.
    fn packing_draft(
        workspace: &Workspace,
        /// The order or shipment.
        subject: Subject,
        /// All orders that the shipment is to carry.
        #[ts(optional)]
        orders: Option<Vec<Subject>>,
    ) -> Result<PackingDraft> {
        super::draft::prefill(workspace, &subject, orders.as_deref())
    }

    /// The packing list that an input would give, and its problems.
    fn packing_preview(
        workspace: &Workspace,
        /// The input.
        input: Box<PackingInput>,
    ) -> Result<PackingPreview> {
        super::preview(workspace, &input)
    }

    /// Review the records that plan and pack a shipment, or correct it. A lot that has expired or may hold recalled
    /// goods is packed only if a row or the `shortfall` names it.
    fn packing_review(
        workspace: &Workspace,
        /// The input.
        input: Box<PackingInput>,
        /// The draft's `packing`, which allows signed cartons and the orders to change.
        #[ts(optional)]
        corrects: Option<Correcting>,
    ) -> Result<PackingReview> {
        super::review(workspace, &input, corrects.as_ref())
    }

    /// The packing list of a shipment.
    fn packing_list(
        workspace: &Workspace,
        /// The shipment.
        shipment: Subject,
    ) -> Result<PackingList> {
        shipments::packing_list(workspace, &shipment)
    }

    /// How much of each line of an order is shipped and open.
    fn shipped(
        workspace: &Workspace,
        /// The order.
        order: Subject,
    ) -> Result<Shipped> {
        shipments::shipped(workspace, &order)
    }

    /// How we usually pack a product.
    fn usual_packing(
        workspace: &Workspace,
        /// The product.
        product: Subject,
    ) -> Result<Option<UsualPacking>> {
        super::usual::usual(workspace, &product)
    }

    /// Replace and sign a product's usual packing.
    fn set_usual_packing(
        workspace: &Workspace,
        /// The product.
        product: Subject,
        /// Its packing.
        packing: UsualPacking,
    ) -> Result<SignResult> {
        super::usual::set_usual(workspace, &product, &packing)
    }
);
