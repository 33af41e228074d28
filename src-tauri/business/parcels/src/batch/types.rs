//! The requests and replies of `batch`.

use crate::orders::types::RefundQuestion;
use base::replies::GeneratedFile;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::shared::goods::Quantity;
use trade::consumers::types::{ParcelProblem, Shop};
use ts_rs::TS;
use workspace::signing::types::SigningEffect;

/// A product of which a selection needs more than is free.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ParcelShortage {
    pub product: Subject,
    /// What is missing and what can be done, or which lot was made; in the user's language.
    pub text: String,
    /// Whether `make_lots` covers it.
    pub can_make: bool,
    /// What is not free because it has left with its lot unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub lot_unknown: Option<Quantity>,
}

/// What shipping a selection has done, or would do.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct ShippedParcels {
    /// The orders, oldest first.
    pub shipped: Vec<Subject>,
    pub problems: Vec<ParcelProblem>,
    /// What to check about orders that are shipped.
    pub warnings: Vec<ParcelProblem>,
    /// The shipping methods that buyers chose, and their notes.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<ParcelProblem>>", optional)]
    pub instructions: Vec<ParcelProblem>,
    pub shortages: Vec<ParcelShortage>,
    /// Of the orders that are partly in stock: the lines that are short.
    pub short_parts: Vec<ParcelPart>,
    /// The questions of the orders that are left out until `parcel-refund-assign` answers them.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub refunds: Option<Vec<RefundQuestion>>,
    /// What stands against the goods, as a review warns of it.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<SigningEffect>>", optional)]
    pub concerns: Vec<SigningEffect>,
}

/// The goods for a further parcel.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct ParcelPart {
    pub order: Subject,
    /// The index of a line and a quantity. Without them, all goods.
    pub lines: Option<Vec<(u32, u32)>>,
    /// Use the address of the first parcel although the shop has reported a new one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub keep_address: Option<bool>,
}

#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct FurtherParcels {
    /// The orders that now hold the goods.
    pub orders: Vec<Subject>,
    /// Of the further parcels.
    pub numbers: Vec<String>,
    pub problems: Vec<ParcelProblem>,
}

#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct UnshippedParcels {
    pub unshipped: Vec<Subject>,
    pub problems: Vec<ParcelProblem>,
    /// The orders among the problems that `force` takes back.
    pub forceable: Vec<Subject>,
}

/// A tracking number as it was typed, scanned or read from a sheet.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct ParcelNumberEntry {
    /// The order's subject, our or the shop's number, or the address on its packing slip.
    pub order: String,
    /// An empty one removes the order's numbers.
    pub tracking: String,
    /// This and the following are kept if absent, and removed if empty.
    pub carrier: Option<String>,
    pub last_mile_tracking: Option<String>,
}

/// An entry that was not saved.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ParcelNumberProblem {
    /// The order's number.
    pub number: String,
    /// In the user's language.
    pub reason: String,
}

#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct NumberedParcels {
    /// The orders that now have the given numbers.
    pub orders: Vec<Subject>,
    /// How many of them had these before.
    pub unchanged: u32,
    pub problems: Vec<ParcelNumberProblem>,
    /// Orders that have their number, but are not to be shipped.
    pub warnings: Vec<ParcelNumberProblem>,
    /// How many of the problems `replace` resolves.
    pub conflicts: u32,
    /// Whether `replace` would end the statuses of an earlier number, or has done so.
    pub has_statuses: bool,
    /// Orders to one recipient were given one number, which `share_box` allows.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub can_share_box: Option<bool>,
}

/// The file that tells one shop of its parcels.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ShopConfirmation {
    /// The shop's name.
    pub shop: String,
    pub parcels: u32,
    pub file: GeneratedFile,
}

/// A shop with one of its orders whose number is not its ID.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ShopKeyQuestion {
    pub shop: Shop,
    pub number: String,
    pub id: String,
}

#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct ShopConfirmations {
    /// The shops that are left out until their `confirm_by` is saved.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<ShopKeyQuestion>>", optional)]
    pub questions: Vec<ShopKeyQuestion>,
    pub files: Vec<ShopConfirmation>,
    /// The confirmed parcels whose order is shipped only in part.
    pub warnings: Vec<ParcelProblem>,
    pub problems: Vec<ParcelProblem>,
}
