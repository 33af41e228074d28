//! From an enquiry to an order that binds both, and its changes.

use crate::shared::goods::{Place, Quantity, Who};
use crate::shared::money::Bps;
use ledger::{Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// So much of a product.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Line {
    /// The product.
    #[ts(type = "string")]
    pub product: Subject,
    /// How much.
    pub quantity: Quantity,
    /// Its part of the order's value, where what is missing is to be reckoned by it. All lines say it, together 10,000, or none: then each
    /// counts alike.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub share: Option<Bps>,
}

impl Line {
    /// What it counts for beside the other lines.
    #[must_use]
    pub fn weight(&self) -> u32 {
        self.share.map_or(1, |share| share.0)
    }
}

/// Rules for delivery by their three letters (Incoterms 2020; the texts are the ICC's).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub enum Incoterm {
    /// Ex Works.
    EXW,
    /// Free Carrier.
    FCA,
    /// Carriage Paid To.
    CPT,
    /// Carriage and Insurance Paid To.
    CIP,
    /// Delivered at Place.
    DAP,
    /// Delivered at Place Unloaded.
    DPU,
    /// Delivered Duty Paid.
    DDP,
    /// Free Alongside Ship.
    FAS,
    /// Free on Board.
    FOB,
    /// Cost and Freight.
    CFR,
    /// Cost, Insurance and Freight.
    CIF,
}

impl Incoterm {
    /// Whether the buyer fetches the goods from the place that the term names: from where they leave, or from the port to which they are shipped.
    /// Then it has them later than they are there.
    #[must_use]
    pub const fn is_fetched(self) -> bool {
        matches!(
            self,
            Self::EXW | Self::FCA | Self::FAS | Self::FOB | Self::CFR | Self::CIF
        )
    }
}

/// Where and until when goods are to come.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Delivery {
    /// On which terms.
    pub incoterm: Incoterm,
    /// The place that the term names.
    pub place: Place,
    /// Last moment at which they arrive there in time.
    #[ts(type = "string")]
    pub by: Time,
}

/// In how many days what comes after delivery is to be done.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Periods {
    /// Days from an invoice on in which it can be paid, 0–180.
    pub payment: u8,
    /// Days from delivery on in which the buyer can send goods back and need not say why: 7–100, or 0 for none. Who buys for itself
    /// and not for a trade has 14 (Directive 2011/83/EU, Article 9) or 7 (Consumer Protection Law of China, Article 25).
    pub withdrawal: u8,
}

/// `marketplace.enquired.1`: a buyer asks a seller for a price. Subject `order:<us>:<number>`. Private: `note`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Enquired {
    /// Our own number, 1–60 code points.
    pub number: String,
    /// Whom.
    #[ts(type = "string")]
    pub seller: Party,
    /// What, 1–20 products, each once.
    pub lines: Vec<Line>,
    /// Wanted where and when.
    pub delivery: Delivery,
}

/// `marketplace.quoted.1`: the seller names its price. Private: `prices`, `note`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Quoted {
    /// The order.
    #[ts(type = "string")]
    pub order: Subject,
    /// What, 1–20 products, each once.
    pub lines: Vec<Line>,
    /// Where and when.
    pub delivery: Delivery,
    /// What comes after.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub periods: Option<Periods>,
    /// Witnessed time until which it can be ordered so.
    #[ts(type = "string")]
    pub until: Time,
}

/// `marketplace.ordered.1`: the buyer orders, on a quotation or without. Subject `order:<us>:<number>`, new where nothing was asked before.
/// Private: `prices`, `note`; on a quotation the same `prices` are committed to by what is accepted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Ordered {
    /// Our own number, 1–60 code points; that of the enquiry where there was one.
    pub number: String,
    /// From whom.
    #[ts(type = "string")]
    pub seller: Party,
    /// What, 1–20 products, each once.
    pub lines: Vec<Line>,
    /// Where and when.
    pub delivery: Delivery,
    /// What comes after; without it an invoice can be due at once, and nothing goes back without a reason.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub periods: Option<Periods>,
    /// The quotation it takes as it stands: lines, delivery, periods and prices are that one's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub quotation: Option<Hash>,
    /// Witnessed time until which the seller can accept; without it until the buyer takes it back.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub until: Option<Time>,
}

/// `marketplace.accepted.1`: the seller takes the order; from here both are bound.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "OrderAccepted")]
pub struct Accepted {
    /// The order.
    #[ts(type = "string")]
    pub order: Subject,
    /// The record that ordered.
    #[ts(type = "string")]
    pub offer: Hash,
    /// The prices accepted: the commitment of that record, or of the quotation it took.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub prices: Option<Hash>,
}

/// `marketplace.declined.1`: before both are bound: the seller declines, or the buyer takes back. After that either side lets go what was waited
/// for in vain: 30 days after its last day nothing has come. Private: `note`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "OrderDeclined")]
pub struct Declined {
    /// The order.
    #[ts(type = "string")]
    pub order: Subject,
}

/// `marketplace.order-entered.1`: an order that was agreed on elsewhere, with a partner that has no key here: one side speaks for both. Subject
/// `order:<us>:<number>`. Private: `prices`, `note`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct OrderEntered {
    /// Our own number, 1–60 code points.
    pub number: String,
    /// Who buys: we or the partner.
    pub buyer: Who,
    /// Who sells: the other.
    pub seller: Who,
    /// What, 1–20 products, each once.
    pub lines: Vec<Line>,
    /// Where and when.
    pub delivery: Delivery,
    /// What comes after.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub periods: Option<Periods>,
}

/// What is to be other than it was agreed on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum Change {
    /// Other goods, or another amount.
    Lines(Vec<Line>),
    /// Another place or time.
    Delivery(Delivery),
    /// Nothing of it: the order is cancelled.
    Cancel {},
}

/// `marketplace.change-offered.1`: one side wants an order that binds both to be changed. Private: `prices`, with other lines; `note`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ChangeOffered {
    /// The order.
    #[ts(type = "string")]
    pub order: Subject,
    /// What.
    pub change: Change,
}

/// `marketplace.change-answered.1`: the other side agrees, or either side ends it. For a partner without a key who offered it answers too.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ChangeAnswered {
    /// The order.
    #[ts(type = "string")]
    pub order: Subject,
    /// The record that wants the change.
    #[ts(type = "string")]
    pub offer: Hash,
    /// What is changed, as it was offered; without it nothing is.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub agreed: Option<Change>,
}
