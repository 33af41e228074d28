//! The `facts` of a statement: what an audience learns of goods, shipments and deals.

use crate::logistics::records::ExceptionCode;
use crate::logistics::state::Stage;
use crate::shared::goods::{EventTime, LocalText, Outcome, PartyRef, Quantity, Unit};
use crate::supply_chain::making::{STOCKTAKING_TOPIC, read_mark};
use crate::supply_chain::records::{CertificateReference, Hazard, RecallRemedy, SerialSeries};
use ledger::disclosure::Statement;
use ledger::{Hash, Party, Subject, Time};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use ts_rs::TS;

/// Everything that a statement shows. Readers ignore members that they do not know.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(optional_fields)]
pub struct AttestedFacts {
    /// For a public code: how many parties claim it. More than one means a copied label or a reused container.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub claimants: Option<u32>,
    /// For a public code: the claiming subjects that are shown, oldest first.
    #[ts(type = "Array<string>")]
    pub claims: Vec<Subject>,
    /// Shown subjects other than goods, shipments and codes, sorted.
    pub deals: Vec<AttestedDeal>,
    /// The firms that the other members name, and the authors of the listed records.
    pub firms: Vec<AttestedFirm>,
    /// Shown products, lots and items, sorted.
    pub goods: Vec<AttestedGoods>,
    /// Recalls first.
    pub notices: Vec<AttestedNotice>,
    /// Shown shipments, sorted.
    pub shipments: Vec<AttestedShipment>,
}

impl AttestedFacts {
    /// Reads the facts of a statement, without a day or place of making that is marked as unstated.
    ///
    /// # Errors
    /// If they are of a form that this program does not know. They must then not be shown as free of recalls.
    pub fn of(statement: &Statement) -> Result<Self, serde_json::Error> {
        let mut facts = Self::deserialize(&statement.facts)?;
        facts.goods.iter_mut().for_each(AttestedGoods::apply_mark);
        Ok(facts)
    }
}

/// A party or partner.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct AttestedFirm {
    /// Country of establishment; empty if the ledger does not hold it.
    pub country: String,
    /// The firm.
    pub id: PartyRef,
    /// Its name; empty if the ledger does not hold it.
    pub name: LocalText,
}

/// A product, lot or item. Its maker is the subject's owner, whoever supplied it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(optional_fields)]
pub struct AttestedGoods {
    /// When a lot or item was made, after corrections, if anybody has said.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at: Option<EventTime>,
    /// Third parties' certificates that name it, oldest first. Those of a product cover its lots.
    pub certificates: Vec<AttestedCertificate>,
    /// The `gs1:` code of a product or item.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub code: Option<Subject>,
    /// In place of `at`: when a lot was counted or received.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub counted: Option<EventTime>,
    /// A product's description.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub description: Option<LocalText>,
    /// HS code of its product.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hs: Option<String>,
    /// The newest inspection of each named author, outcome and standard, newest first. Unnamed authors count as one.
    pub inspections: Vec<AttestedInspection>,
    /// UN/LOCODE of the place where it was made, unless another firm made it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub locode: Option<String>,
    /// An item's lot.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub lot: Option<Subject>,
    /// The distinct kinds of input of a lot, at any depth.
    pub materials: Vec<AttestedMaterial>,
    /// Name of its product.
    pub name: LocalText,
    /// A lot's country of origin.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub origin: Option<String>,
    /// The product of a lot or item, unless it is another firm's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub product: Option<Subject>,
    /// What its owner has published, then what has travelled to a lot from its inputs.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[ts(optional, as = "Option<Vec<AttestedPublication>>")]
    pub publications: Vec<AttestedPublication>,
    /// A lot's series that are not withdrawn, oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[ts(optional, as = "Option<Vec<AttestedSeries>>")]
    pub series: Vec<AttestedSeries>,
    /// The subject.
    #[ts(type = "string")]
    pub subject: Subject,
    /// The unit of its product.
    pub unit: Unit,
    /// A correction voided it: it was never made.
    pub void: bool,
}

impl AttestedGoods {
    /// Removes the day and place of a lot that its mark declares unstated.
    pub fn apply_mark(&mut self) {
        let mut own = self.publications.iter().filter(|one| one.material.is_none());
        let mark = own.find(|one| one.topic == STOCKTAKING_TOPIC);
        let (is_day_unstated, is_place_unstated) = mark.map(|mark| read_mark(&mark.value)).unwrap_or_default();
        if is_day_unstated && self.at.is_some() {
            self.counted = self.at.take();
        }
        self.locode.take_if(|_| is_place_unstated);
    }

    /// When a lot or item entered the books.
    #[must_use]
    pub fn booked(&self) -> Option<&EventTime> {
        self.at.as_ref().or(self.counted.as_ref())
    }
}

/// Serial numbers of a lot.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct AttestedSeries {
    /// The record that made it.
    #[ts(type = "string")]
    pub record: Hash,
    /// Its range, or the root of its list.
    pub series: SerialSeries,
}

/// The current value of one topic.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(optional_fields)]
pub struct AttestedPublication {
    /// The kind of input that it has travelled from; none if it is about the shown goods.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub material: Option<AttestedMaterial>,
    /// Witnessed time of its block, unless it has travelled.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub since: Option<Time>,
    /// What it is.
    pub topic: String,
    /// The content, as its author wrote it. No rule has checked it.
    #[ts(type = "unknown")]
    pub value: Value,
}

