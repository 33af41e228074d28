//! Tests of listings and trades.

pub(crate) mod listings;
pub(crate) mod notes;
pub(crate) mod trade;
