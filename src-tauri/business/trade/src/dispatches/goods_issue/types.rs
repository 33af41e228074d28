//! The question whether sold goods have left, and its answer.

use crate::packing::types::ShortfallAnswer;
use crate::shipments::goods_issue::IssueLine;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// Says whether the unshipped goods of a sale have left.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct GoodsIssue {
    /// If they have not, the other members are ignored.
    pub has_left: bool,
    /// The day on which they left; none: that of `unshipped-goods`.
    pub day: Option<String>,
    /// What has left, so the rest has not; none: all of them.
    pub lines: Option<Vec<IssueLine>>,
    /// Country of origin of lots that are made because stock is short; none: the product's.
    pub origin: Option<String>,
    /// Where the goods come from that the stock lacks. Without it, a shortfall is refused with that question.
    pub shortfall: Option<ShortfallAnswer>,
}

/// The goods of a sale that we keep in stock and that no shipment holds.
#[derive(Clone, Debug, Serialize, TS)]
pub struct UnshippedGoods {
    /// The order, or the invoice that has none.
    pub subject: Subject,
    /// One for each product, without a lot.
    pub lines: Vec<IssueLine>,
    /// Whether any of them count as having left, because nobody has answered.
    pub has_left: bool,
    /// The day on which they then left, or else today.
    pub day: String,
    /// Whether this computer may sign a shipment.
    pub may_book: bool,
    /// Of an invoice: the shipments that hold its other goods.
    pub shipments: Vec<Subject>,
}
