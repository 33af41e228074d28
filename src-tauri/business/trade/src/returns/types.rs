//! What can go back to a supplier.

use crate::purchases::sent_back::SupplierReturn;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::shared::goods::Quantity;
use ts_rs::TS;

/// The goods of a purchase that are still with us, and its returns.
#[derive(Debug, Serialize, TS)]
pub struct SupplierReturnable {
    /// By delivery and lot.
    pub goods: Vec<PurchasedStock>,
    /// Those that are not void, oldest first.
    pub returns: Vec<SupplierReturn>,
}

/// What is left of one lot from one delivery.
#[derive(Debug, Serialize, TS)]
pub struct PurchasedStock {
    pub lot: Subject,
    /// The delivery, if the lot was packed in it, or the shipment in which a customer has returned it.
    pub received_in: Option<Subject>,
    /// The shipment that brought it.
    pub delivery: Subject,
    /// The number on its cartons.
    pub number: String,
    /// Our article number; empty if the product is not disclosed.
    pub article: String,
    /// Rejected at the goods receipt, and not yet sent back or scrapped.
    pub rejected: Quantity,
    /// Accepted and not used.
    pub accepted: Quantity,
    /// The rules do not let it leave until its shipment is delivered.
    pub awaits_delivery: bool,
    /// True if a count has missed some, which a return of an earlier day may explain.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub counted_short: Option<bool>,
}

/// How much of one stock leaves.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct SupplierReturnLine {
    pub lot: Subject,
    /// As `supplier-returnable` gives it.
    #[ts(optional, type = "string | null")]
    pub received_in: Option<Subject>,
    /// Of the rejected goods.
    #[ts(optional)]
    pub rejected: Option<Quantity>,
    /// Of the accepted goods.
    #[ts(optional)]
    pub accepted: Option<Quantity>,
}
