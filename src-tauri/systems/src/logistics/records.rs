//! Record bodies of the logistics system.

use crate::rule_set::deserialize_later_member;
use crate::shared::goods::{EventTime, Mode, PartyRef, Place, Quantity};
pub use crate::supply_chain::records::CorrectionReason;
use ledger::{Hash, Subject, Time};
use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// One leg of a planned route.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Leg {
    /// Where it begins.
    pub from: Place,
    /// Where it ends.
    pub to: Place,
    /// Mode of transport.
    pub mode: Mode,
    /// Planned departure (DCSA event classifier PLN).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub departs: Option<Time>,
    /// Planned arrival.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub arrives: Option<Time>,
}

/// `logistics.shipment-planned.1`: goods will go from one party to another. Subject `shipment:<us>:<number>`, and
/// `container:<number>`, `tracking:<number>` when given. The planner holds custody at first.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ShipmentPlanned {
    /// Our own shipment number, 1–60 code points.
    pub number: String,
    /// The consignor (shipper).
    pub consignor: PartyRef,
    /// The consignee.
    pub consignee: PartyRef,
    /// The route, 1–12 legs, each beginning where the one before ends.
    pub legs: Vec<Leg>,
    /// Container number, ISO 6346.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub container: Option<String>,
    /// Postal or carrier tracking number (UPU S10 when it has that form).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub tracking: Option<String>,
    /// Agreed delivery date.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub due: Option<Time>,
    /// The orders whose goods it carries; they subscribe to its events. Sorted, 1–12.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "Array<string>")]
    pub orders: Option<Vec<Subject>>,
    /// Further containers, 1–19. This and the following members exist from rule set 2 on.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(optional)]
    pub more_containers: Option<Vec<String>>,
    /// Number of the bill of lading or waybill, 1–60 code points.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(optional)]
    pub bill_of_lading: Option<String>,
    /// The customer's reference, 1–100 code points.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(optional)]
    pub reference: Option<String>,
    /// Name of the carrier, 1–100 code points.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(optional)]
    pub carrier: Option<String>,
    /// Vessel and voyage, or train; 1–60 code points.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(optional)]
    pub conveyance: Option<String>,
    /// Estimated arrival at the destination (DCSA event classifier EST).
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(optional, type = "string")]
    pub eta: Option<Time>,
    /// Goods that are known only by description.
    #[serde(
        default,
        deserialize_with = "deserialize_later_member",
        skip_serializing_if = "Option::is_none"
    )]
    #[ts(optional)]
    pub cargo: Option<Cargo>,
}

/// Goods without lots, as a forwarder knows them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Cargo {
    /// Description of the goods, 1–500 code points.
    pub description: String,
    /// How many packages.
    pub packages: u32,
    /// Gross mass of all of them in grams.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "number")]
    pub gross_grams: Option<i64>,
}

/// A lot or item in a package.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Content {
    /// The lot or item.
    #[ts(type = "string")]
    pub subject: Subject,
    /// How much of the lot; for an item one piece.
    pub quantity: Quantity,
    /// For goods of another owner: the shipment that delivered them to the author. The amount is deducted from that
    /// shipment's contents.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub received_in: Option<Subject>,
}

/// A package: carton, pallet, crate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Package {
    /// Its mark: an SSCC (18 digits) or our own, 1–40 code points; unique in the shipment.
    pub mark: String,
    /// Package type, UN/ECE Recommendation 21 code (`CT` carton, `PX` pallet, `CR` crate, `BX` box, `BG` bag, `RO` roll).
    pub kind: String,
    /// Contents, 1–30.
    pub contents: Vec<Content>,
    /// Gross mass in grams.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "number")]
    pub gross_grams: Option<i64>,
}

/// `logistics.packed.1`: goods were put into packages (EPCIS AggregationEvent, bizStep packing). Takes the amounts from the lots.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Packed {
    /// The shipment.
    #[ts(type = "string")]
    pub shipment: Subject,
    /// The packages, 1–200.
    pub packages: Vec<Package>,
    /// Where.
    pub place: Place,
    /// When.
    pub at: EventTime,
}

/// `logistics.departed.1` (DCSA transport event DEPA).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Departed {
    /// The shipment.
    #[ts(type = "string")]
    pub shipment: Subject,
    /// From where.
    pub place: Place,
    /// When.
    pub at: EventTime,
    /// Mode of transport.
    pub mode: Mode,
    /// Train, wagon, vessel and voyage, plate; 1–60 code points.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub conveyance: Option<String>,
    /// Seal numbers, 0–10.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub seals: Vec<String>,
}

/// `logistics.arrived.1` (DCSA transport event ARRI).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Arrived {
    /// The shipment.
    #[ts(type = "string")]
    pub shipment: Subject,
    /// Where.
    pub place: Place,
    /// When.
    pub at: EventTime,
    /// Mode of transport.
    pub mode: Mode,
}