/// A kind of input, without its id, maker or quantity.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(optional_fields)]
pub struct AttestedMaterial {
    /// HS code of its product.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hs: Option<String>,
    /// Name of its product, if the owner of the shown goods chose it. A supplier's name for it could be searched for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<LocalText>,
    /// Country of origin.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub origin: Option<String>,
    /// Processing steps between it and the shown goods; 0 for their own product.
    pub tier: u32,
}

/// An inspection, without its note, place and contract.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(optional_fields)]
pub struct AttestedInspection {
    /// When, after corrections.
    pub at: EventTime,
    /// The author, if it is the owner, an inspector or an authority. Any other could be a customer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub author: Option<Party>,
    /// The certificate, if the author is named and the inspector is not the supplier of the goods.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub certificate: Option<CertificateReference>,
    /// Outcome.
    pub outcome: Outcome,
}

/// A third party's certificate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct AttestedCertificate {
    /// The issuer has revoked it.
    pub revoked: bool,
    /// Standard or scheme.
    pub standard: String,
    /// Its subject, whose owner is the issuer.
    #[ts(type = "string")]
    pub subject: Subject,
    /// First moment of validity.
    #[ts(type = "string")]
    pub valid_from: Time,
    /// Last moment of validity.
    #[ts(type = "string")]
    pub valid_until: Time,
}

/// What a notice reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum NoticeKind {
    /// An open recall.
    Recall,
    /// A certificate was revoked.
    Revocation,
    /// Goods were declared never to have been made.
    Voiding,
    /// A record about goods or a shipment was corrected.
    Correction,
}

/// Something that no audience may be spared.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(optional_fields)]
pub struct AttestedNotice {
    /// The shown subjects that it concerns, directly or through what is behind them; sorted.
    #[ts(type = "Array<string>")]
    pub affects: Vec<Subject>,
    /// Where consumers can ask about a recall, unless hidden.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contact: Option<String>,
    /// What a correction changed: `production`, `origin`, `inspection`, `movement`, or another `record` of a deal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub corrects: Option<String>,
    /// Severity of a recall.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hazard: Option<Hazard>,
    /// It is about something withheld, such as an input.
    pub hidden: bool,
    /// A recall's instructions, unless hidden.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub instruction: Option<LocalText>,
    /// What it reports.
    pub kind: NoticeKind,
    /// The input that a hidden notice is about.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub material: Option<AttestedMaterial>,
    /// The shown subjects that its record itself names; sorted, and empty if hidden.
    #[ts(type = "Array<string>")]
    pub names: Vec<Subject>,
    /// The reason for a recall or revocation, unless hidden.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reason: Option<LocalText>,
    /// RecordId, unless hidden: recalls are published, so it would lead to the supplier.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub record: Option<Hash>,
    /// What a recall offers consumers, unless hidden.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub remedies: Option<Vec<RecallRemedy>>,
    /// Witnessed time; if hidden, the beginning of that day in UTC.
    #[ts(type = "string")]
    pub since: Time,
    /// The standard of a revoked certificate.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub standard: Option<String>,
}

/// A shipment and its progress.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(optional_fields)]
pub struct AttestedShipment {
    /// The consignee; not for the public.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub consignee: Option<PartyRef>,
    /// The consignor; not for the public.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub consignor: Option<PartyRef>,
    /// The shown goods that were packed into it, sorted.
    pub contents: Vec<AttestedContent>,
    /// Where the journey ends.
    pub destination: AttestedPlace,
    /// Its events in the order recorded, after corrections.
    pub events: Vec<AttestedEvent>,
    /// The number of open exceptions.
    pub exceptions: u32,
    /// The ETA, until it has reached its destination.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub expected: Option<Time>,
    /// Where the journey begins.
    pub origin: AttestedPlace,
    /// Stage.
    pub stage: Stage,
    /// The subject.
    #[ts(type = "string")]
    pub subject: Subject,
}

/// Goods in a shipment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(optional_fields)]
pub struct AttestedContent {
    /// The lot or item.
    #[ts(type = "string")]
    pub goods: Subject,
    /// How much was packed; not for the public.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub quantity: Option<Quantity>,
}

/// A place on a journey.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(optional_fields)]
pub struct AttestedPlace {
    /// UN/LOCODE.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub locode: Option<String>,
    /// Its name; not for the public, since it may be a firm's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
}

/// An event of a shipment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(optional_fields)]
pub struct AttestedEvent {
    /// When.
    pub at: EventTime,
    /// The author; not for the public.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub author: Option<Party>,
    /// What went wrong, if it is an exception.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub exception: Option<ExceptionCode>,
    /// The kind of its record, without the form: `logistics.departed`.
    pub kind: String,
    /// Where.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub place: Option<AttestedPlace>,
}

/// An order, invoice, contract, filing or any other subject.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(optional_fields)]
pub struct AttestedDeal {
    /// Its stage, or a filing's status, as its system serialises it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stage: Option<String>,
    /// Its state, if the audience may see everything that it names.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "unknown")]
    pub state: Option<Value>,
    /// The subject.
    #[ts(type = "string")]
    pub subject: Subject,
}
