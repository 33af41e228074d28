//! The scope of a recall and its impact: every affected lot, unit and holder. Days are written `2026-11-03`.

use ledger::Subject;
use serde::{Deserialize, Deserializer, Serialize, de};
use systems::shared::goods::{LocalText, Quantity};
use systems::supply_chain::records::SerialSeries;
use systems::view::empty_if_none;
use ts_rs::TS;

/// All that a recall reaches, as far as our own business goes. What customers with their own keys did with the goods
/// is theirs to report.
#[derive(Clone, Debug, Default, Serialize, Deserialize, TS)]
pub struct RecallImpact {
    /// Our products, lots and items that a recall must name so that all our affected goods inherit it; sorted.
    pub about: Vec<Subject>,
    /// The faulty lots and all that were made from them, each once, by tier and number.
    pub lots: Vec<ImpactLot>,
    /// Where the goods of these lots are, by the number on their cartons.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<RecallBalance>>", optional)]
    pub balances: Vec<RecallBalance>,
    /// Who got them: we first, then the others by name.
    pub holders: Vec<ImpactHolder>,
    /// Who got goods of these products whose lot is unknown. They are in none of the sums.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub possible_holders: Option<Vec<ImpactHolder>>,
    /// Where the records leave doubt.
    pub gaps: Vec<ImpactGap>,
    /// It takes records into account that are not confirmed yet.
    pub unconfirmed: bool,
}

/// What names a lot on a list or in a letter.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct ImpactGoods {
    /// The lot's subject.
    #[serde(serialize_with = "empty_if_none", deserialize_with = "none_if_empty")]
    #[ts(as = "String")]
    pub lot: Option<Subject>,
    /// Its number.
    pub number: String,
    /// The numbers that cartons may show which left before it was renumbered.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<String>>", optional)]
    pub former: Vec<String>,
    /// The product's subject; empty if it is not disclosed to us.
    #[serde(serialize_with = "empty_if_none", deserialize_with = "none_if_empty")]
    #[ts(as = "String")]
    pub product: Option<Subject>,
    /// Its article number.
    pub article: String,
    /// Its name.
    pub name: LocalText,
}

impl ImpactGoods {
    /// What quantities are summed by: the lot stands in for a product that is not disclosed to us.
    pub(crate) fn product_or_lot(&self) -> Option<&Subject> {
        self.product.as_ref().or(self.lot.as_ref())
    }

    /// All numbers for which a holder must look.
    #[must_use]
    pub fn numbers(&self) -> String {
        [std::slice::from_ref(&self.number), &self.former].concat().join(", ")
    }
}

/// An affected lot. `quantity` is the sum of the seven amounts after it.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct ImpactLot {
    /// Which lot.
    pub goods: ImpactGoods,
    /// It is ours, not a supplier's.
    pub own: bool,
    /// 0 for a faulty lot; otherwise the fewest processing steps from one.
    pub tier: u32,
    /// The day on which it was made.
    pub made: Option<String>,
    /// False if only single items of it are affected.
    pub whole: bool,
    /// How much is affected: all that was made, or of another firm's lot all that was sent to us.
    pub quantity: Quantity,
    /// With us, never sent out; rejected goods included.
    pub stock: Quantity,
    /// Processed into other lots, which are listed too.
    pub used: Quantity,
    /// Scrapped, or missing at a count or receipt.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub written_off: Option<Quantity>,
    /// In shipments without a recorded departure.
    pub packed: Quantity,
    /// In shipments under way.
    pub in_transit: Quantity,
    /// With customers.
    pub delivered: Quantity,
    /// Back with us, or back with the supplier.
    pub returned: Quantity,
    /// Its series of serial numbers, unless only single items are affected.
    pub series: Vec<SerialSeries>,
    /// How many serial numbers are affected: those of its items, and all of the series of a lot of ours.
    pub units: u64,
}

/// Where the goods of one lot number are. `total` is the sum of the eight amounts after it.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct RecallBalance {
    /// The first of its lots.
    pub goods: ImpactGoods,
    /// All of them: a bought-in lot has one for each delivery.
    pub lots: Vec<Subject>,
    /// What we have made or received, or is on its way to us.
    pub total: Quantity,
    /// With us and accepted, customers' returns included.
    pub on_hand: Quantity,
    /// With us, rejected at the goods receipt.
    pub blocked: Quantity,
    /// Received from a member whose shipment is not yet delivered.
    pub awaiting_delivery: Quantity,
    /// On the way to us.
    pub in_transit: Quantity,
    /// With customers, on the way to them or packed for them.
    pub with_customers: Quantity,
    /// Processed into other lots.
    pub processed: Quantity,
    /// Sent back to the supplier.
    pub sent_back: Quantity,
    /// Scrapped, or missing at a count or at a customer's receipt.
    pub written_off: Quantity,
    /// What the supplier has sent and our receipts miss; not part of `total`.
    pub not_received: Quantity,
}

/// A firm that has affected goods, had them, or is about to get them.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct ImpactHolder {
    /// The did:key of a party or the subject of a partner; else the GLN or URI of a destination in EPCIS events, or
    /// `unnamed`.
    pub id: String,
    /// Its name.
    pub name: LocalText,
    /// ISO 3166-1 alpha-2.
    pub country: Option<String>,
    /// What it is to us.
    pub role: HolderRole,
    /// Its lines, added up for each product.
    pub totals: Vec<ImpactTotal>,
    /// One for each lot and shipment, and for our own stock of each lot.
    pub lines: Vec<ImpactLine>,
}

