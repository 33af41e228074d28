//! Types of what the board shows of a shipment's containers. Days are those of the port, written `2027-03-01`.

use serde::Serialize;
use systems::shared::goods::EventTime;
use systems::shared::money::Money;
use systems::shared::working_status::WorkingStatus;
use ts_rs::TS;

/// A shipment's sealed numbers and the progress of its containers.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct FreightFacts {
    /// The master bill of lading or air waybill.
    pub master_bill: Option<String>,
    /// The carrier's booking number.
    pub booking: Option<String>,
    /// The firm that has ordered the transport, if the job names one.
    pub customer: Option<String>,
    /// `FCL` or `LCL`.
    pub load: Option<String>,
    /// One for all containers, or one for each if they differ; the one that is furthest behind first.
    pub lines: Vec<CargoLine>,
    /// That of each container that has any.
    pub free_time: Vec<FreeTime>,
}

/// Status, vessel and ETA of some containers, or of cargo without one.
#[derive(Clone, Debug, Serialize, TS)]
pub struct CargoLine {
    /// Their numbers.
    pub containers: Vec<String>,
    /// A `CargoStatus`; null if the stage of the shipment says the same.
    pub status: Option<String>,
    /// The status to show.
    pub working: WorkingStatus,
    /// Vessel and voyage, train or flight.
    pub conveyance: Option<String>,
    /// At the final destination if that is known, or else at the port of discharge.
    pub eta: Option<EventTime>,
    /// An authority holds them.
    pub is_held: bool,
    /// The carrier or the terminal holds them.
    pub is_held_by_carrier: bool,
}

/// The free time of a container at its port of discharge.
#[derive(Clone, Debug, Serialize, TS)]
pub struct FreeTime {
    /// Null while its number is not known.
    pub container: Option<String>,
    /// In the terminal.
    pub demurrage: Option<FreePeriod>,
    /// From the pick-up until the empty container is back.
    pub detention: Option<FreePeriod>,
    /// The status to record next: `discharged`, `gate-out` or `empty-returned`.
    pub next: Option<String>,
    /// Its entry on Home: `last-free-day`, `discharge-unknown`, `demurrage`, `empty-to-return` or `detention`.
    pub alert: Option<String>,
}

impl FreeTime {
    /// The period in the terminal, until the container is picked up.
    pub fn running_demurrage(&self) -> Option<&FreePeriod> {
        let is_inside = matches!(self.next.as_deref(), Some("discharged" | "gate-out"));
        self.demurrage.as_ref().filter(|_| is_inside)
    }
}

/// A free period and the days beyond it.
#[derive(Clone, Debug, Serialize, TS)]
pub struct FreePeriod {
    /// The last day without a charge.
    pub last_day: String,
    /// The carrier named that day.
    pub is_stated: bool,
    /// The day that it counts from is not reported, so another stands in.
    pub is_estimated: bool,
    /// The charged days so far; null if they cannot be known.
    pub days_over: Option<u32>,
    /// Those days at the daily rate.
    pub cost: Option<Money>,
}
