//! The *advice*: what a file tells a firm on another ledger. Its subjects are the sender's unless called `yours`.
//!
//! Other programs read this form: rename no member, and make a new one optional.

use base::error::Result;
use chrono::NaiveDate;
use goods::data_sheets::travel::DeliveredSheet;
use goods::passport::witnesses::statement::SignedStatement;
use goods::supply_chain::recalls::supplier_notices::StatedRecall;
use ledger::{Hash, PublicKey, Subject};
use recall::cases::buyer_recalls::BuyerRecall;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};
use shipping::journey::types::StatusEvent;
use shipping::receiving::outcome::CountedPackages;
use std::collections::{BTreeMap, BTreeSet};
use systems::logistics::records::ShipmentPlanned;
use systems::marketplace::records::{Delivery, ReceivedLine};
use systems::parties::records::{Identifier, Role};
use systems::shared::goods::{EventTime, LocalText, Place, Quantity, Unit};
use systems::supply_chain::records::Hazard;
use trade::orders::types::OrderTerms;
use trade::payables::bookings::Booking;
use trade::payables::types::StatedInvoice;
use trade::pricing::Pricing;
use workspace::backup::restores::LostPeriod;
use workspace::query::days::parse_day;
use workspace::query::names::number_of;

/// The private field with all names and addresses, which an erasure destroys.
pub const HEAD_FIELD: &str = "advice";

/// The members of a plan that mean the same on every ledger.
pub(super) const PLAN_FIELDS: [&str; 10] = [
    "legs",
    "container",
    "more_containers",
    "tracking",
    "due",
    "bill_of_lading",
    "carrier",
    "conveyance",
    "eta",
    "cargo",
];

/// Each member is a private field of one annotation.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Advice {
    #[serde(rename = "advice")]
    pub head: Head,
    #[serde(rename = "advice_products", default, skip_serializing_if = "Vec::is_empty")]
    pub products: Vec<Product>,
    #[serde(rename = "advice_order", skip_serializing_if = "Option::is_none")]
    pub order: Option<Order>,
    #[serde(rename = "advice_shipment", skip_serializing_if = "Option::is_none")]
    pub shipment: Option<Shipment>,
    #[serde(rename = "advice_lots", default, skip_serializing_if = "Vec::is_empty")]
    pub lots: Vec<Lot>,
    #[serde(rename = "advice_recalls", default, skip_serializing_if = "Vec::is_empty")]
    pub recalls: Vec<StatedRecall>,
    /// The id of the recipient's `recall`, and the sender's `totals` for it.
    #[serde(rename = "advice_answer", skip_serializing_if = "Option::is_none")]
    pub answer: Option<Value>,
    /// The sender's own recall of goods that came from the recipient.
    #[serde(rename = "advice_report", skip_serializing_if = "Option::is_none")]
    pub report: Option<BuyerRecall>,
    /// The data sheets of `lots`.
    #[serde(rename = "advice_sheets", default, skip_serializing_if = "Vec::is_empty")]
    pub sheets: Vec<DeliveredSheet>,
    /// In place of `sheets` that exceed a field: the Zstandard frame of their JSON, in parts of base64.
    #[serde(rename = "advice_packed_sheets", default, skip_serializing_if = "Vec::is_empty")]
    pub packed_sheets: Vec<String>,
    /// All that the sender vouches for about the shipment; none if the file says nothing of that.
    #[serde(rename = "advice_statements", skip_serializing_if = "Option::is_none")]
    pub statements: Option<Vec<Vouched>>,
}

/// A witness statement for the recipient's passports.
#[derive(Debug, Serialize, Deserialize)]
pub struct Vouched {
    /// The lot that it is about, the sender's or the recipient's; none if it is about the whole shipment.
    pub lot: Option<Subject>,
    pub signed: SignedStatement,
}

