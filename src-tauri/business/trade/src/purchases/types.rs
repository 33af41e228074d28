//! The inputs and replies of goods receipts.

use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::shared::goods::{Mode, Quantity};
use ts_rs::TS;
use workspace::signing::types::SigningEffect;

/// What arrived of one lot.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct GoodsReceiptLine {
    /// Our product, or the one that the purchase names.
    pub product: Subject,
    /// The lot number on the cartons. Without it: the product's only lot, or a new one with the shipment's number.
    pub number: Option<String>,
    /// From the draft. With another `number`, a lot that the receipt has made is renumbered.
    #[ts(optional)]
    pub lot: Option<Subject>,
    /// Rejected goods included.
    pub received: Quantity,
    /// The part that is blocked until it is sent back or scrapped.
    pub rejected: Option<Quantity>,
    /// The expiry date; an empty text removes it.
    pub expires: Option<String>,
}

/// All that one delivery has brought for a purchase. It replaces an earlier receipt of the same shipment.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct GoodsReceiptInput {
    /// The purchase.
    pub order: Subject,
    /// Without it: the purchase's open shipment, or else a new one.
    #[ts(optional)]
    pub shipment: Option<Subject>,
    /// Lets it make a shipment and lots for the goods of a member that has packed nothing yet.
    pub ahead: Option<bool>,
    /// When the goods arrived. Without it: today, or the day of the receipt that is corrected.
    pub day: Option<String>,
    /// The country of origin of new lots; without it, their product's.
    pub origin: Option<String>,
    /// The day on which new lots were made, if it is known.
    pub made_on: Option<String>,
    /// How many packages came, if the shipment does not say; without it, their number stays unknown.
    pub packages: Option<u32>,
    /// How the goods came, if the receipt makes their shipment. It is needed where the draft has `lacks_mode`.
    pub mode: Option<Mode>,
    /// Makes no lot for a product that has none in this delivery, because its lots were entered in another way.
    pub without_lots: Option<bool>,
    /// A lot that is left out did not arrive.
    pub lines: Vec<GoodsReceiptLine>,
    /// The rejected goods were damaged in transit, at our risk. They are blocked, but the supplier owes no others.
    pub transit_damage: Option<bool>,
    /// Confirms a receipt of all that was sent, or of nothing, although a count has found packages missing.
    pub despite_count: Option<bool>,
    /// The supplier reads it too.
    pub note: Option<String>,
    /// From the draft. Refuses the receipt if the purchase has got another since.
    pub version: Option<String>,
}

/// Who has named the lot of delivered goods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum LotSource {
    /// Our receipt.
    Typed,
    /// The supplier's file.
    Advised,
    /// The shipment's packing.
    Packed,
    /// Nobody: the goods are single items, go to another firm, or have lots that were entered in another way.
    Untracked,
}

/// One lot of a receipt, as it stands or is proposed.
#[derive(Clone, Debug, Serialize, TS)]
pub struct GoodsReceiptRow {
    /// Our product.
    pub product: Subject,
    /// The product as the purchase names it.
    pub ordered_as: Subject,
    /// The lot, if it exists.
    pub lot: Option<Subject>,
    /// The number on its cartons.
    pub number: String,
    /// Who has named it.
    pub source: LotSource,
    /// What the supplier has sent, or else what a new receipt may expect of the product.
    pub expected: Option<Quantity>,
    /// Rejected goods included.
    pub received: Quantity,
    /// Also what has gone back since.
    pub rejected: Quantity,
    /// The expiry date.
    pub expires: Option<String>,
}

/// A product whose stock was booked with another quantity than its receipt accepts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct ReceiptDifference {
    /// Our article number.
    pub article: String,
    /// By the receipt.
    pub accepted: Quantity,
    /// By the stock.
    pub booked: Quantity,
}

/// The receipt of one delivery, as it stands or is proposed.
#[derive(Clone, Debug, Serialize, TS)]
pub struct GoodsReceiptDraft {
    /// None if the receipt will make one.
    pub shipment: Option<Subject>,
    /// The purchase's shipments that have no receipt.
    pub open_shipments: Vec<Subject>,
    /// How far it is booked.
    pub status: GoodsReceiptStatus,
    /// Its first count on the order, whose void takes the receipt back.
    pub record: Option<String>,
    /// When the goods arrived.
    pub day: String,
    /// The country of origin of new lots.
    pub origin: Option<String>,
    /// Whether the shipment lacks its number of packages.
    pub lacks_packages: bool,
    /// Present if a count has found packages missing. Nobody knows what they held, so the lines propose nothing.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub is_counted_short: Option<bool>,
    /// Whether the goods come from overseas, and neither a shipment nor the Incoterm says how.
    pub lacks_mode: bool,
    /// By product and lot.
    pub lines: Vec<GoodsReceiptRow>,
    /// Its note.
    pub note: Option<String>,
    /// Whether its rejected goods were damaged in transit; absent if the supplier bears that risk.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub transit_damage: Option<bool>,
    /// Where the stock does not follow it.
    pub differences: Vec<ReceiptDifference>,
    /// Changes with every receipt of the purchase.
    pub version: String,
}

/// How far a receipt is booked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum GoodsReceiptStatus {
    /// Not at all.
    New,
    /// The goods cannot be used until the supplier reports more of their shipment.
    AwaitingDelivery,
    /// They are in stock, but count on the order only once their arrival is reported.
    AwaitingArrival,
    /// What was awaited has happened; signing the receipt again completes it.
    ToComplete,
    /// In full.
    Booked,
}

/// A purchase's invoices against what was ordered and received. Amounts are in minor units.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct InvoiceMatch {
    /// The number of the purchase, and of those that share an undivided invoice with it.
    pub number: String,
    /// The purchase's ISO 4217 code.
    pub currency: String,
    /// The invoices less their credit notes.
    pub invoiced: i64,
    /// The goods that we have accepted and kept, at the agreed prices; of invoices with lines, only their goods.
    pub accepted: i64,
    /// What is invoiced for goods that are still to come, unless there are differences.
    pub awaited: i64,
    /// The excess, then the products that explain it; empty if there is none.
    pub differences: Vec<SigningEffect>,
    /// An invoice is left out, because it has another currency or cannot be read here.
    pub is_partial: bool,
}
