//! Types of the calls that take in a partner's file.

use base::error::UserError;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use systems::shared::goods::{LocalText, Quantity};
use systems::shared::money::Money;
use systems::supply_chain::records::Hazard;
use trade::payables::types::StatedInvoice;
use ts_rs::TS;
use workspace::signing::types::SigningEffect;

/// What the user has decided about a file.
#[derive(Clone, Debug, Default, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct PartnerFileChoices {
    /// Confirms a new sender: the `code` of the preview.
    pub code: Option<String>,
    /// Or the anchor of its network, base64.
    pub anchor: Option<String>,
    /// Our partner that the sender is; none: the one of its name, or a new one.
    pub partner: Option<Subject>,
    /// Go on despite the preview's `conflict`.
    pub replace: Option<bool>,
    /// Our article number for each of the sender's. An unused one makes a new product.
    pub products: Option<BTreeMap<String, String>>,
    /// Whether new lots get our numbers instead of the sender's; none: as with its last file.
    pub own_lot_numbers: Option<bool>,
    /// The subject or number of the shipment that we have entered for the sender's, or `new`; none: the likeliest.
    /// Several, separated by commas, if it was received in parts.
    pub shipment: Option<String>,
    /// Whether the lots of the preview's `may_be_returned` are our own goods that come back.
    pub returned: Option<bool>,
}

/// What a file does, or would do.
#[derive(Clone, Debug, Default, Serialize, Deserialize, TS)]
pub struct PartnerFileReport {
    /// The name that the sender gives itself.
    pub sender: LocalText,
    /// The name for which it was made, if it has one.
    pub recipient: Option<LocalText>,
    /// The fingerprint of the sender's network and party.
    pub code: String,
    /// The sender was confirmed before.
    pub pinned: bool,
    /// Our partner for the sender; null if one is added.
    pub partner: Option<Subject>,
    /// What contradicts an earlier confirmation, or a document that the sender has sent before.
    pub conflict: Option<UserError>,
    /// The time up to which it shows the sender's ledger.
    pub as_of: String,
    /// Our orders, shipments, lots and recall notices.
    pub entries: Vec<PartnerFileEntry>,
    /// Present if it has an order that is new to us.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub new_order: Option<OfferedOrder>,
    /// The sender's products.
    pub products: Vec<PartnerFileProduct>,
    /// What a person should look at.
    pub warnings: Vec<UserError>,
    /// Where its invoices ask for more than was ordered or received, or lose a credit. This holds no file back.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<SigningEffect>>", optional)]
    pub invoice_differences: Vec<SigningEffect>,
    /// Statuses that no earlier file had.
    pub events: u32,
    /// True if new lots get our own numbers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub own_lot_numbers: Option<bool>,
    /// Present if we may have entered its shipment before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub shipment: Option<ShipmentMatch>,
    /// The numbers of its lots of which only a person can say whether they are our own goods.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<String>>", optional)]
    pub may_be_returned: Vec<String>,
}

/// Which of the shipments that we have entered a file is about.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct ShipmentMatch {
    /// Null if a new one is entered.
    pub chosen: Option<Subject>,
    /// The others, if it was received in parts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub parts: Option<Vec<Subject>>,
    /// The likeliest first.
    pub candidates: Vec<EnteredShipment>,
}

/// An incoming shipment of which the sender has sent no file, or only for a part of what was received.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct EnteredShipment {
    /// Its subject.
    pub shipment: Subject,
    /// Its number.
    pub number: String,
    /// The numbers of its purchases.
    pub orders: Vec<String>,
    /// The day of its delivery.
    pub delivered: Option<String>,
    /// What was received and is in no file, by article number.
    pub goods: Vec<(String, Quantity)>,
}

/// Something that a file makes or updates.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct PartnerFileEntry {
    /// `purchase`, `sale`, `invoice`, `shipment`, `lot`, the `return` of our lot, `recall`, or the `answer` to our recall.
    #[ts(as = "String")]
    pub kind: EntryKind,
    /// Our subject, the purchase of an invoice, or the id of a notice.
    pub id: String,
    /// Its number.
    pub number: String,
    /// What happens to it.
    pub outcome: PartnerFileOutcome,
    /// Its goods by article number.
    pub goods: Vec<(String, Quantity)>,
    /// Of a lot that we received before the file came: the sender's lots in it with their quantities, if these differ.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<(String, Quantity)>>", optional)]
    pub advised: Vec<(String, Quantity)>,
    /// The total of an order or invoice.
    pub total: Option<Money>,
    /// Of an order that is changed: ours as it is, and as it would be.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub versions: Option<[OrderVersion; 2]>,
}

/// What a [`PartnerFileEntry`] is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum EntryKind {
    Purchase,
    Sale,
    Invoice,
    Shipment,
    Lot,
    /// Our own lot that comes back.
    Return,
    Recall,
    /// The sender's answer to our recall.
    Answer,
    /// A customer's own recall of our goods.
    Report,
}

/// What a person needs, beside goods and total, to decide on a new order.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct OfferedOrder {
    /// The sender's number.
    pub number: String,
    /// Its terms of delivery.
    pub delivery: systems::marketplace::records::Delivery,
}

/// The main terms of an order, to compare.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct OrderVersion {
    /// Its goods by article number.
    pub goods: Vec<(String, Quantity)>,
    /// Its total.
    pub total: Option<Money>,
    /// Its terms of delivery.
    pub delivery: Option<systems::marketplace::records::Delivery>,
}

/// What a file does to a subject.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum PartnerFileOutcome {
    /// It is created.
    New,
    /// It is corrected.
    Changed,
    /// It is cancelled or withdrawn.
    Cancelled,
    /// The partner has entered what we sent, as we sent it.
    Accepted,
    /// It stays as it is.
    Same,
}

/// A product of the sender, and ours for it.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct PartnerFileProduct {
    /// The sender's article number.
    pub theirs: String,
    /// The sender's name for it.
    pub name: LocalText,
    /// Our article number.
    pub ours: String,
    /// Our name for it; null if it is added.
    pub known_as: Option<LocalText>,
}

/// A partner on another ledger that has one of our subjects too.
#[derive(Clone, Debug, Serialize, TS)]
pub struct PartnerCopy {
    /// Our partner's subject.
    pub partner: Subject,
    /// Its name.
    pub name: LocalText,
    /// Its number for the subject; null until it has sent a file.
    pub number: Option<String>,
    /// It is a member now, and changes travel without files.
    pub is_member: bool,
    /// The member's copy. That of a purchase has the invoices.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub twin: Option<Subject>,
    /// The time of its newest file.
    pub as_of: Option<String>,
    /// The invoices of a purchase that came by file.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<StatedInvoice>>", optional)]
    pub invoices: Vec<StatedInvoice>,
    /// The severity with which it has recalled cargo that we forward.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub recalled: Option<Hazard>,
}

/// A lot that a shipment brings from a supplier on another ledger.
#[derive(Clone, Debug, Serialize, TS)]
pub struct BoughtInLot {
    /// Our lot.
    pub lot: Subject,
    /// Its number.
    pub number: String,
    /// Our article number.
    pub article: String,
    /// The quantity with which it is entered.
    pub advised: Quantity,
    /// What our books have left of it.
    pub left: Quantity,
    /// The serial numbers and ranges that the supplier has stated.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<String>>", optional)]
    pub serials: Vec<String>,
    /// How many serial numbers did not fit into the file.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub omitted_serials: Option<u32>,
}
