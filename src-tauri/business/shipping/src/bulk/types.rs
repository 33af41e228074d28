//! Types of the calls that change many shipments at once, and of the trains and voyages that group them.

use crate::outlook::types::ContractAtRisk;
use base::error::UserError;
use ledger::{Subject, Time};
use serde::{Deserialize, Serialize};
use systems::logistics::view::Stage;
use systems::shared::goods::{EventTime, LocalText, Mode, Place};
use systems::shared::money::Money;
use ts_rs::TS;
use workspace::signing::types::RecordStatus;
use workspace::signing::types::SigningEffect;

/// One action for several shipments.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct BulkInput {
    /// The shipments, 1–2,000.
    pub shipments: Vec<Subject>,
    /// What happens to each.
    pub action: BulkAction,
}

/// What happens to each shipment.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum BulkAction {
    /// It departs.
    Depart(BulkMovement),
    /// It arrives.
    Arrive(BulkMovement),
    /// It is delivered where it is, with the packages that were last counted.
    Deliver {
        /// When.
        at: EventTime,
    },
    /// Its plan changes: train, carrier, dates or references.
    Edit(BulkEdit),
    /// It is delayed.
    Delay(BulkDelay),
    /// Its open delays are resolved.
    EndDelay {
        /// How.
        note: String,
    },
    /// The stops that it has not reached change.
    Reroute {
        /// The changes, applied in order; at most 12.
        stops: Vec<StopChange>,
    },
    /// Its latest departure or arrival did not occur.
    Undo {
        /// Why.
        note: String,
    },
    /// It is cancelled.
    Cancel {
        /// Why.
        #[ts(optional)]
        reason: Option<String>,
    },
    /// Its cancellation is reversed.
    Restore {},
}

/// A departure or an arrival.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct BulkMovement {
    /// When.
    pub at: EventTime,
    /// Where. Without it, each shipment departs from where it is; an arrival needs it, or `at_next_stop`.
    pub place: Option<Place>,
    /// True if each shipment has arrived at the next stop of its own route.
    pub at_next_stop: Option<bool>,
    /// None: as each shipment's route says.
    pub mode: Option<Mode>,
    /// For a departure: the train, vessel or vehicle; none: each shipment's own. A departure or arrival that names the
    /// vessel onto which some of a shipment's containers were rolled moves only these.
    pub conveyance: Option<String>,
    /// True if the carrier reported it, so that movements in between may be missing.
    pub reported: Option<bool>,
}

/// New values for a plan; one that is left out stays.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct BulkEdit {
    /// Train, or vessel and voyage.
    pub conveyance: Option<String>,
    /// The carrier.
    pub carrier: Option<String>,
    /// Planned departure of the next leg, unless the shipment is under way.
    #[ts(optional, type = "string")]
    pub departs: Option<Time>,
    /// Estimated arrival, unless the shipment has reached its destination.
    #[ts(optional, type = "string")]
    pub eta: Option<Time>,
    /// Agreed delivery date.
    #[ts(optional, type = "string")]
    pub due: Option<Time>,
    /// Number of the bill of lading or waybill.
    pub bill_of_lading: Option<String>,
    /// The customer's reference.
    pub reference: Option<String>,
    /// The vessel that `eta` is for. Where some containers were rolled onto it, only these get the ETA.
    pub rolled_onto: Option<String>,
    /// Sealed numbers and terms.
    pub freight: Option<Box<FreightEdit>>,
}

/// New sealed values for a plan; one that is left out stays.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct FreightEdit {
    /// The master bill of lading or air waybill.
    pub master_bill: Option<String>,
    /// The carrier's booking number.
    pub booking: Option<String>,
    /// True for LCL, false for FCL.
    pub is_lcl: Option<bool>,
    /// Free days in the terminal, at most 365.
    pub free_days: Option<u32>,
    /// Free days from the pick-up.
    pub detention_days: Option<u32>,
    /// Free days from the discharge to the return.
    pub combined_days: Option<u32>,
    /// The end of the last free day.
    #[ts(optional, type = "string")]
    pub last_free_day: Option<Time>,
    /// Demurrage per container and day.
    pub demurrage_rate: Option<Money>,
    /// Detention per container and day.
    pub detention_rate: Option<Money>,
}

/// A delay.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct BulkDelay {
    /// When it became known.
    pub at: EventTime,
    /// Where; none: each shipment's last known place.
    pub place: Option<Place>,
    /// Why. Every consignee with a key reads it.
    pub note: String,
    /// Days by which each shipment's own ETA moves, at most 365.
    pub days: Option<u32>,
    /// The delayed vessel. Where some containers were rolled onto it, only their ETAs move.
    pub rolled_onto: Option<String>,
}

