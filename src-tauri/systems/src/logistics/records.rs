//! Record bodies of the logistics system.

mod cited;
mod custody;
mod exception;
mod movement;
mod ranges;
mod receipt;
mod shipment;
mod voided;

pub use cited::{CitedMovement, cited_by, place_of_movement};
pub(crate) use cited::{MAX_MOVEMENTS, validate_cited};
pub use custody::*;
pub use exception::*;
pub use movement::*;
pub use ranges::{MAX_PACKED_PACKAGES, count_packages, repeated_mark};
pub use receipt::ShipmentReceived;
pub use shipment::*;
pub use voided::Restored;

use crate::shared::check;
use crate::shared::context::Result;
use crate::shared::goods::{EventTime, Place};
pub use crate::supply_chain::records::CorrectionReason;
use ledger::Subject;

/// Packages per shipment.
pub(crate) const MAX_PACKAGES: i64 = 1_000_000;
/// Maximum mass of a package in grams: 100 tonnes.
pub(super) const MAX_PACKAGE_GRAMS: i64 = 100_000_000;

fn check_shipment(subject: &Subject) -> Result<()> {
    check::subject(subject, &["shipment"], "shipment")
}

/// Checks the subject, place and time of a shipment event.
fn check_event(subject: &Subject, place: &Place, at: &EventTime) -> Result<()> {
    check_shipment(subject)?;
    check::place(place, "place")?;
    check::event_time(at, "at")
}

/// Whether two places match: by the most specific code that both have, otherwise by name.
pub(crate) fn same_place(a: &Place, b: &Place) -> bool {
    match ((&a.locode, &b.locode), (&a.gln, &b.gln)) {
        (_, (Some(a), Some(b))) => a == b,
        ((Some(a), Some(b)), _) => a == b,
        _ => a.name == b.name,
    }
}
