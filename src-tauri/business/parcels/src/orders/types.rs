//! Types of the list of parcels and of an order's page.

use crate::related::ParcelRole;
use base::error::UserError;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use systems::view::Row;
use trade::consumers::types::{Consumer, ConsumerOrder, ParcelStage, ParcelStatus, Shop, ShopLine, ShopLineCount};
use ts_rs::TS;
use workspace::query::list_types::ListPeriod;

/// Which consumers' orders, in which order. All conditions apply.
#[derive(Clone, Debug, Default, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct ParcelFilter {
    pub stage: Option<ParcelStage>,
    /// The carrier's latest status, or `stuck`.
    pub status: Option<String>,
    /// The declaration that it lacks: `9610` or `h7`.
    pub undeclared: Option<String>,
    /// A shop's code, name or partner.
    pub shop: Option<String>,
    /// The day of shipping.
    pub day: Option<String>,
    /// Only orders whose parcel we have shipped, on whichever day.
    pub shipped_only: Option<bool>,
    /// The days of ordering.
    pub period: Option<ListPeriod>,
    /// Part of a number, SKU, name, postcode, town, mail address or telephone number.
    pub text: Option<String>,
    /// Order or tracking numbers. One that names no order, or several, is an error.
    pub numbers: Option<Vec<String>>,
    /// `date` (the default), `number` or `amount`.
    pub sort: Option<String>,
    pub descending: Option<bool>,
}

#[derive(Clone, Debug, Serialize, TS)]
pub struct ParcelRow {
    pub subject: Subject,
    /// Our number.
    pub number: String,
    /// The shop's name.
    pub shop: String,
    /// Null if it cannot be read.
    pub order: Option<ConsumerOrder>,
    /// The order's lines without what was split off.
    pub goods: Vec<ShopLine>,
    pub role: Option<ParcelRole>,
    pub status: Option<ParcelStatus>,
    pub unreadable: Option<UserError>,
}

#[derive(Clone, Debug, Serialize, TS)]
pub struct ParcelRows {
    pub rows: Vec<ParcelRow>,
    /// How many pass the filter.
    pub total: u32,
    /// The orders of each stage, whatever the filter; likewise `statuses` and `undeclared`.
    pub stages: BTreeMap<String, u32>,
    pub statuses: BTreeMap<String, u32>,
    /// By the day of shipping.
    pub days: BTreeMap<String, u32>,
    pub undeclared: BTreeMap<String, u32>,
}

#[derive(Clone, Debug, Serialize, TS)]
pub struct ParcelSheet {
    pub order: ConsumerOrder,
    /// The products of its lines.
    pub products: Vec<Row>,
    /// Changes with the sale and the address.
    pub version: String,
    /// What became of each line.
    #[ts(optional)]
    pub counts: Option<Vec<ShopLineCount>>,
    /// Whether any of its goods have left with their lot unknown.
    #[ts(optional)]
    pub is_lot_unknown: Option<bool>,
    /// Further shipments with their numbers: a second parcel, and those that book goods sent elsewhere.
    #[ts(optional)]
    pub shipments: Option<Vec<(Subject, String)>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub refund: Option<RefundQuestion>,
}

/// A refund of an unshipped order, of which the shop has not said what it was for.
#[derive(Clone, Debug, Serialize, TS)]
pub struct RefundQuestion {
    pub order: Subject,
    pub number: String,
    pub version: String,
    /// In minor units.
    pub amount: i64,
    pub currency: String,
    pub lines: Vec<RefundLine>,
}

/// A line whose pieces may have been refunded.
#[derive(Clone, Debug, Serialize, TS)]
pub struct RefundLine {
    /// Its position in the order, from 0.
    pub line: u32,
    pub sku: String,
    pub title: String,
    pub quantity: u32,
    /// Of one piece, with VAT.
    pub price: i64,
    /// The proposed pieces of all lines cost the refunded amount, or are none.
    pub proposed: u32,
}

/// Corrections of an order; what is absent stays.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct ParcelEdit {
    /// The version that the user has seen. If the order has changed since, nothing is saved.
    pub version: Option<String>,
    pub consumer: Option<Consumer>,
    pub country: Option<String>,
    pub lines: Option<Vec<ParcelLineEdit>>,
}

/// What is shipped for a line. Its amount stays what the shop has charged; customs get the price of the pieces sent.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ParcelLineEdit {
    /// From 1. The number after the last adds a line, free of charge.
    pub line: u32,
    /// A subject or our product number; null ships nothing.
    pub product: Option<String>,
    pub quantity: u32,
}

/// What is said of an order by hand. `reopened` takes back `cancelled` and `shipped-elsewhere`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ParcelMark {
    Paid,
    Unpaid,
    Cancelled,
    ShippedElsewhere,
    Reopened,
}

#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct ParcelsMarked {
    pub changed: u32,
    /// Why orders were passed over.
    pub refused: Vec<UserError>,
}

#[derive(Clone, Debug, Serialize, TS)]
pub struct ShopEntry {
    pub partner: Subject,
    pub shop: Shop,
}
