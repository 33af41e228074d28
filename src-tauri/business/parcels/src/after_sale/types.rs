//! Types of the calls after the sale. Amounts are in minor units of the order's currency.

use ledger::{Hash, Subject, Time};
use serde::{Deserialize, Serialize};
use systems::marketplace::records::ReturnReason;
use ts_rs::TS;

/// Why goods came back.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ParcelReturnReason {
    Withdrawal,
    Defect,
    Wrong,
    Description,
    Recall,
    /// The consumer never had the parcel.
    Undelivered,
    /// Nothing comes back, and all is refunded.
    Lost,
}

/// What came back of one line.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct ParcelReturnLine {
    /// Its position in the order, from 0.
    pub line: u32,
    pub quantity: u32,
    /// False writes the goods off. Without it, sound goods of a known lot are restocked.
    #[ts(optional = nullable)]
    pub restock: Option<bool>,
    /// The number of the lot that came back, if it may be one of several.
    #[ts(optional = nullable)]
    pub lot: Option<String>,
}

/// A return as it is entered. What is left out is proposed.
#[derive(Clone, Debug, Default, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct ParcelReturnEntry {
    pub reason: Option<ParcelReturnReason>,
    /// Without them, what the consumer has announced, or else all. Empty for a refund alone.
    pub lines: Option<Vec<ParcelReturnLine>>,
    pub refund: Option<i64>,
    /// The day of the refund, if it is entered late.
    pub day: Option<String>,
}

/// The private field `parcel_return`. This is a stored form.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct ParcelReturn {
    #[ts(type = "string")]
    pub at: Time,
    pub reason: ParcelReturnReason,
    pub lines: Vec<ParcelReturnLine>,
    pub refund: i64,
    /// The day of the refund, if one was entered.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub day: Option<String>,
    /// With it, all goods of the order are back.
    pub is_whole: bool,
    /// The records that brought the goods back.
    #[ts(type = "Array<string>")]
    pub records: Vec<Hash>,
    /// One more than that of any entry that its author knew, so equal ones were made apart.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub position: Option<u32>,
}

/// A line of the order with goods.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct ParcelReturnable {
    pub line: u32,
    pub sku: String,
    pub title: String,
    /// How many the consumer still has.
    pub left: u32,
    /// The numbers of its lots; if it was shipped elsewhere, of those that can take it.
    pub lots: Vec<String>,
    /// Those that are recalled; the product's number if it is recalled and has no lots.
    pub recalled: Vec<String>,
}

/// An order's returns so far, and the next one.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct ParcelReturns {
    pub currency: String,
    /// What the consumer has paid.
    pub paid: i64,
    /// The greater of what was entered here and what the shop reports.
    pub refunded: i64,
    /// What the shop reports beyond the refunds entered here. The next one is taken to be part of it.
    pub only_in_shop: i64,
    /// It was shipped elsewhere, which took nothing out of stock.
    pub is_elsewhere: bool,
    pub lines: Vec<ParcelReturnable>,
    /// Each with its record, oldest first.
    #[ts(type = "Array<[string, ParcelReturn]>")]
    pub booked: Vec<(Hash, ParcelReturn)>,
    pub next: ParcelReturn,
    /// The delivery costs, duties and fees that are due with `next`.
    pub delivery: i64,
    /// The year of the last booked return, if it is over: a correction changes its net sales.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub earlier_year: Option<i32>,
}

/// The consumers who have the goods of a recall.
#[derive(Clone, Debug, Default, Serialize, Deserialize, TS)]
pub struct ParcelRecall {
    pub orders: u32,
    /// Those of them that need a letter or the platform's messages.
    pub without_email: u32,
    /// Those whose consumer was erased.
    pub erased: u32,
    /// Those that were shipped elsewhere and may hold another lot.
    pub untraced: u32,
    pub languages: Vec<String>,
    /// The languages in which our own reason or instruction is missing.
    pub untranslated: Vec<String>,
    /// The countries that get English for want of their own language.
    pub in_english: Vec<String>,
}

/// An order that may be of the person to erase.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct ParcelPerson {
    pub order: Subject,
    pub number: String,
    /// Name, address, e-mail address and telephone.
    pub values: Vec<String>,
    /// False if it may be of somebody else, such as a relative of the same name.
    pub is_certain: bool,
    /// It waits to be shipped, which needs the address.
    pub is_open: bool,
    /// Its consumer may still have recalled goods.
    pub is_recalled: bool,
}

/// What erasing a consumer would reach.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct ParcelErasure {
    pub orders: Vec<ParcelPerson>,
    /// Backups in the data folder, which are not changed.
    pub backups: u32,
}

/// How long consumers' data is kept.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct ParcelRetention {
    /// Days after shipping, or after an order without a parcel; 0 keeps it.
    pub days: u32,
    /// The orders that are older.
    pub orders: u32,
}

/// What a consumer has asked for on the served page. This is a stored form.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct ParcelReturnRequest {
    /// When it was received.
    #[ts(type = "string")]
    pub at: Time,
    /// Why the goods go back.
    pub reason: ReturnReason,
    /// The index of a line of the sale, and its quantity.
    pub lines: Vec<(u32, u32)>,
}