/// `logistics.delivered.1`: the goods reached the consignee. Signed by the holder of custody.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct Delivered {
    /// The shipment.
    #[ts(type = "string")]
    pub shipment: Subject,
    /// Where.
    pub place: Place,
    /// When.
    pub at: EventTime,
    /// How many packages.
    #[ts(type = "number")]
    pub packages: u32,
}

/// `logistics.handover-offered.1`: the holder offers custody to another party.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct HandoverOffered {
    /// The shipment.
    #[ts(type = "string")]
    pub shipment: Subject,
    /// The recipient; must be a party with a key (for a partner without one see [`CustodyStated`]).
    pub to: PartyRef,
    /// Where.
    pub place: Place,
    /// When.
    pub at: EventTime,
    /// How many packages are handed over.
    #[ts(type = "number")]
    pub packages: u32,
    /// Condition of the goods, 1–500 code points.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub condition: Option<String>,
}

/// `logistics.handover-accepted.1`: the other party takes custody. From here it holds the goods.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct HandoverAccepted {
    /// The shipment.
    #[ts(type = "string")]
    pub shipment: Subject,
    /// The offer.
    #[ts(type = "string")]
    pub offer: Hash,
    /// When.
    pub at: EventTime,
    /// How many packages were counted; fewer than offered needs a remark.
    #[ts(type = "number")]
    pub packages: u32,
    /// Remark on any discrepancy, 1–500 code points.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub remark: Option<String>,
}

/// `logistics.handover-ended.1`: the offer is withdrawn by its author or declined by its recipient.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct HandoverEnded {
    /// The shipment.
    #[ts(type = "string")]
    pub shipment: Subject,
    /// The offer.
    #[ts(type = "string")]
    pub offer: Hash,
    /// Why, 1–500 code points.
    pub reason: String,
}

/// `logistics.custody-stated.1`: custody passed between the author and a partner without a key. One side signs for
/// both, so it is shown as single-sourced until the other confirms. The shipment's planner may state it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct CustodyStated {
    /// The shipment.
    #[ts(type = "string")]
    pub shipment: Subject,
    /// The previous holder.
    pub from: PartyRef,
    /// The new holder.
    pub to: PartyRef,
    /// Where.
    pub place: Place,
    /// When.
    pub at: EventTime,
    /// How many packages.
    #[ts(type = "number")]
    pub packages: u32,
}

/// The kind of exception (based on the reason codes of DCSA Track & Trace 3.0 and UN/EDIFACT 9013).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ExceptionCode {
    /// Later than planned.
    Delay,
    /// Goods or packages damaged.
    Damage,
    /// Packages are missing.
    Shortage,
    /// A seal is broken or differs.
    Seal,
    /// Too warm or too cold.
    Temperature,
    /// Stopped by an authority.
    Held,
    /// Anything else, described in the note.
    Other,
}

/// `logistics.exception-raised.1`: something went wrong in transit. Commuting: the holder, consignor or consignee may
/// raise it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ExceptionRaised {
    /// The shipment.
    #[ts(type = "string")]
    pub shipment: Subject,
    /// The kind of exception.
    pub code: ExceptionCode,
    /// Which packages, by mark; empty means all or not known.
    pub packages: Vec<String>,
    /// Where.
    pub place: Place,
    /// When.
    pub at: EventTime,
    /// Description, 1–1,000 code points.
    pub note: String,
    /// New expected arrival (DCSA event classifier EST).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub expected: Option<Time>,
}

/// `logistics.exception-resolved.1`: closes an open exception.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct ExceptionResolved {
    /// The shipment.
    #[ts(type = "string")]
    pub shipment: Subject,
    /// The exception.
    #[ts(type = "string")]
    pub exception: Hash,
    /// How it was resolved, 1–1,000 code points.
    pub note: String,
}

/// `logistics.corrected.1`: our own earlier record was wrong. Both stay visible.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "ShipmentCorrected")]
pub struct Corrected {
    /// The shipment.
    #[ts(type = "string")]
    pub shipment: Subject,
    /// The record that was wrong.
    #[ts(type = "string")]
    pub record: Hash,
    /// Why.
    pub reason: CorrectionReason,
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

/// `logistics.confirmed.1`: a party confirms a record that was entered on its behalf.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "ShipmentConfirmed")]
pub struct Confirmed {
    /// The shipment.
    #[ts(type = "string")]
    pub shipment: Subject,
    /// The record entered on our behalf.
    #[ts(type = "string")]
    pub record: Hash,
    /// The partner entry that represents the author, if the record does not name the author's did:key.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional, type = "string")]
    pub partner: Option<Subject>,
}
