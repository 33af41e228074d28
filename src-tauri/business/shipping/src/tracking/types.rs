//! Types of status reports from carriers and rail operators.

use super::origin::UsedReading;
use base::error::UserError;
use formats::status_words::{PlaceRole, StatusKind};
use serde::{Deserialize, Serialize};
use systems::shared::goods::{EventTime, Mode, Place};
use systems::shared::working_status::EtaSlip;
use ts_rs::TS;

/// One event of a source, before it is matched to a shipment.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, TS)]
#[serde(default)]
pub struct StatusEvent {
    /// Its row of the sheet, or its number in the document from 1.
    pub row: u32,
    /// Container number.
    pub container: Option<String>,
    /// Number of the bill of lading or waybill.
    pub bill_of_lading: Option<String>,
    /// Number of the house bill of lading or house air waybill.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub house_bill: Option<String>,
    /// The carrier's booking number.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub booking: Option<String>,
    /// Our shipment number.
    pub number: Option<String>,
    /// The customer's reference.
    pub reference: Option<String>,
    /// What happened.
    pub kind: StatusKind,
    /// Where. None means the origin for a departure, and the destination for an arrival, a delivery or an ETA.
    pub place: Option<Place>,
    /// What the place is on the route, if the source says so.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub role: Option<PlaceRole>,
    /// When: `2027-03-15T08:30:00+08:00`, the same without an offset for the local time of the place, or a day.
    pub time: String,
    /// Mode of transport; none: that of the plan.
    pub mode: Option<Mode>,
    /// Train, or vessel and voyage.
    pub conveyance: Option<String>,
    /// The voyage alone, if the source gives it apart.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub voyage: Option<String>,
    /// The packages that a delivery is for, if the source counts them.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub packages: Option<u32>,
    /// The source's own words.
    pub text: Option<String>,
    /// The DCSA codes that decide its kind, until an import has noted them as its reading.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(skip)]
    pub codes: Option<String>,
    /// The reading that gave the words or codes their meaning.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(skip)]
    pub reading: Option<UsedReading>,
    /// The source takes this event back.
    pub withdrawn: bool,
    /// Why it could not be read in full; it is then listed as unmatched.
    pub error: Option<UserError>,
}

/// Something that happened to a shipment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, TS)]
pub struct ShipmentStatus {
    /// What.
    pub kind: StatusKind,
    /// Where.
    pub place: Option<Place>,
    /// When.
    pub at: EventTime,
    /// The source's own words.
    pub text: Option<String>,
}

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
    pub shipment: Option<(String, String)>,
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
