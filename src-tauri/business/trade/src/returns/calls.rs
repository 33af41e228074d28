//! The calls of `returns`.

use super::types::{SupplierReturnLine, SupplierReturnable};
use super::{returnable, to_supplier};
use base::error::Result;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::types::Review;

calls!(
    /// The goods of a purchase that can go back to its supplier, and those that have.
    fn supplier_returnable(
        workspace: &Workspace,
        /// The purchase.
        order: ledger::Subject,
    ) -> Result<SupplierReturnable> {
        returnable::read(workspace, &order)
    }

    /// Review the shipment that takes goods back to the supplier, with its departure.
    fn review_supplier_return(
        workspace: &Workspace,
        /// The purchase.
        order: ledger::Subject,
        /// What goes back; without it, all rejected goods.
        #[ts(optional)]
        goods: Option<Vec<SupplierReturnLine>>,
        /// The day on which they left; without it, today.
        #[ts(optional)]
        day: Option<String>,
    ) -> Result<Review> {
        to_supplier::review_return(workspace, &order, goods, day.as_deref())
    }

    /// Review the scrapping of goods that the supplier does not want back.
    fn review_rejected_scrap(
        workspace: &Workspace,
        /// The purchase.
        order: ledger::Subject,
        /// What is scrapped; without it, all rejected goods.
        #[ts(optional)]
        goods: Option<Vec<SupplierReturnLine>>,
        /// The day on which it was scrapped; without it, today.
        #[ts(optional)]
        day: Option<String>,
    ) -> Result<Review> {
        to_supplier::review_scrap(workspace, &order, goods, day.as_deref())
    }
);
