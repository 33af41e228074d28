//! Tests of imports.

mod cells;
mod documents;
mod epcis;
mod existing;
mod files;
mod long;
mod malformed;
mod places;
mod preview;
pub(crate) mod run;
mod status;
mod values;
mod xlsx;
