//! Tests of imports.

pub(crate) mod cells;
pub(crate) mod epcis;
pub(crate) mod existing;
pub(crate) mod files;
pub(crate) mod malformed;
pub(crate) mod places;
pub(crate) mod preview;
pub(crate) mod run;
pub(crate) mod values;
pub(crate) mod xlsx;
