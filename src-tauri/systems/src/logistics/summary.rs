//! Adds references, shortage and damage from a shipment's records to its list row.

use super::plan::plan_of;
use super::records::ExceptionCode;
use super::state::{ShipmentState, Stage};
use crate::Payload;
use crate::shared::row::{Discrepancy, Row};
use ledger::{Hash, Party, Record, Subject, Time};

/// Kinds that pack or count the packages of a shipment, or take that back.
const COUNTING_KINDS: [&str; 6] = [
    "logistics.voided.1",
    "logistics.packed.1",
    "logistics.reserved.1",
    "logistics.handover-accepted.1",
    "logistics.custody-stated.1",
    "logistics.delivered.1",
];

/// The number of packages at one moment.
pub struct PackageCount {
    pub shipment: Subject,
    /// When.
    pub at: Time,
    /// How many were counted; none after packing, which outdates earlier counts.
    pub packages: Option<u32>,
}

/// Whether a record packs or counts packages.
#[must_use]
pub fn counts_packages(record: &Record) -> bool {
    COUNTING_KINDS.contains(&record.kind().as_str())
}

/// The shipment that a record of this author plans, packs or reports on.
#[must_use]
pub fn shipment_of(payload: &Payload, author: &Party) -> Option<Subject> {
    let shipment = match payload {
        Payload::ShipmentPlanned(plan) => return Subject::owned("shipment", author, &plan.number).ok(),
        Payload::Packed(record) => &record.shipment,
        Payload::Departed(record) => &record.shipment,
        Payload::Arrived(record) => &record.shipment,
        Payload::Delivered(record) => &record.shipment,
        Payload::ShipmentReceived(record) => &record.shipment,
        Payload::HandoverOffered(record) => &record.shipment,
        Payload::HandoverAccepted(record) => &record.shipment,
        Payload::CustodyStated(record) => &record.shipment,
        Payload::ExceptionRaised(record) => &record.shipment,
        Payload::ExceptionResolved(record) => &record.shipment,
        _ => return None,
    };
    Some(shipment.clone())
}

/// The count that a record states, if it states one.
#[must_use]
pub fn package_count(payload: &Payload) -> Option<PackageCount> {
    let (shipment, at, packages) = match payload {
        Payload::Packed(record) => (&record.shipment, &record.at, None),
        Payload::HandoverAccepted(record) => (&record.shipment, &record.at, Some(record.packages)),
        Payload::CustodyStated(record) => (&record.shipment, &record.at, Some(record.packages)),
        Payload::Delivered(record) => (&record.shipment, &record.at, Some(record.packages)),
        _ => return None,
    };
    Some(PackageCount {
        shipment: shipment.clone(),
        at: at.time,
        packages,
    })
}

/// The records that [`summarise`] needs: the current plan and the open exceptions.
pub fn required_records(state: &ShipmentState) -> impl Iterator<Item = Hash> + '_ {
    let plan = state.version.map(|version| version.record);
    plan.into_iter().chain(state.exceptions.iter().map(|open| open.record))
}

/// Completes the row from the bodies of [`records`] and the latest count of packages.
pub fn summarise(row: &mut Row, state: &ShipmentState, bodies: &[Payload], counted: Option<u32>) {
    if let Some(plan) = bodies.iter().find_map(plan_of) {
        row.bill_of_lading.clone_from(&plan.bill_of_lading);
        row.reference.clone_from(&plan.reference);
    }
    if state.stage == Stage::Cancelled {
        return;
    }
    let open = bodies.iter().filter_map(|body| match body {
        Payload::ExceptionRaised(record) => Some(record.code),
        _ => None,
    });
    let open: Vec<ExceptionCode> = open.collect();
    if state.stage == Stage::Delivered {
        let lasting = open.iter().filter(|code| code.outlasts_delivery()).count();
        row.exceptions = u32::try_from(lasting).unwrap_or(u32::MAX);
    }
    let missing = counted.map_or(0, |counted| state.packages.saturating_sub(counted));
    let found = Discrepancy {
        missing,
        shortage: missing > 0 || open.contains(&ExceptionCode::Shortage),
        damage: open.contains(&ExceptionCode::Damage),
    };
    row.discrepancy = (found != Discrepancy::default()).then_some(found);
}

/// Whether customs or a reported hold keeps an undelivered shipment; `bodies` are those of [`required_records`].
#[must_use]
pub fn is_held(state: &ShipmentState, bodies: &[Payload]) -> bool {
    let is_hold =
        |body: &Payload| matches!(body, Payload::ExceptionRaised(record) if record.code == ExceptionCode::Held);
    !matches!(state.stage, Stage::Delivered | Stage::Cancelled)
        && (state.held.iter().any(Option::is_some) || bodies.iter().any(is_hold))
}

impl ShipmentState {
    /// Whether its last known place is its destination.
    #[must_use]
    pub fn is_at_destination(&self) -> bool {
        (self.place.as_ref()).is_some_and(|place| place.is_same(&self.destination))
    }
}

impl ExceptionCode {
    /// A delay or a hold ends with the delivery; other exceptions stay open until resolved.
    #[must_use]
    pub const fn outlasts_delivery(self) -> bool {
        !matches!(self, Self::Delay | Self::Held)
    }
}
