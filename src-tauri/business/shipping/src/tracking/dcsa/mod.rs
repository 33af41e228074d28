//! Reads events of DCSA Track & Trace 2.2 and 3.0, and writes those of 3.0.

mod message;
mod read;
mod version_2;
mod write;

pub use message::{Message, read_document};
pub use write::write_events;

use formats::status_words::StatusKind;
use systems::shared::goods::Mode;

/// The equipment events that mean the same in both directions.
const EQUIPMENT_CODES: [(&str, StatusKind); 5] = [
    ("STUF", StatusKind::Packed),
    ("LOAD", StatusKind::Loaded),
    ("DISC", StatusKind::Discharged),
    ("GTIN", StatusKind::GateIn),
    ("GTOT", StatusKind::GateOut),
];

/// The standard has no code for air.
const MODES: [(&str, Mode); 4] = [
    ("VESSEL", Mode::Vessel),
    ("RAIL", Mode::Rail),
    ("TRUCK", Mode::Truck),
    ("BARGE", Mode::Barge),
];
