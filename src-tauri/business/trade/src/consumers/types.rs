//! What is sealed with a consumer's order. These are stored forms: rename no member, and give a new one a default.
//!
//! Amounts are in minor units of the sale's currency, and days are `YYYY-MM-DD`.

use ledger::{Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// A web shop: the details `shop` of the one partner that stands for all its customers.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(default)]
pub struct Shop {
    pub name: String,
    /// Begins our numbers of its orders, and never changes.
    pub code: String,
    /// The platform that its exports' layouts name, such as `shopify`.
    pub platform: String,
    /// For exports that state none.
    pub currency: Option<String>,
    pub ioss: Option<String>,
    pub carrier: Option<String>,
    /// Where consumers reach the shop: mail or web address.
    pub contact: Option<String>,
    pub return_address: Option<String>,
    /// Without it, 14.
    pub withdrawal_days: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub confirm_by: Option<ShopOrderKey>,
    /// The UN numbers that its carriers accept, such as `3480, 3481`. Other dangerous goods stop a parcel.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub dangerous_goods: Option<String>,
}

/// By what a WooCommerce shop finds the orders of a confirmation. It depends on the shop's plug-ins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ShopOrderKey {
    Number,
    Id,
}

/// The private field `consumer`: all that an order says about a person. What is unknown is empty.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(default)]
pub struct Consumer {
    pub name: String,
    pub company: String,
    pub street: Vec<String>,
    pub postcode: String,
    pub town: String,
    pub region: String,
    pub email: String,
    pub phone: String,
    pub note: String,
    /// In the shop's words, which may name a pickup point or a customer number.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub shipping_method: Option<String>,
    /// What the shop reported after the parcel had been shipped to the address above.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub new_address: Option<ConsumerAddress>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(default)]
pub struct ConsumerAddress {
    pub name: String,
    pub company: String,
    pub street: Vec<String>,
    pub postcode: String,
    pub town: String,
    pub region: String,
    pub country: String,
}

/// The private field `sale`: what the shop has sold, without personal data.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(default)]
pub struct ShopSale {
    /// The shop's number, as exported.
    pub number: String,
    /// The platform's key for confirmations, if it is not the number.
    pub platform_id: Option<String>,
    pub ordered_on: String,
    /// Of the destination, ISO 3166-1 alpha-2.
    pub country: String,
    pub currency: String,
    pub lines: Vec<ShopLine>,
    pub amounts: ShopAmounts,
    pub is_paid: bool,
    pub is_cancelled: bool,
    /// Paid, but the shop holds it back.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub is_on_hold: Option<bool>,
    /// The shop had shipped it before we had a parcel, so it is no work.
    pub is_shipped_elsewhere: bool,
    /// The day on which it was shipped elsewhere, if the export states it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub shipped_on: Option<String>,
    /// All that the shop's newest export calls refunded.
    pub refunded_in_shop: i64,
    /// The parts of that sum whose day or article the export states.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub refunds: Option<Vec<ShopRefund>>,
    /// The sum of its returns, when it is read. An export repeats them, so the greater of the two counts.
    pub refunded_here: i64,
    /// The refunded amount up to which it is known what is still to be shipped.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub refund_assigned: Option<i64>,
    /// The marketplace's IOSS number, if the export has one.
    pub ioss: Option<String>,
    /// The address of the consumer's page: 128 random bits in hex.
    pub page_token: String,
    /// Set if this is a further parcel of another order.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub follows: Option<ParcelFollows>,
    /// Which of the lines without a product the shop has sent itself. Earlier versions did not store this.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub sent_ahead: Option<Vec<SentAhead>>,
}

/// A refund as an export lists it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct ShopRefund {
    /// With VAT.
    pub amount: i64,
    pub day: Option<String>,
    pub sku: Option<String>,
}

/// The product of a line that the shop has sent. A product on the line itself is one that we ship.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct SentAhead {
    pub sku: String,
    pub title: String,
    pub product: Subject,
}

/// What became of a line's pieces; derived, never stored. `sold` is the sum of the seven counts after it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, TS)]
pub struct ShopLineCount {
    pub product: Option<Subject>,
    pub sold: u32,
    /// Yet to be shipped.
    pub open: u32,
    /// In this order's parcel.
    pub here: u32,
    /// In further parcels, which count for themselves.
    pub split_off: u32,
    /// Sent by the shop or its warehouse, or collected.
    pub elsewhere: u32,
    /// Refunded or cancelled before they were sent.
    pub refunded: u32,
    /// Not to be shipped, such as a gift card.
    pub left_out: u32,
    /// Left out by an earlier version, perhaps because the shop had sent them.
    pub unexplained: u32,
    /// Of those that were sent.
    pub returned: u32,
}

/// What an order's earlier versions and returns say of a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LineHistory {
    /// The quantity that its amount was paid for.
    pub sold: u32,
    pub returned: u32,
    pub former_product: Option<Subject>,
}

