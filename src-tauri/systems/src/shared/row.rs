//! The `Row` that represents a subject in tables and search results. Each system's view fills in its own fields.

use super::context::{Lookup, owned_by};
use super::goods::{LocalText, Mode, Outcome, Place, Quantity};
use super::money::Money;
use super::state_parts::subject_number;
use super::working_status::WorkingStatus;
use crate::{HasSubjectType, RowStatus, ShownStatus, SubjectType};
use ledger::{Hash, Party, Subject};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// A row of a table or search result: enough to recognise a subject.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct Row {
    pub subject: Subject,
    /// `product`, `lot`, `item`, `event`, `shipment`, `party`, `partner`, `code`, `alliance`.
    pub r#type: SubjectType,
    /// Own number; of a party, member or validator its did:key.
    pub number: String,
    /// Name in the languages we have (of the product, the firm, from–to for a shipment, the type of an event).
    pub name: LocalText,
    /// The counterparty. Stored rows hold the creator's counterparty; [`Row::for_reader`] replaces it with the reader's
    /// and uses it as the name of an unnamed subject. For a certificate it is always the holder.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub other: Option<LocalText>,
    /// Public code (GTIN, container, tracking), if any.
    pub code: Option<String>,
    /// Remaining quantity (lots) or packages (shipments); for a product, zero in its unit.
    pub quantity: Option<Quantity>,
    /// The status code: a shipment's stage; `recalled`, `single-sourced` or `ok` for goods; `claimed-twice` or `ok` for
    /// a code; `proposed`, `admitted`, `suspended` or `authority` for a member; `double-voted` for an equivocating
    /// validator; an order's stage, or `received` once complete; the status of an invoice, contract or customs filing;
    /// otherwise `ok`.
    #[ts(as = "String")]
    pub status: ShownStatus,
    /// The current place, or for unshipped goods where they were made; localised if its UN/LOCODE is known. For shipped
    /// goods it is filled in at read time, because movements write only the shipment.
    pub place: Option<LocalText>,
    /// Country of a party or partner, ISO 3166-1 alpha-2.
    pub country: Option<String>,
    /// When it last changed: claimed time of the newest record.
    pub at: String,
    /// A shipment's agreed delivery date, or a customs filing's next answer deadline.
    pub due: Option<String>,
    /// A shipment's most recently reported ETA, until arrival.
    pub expected: Option<String>,
    /// A shipment's open exceptions and customs holds; after delivery, only exceptions that concern the goods.
    pub exceptions: u32,
    /// Goods: entered on behalf of a party that has not confirmed it.
    pub single_sourced: bool,
    /// It is under recall, directly or through its inputs or contents.
    pub recalled: bool,
    /// True if it may be under recall: it is, holds or was made from goods without a current disclosure.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub recall_unknown: Option<bool>,
    /// True if its creation is void and its number is free. A list then shows it only under its status.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub vacant: Option<bool>,
    /// Goods: the latest shipment that carried all of it.
    pub shipment: Option<Subject>,
    /// The name of the party that created it.
    pub owner: LocalText,
    /// Products and listings that are not recalled as a whole: the number of lots with recalled goods.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub recalled_lots: Option<u32>,
    /// Shipments: what is missing or damaged.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub discrepancy: Option<Discrepancy>,
    /// Shipments: number of the bill of lading or waybill.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub bill_of_lading: Option<String>,
    /// Shipments: the customer's reference.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub reference: Option<String>,
    /// Products: HS code.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub hs: Option<String>,
    /// Partners: true if an import generated the number, so it is meaningless to users.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub generated_number: Option<bool>,
    /// True if it includes unconfirmed outbox records.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub pending: Option<bool>,
    /// Shipments: parties, conveyance and dates.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub transport: Option<Box<RowTransport>>,
    /// Listings: picture and list price.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub offer: Option<Box<RowOffer>>,
}

/// What a listing's row shows of its page.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct RowOffer {
    /// SHA-256 of its first picture.
    pub picture: Option<String>,
    /// The list price.
    pub price: Option<Money>,
    /// The units that it is for.
    pub price_per: u32,
}

/// What a shipment's row shows of its journey. Days are written `2027-03-01`.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
#[ts(optional_fields)]
pub struct RowTransport {
    /// The name of the consignor.
    pub consignor: LocalText,
    /// The name of the consignee.
    pub consignee: LocalText,
    /// Where the route begins.
    pub origin: Place,
    /// Where it ends.
    pub destination: Place,
    /// The mode of the main leg.
    pub mode: Mode,
    /// The name of the carrier.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub carrier: Option<String>,
    /// The train or voyage: that of the latest departure that names one, unless the plan has named another since.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub conveyance: Option<String>,
    /// The day on which it left with that conveyance, or is planned to. It tells the runs of a train apart.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub run: Option<String>,
    /// The containers after the first.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub more_containers: Option<Vec<String>>,
    /// The subjects of its orders.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub orders: Option<Vec<Subject>>,
    /// The day of its departure, else the planned one, else the day on which it was entered.
    pub date: String,
    /// The planned day of departure.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub planned: Option<String>,
    /// The day of its first departure.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub departed: Option<String>,
    /// Customs holds it, or a reported hold is not resolved.
    pub held: bool,
    /// It has arrived at its destination and is not delivered yet.
    pub at_destination: bool,
    /// The did:key of the holder of custody, while the goods stand at their destination or where it took them over.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub keeper: Option<String>,
    /// The did:key of the party to which custody is offered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recipient: Option<String>,
    /// The status to show, from its containers or its parcel. It is filled in at read time.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub working: Option<WorkingStatus>,
}