/// Replaces a stop, adds one or leaves one out.
#[derive(Clone, Debug, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields)]
pub struct StopChange {
    /// The planned stop; none: `via` is added where it makes the shortest detour.
    pub instead_of: Option<Place>,
    /// The new stop; none: `instead_of` is left out.
    pub via: Option<Place>,
}

/// What several shipments have in common, to prefill an action.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct BulkDraft {
    /// The shipments.
    pub shipments: Vec<Subject>,
    /// Where most of those that can depart are.
    pub departs_from: Option<Place>,
    /// The destination of most.
    pub destination: Option<Place>,
    /// Their train or vessel, if all have the same.
    pub conveyance: Option<String>,
    /// The vessels onto which single containers of theirs were rolled.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub rolled_onto: Option<Vec<String>>,
    /// The stops before the destination that some have yet to reach, at most 11.
    pub stops: Vec<Place>,
}

/// What an action would do.
#[derive(Clone, Debug, Serialize, TS)]
pub struct BulkPreview {
    /// A line for each shipment, in the order of the input.
    pub lines: Vec<BulkLine>,
    /// Identifies these changes to these versions of the shipments.
    pub fingerprint: String,
    /// What stands against the goods, as a review warns of it.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<SigningEffect>>", optional)]
    pub concerns: Vec<SigningEffect>,
    /// Likewise the firms that resemble an entry of a sanctions list.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<SigningEffect>>", optional)]
    pub sanctions: Vec<SigningEffect>,
}

/// What an action does to one shipment.
#[derive(Clone, Debug, Serialize, TS)]
pub struct BulkLine {
    /// The shipment.
    pub shipment: Subject,
    /// Its number.
    pub number: String,
    /// Its first container.
    pub container: Option<String>,
    /// Its consignee.
    pub consignee: LocalText,
    /// What changes; nothing if it is passed over.
    pub changes: Vec<BulkChange>,
    /// The contracts whose deadline its new ETA misses.
    pub contracts_at_risk: Vec<ContractAtRisk>,
    /// Why it is passed over.
    pub passed_over: Option<UserError>,
}

/// One value that changes.
#[derive(Clone, Debug, Serialize, TS)]
pub struct BulkChange {
    /// Which: `departed`, `arrived`, `delivered`, `at`, `packages`, `seals`, `route`, `stage`, `delay`, or a member of
    /// [`BulkEdit`].
    pub field: String,
    /// The old value.
    pub before: Option<BulkValue>,
    /// The new value; none if it is removed.
    pub after: Option<BulkValue>,
}

/// A value in a preview.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum BulkValue {
    /// A text.
    Text(String),
    /// A time, shown as the local time of a place.
    Time {
        /// The time.
        time: String,
        /// The place.
        place: Place,
    },
    /// A place or a route.
    Places(Vec<Place>),
    /// A stage.
    Stage(Stage),
}

/// What an action did.
#[derive(Clone, Debug, Serialize, TS)]
pub struct BulkResult {
    /// How many shipments changed.
    pub changed: u32,
    /// RecordIds with their status (`signed` or `confirmed`).
    #[ts(as = "Vec<(String, String)>")]
    pub records: Vec<(String, RecordStatus)>,
    /// The other shipments.
    pub passed_over: Vec<BulkLine>,
}

/// One run of a train, or one voyage.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
pub struct TrainRun {
    /// The train number, or vessel and voyage.
    pub conveyance: String,
    /// The day on which it left or is planned to, `2027-03-01`; none if that is not known.
    pub day: Option<String>,
}

/// The open shipments of one run.
#[derive(Clone, Debug, Serialize, TS)]
pub struct Train {
    /// Which run.
    pub run: TrainRun,
    /// The origin of its oldest shipment.
    pub origin: Place,
    /// Where its shipments go, the most frequent first.
    pub destinations: Vec<Place>,
    /// Their most frequent ETA.
    pub eta: Option<String>,
    /// The place at which most of those that have arrived somewhere stand, and how many do.
    pub stop: Option<(LocalText, u32)>,
    /// How many shipments.
    pub shipments: u32,
    /// How many are late.
    pub late: u32,
    /// How many are held.
    pub held: u32,
    /// How many containers were rolled while the rest of their shipment stays on this run.
    #[ts(optional)]
    pub rolled: Option<u32>,
    /// The likely next milestone.
    pub next: TrainStep,
}

/// Some of the runs with open shipments.
#[derive(Clone, Debug, Serialize, TS)]
pub struct TrainPage {
    /// The latest first.
    pub trains: Vec<Train>,
    /// How many there are in all.
    pub total: u32,
}

/// A milestone of a train.
#[derive(Clone, Copy, Debug, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum TrainStep {
    /// Departure.
    Depart,
    /// Arrival.
    Arrive,
    /// Delivery.
    Deliver,
}
