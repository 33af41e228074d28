//! Order lines and Incoterms, which orders, contracts and customs documents share.

use super::binary::shorten;
use super::goods::Quantity;
use super::money::Bps;
use ledger::{Hash, Subject};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// Shipments that an order and its contract list in full; more are packed.
pub(crate) const MAX_LISTED_SHIPMENTS: usize = 12;
/// Shipments per order planned by the buyer, for collected or unannounced goods. Neither side can use the other's
/// slots.
pub(crate) const MAX_BUYER_SHIPMENTS: usize = 2;
/// Bytes that stand for a subject or a record in a state with packed shipments.
pub(crate) const MARK_BYTES: usize = 8;

/// Shipments per order planned by the seller.
pub(crate) const fn seller_shipment_limit(rules: crate::RuleSet) -> usize {
    match rules {
        crate::RuleSet::One => 10,
        _ => 100,
    }
}

/// The short mark of a subject: the first bytes of its hash.
pub(crate) fn short_mark(subject: &Subject) -> Hash {
    shorten::<MARK_BYTES>(Hash::of(subject.as_str().as_bytes()))
}

/// An order line: a quantity of a product.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Line {
    /// The product.
    #[ts(type = "string")]
    pub product: Subject,
    /// How much.
    pub quantity: Quantity,
    /// The line's share of the order value, used to weight shortfalls. Either all lines have one, totalling 10,000, or
    /// none does and all weigh the same.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub share: Option<Bps>,
}

impl Line {
    /// The line's weight relative to the other lines.
    #[must_use]
    pub fn weight(&self) -> u32 {
        self.share.map_or(1, |share| share.0)
    }
}

/// Delivery terms by their three-letter codes (Incoterms 2020; the texts are the ICC's).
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
    /// Whether the buyer collects the goods from the named place (the place of departure or the port they are shipped
    /// to), and so receives them later than they arrive there.
    #[must_use]
    pub const fn is_collected_by_buyer(self) -> bool {
        matches!(
            self,
            Self::EXW | Self::FCA | Self::FAS | Self::FOB | Self::CFR | Self::CIF
        )
    }
}
