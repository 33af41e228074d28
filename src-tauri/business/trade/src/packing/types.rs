//! Types for shipping an order: the packing as it is entered, and the packing list that results.

use base::error::UserError;
use formats::decimal::Decimal;
use ledger::{Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use systems::logistics::records::{Cargo, Leg};
use systems::shared::goods::{EventTime, LocalText, Mode, Place, Quantity, Unit};
use ts_rs::TS;
use workspace::query::plan_fields::{Measures, PackedContainer};
use workspace::signing::types::Review;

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

/// A row of a packing sheet: one product in a range of equal cartons.
///
/// Two of the carton count, `quantity` and `per_carton` give the third; a remainder goes into a last, part-filled
/// carton. A row with the carton numbers of the row before adds its product to those cartons.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields = nullable)]
pub struct PackingRow {
    /// Number of the first carton; none: the next free one.
    pub from: Option<u32>,
    /// Number of the last carton.
    pub to: Option<u32>,
    /// How many cartons, if `to` does not say.
    pub cartons: Option<u32>,
    /// The product.
    #[ts(type = "string")]
    pub product: Subject,
    /// The quantity in all of its cartons, in the product's unit.
    pub quantity: Option<Decimal>,
    /// The quantity in one carton.
    pub per_carton: Option<Decimal>,
    /// Net mass of this product in one carton; none: from the product's unit mass.
    pub net_grams: Option<i64>,
    /// Gross mass of one carton; none: from its products' gross masses. Of a mixed carton, the first that its rows give.
    pub gross_grams: Option<i64>,
    /// Dimensions of one carton. Of a mixed carton, the first that its rows give.
    pub size: Option<Dimensions>,
    /// Number of its pallet, from 1. If no row has one, the cartons are spread evenly over the pallets.
    pub pallet: Option<u32>,
    /// Its container: the number, or the position in the list of containers, from 1.
    pub container: Option<String>,
    /// The number of the lot that its goods are from; none: those that expire first, then the oldest.
    pub lot: Option<String>,
    /// The number of the order that its goods are for; none: the orders are filled in turn.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub order: Option<String>,
    /// What is written on the first carton, if not its number: `B1`. Numbers may begin again with each such prefix, and
    /// from 1 in each container or on each pallet.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub mark: Option<String>,
    /// Net mass of this product in all its cartons. It is kept exactly, unless `net_grams` contradicts it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "number")]
    pub net_total_grams: Option<i64>,
    /// Likewise the gross mass of all its cartons.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "number")]
    pub gross_total_grams: Option<i64>,
}

impl PackingRow {
    /// A row that names only its product.
    #[must_use]
    pub const fn of(product: Subject) -> Self {
        Self {
            product,
            from: None,
            to: None,
            cartons: None,
            quantity: None,
            per_carton: None,
            net_grams: None,
            gross_grams: None,
            size: None,
            pallet: None,
            container: None,
            lot: None,
            order: None,
            mark: None,
            net_total_grams: None,
            gross_total_grams: None,
        }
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

/// A shipment with its whole packing. It plans a new shipment or corrects an existing one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields = nullable)]
pub struct PackingInput {
    /// The order to ship, or the shipment to pack or correct.
    #[ts(type = "string")]
    pub subject: Subject,
    /// All orders in the shipment, which are of one customer; none: the one in `subject`, or those that it has.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "Array<string>")]
    pub orders: Option<Vec<Subject>>,
    /// The number of a new shipment.
    pub number: String,
    /// The route.
    pub legs: Vec<Leg>,
    /// The firm that is asked to book and track the transport.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub forwarder: Option<systems::shared::goods::PartyRef>,
    /// Vessel and voyage, or train.
    pub conveyance: Option<String>,
    /// Number of the bill of lading or waybill.
    pub bill_of_lading: Option<String>,
    /// Estimated arrival.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub eta: Option<Time>,
    /// The containers, at most 20.
    pub containers: Vec<Container>,
    /// The cartons.
    pub rows: Vec<PackingRow>,
    /// The pallets.
    pub pallets: Option<Pallets>,
    /// Shipping marks, in lines.
    pub marks: Option<String>,
    /// Country of origin of lots that are made because stock is short; none: the product's. One of the two is required then.
    pub origin: Option<String>,
    /// When it was packed; none: now, or when the packing that it replaces was.
    pub at: Option<EventTime>,
}

impl PackingInput {
    /// An input that names only its order or shipment.
    pub(super) const fn of(subject: Subject) -> Self {
        Self {
            subject,
            orders: None,
            number: String::new(),
            legs: Vec::new(),
            forwarder: None,
            conveyance: None,
            bill_of_lading: None,
            eta: None,
            containers: Vec::new(),
            rows: Vec::new(),
            pallets: None,
            marks: None,
            origin: None,
            at: None,
        }
    }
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

/// A prefilled [`PackingInput`], with what the form shows beside it.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PackingDraft {
    /// The proposal. Its `legs` are empty if one end of the route is unknown.
    pub input: PackingInput,
    /// Where the route begins, if that is known.
    pub from: Option<Place>,
    /// Where it ends, if that is known.
    pub to: Option<Place>,
    /// The likely mode of transport, for a proposal without legs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub mode: Option<Mode>,
    /// The consignee's name.
    pub consignee: LocalText,
    /// The numbers of the orders.
    pub orders: Vec<String>,
    /// The products that can be packed.
    pub goods: Vec<GoodsToShip>,
    /// The record to correct if the cartons or orders of a shipment change: our newest packing, or else its plan.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub packing: Option<ledger::Hash>,
}

/// A product that a shipment can carry.
#[derive(Clone, Debug, Serialize, TS)]
pub struct GoodsToShip {
    /// The product.
    #[ts(type = "string")]
    pub product: Subject,
    /// Its article number.
    pub number: String,
    /// Its name.
    pub name: LocalText,
    /// Its unit.
    pub unit: Unit,
    /// What is ordered and not in another shipment; none without an order.
    pub open: Option<Quantity>,
}

/// What a [`PackingInput`] would give.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PackingPreview {
    /// The packing list of the rows that are valid.
    pub list: PackingList,
    /// What is wrong, each with its field.
    pub problems: Vec<UserError>,
}

/// The review of a shipment with its packing.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PackingReview {
    /// The records.
    pub review: Review,
    /// The shipment.
    #[ts(type = "string")]
    pub shipment: Subject,
    /// Its packing list after signing.
    pub list: PackingList,
    /// The lots that are made because stock is short.
    pub made: Vec<LotToMake>,
}

/// A lot that is made together with a packing.
#[derive(Clone, Debug, Serialize, TS)]
pub struct LotToMake {
    /// Its number.
    pub number: String,
    /// Its product.
    #[ts(type = "string")]
    pub product: Subject,
    /// How much.
    pub quantity: Quantity,
    /// Country of origin.
    pub origin: String,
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
    #[ts(type = "Array<string>")]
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
    #[ts(type = "string")]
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
    #[ts(type = "string")]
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
    #[ts(type = "string")]
    pub shipment: Subject,
    /// One for each order line, in its unit.
    pub quantities: Vec<Quantity>,
    /// The buyer has not counted it and it is not lost, so its packing stands for what the buyer gets.
    #[serde(skip)]
    #[ts(skip)]
    pub is_expected: bool,
}