#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Head {
    /// The party that the sender says it was before a move.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub former: Option<ledger::Party>,
    pub sender: Firm,
    pub recipient: Option<LocalText>,
    /// The recipient's partner that stands for the sender, if it has sent a file before.
    pub yours: Option<Subject>,
    /// The shipment's consignor and consignee.
    pub sides: Option<[Side; 2]>,
    /// Of the order.
    pub terms: Option<OrderTerms>,
    pub note: Option<String>,
    /// What restores have taken from the sender's ledger. It may not know what its files of those times said.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub lost: Vec<LostPeriod>,
    /// Only in the file by which a firm begins a connection.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub introduction: Option<Introduction>,
}

#[derive(Debug, Serialize, Deserialize)]
pub struct Introduction {
    pub keys: ChannelKeys,
    /// The sender's first role.
    pub role: Option<Role>,
}

/// The public keys of one side of a connection.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct ChannelKeys {
    pub signing: PublicKey,
    /// X25519.
    pub reading: Hash,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Firm {
    pub name: LocalText,
    pub country: String,
    pub address: Option<String>,
    pub identifiers: Vec<Identifier>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Side {
    Sender,
    Recipient,
    Other(Firm),
}

/// How both firms know an order or shipment.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Ids {
    pub id: Subject,
    pub yours: Option<Subject>,
    /// The document's id. It survives a correction, and differs for another document with the same number.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub document: Option<String>,
    /// What the recipient has stated as the `document` of `yours`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub your_document: Option<String>,
}

impl Ids {
    /// For a subject of which only the sender's name is known.
    pub fn of(id: &Subject) -> Self {
        Self {
            id: id.clone(),
            yours: None,
            document: None,
            your_document: None,
        }
    }
}

#[derive(Debug, Serialize, Deserialize)]
pub struct Product {
    pub id: Subject,
    /// The recipient's article number.
    pub yours: Option<String>,
    pub name: LocalText,
    pub unit: Unit,
    pub gtin: Option<String>,
    pub hs: Option<String>,
    pub net_grams: Option<i64>,
}

#[derive(Debug, Serialize, Deserialize)]
pub struct Order {
    pub ids: Ids,
    /// The hash of the subject that it first had at the sender.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub thread: Option<Hash>,
    pub sender_sells: bool,
    pub cancelled: bool,
    /// The sender neither ships nor awaits the rest.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub closed: bool,
    /// Without prices, its currency is empty.
    pub pricing: Pricing,
    pub delivery: Delivery,
    /// All invoices of a sale that are not void. `None` if the file says nothing about invoices.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub invoices: Option<Vec<StatedInvoice>>,
    /// The numbers of its void invoices. Releases up to 0.5.0 withdraw an invoice by leaving it out.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub void_invoices: Option<BTreeSet<String>>,
    /// From the buyer: the recipient's invoices that it holds, and that the recipient no longer knows.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub forgotten_invoices: Vec<StatedInvoice>,
    /// The document id of each invoice by its number, like [`Ids::document`].
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub invoice_ids: BTreeMap<String, String>,
    /// What the seller has booked on the invoices and as the deposit.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub bookings: Vec<Booking>,
}

#[derive(Debug, Serialize, Deserialize)]
pub struct Shipment {
    pub ids: Ids,
    /// The id that all firms share for this shipment: the hash of its subject on the ledger where it began.
    pub thread: Hash,
    pub cancelled: bool,
    pub plan: Map<String, Value>,
    /// The members of `plan` that only repeat what the recipient has said, and may have changed since.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub repeated: Vec<String>,
    pub reference: Option<String>,
    pub orders: Vec<Ids>,
    /// The threads of its orders, to and from a forwarder.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub order_threads: BTreeSet<Hash>,
    pub events: Vec<StatusEvent>,
    /// Statuses that the sender has from the recipient, which may have taken them back since.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub repeated_events: Vec<StatusEvent>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub receipt: Option<Receipt>,
    /// For a forwarder, which gets no lots: the gravest recall of the cargo.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recalled: Option<Hazard>,
    /// The recipient is its forwarder.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_booking: bool,
    /// The kind of its packages, if they are all of one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub package_kind: Option<String>,
}

