//! Types of what a shipment holds: its packing list, and its share of an order.

use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use systems::logistics::records::Cargo;
use systems::shared::goods::{LocalText, Quantity};
use ts_rs::TS;
use workspace::query::plan_fields::{Measures, PackedContainer};

/// Outer dimensions in millimetres.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct Dimensions {
    /// Length.
    pub length_mm: u32,
    /// Width.
    pub width_mm: u32,
    /// Height.
    pub height_mm: u32,
}

impl Dimensions {
    /// The volume in cubic millimetres, of which 10^9 make one CBM; `None` on overflow.
    #[must_use]
    pub fn volume_mm3(self) -> Option<i64> {
        let area = i64::from(self.length_mm).checked_mul(self.width_mm.into())?;
        area.checked_mul(self.height_mm.into())
    }
}

/// The pallets of a shipment, all of one type.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(optional_fields = nullable)]
pub struct Pallets {
    /// How many.
    pub count: u32,
    /// Mass of an empty one.
    pub tare_grams: Option<i64>,
    /// Dimensions of a loaded one, or of an empty one if its cartons would not fit into them.
    pub size: Option<Dimensions>,
}

/// A container, as far as it is known.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(optional_fields = nullable)]
pub struct Container {
    /// Its number, ISO 6346.
    pub number: Option<String>,
    /// Size and type as the trade writes them: `40HQ`.
    pub kind: Option<String>,
    /// Seal number.
    pub seal: Option<String>,
}

/// How a product is usually packed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(optional_fields = nullable)]
pub struct UsualPacking {
    /// The quantity in one carton.
    pub per_carton: Quantity,
    /// Net mass of one carton.
    pub net_grams: Option<i64>,
    /// Gross mass of one carton.
    pub gross_grams: Option<i64>,
    /// Dimensions of one carton.
    pub size: Option<Dimensions>,
}

/// The packing list of a shipment. Cartons and quantities are the ledger's; the rest comes from sealed details.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct PackingList {
    /// Ranges of equal cartons; a range ends where its pallet or container does.
    pub ranges: Vec<PackedRange>,
    /// The goods by product, in packing order. Their measures add up to those of the ranges.
    pub lines: Vec<PackedLine>,
    /// The pallets.
    pub pallets: Vec<PackedPallet>,
    /// The containers, with the numbers that the shipment has now.
    pub containers: Vec<PackedContainer>,
    /// Shipping marks, in lines.
    pub marks: Option<String>,
    /// Goods that are known only by description.
    pub cargo: Option<Cargo>,
    /// All cartons and the cargo, without pallets.
    pub totals: Measures,
    /// As the carrier takes it: pallets and loose cartons, with the pallets' mass and volume.
    pub with_pallets: Measures,
    /// The expiry dates of the lots that have one.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[ts(as = "Option<BTreeMap<String, String>>", optional)]
    pub expiry_dates: BTreeMap<Subject, String>,
}

/// A range of equal cartons, or one package that was packed by hand.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct PackedRange {
    /// Mark of the first carton.
    pub first: String,
    /// Mark of the last carton.
    pub last: String,
    /// What is written on the first and the last carton, if that differs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub written: Option<(String, String)>,
    /// Package type, UN/ECE Recommendation 21: `CT`.
    pub kind: String,
    /// The contents by product; several in a mixed carton.
    pub contents: Vec<RangeContent>,
    /// Dimensions of one carton.
    pub size: Option<Dimensions>,
    /// Number of its pallet.
    pub pallet: Option<u32>,
    /// Position of its container in [`PackingList::containers`], from 1.
    pub container: Option<u32>,
    /// One carton.
    pub each: Measures,
    /// All of its cartons.
    pub totals: Measures,
}

/// A product in a range of cartons.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct RangeContent {
    /// Position of the product in [`PackingList::lines`], from 0.
    pub line: usize,
    /// The quantity in one carton.
    pub per_carton: Quantity,
    /// The quantity in all of them.
    pub quantity: Quantity,
    /// Its net mass in one carton.
    pub net_grams: Option<i64>,
    /// The lots and items.
    pub goods: Vec<Subject>,
    /// The carton numbers of the lots whose subjects do not tell them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<(String, String)>>", optional)]
    pub lot_numbers: Vec<(Subject, String)>,
    /// Its net mass in all cartons, if `net_grams` is rounded.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "number")]
    pub net_total_grams: Option<i64>,
}

impl RangeContent {
    /// Its net mass in the `cartons` of its range.
    pub(crate) fn net_total(&self, cartons: u32) -> Option<i64> {
        self.net_total_grams
            .or_else(|| self.net_grams?.checked_mul(cartons.into()))
    }
}

/// All of one product in a shipment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct PackedLine {
    /// The product; the lot or item itself if its product is withheld from us.
    pub product: Subject,
    /// Its article number.
    pub number: String,
    /// Its name.
    pub name: LocalText,
    /// How much.
    pub quantity: Quantity,
    /// The countries of origin of its lots, sorted.
    pub origins: Vec<String>,
    /// Without pallets. A mixed carton counts for its first product; its gross mass and volume are shared by net mass.
    pub totals: Measures,
}

/// A loaded pallet.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct PackedPallet {
    /// Its number.
    pub number: u32,
    /// Its own mass.
    pub tare_grams: Option<i64>,
    /// Its dimensions as entered.
    pub size: Option<Dimensions>,
    /// Position of its container, from 1.
    pub container: Option<u32>,
    /// `packages` counts its cartons; mass and volume include the pallet.
    pub totals: Measures,
}

/// How much of an order has been shipped.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, TS)]
pub struct Shipped {
    /// One for each order line, in its unit.
    pub lines: Vec<ShippedLine>,
    /// Its shipments, oldest first.
    pub shipments: Vec<ShippedPart>,
}

/// How much of an order line has been shipped.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct ShippedLine {
    /// The product.
    pub product: Subject,
    /// Ordered.
    pub ordered: Quantity,
    /// Packed in all shipments, with what was delivered before the order was imported.
    pub shipped: Quantity,
    /// Still to ship. Where the buyer has counted a shipment, the count replaces what was packed.
    pub open: Quantity,
    /// Delivered before the order was imported.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub before: Option<Quantity>,
}

/// What one shipment carries of an order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct ShippedPart {
    /// The shipment.
    pub shipment: Subject,
    /// One for each order line, in its unit.
    pub quantities: Vec<Quantity>,
    /// The buyer has not counted it and it is not lost, so its packing stands for what the buyer gets.
    #[serde(skip)]
    #[ts(skip)]
    pub is_expected: bool,
}
