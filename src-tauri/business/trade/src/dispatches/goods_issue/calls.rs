//! The calls that ask whether sold goods have left, and book them out of stock.

use super::types::{GoodsIssue, UnshippedGoods};
use crate::shipments::goods_issue::IssueLine;
use base::error::Result;
use workspace::calls;
use workspace::open_ledger::Workspace;
use workspace::signing::types::Review;

calls!(
    /// The goods of our sale that no shipment holds.
    fn unshipped_goods(
        workspace: &Workspace,
        /// The order, or an invoice that has none.
        subject: ledger::Subject,
    ) -> Result<UnshippedGoods> {
        super::still_unshipped(workspace, &super::read_sale(workspace, &subject, false)?)
    }

    /// The lots from which a goods issue would take these goods. What the stock lacks has none.
    fn goods_issue_lots(
        workspace: &Workspace,
        /// The goods.
        lines: Vec<IssueLine>,
        /// The day on which they left.
        day: String,
    ) -> Result<Vec<IssueLine>> {
        super::shipment::propose_lots(workspace, &lines, &day)
    }

    /// Review the shipment with which the unshipped goods of a sale have left, or the statement that they have not.
    fn goods_issue_review(
        workspace: &Workspace,
        /// The order, or an invoice that has none.
        subject: ledger::Subject,
        /// Whether they have left.
        goods: GoodsIssue,
    ) -> Result<Review> {
        super::review(workspace, &subject, &goods)
    }
);