/// What the sender has counted of a shipment.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Receipt {
    pub packages: Option<CountedPackages>,
    pub orders: Vec<Counted>,
    /// The recipient's other shipments that were counted together with this one.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub further: Vec<Subject>,
    /// Files of releases up to 0.5.0 have the counts here instead of in `orders`, if there are `further` shipments.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub combined: Vec<Counted>,
}

impl Receipt {
    pub fn counts(&self) -> impl Iterator<Item = &Counted> {
        self.orders.iter().chain(&self.combined)
    }
}

/// The goods of one order that came with the shipment.
#[derive(Debug, Serialize, Deserialize)]
pub struct Counted {
    pub order: Ids,
    pub at: EventTime,
    pub lines: Vec<ReceivedLine>,
}

/// What one shipment takes of a lot to the recipient.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lot {
    pub id: Subject,
    pub shipment: Subject,
    pub product: Subject,
    pub quantity: Quantity,
    pub origin: String,
    pub made: EventTime,
    /// `made` is only the day on which the sender counted or received the goods.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub counted: Option<bool>,
    /// Where the shipment begins; the place of making could name a supplier.
    pub place: Place,
    /// Runs of serial numbers: the first, and how many.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub serials: Vec<(String, u32)>,
    /// How many serial numbers did not fit into the file.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub omitted_serials: Option<u32>,
    /// The number on its cartons, if that is not the number of `id`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub number: Option<String>,
    /// Its expiry date.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub expires: Option<String>,
    /// Its share of its product's net mass in the packing list.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub net_grams: Option<i64>,
    /// The same for the gross mass, without pallets.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub gross_grams: Option<i64>,
    /// The recipient's own lot, if these goods came from it. No other firm is told.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub yours: Option<Subject>,
    /// The recipient's shipment that brought them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub your_shipment: Option<Subject>,
}

impl Lot {
    pub fn carton_number(&self) -> String {
        self.number.clone().unwrap_or_else(|| number_of(&self.id))
    }

    pub(super) fn expiry(&self) -> Result<Option<NaiveDate>> {
        self.expires.as_ref().map(|day| parse_day(day, "expires")).transpose()
    }
}

/// All of [`PLAN_FIELDS`], with null for those that are not set.
pub(super) fn plan_fields(plan: &ShipmentPlanned) -> Map<String, Value> {
    let all = json!(plan);
    PLAN_FIELDS
        .into_iter()
        .map(|name| (name.to_owned(), all[name].clone()))
        .collect()
}

/// The terms that both sides share.
pub(super) fn shared_terms(terms: &OrderTerms) -> OrderTerms {
    OrderTerms {
        reference: None,
        ordered: None,
        is_undated: None,
        is_due_unknown: None,
        bank_account: None,
        language: None,
        unit_prices: None,
        pricing: None,
        line_details: None,
        ..terms.clone()
    }
}

/// Goods by their names, within the length of a cargo's description.
pub(super) fn cargo_description<'a>(products: impl Iterator<Item = &'a LocalText>) -> String {
    let names = Vec::from_iter(products.filter_map(|name| name.texts().next()));
    names.join(", ").chars().take(500).collect::<String>().trim().to_owned()
}

/// Adds goods to a list with one entry for each lot and shipment.
pub(super) fn add_lot(lots: &mut Vec<Lot>, lot: Lot) {
    match lots
        .iter_mut()
        .find(|known| known.id == lot.id && known.shipment == lot.shipment)
    {
        Some(known) => {
            let unit = known.quantity.unit;
            let sum = known
                .quantity
                .millionths_in(unit)
                .saturating_add(lot.quantity.millionths_in(unit));
            known.quantity = Quantity::from_millionths(sum, unit);
        }
        None => lots.push(lot),
    }
}
