//! The sheet that books parcels with a carrier, in our layout or in the carrier's template. No copy is kept.

mod address;
pub mod calls;
mod headers;
mod rows;
mod sheet;
pub mod templates;
pub mod types;