/// What a holder is to us.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum HolderRole {
    /// Our own firm.
    Own,
    /// Goods were sent to it.
    Customer,
    /// We only sent its own goods back to it.
    Supplier,
}

/// How much of a product a holder got.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct ImpactTotal {
    /// The product's subject.
    #[serde(serialize_with = "empty_if_none", deserialize_with = "none_if_empty")]
    #[ts(as = "String")]
    pub product: Option<Subject>,
    /// Its article number.
    pub article: String,
    /// Its name.
    pub name: LocalText,
    /// What it has or is about to get.
    pub quantity: Quantity,
}

/// Where goods are.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ImpactStage {
    /// With us: made here, or received from a supplier.
    Stock,
    /// Packed for the holder; no departure is recorded.
    Packed,
    /// On the way to the holder.
    InTransit,
    /// Delivered to the holder.
    Delivered,
    /// Delivered back to the holder, who had sent it out.
    Returned,
    /// Sold to a possible holder without a packing list; it may not have left.
    Sold,
    /// The cargo was lost on the way to the holder.
    Lost,
}

/// Goods of one lot that came to a holder in one way. `received` is the sum of the five amounts after it.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct ImpactLine {
    /// Which lot.
    pub goods: ImpactGoods,
    /// Where the goods are.
    pub stage: ImpactStage,
    /// The holder had sent the goods out; they are back or on their way back.
    #[serde(skip)]
    #[ts(skip)]
    pub is_return: bool,
    /// The shipment; none for the stock of a lot that we made.
    pub shipment: Option<ImpactShipment>,
    /// What the shipment carried, or what was made.
    pub received: Quantity,
    /// Of that, sent back.
    pub returned: Quantity,
    /// The millionths of `returned` that we have sold again or processed, and that count there.
    #[serde(skip)]
    #[ts(skip)]
    pub reused: i64,
    /// Sent on to another holder.
    pub passed_on: Quantity,
    /// Processed.
    pub used: Quantity,
    /// Scrapped, or missing at a count or receipt.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub written_off: Option<Quantity>,
    /// What remains with the holder, or is on its way there. It may be zero.
    pub quantity: Quantity,
    /// The serial numbers of the items among it, and of a series all that we have entered for the shipment; sorted.
    pub serials: Vec<String>,
}

/// A shipment with affected goods.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct ImpactShipment {
    /// Its subject.
    pub subject: Subject,
    /// Its number.
    pub number: String,
    /// The consignor: a did:key, or the subject of a partner.
    pub consignor: String,
    /// The customer's reference.
    pub reference: Option<String>,
    /// The numbers of its orders.
    pub orders: Vec<String>,
    /// The numbers of its containers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub containers: Option<Vec<String>>,
    /// Where its route ends.
    pub destination: LocalText,
    /// The day of its departure, else of its packing.
    pub day: Option<String>,
    /// The day of its delivery.
    pub delivered: Option<String>,
}

/// A doubt about a lot or shipment.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
pub struct ImpactGap {
    /// Which doubt; its message is `impact.gap.CODE`, with `{number}`.
    pub code: GapCode,
    /// The lot or shipment.
    pub subject: String,
    /// Its number.
    pub number: String,
}

/// Why a quantity may differ from the goods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum GapCode {
    /// Some records of a lot or shipment have not arrived on this computer.
    Incomplete,
    /// A shipment arrived short; the lines show what was packed.
    Shortage,
    /// A buyer's goods receipt shows that part of a lot did not arrive; that part counts as written off.
    ShortageDeducted,
    /// A lot made from affected goods was voided, and its inputs still count as used.
    VoidedOutput,
    /// Our goods came back through a firm that we did not send them to, so one of our customers has that much less.
    UnknownSender,
    /// Only EPCIS events connect a lot with an affected input, and what it used of that is known only as far as they say.
    LinkedByEvents,
    /// Goods of a lot were shipped according to EPCIS events, which may repeat a shipment or give no quantity.
    ShippedByEvents,
    /// Goods of an affected product were shipped with their lot unknown.
    LotUnknown,
    /// A lot may hold the same goods as an affected one.
    PossiblySameLot,
    /// An affected lot does not carry the recall on the ledger.
    NotMarked,
    /// An affected product was sold without a packing list.
    SoldUnpacked,
    /// A customer's delivery was entered after its progress or the closing. The gap has its id and name.
    LateHolder,
    /// Sales of an affected product from unknown lots are left out, because they precede its affected lots.
    SoldEarlier,
    /// Only in a review: the sales of an affected product from unknown lots are still being read.
    SalesUpdating,
    /// A lot is left out that may meet the conditions, since nobody has stated when or where it was made.
    MakingUnknown,
}

/// Reads what [`empty_if_none`] writes.
fn none_if_empty<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Subject>, D::Error> {
    let text = String::deserialize(deserializer)?;
    (!text.is_empty())
        .then(|| text.parse())
        .transpose()
        .map_err(de::Error::custom)
}