/// Narrows a table. A row must pass all members that are given.
#[derive(Clone, Debug, Default, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "ListFilter", optional_fields)]
pub struct RowFilter {
    /// Shipments on this train or voyage; case and spaces do not matter.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub conveyance: Option<String>,
    /// With `conveyance`: only its run of this day. An empty text is the run without a date.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub run: Option<String>,
    /// Shipments from or to the party or partner with this subject.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub party: Option<Subject>,
    /// Rows with any of these numbers or codes; for shipments also containers, bills of lading and references.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub numbers: Option<Vec<String>>,
    /// Only these subjects.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub subjects: Option<Vec<Subject>>,
}

impl Row {
    /// A row with only the fields derived from the subject's name.
    #[must_use]
    pub fn from_subject(subject: &Subject) -> Self {
        let number = match subject.owner().filter(|_| subject.is_a(SubjectType::Party)) {
            Some(party) => party.to_string(),
            None => subject_number(subject),
        };
        Self {
            subject: subject.clone(),
            r#type: subject.subject_type(),
            number,
            name: LocalText::default(),
            other: None,
            code: None,
            quantity: None,
            status: ShownStatus::default(),
            place: None,
            country: None,
            at: String::new(),
            due: None,
            expected: None,
            exceptions: 0,
            single_sourced: false,
            recalled: false,
            recall_unknown: None,
            vacant: None,
            shipment: None,
            owner: LocalText::default(),
            recalled_lots: None,
            discrepancy: None,
            bill_of_lading: None,
            reference: None,
            hs: None,
            generated_number: None,
            pending: None,
            transport: None,
            offer: None,
        }
    }

    /// Marks goods made of recalled goods, or a shipment that holds some. A shipment keeps its stage as its status.
    pub fn inherit_recall(&mut self) {
        self.recalled = true;
        if !self.is_a(SubjectType::Shipment) {
            self.set_status(RowStatus::Recalled);
        }
    }

    /// Marks goods whose newest inspection has failed. A recall is graver.
    pub(crate) fn mark_inspection(&mut self, newest: Option<Outcome>) {
        if newest == Some(Outcome::Failed) && !self.recalled {
            self.set_status(RowStatus::Failed);
        }
    }

    /// Marks goods or a shipment of which a recall cannot be ruled out.
    pub fn mark_recall_unknown(&mut self) {
        self.recall_unknown = Some(true);
        if self.has_any_status(&[RowStatus::Ok, RowStatus::Failed]) {
            self.set_status(RowStatus::RecallUnknown);
        }
    }

    /// Sets the counterparty to the first of `sides` that is not the creator.
    pub(crate) fn set_counterparty(&mut self, sides: impl IntoIterator<Item = Subject>, lookup: &Lookup<'_>) {
        let creator = self.subject.owner().map(|party| Subject::party(&party));
        let other = sides.into_iter().find(|side| Some(side) != creator.as_ref());
        self.other = Some(other.map(|other| name_of(&other, lookup)).unwrap_or_default());
    }

    /// Adapts the row to a reader, so that it shows the counterparty rather than the reader's own name.
    #[must_use]
    pub fn for_reader(mut self, party: &Party) -> Self {
        let is_owner = owned_by(&self.subject, party);
        if let Some(other) = &mut self.other {
            if !is_owner && self.r#type != SubjectType::Certificate {
                other.clone_from(&self.owner);
            }
            if self.name.texts().next().is_none() {
                self.name.clone_from(other);
            }
        }
        self
    }
}

/// Shortage and damage of a shipment's goods.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct Discrepancy {
    /// Packages missing at the latest handover or delivery count.
    pub missing: u32,
    /// Packages are missing, or a reported shortage is not resolved.
    pub shortage: bool,
    /// Reported damage is not resolved.
    pub damage: bool,
}

/// The name of a party, partner or product.
#[must_use]
pub fn name_of(subject: &Subject, lookup: &Lookup<'_>) -> LocalText {
    let mut state = lookup(subject);
    let mut seen = Vec::new();
    // A duplicate partner has its survivor's name. States of different ages may form a cycle.
    while let Some(into) = state.as_ref().and_then(|state| state.merged_into().cloned())
        && let Some(survivor) = lookup(&into).filter(|_| !seen.contains(&into))
    {
        state = Some(survivor);
        seen.push(into);
    }
    state
        .and_then(|state| Some(name_or_neutral(state.name()?, subject)))
        .unwrap_or_default()
}

/// A name, or the neutral one if it is sealed.
#[must_use]
pub fn name_or_neutral(name: &LocalText, subject: &Subject) -> LocalText {
    match name.texts().next() {
        Some(_) => name.clone(),
        None => neutral_name(subject),
    }
}

/// What stands for a party or partner whose sealed name is not opened to us: a label with a short id.
#[must_use]
pub fn neutral_name(subject: &Subject) -> LocalText {
    let labels = match subject.subject_type() {
        SubjectType::Partner => ["Partner", "往来单位", "Partner"],
        _ => ["Unlisted company", "未公开企业", "Nicht gelistetes Unternehmen"],
    };
    let id = Hash::of(subject.as_str().as_bytes()).to_string();
    let [en, zh, de] = labels.map(|label| Some(format!("{label} {}", id.get(..8).unwrap_or_default())));
    LocalText { en, zh, de }
}
