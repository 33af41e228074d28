//! Types for shipping an order: the packing as it is entered, previewed and reviewed.

use crate::shipments::types::{Container, Dimensions, PackingList, Pallets};
use base::error::UserError;
use formats::decimal::Decimal;
use ledger::{Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use systems::logistics::records::Leg;
use systems::shared::goods::{EventTime, LocalText, Mode, Place, Quantity, Unit};
use ts_rs::TS;
use workspace::signing::types::Review;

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

/// A shipment with its whole packing. It plans a new shipment or corrects an existing one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields = nullable)]
pub struct PackingInput {
    /// The order to ship, or the shipment to pack or correct.
    pub subject: Subject,
    /// All orders in the shipment, which are of one customer; none: the one in `subject`, or those that it has.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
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
    /// Where the goods come from that the stock lacks. Without it, a shortfall is refused with that question.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub shortfall: Option<ShortfallAnswer>,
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
            shortfall: None,
            at: None,
        }
    }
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
    pub shipment: Subject,
    /// Its packing list after signing.
    pub list: PackingList,
    /// The lots that are made for unrecorded goods.
    pub made: Vec<LotToMake>,
}

/// A lot that is made together with a packing.
#[derive(Clone, Debug, Serialize, TS)]
pub struct LotToMake {
    /// Its number.
    pub number: String,
    /// Its product.
    pub product: Subject,
    /// How much.
    pub quantity: Quantity,
    /// Country of origin.
    pub origin: String,
}

/// Why a lot that is in the books is not picked, the gravest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum HeldBecause {
    Recalled,
    /// It may hold recalled goods.
    Suspected,
    Expired,
    /// Its last inspection failed.
    Failed,
    /// It was made after the packing.
    Younger,
    /// Its pieces are single items.
    Items,
}

/// A lot that is held back from picking.
#[derive(Clone, Debug, Serialize)]
pub struct HeldLot {
    /// The number on its cartons.
    pub lot: String,
    /// In the product's unit; none for a lot that was never a candidate.
    pub quantity: Option<Quantity>,
    pub reason: HeldBecause,
}

/// What the stock lacks of a product. The errors `stock.short` and `stock.short-held` list these in `shortfall`.
#[derive(Serialize)]
pub(super) struct ShortGoods {
    pub(super) product: Subject,
    pub(super) quantity: Quantity,
    /// The lots about which nobody has answered yet.
    pub(super) held: Vec<HeldLot>,
    pub(super) needs_origin: bool,
}

/// Says where the goods come from that the stock lacks.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct ShortfallAnswer {
    /// An answer for each lot that the error `stock.short-held` names, until the goods are explained.
    pub lots: Option<Vec<LotAnswer>>,
    /// Allows a new lot for the goods that are from no lot in the books.
    pub rest: Option<Unrecorded>,
    /// By product, the country of origin of its new lot. It goes before any other.
    #[ts(optional, type = "Record<string, string>")]
    pub origins: Option<BTreeMap<Subject, String>>,
}

/// Says whether goods are from a lot that is recalled, expired or otherwise held back.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct LotAnswer {
    /// The product that is short.
    pub product: Subject,
    /// The number of the lot.
    pub lot: String,
    /// If so, the lot is packed as far as it reaches. Of a recalled lot this also says that the goods have left.
    pub is_source: bool,
}

/// Why goods are in no lot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum Unrecorded {
    /// Nobody has recorded these goods.
    NewLot,
    /// The firm keeps no stock. It is not asked again about a product until it records a lot of it.
    NoStock,
}

/// A product's free stock (`held`) and what a packing takes of it (`needed`), in millionths of its unit.
pub struct StockDraw {
    pub product: Subject,
    pub held: i64,
    pub needed: i64,
    pub held_back: Vec<HeldLot>,
    /// The firm's answer that it keeps no stock covers the product.
    pub is_unstocked: bool,
}
