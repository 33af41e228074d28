//! What carriers report of a parcel, and which parcels need attention.

mod by_hand;
pub mod calls;
pub mod conflicts;
mod derive;
pub(crate) mod history;
mod intake;
pub mod misread;
pub(crate) mod numbers;
pub(crate) mod recalled;
mod records;

pub(crate) use by_hand::is_reported;
pub(crate) use derive::is_concern;
pub use derive::{PARCEL_STATUS, ParcelTracking, add_home_entries};
pub use history::{events, lost_on};
pub use intake::{ParcelIntake, ParcelReport, take_in};
pub use records::set_numbers;
pub(crate) use records::{sign_movements, sign_numbers};

use trade::consumers::types::ParcelStatus;

/// The name of a status in filters and message keys.
pub fn status_name(status: ParcelStatus) -> String {
    serde_json::json!(status).as_str().unwrap_or_default().to_owned()
}

const MINUTE_MILLIS: i64 = 60_000;
