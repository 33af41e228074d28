//! Types of status reports from carriers and rail operators, and of those entered by hand.

use crate::journey::types::{ShipmentStatus, StatusEvent};
use base::error::UserError;
use formats::status_words::StatusKind;
use ledger::Subject;
use serde::{Deserialize, Serialize};
use systems::shared::working_status::EtaSlip;
use ts_rs::TS;

/// What becomes of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum StatusOutcome {
    /// It is signed.
    New,
    /// It is known already, outdated, or was dismissed.
    Repeat,
    /// It contradicts what is signed, or the rules refuse it.
    Conflict,
    /// No shipment was found for it, or it cannot be read.
    Unmatched,
}

/// An event with its shipment and outcome. An event of a shared container has one line for each shipment.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct StatusLine {
    /// The same for equal events of any source.
    pub id: String,
    /// The event.
    pub event: StatusEvent,
    /// Its outcome.
    pub outcome: StatusOutcome,
    /// Subject and number of its shipment.
    pub shipment: Option<(Subject, String)>,
    /// The event with its place and time completed from the shipment.
    pub reported: Option<ShipmentStatus>,
    /// What it contradicts.
    pub signed: Option<ShipmentStatus>,
    /// Why it is not signed.
    pub reason: Option<UserError>,
    /// The source's version can be signed over the conflict.
    pub can_overwrite: bool,
    /// What is signed with it although nobody reported it, such as the departure for which a loading stands.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub inferred: Option<Vec<ShipmentStatus>>,
    /// Of an ETA that is later than the first one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub eta_slip: Option<EtaSlip>,
}

/// The outcome of a list of events.
#[derive(Clone, Debug, Default, Serialize, TS)]
pub struct StatusReport {
    /// Number of new lines.
    pub new: u32,
    /// Number of repeats.
    pub repeats: u32,
    /// Number of conflicts.
    pub conflicts: u32,
    /// Number of unmatched lines.
    pub unmatched: u32,
    /// Number of shipments with a new line.
    pub shipments: u32,
    /// The lines, in the order of the source.
    pub lines: Vec<StatusLine>,
}

/// A conflict or an unmatched event that waits for a person.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
pub struct StatusProblem {
    /// The file or feed that it came from.
    pub source: String,
    /// When it came.
    pub received: String,
    /// The event and what is wrong with it.
    pub line: StatusLine,
}

/// The open problems.
#[derive(Clone, Debug, Serialize, TS)]
pub struct StatusProblems {
    /// How many there are.
    pub total: u32,
    /// The newest 500.
    pub problems: Vec<StatusProblem>,
}

/// What to do about problems.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
#[serde(tag = "action", rename_all = "kebab-case", deny_unknown_fields)]
pub enum StatusResolution {
    /// Match and compare them again.
    Retry {},
    /// Sign the source's version.
    Overwrite {},
    /// Keep what is signed, and pass over the same events from now on.
    Dismiss {},
    /// Apply them to a shipment.
    Assign {
        /// Its subject.
        shipment: String,
    },
}

/// A status, vessel or ETA that a person enters. Times are local to their place: `2027-03-15T08:30:00`, or a day.
#[derive(Clone, Debug, Serialize, Deserialize, TS)]
#[serde(deny_unknown_fields)]
#[ts(optional_fields = nullable)]
pub struct StatusEntry {
    /// Empty for the whole shipment.
    pub containers: Vec<String>,
    /// None to change only the vessel or the ETA.
    pub kind: Option<StatusKind>,
    /// A name or UN/LOCODE; none for the port at which this usually happens.
    pub place: Option<String>,
    /// None for now.
    pub time: Option<String>,
    /// Vessel and voyage, train or flight; of a rollover, the new one.
    pub conveyance: Option<String>,
    /// The ETA at the port of discharge.
    pub eta: Option<String>,
}
