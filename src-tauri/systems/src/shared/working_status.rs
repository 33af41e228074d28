//! Types of the status that people see of a shipment. It rests on sealed reports, so no state or table stores it.

use serde::{Deserialize, Serialize};
use ts_rs::TS;

/// Where a shipment, or some of its containers, stand.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct WorkingStatus {
    /// That of the container furthest behind: a `CargoStatus`, `planned`, `packed`, `at-place` (a train or truck at a
    /// stop), `back-in-terminal` or `cancelled`. Of a parcel, the `ParcelStage` of its order.
    pub code: String,
    /// The key of the message that names it.
    pub label: String,
    /// How many containers have that status.
    pub count: u32,
    /// How many there are. Cargo without a container counts as one.
    pub total: u32,
    /// An authority holds any of them.
    pub is_held: bool,
    /// The carrier or the terminal does.
    pub is_held_by_carrier: bool,
    /// Set if any of them misses its deadline.
    pub lateness: Option<Lateness>,
    /// The largest slip of an ETA; one that alerts comes first.
    pub eta_slip: Option<EtaSlip>,
    /// Set for a whole shipment, if events have overtaken any of its exceptions.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub exceptions: Option<WorkingExceptions>,
}

/// What events have made of the exceptions that nobody has resolved.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct WorkingExceptions {
    /// The row's `exceptions`, without the delays that are over. A hold counts until its release or the delivery.
    pub open: u32,
    /// The records of those that need no attention any more.
    pub overtaken: Vec<String>,
}

/// A deadline that is missed, or will be.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct Lateness {
    /// The agreed date, or else the earliest ETA of what is still awaited.
    pub deadline: String,
    /// False if only the ETA lies beyond it.
    pub is_past: bool,
    /// The latest ETA.
    pub eta: Option<String>,
}

/// An ETA that is later than the first one for the same place. Days are local, written `2027-03-01`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct EtaSlip {
    /// The day of the first ETA.
    pub first: String,
    /// The day of the present one.
    pub current: String,
    /// The days between them; at least one.
    pub days: u32,
    /// It alerts: it is two days or more beyond what a person has accepted.
    pub is_open: bool,
}
