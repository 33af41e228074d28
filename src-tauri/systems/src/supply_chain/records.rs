//! Record bodies of the supply-chain system: products, lots, items, processing, inspections and recalls.

use crate::rule_set::deserialize_later_member;
use crate::shared::goods::{EventTime, LocalText, PartyRef, Place, Quantity, Unit};
use crate::shared::provenance::Provenance;
use ledger::{Hash, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// `supply-chain.product-defined.1`: a kind of goods. Subject `product:<us>:<number>` and, with a GTIN, `gs1:01/<gtin>`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ProductDefined {
    /// Our own article number, 1–60 code points.
    pub number: String,
    /// GS1 Global Trade Item Number, 8, 12, 13 or 14 digits.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub gtin: Option<String>,
    /// Product name.
    pub name: LocalText,
    /// Material, use and form, for customs and buyers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub description: Option<LocalText>,
    /// The unit it is counted in.
    pub unit: Unit,
    /// Net mass of one unit in grams, when the unit is not a mass; lets the mass balance of processing be checked.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "number")]
    pub net_grams: Option<i64>,
    /// Harmonized System code, 6 digits (HS 2022).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub hs: Option<String>,
    /// National tariff number, 8 to 13 digits that begin with `hs`. From rule set 2 on.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(optional)]
    pub tariff: Option<String>,
    /// Provenance, if it was migrated from another ledger.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub brought: Option<Provenance>,
}

/// `supply-chain.lot-made.1`: creates a lot that was harvested, produced or bought in. Subject `lot:<us>:<number>`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct LotMade {
    /// Our own lot number, 1–60 code points.
    pub number: String,
    /// The product it is of.
    #[ts(type = "string")]
    pub product: Subject,
    /// How much.
    pub quantity: Quantity,
    /// Net mass of the whole lot in grams, when the quantity is not a mass; lets the mass balance of processing be checked.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "number")]
    pub net_grams: Option<i64>,
    /// Where.
    pub place: Place,
    /// When.
    pub at: EventTime,
    /// Country of origin, ISO 3166-1 alpha-2 (not the country of dispatch).
    pub origin: String,
    /// The maker, if not the author; the record is then entered on its behalf.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub maker: Option<PartyRef>,
    /// The lot commits to the serial numbers of its pieces.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub serials: Option<Serials>,
    /// Provenance, if it was migrated from another ledger.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub brought: Option<Provenance>,
}

/// A commitment to serial numbers: the RFC 6962 root over them (UTF-8, sorted).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Serials {
    /// How many, 1–1,000,000.
    #[ts(type = "number")]
    pub count: u64,
    /// The root.
    #[ts(type = "string")]
    pub root: Hash,
}

/// `supply-chain.serial-made.1`: one piece with its own number. Subject `item:<us>:<product number>.<serial>`, and `gs1:01/<gtin>/21/<serial>` when the product has a GTIN.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct SerialMade {
    /// Serial number, 1–20 characters of GS1 set 82 when the product has a GTIN.
    pub serial: String,
    /// The product it is.
    #[ts(type = "string")]
    pub product: Subject,
    /// The GTIN of that product, repeated so that the public code can be derived; must equal the product's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub gtin: Option<String>,
    /// The lot it comes from; one unit of the lot becomes this piece.
    #[ts(type = "string")]
    pub lot: Subject,
    /// Where.
    pub place: Place,
    /// When.
    pub at: EventTime,
}

/// `supply-chain.event-captured.1`: an EPCIS 2.0 event from an external system, stored verbatim. Subject
/// `event:<us>:<64 hex digits of its hash>`, so a party cannot capture an event twice. The other members are derived
/// from `event`, for search.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct EventCaptured {
    /// The event hash, `ni:///sha-256;<64 hex digits>?ver=CBV2.0` (CBV 2.0, section 8.9; RFC 6920).
    pub event_hash: String,
    /// `ObjectEvent`, `AggregationEvent`, `TransactionEvent`, `TransformationEvent` or `AssociationEvent`.
    pub event_type: String,
    /// When it happened.
    pub at: EventTime,
    /// The instances and classes it names, as canonical GS1 Digital Links where they are GS1 keys; sorted, the first
    /// 50, each 1–500 code points.
    pub epcs: Vec<String>,
    /// The event as JSON text without white space, at most 30,000 bytes, with the `@context` it needs. Text, because its
    /// numbers may be fractions, which no record holds; they keep the digits they came with.
    pub event: String,
    /// `true`: the event is captured already, and this is its error declaration (EPCIS 2.0, section 7.4.1.2). From rule set 2 on.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(optional)]
    pub retracts: Option<bool>,
}

/// An amount taken from a lot.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct LotUse {
    /// The lot.
    #[ts(type = "string")]
    pub lot: Subject,
    /// How much of it.
    pub quantity: Quantity,
    /// For goods of another owner: the shipment that delivered them to the author. The amount is deducted from that
    /// shipment's contents.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub received_in: Option<Subject>,
}

