//! Types of the calls about goods whose lot is unknown.

use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::shared::goods::{LocalText, Quantity};
use trade::consumers::types::ParcelProblem;
use trade::dispatches::unknown::UnknownLotCause;
use ts_rs::TS;

/// What was shipped with its lot unknown.
#[derive(Debug, Default, Serialize, TS)]
pub struct UnknownLots {
    /// Oldest first.
    pub rows: Vec<UnknownLotRow>,
    /// The products of the rows.
    pub products: Vec<UnknownLotProduct>,
}

/// What has left of one product, in one shipment or for one consumer's order.
#[derive(Debug, Serialize, TS)]
pub struct UnknownLotRow {
    /// The shipment, or the order if there is none.
    pub subject: Subject,
    pub number: String,
    pub customer: LocalText,
    pub day: String,
    pub cause: UnknownLotCause,
    pub product: Subject,
    pub quantity: Quantity,
    /// The numbers of the lots on the pick list.
    pub picked: Vec<String>,
    /// Whether the stock of the lots still includes it. It does not after a later count.
    pub is_in_stock: bool,
    /// Somebody has said that it does not.
    pub is_deducted: bool,
}

#[derive(Debug, Serialize, TS)]
pub struct UnknownLotProduct {
    pub product: Subject,
    pub number: String,
    pub name: LocalText,
    /// The numbers of the lots that can be named, with what is on hand.
    pub lots: Vec<(String, Quantity)>,
}

/// What a person knows of the goods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum UnknownLotAnswer {
    /// They came from these lots.
    Named,
    /// They did not leave.
    Stayed,
    /// Of goods sent elsewhere: the stock was entered without them. Their lot stays unknown.
    Deducted,
    /// Takes that back.
    NotDeducted,
}

/// A lot from which goods came.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct NamedLot {
    pub product: Subject,
    /// Its number.
    pub lot: String,
}

#[derive(Debug, Default, Serialize, TS)]
pub struct UnknownLotsSettled {
    /// How many shipments and orders were changed.
    pub settled: u32,
    /// The others.
    pub problems: Vec<ParcelProblem>,
}
