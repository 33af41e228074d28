//! What carriers report of a parcel, and which parcels need attention.

mod history;

pub use history::events;

use workspace::read_model::Role;

/// By the name of its newest status, and under `stuck`, `unreported`, `coming-back` or `to-settle`.
pub const PARCEL_STATUS: Role = Role::new("parcel-status", &["order"]);
