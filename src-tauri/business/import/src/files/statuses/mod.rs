//! Reads status sheets, of freight and of parcels.

mod columns;
mod cross_checks;
pub(crate) mod dcsa_codes;
mod freight_texts;
mod key_columns;
pub(super) mod parcel_rows;
pub(crate) mod parcel_status;
mod parcel_texts;
mod rows;
pub(super) mod sheet;
pub mod status;
pub(super) mod sums;
