//! Types of a shipment's statuses, as a source states them and as its journey has them.

use super::origin::UsedReading;
use base::error::UserError;
use formats::status_words::{PlaceRole, StatusKind};
use serde::{Deserialize, Serialize};
use systems::shared::goods::{EventTime, Mode, Place};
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
