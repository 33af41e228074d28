//! Types of a shipment's progress, container by container.

use formats::status_words::StatusKind;
use ledger::Time;
use serde::{Deserialize, Serialize};
use systems::shared::goods::{EventTime, Place};
use systems::shared::working_status::EtaSlip;
use ts_rs::TS;

/// How far the cargo of a container has come, in the order of a journey. From `Delivered` on, that is over.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum CargoStatus {
    /// Left behind by its vessel, and not yet on another.
    Rolled,
    /// Nothing has moved.
    #[default]
    Booked,
    /// The empty container has left the depot.
    EmptyPickedUp,
    /// At the terminal of loading.
    GateIn,
    /// Loaded, and not reported as departed.
    OnBoard,
    /// Between two places.
    InTransit,
    /// At a port or station on the way.
    AtTransshipment,
    /// At the port of discharge.
    Arrived,
    /// Unloaded there.
    Discharged,
    /// Ready to be picked up.
    Available,
    /// It has left the terminal of discharge.
    PickedUp,
    /// At a final destination beyond the port of discharge.
    AtDestination,
    /// With the consignee.
    Delivered,
    /// Sent back instead.
    Returned,
    /// Stated as lost.
    Lost,
    /// The empty container is back, wherever its cargo is. No working status says so.
    EmptyReturned,
}

/// A container's passage on one vessel, train or flight.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, TS)]
pub struct ContainerLeg {
    /// Where it begins.
    pub from: Option<Place>,
    /// Where it ends.
    pub to: Option<Place>,
    /// Vessel and voyage, train or flight.
    pub conveyance: Option<String>,
    /// The estimated departure.
    pub etd: Option<EventTime>,
    /// When it was loaded.
    pub loaded: Option<EventTime>,
    /// The departure.
    pub departed: Option<EventTime>,
    /// The estimated arrival.
    pub eta: Option<EventTime>,
    /// The arrival, or else the discharge.
    pub arrived: Option<EventTime>,
}

/// A line of a container's history.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct ContainerEvent {
    /// Set if we can correct or remove it here.
    pub id: Option<String>,
    /// None if it concerns the whole shipment.
    pub container: Option<String>,
    /// What.
    pub kind: StatusKind,
    /// Where.
    pub place: Option<Place>,
    /// When.
    pub at: EventTime,
    /// Vessel and voyage, train or flight.
    pub conveyance: Option<String>,
    /// The source's own words.
    pub text: Option<String>,
    /// The file or feed that reported it, if that is known.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub source: Option<String>,
}

/// A container missed its vessel.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
pub struct Rollover {
    /// When that was reported or seen.
    pub at: EventTime,
    /// The vessel that it missed.
    pub from: Option<String>,
    /// Its new vessel.
    pub to: Option<String>,
    /// Nobody has dealt with it yet, and it has not sailed since.
    pub is_open: bool,
}

/// The progress of a container, or of cargo without one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, TS)]
pub struct ContainerProgress {
    /// None for cargo without a container.
    pub container: Option<String>,
    /// How far it has come.
    pub status: CargoStatus,
    /// How far its cargo has come, if `status` is `empty-returned`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub cargo_status: Option<CargoStatus>,
    /// Where it was last reported.
    pub place: Option<Place>,
    /// When.
    pub at: Option<EventTime>,
    /// Its current vessel and voyage, train or flight; if it is rolled, the next one.
    pub conveyance: Option<String>,
    /// Its departure from the port of loading.
    pub departed: Option<EventTime>,
    /// The ETA at the port of discharge, until it is there.
    pub eta: Option<EventTime>,
    /// The ETA at a final destination beyond that port.
    pub final_eta: Option<EventTime>,
    /// By how much one of these is later than at first.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub eta_slip: Option<EtaSlip>,
    /// It has reached the end of the route.
    #[serde(skip)]
    #[ts(skip)]
    pub is_at_end: bool,
    /// The first arrival, discharge or delivery that shows it there.
    #[serde(skip)]
    #[ts(skip)]
    pub reached_end: Option<Time>,
    /// Its arrival at the port of discharge.
    pub arrived: Option<EventTime>,
    /// Its discharge there.
    pub discharged: Option<EventTime>,
    /// When it left the terminal of discharge; its delivery if that is not reported.
    pub picked_up: Option<EventTime>,
    /// When it came back to that terminal laden, until it leaves again.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub back_in_terminal: Option<EventTime>,
    /// Its delivery.
    pub delivered: Option<EventTime>,
    /// The return of the empty container.
    pub empty_returned: Option<EventTime>,
    /// As the carrier states it.
    pub last_free_day: Option<EventTime>,
    /// When we learnt of that day.
    #[serde(skip)]
    #[ts(skip)]
    pub last_free_day_noted: Option<Time>,
    /// The open holds.
    pub holds: Vec<ContainerEvent>,
    /// Its latest rollover.
    pub rolled: Option<Rollover>,
    /// In the order of the route.
    pub legs: Vec<ContainerLeg>,
    /// Oldest first.
    pub history: Vec<ContainerEvent>,
}

impl ContainerProgress {
    /// The status of the box, which outlasts that of its cargo.
    pub(crate) const fn box_status(&self) -> CargoStatus {
        match self.empty_returned {
            Some(_) => CargoStatus::EmptyReturned,
            None => self.status,
        }
    }

    /// The ETA at the final destination if that is known, or else at the port of discharge.
    pub(crate) fn last_eta(&self) -> Option<&EventTime> {
        self.final_eta.as_ref().or(self.eta.as_ref())
    }
}

/// The progress of a shipment.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, TS)]
pub struct ShipmentProgress {
    /// That of the container that is furthest behind.
    pub status: CargoStatus,
    /// The place of that container.
    pub place: Option<Place>,
    /// The containers differ in status or vessel.
    pub is_mixed: bool,
    /// The different vessels of its containers.
    pub conveyances: Vec<String>,
    /// The latest ETA of a container at the port of discharge.
    pub eta: Option<EventTime>,
    /// The same at a final destination beyond that port.
    pub final_eta: Option<EventTime>,
    /// The days of ETAs that a person has marked as entered wrongly.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub mistaken_etas: Option<Vec<String>>,
    /// The end of the main carriage: where a vessel has discharged it, or else as planned.
    pub port_of_discharge: Option<Place>,
    /// The planned one; none if the plan names only a destination that may lie inland.
    #[serde(skip)]
    #[ts(skip)]
    pub booked_port: Option<Place>,
    /// At least one.
    pub containers: Vec<ContainerProgress>,
    /// The numbers of the shipments that were split off this one.
    pub split_into: Vec<String>,
    /// The number of the shipment that this one was split off.
    pub split_from: Option<String>,
}