/// A lot that comes out of processing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct LotOutput {
    /// Its number; the subject is `lot:<us>:<number>`.
    pub number: String,
    /// The product it is of.
    #[ts(type = "string")]
    pub product: Subject,
    /// How much came out.
    pub quantity: Quantity,
    /// Net mass of the whole output in grams, when the quantity is not a mass; without it that of the product counts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "number")]
    pub net_grams: Option<i64>,
}

/// `supply-chain.processed.1`: input lots become output lots (EPCIS TransformationEvent).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Processed {
    /// Inputs, 1–30.
    pub inputs: Vec<LotUse>,
    /// Outputs, 1–30.
    pub outputs: Vec<LotOutput>,
    /// Where.
    pub place: Place,
    /// When.
    pub at: EventTime,
    /// Explains why the mass out is more than the mass in (water taken up, packaging); without it that is refused.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub difference: Option<String>,
    /// Provenance, if it was migrated from another ledger.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub brought: Option<Provenance>,
}

/// The outcome of an inspection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum Outcome {
    /// Conforms.
    Passed,
    /// Does not conform.
    Failed,
    /// Conforms under conditions that the note names.
    Conditional,
}

/// A reference to an external certificate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct CertificateReference {
    /// The standard or scheme: "OEKO-TEX Standard 100", "EN 71-3:2019"; 1–100 code points.
    pub standard: String,
    /// Its number, 1–60 code points.
    pub number: String,
    /// The issuer, 1–100 code points.
    pub issuer: String,
    /// First day of validity.
    #[ts(type = "string")]
    pub valid_from: Time,
    /// Last moment of validity.
    #[ts(type = "string")]
    pub valid_until: Time,
    /// SHA-256 of the document, when we hold it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub document: Option<Hash>,
}

/// `supply-chain.inspected.1`: goods were inspected, tested or certified. Commuting, so it blocks no other record.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Inspected {
    /// The lot, item or product.
    #[ts(type = "string")]
    pub about: Subject,
    /// Outcome.
    pub outcome: Outcome,
    /// The inspector, if not the author.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub inspector: Option<PartyRef>,
    /// The certificate.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub certificate: Option<CertificateReference>,
    /// The contract for which it was made, which is notified of the outcome.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub contract: Option<Subject>,
    /// Where.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub place: Option<Place>,
    /// When.
    pub at: EventTime,
    /// 1–1,000 code points.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub note: Option<String>,
}

/// Why a record is corrected (after the error reasons of CBV 2.0).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum CorrectionReason {
    /// Typed or scanned wrongly.
    IncorrectEntry,
    /// It did not happen.
    DidNotOccur,
    /// Measured again.
    Remeasured,
}

/// `supply-chain.corrected.1`: our own earlier record was wrong. Both stay visible.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "GoodsCorrected")]
pub struct Corrected {
    /// The lot or item it is about.
    #[ts(type = "string")]
    pub about: Subject,
    /// The record that was wrong.
    #[ts(type = "string")]
    pub record: Hash,
    /// Why.
    pub reason: CorrectionReason,
    /// The corrected quantity, for a lot.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub quantity: Option<Quantity>,
    /// The corrected place.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub place: Option<Place>,
    /// The corrected time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub at: Option<EventTime>,
    /// Explanation, 1–1,000 code points.
    pub note: String,
}

/// The severity of a recall (based on Regulation (EU) 2023/988, General Product Safety: recalls, and products of
/// serious risk).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum Hazard {
    /// Serious risk.
    Serious,
    /// Other than serious risk.
    Other,
    /// Quality, no risk to people.
    Quality,
}

/// `supply-chain.recalled.1`: recalls goods. Commuting; only their owner may sign it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Recalled {
    /// Products, lots and items; sorted, 1–32.
    #[ts(type = "Array<string>")]
    pub about: Vec<Subject>,
    /// Severity.
    pub hazard: Hazard,
    /// Why, 1–1,000 code points.
    pub reason: LocalText,
    /// Instructions for holders of the goods.
    pub instruction: LocalText,
}

/// `supply-chain.recall-ended.1`: ends a recall for these goods.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct RecallEnded {
    /// The recall.
    #[ts(type = "string")]
    pub recall: Hash,
    /// The goods released from the recall; sorted, 1–32.
    #[ts(type = "Array<string>")]
    pub about: Vec<Subject>,
    /// Why, 1–1,000 code points.
    pub reason: String,
}

/// `supply-chain.confirmed.1`: a party confirms a record that was entered on its behalf.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "GoodsConfirmed")]
pub struct Confirmed {
    /// The lot or item it is about.
    #[ts(type = "string")]
    pub about: Subject,
    /// The record entered on our behalf.
    #[ts(type = "string")]
    pub record: Hash,
    /// The partner entry that represents the author, if the record does not name the author's did:key.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub partner: Option<Subject>,
}
