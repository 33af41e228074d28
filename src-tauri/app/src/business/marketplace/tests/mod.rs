//! Tests of listings and trades.

mod listings;
mod notes;
mod trade;