/// A shipment that has left for an order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SentParcel {
    pub shipment: Subject,
    pub at: Time,
    pub stage: ParcelStage,
    /// The ledger has no packing of it.
    pub is_lot_unknown: bool,
}

/// What a further parcel comes from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct ParcelFollows {
    /// The order as the shop knows it.
    pub first: Subject,
    /// The order whose goods it takes over or replaces: the first, or another further parcel.
    pub source: Subject,
    pub is_replacement: bool,
    /// These goods, whatever is later put in their place.
    pub lines: Vec<ShopLine>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct FurtherParcel {
    pub order: Subject,
    pub number: String,
    pub stage: ParcelStage,
    pub follows: ParcelFollows,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(default)]
pub struct ShopLine {
    /// `None` for what is not shipped, such as a gift card.
    pub product: Option<Subject>,
    pub sku: String,
    pub title: String,
    /// The platform's keys of the line and of its listing, for confirmations.
    pub line_id: Option<String>,
    pub listing_id: Option<String>,
    pub quantity: u32,
    /// Of the whole line, after its share of all discounts and without VAT: its intrinsic value.
    pub net: i64,
    pub vat: i64,
    /// Added here, free of charge. The shop does not know it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub is_added: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub set: Option<ShopSet>,
}

/// The set or multipack that the shop has sold, of which a line is a part.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct ShopSet {
    pub sku: String,
    pub title: String,
    /// The line's pieces in one set.
    pub pieces: u32,
    /// The first part stands for the shop's line.
    pub is_first: bool,
}

/// `total` is the sum of `net`, `shipping`, `vat`, `duties` and `other`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(default)]
pub struct ShopAmounts {
    /// The sum of the lines' `net`.
    pub net: i64,
    /// Already deducted.
    pub discount: i64,
    /// Without VAT.
    pub shipping: i64,
    /// On lines and shipping.
    pub vat: i64,
    pub duties: i64,
    /// Tips, fees and whatever else the export's total holds.
    pub other: i64,
    pub total: i64,
}

/// The private field `parcel_numbers`. It leads to a person, and is erased with them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(default)]
pub struct ParcelNumbers {
    pub carrier: Option<String>,
    pub tracking: Option<String>,
    pub last_mile_carrier: Option<String>,
    pub last_mile_tracking: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ParcelStatus {
    /// News that changes no status.
    Notice,
    Announced,
    InTransit,
    InCustoms,
    HeldByCustoms,
    Damaged,
    WithLastMile,
    OutForDelivery,
    AtPickupPoint,
    AttemptFailed,
    Delivered,
    Returning,
    Returned,
    Lost,
}

/// An entry of the private field `parcel_events`, which outlasts an erasure.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct ParcelEvent {
    #[ts(type = "string")]
    pub at: Time,
    pub status: ParcelStatus,
    pub country: Option<String>,
}

/// Where an order stands; derived, never stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ParcelStage {
    Unpaid,
    OnHold,
    ToShip,
    Shipped,
    Delivered,
    /// All its goods have come back.
    Returned,
    ShippedElsewhere,
    /// Cancelled or wholly refunded, without a parcel.
    Cancelled,
}

impl systems::Status for ParcelStage {}

/// A consumer's order as it stands, unconfirmed records included.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct ConsumerOrder {
    pub order: Subject,
    /// The shop's partner.
    pub shop: Subject,
    pub sale: ShopSale,
    /// `None` once erased.
    pub consumer: Option<Consumer>,
    pub numbers: ParcelNumbers,
    /// It is not shipped until somebody has checked these.
    pub conflicts: Vec<ParcelConflict>,
    /// The shipment of its parcel.
    pub shipment: Option<Subject>,
    #[ts(type = "string | null")]
    pub shipped_at: Option<Time>,
    /// Of a further parcel: the sale of the first order.
    pub first_sale: Option<Box<ShopSale>>,
    /// All further parcels of the sale.
    pub further: Vec<FurtherParcel>,
    pub stage: ParcelStage,
    /// That of `shipment` first. There are several if it was shipped twice.
    #[serde(skip)]
    #[ts(skip)]
    pub parcels: Vec<SentParcel>,
    /// One for each line.
    #[serde(skip)]
    #[ts(skip)]
    pub histories: Vec<LineHistory>,
    #[serde(skip)]
    #[ts(skip)]
    pub entered_at: Time,
    /// Further tokens that lead to its page.
    #[serde(skip)]
    #[ts(skip)]
    pub page_aliases: Vec<String>,
}

/// An order that an action on a selection has passed over.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct ParcelProblem {
    pub order: Subject,
    /// The shop's number.
    pub number: String,
    /// In the user's language.
    pub reason: String,
}

/// A change that does not count, because another was made to the same value at the same time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct ParcelConflict {
    /// `address`, `goods`, or a member of the sale or the person.
    pub part: String,
    pub dropped: String,
}
