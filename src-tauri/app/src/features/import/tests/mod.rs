//! Tests of imports.

mod cells;
mod epcis;
mod existing;
mod files;
mod malformed;
mod places;
mod preview;
mod run;
mod values;
mod xlsx;
