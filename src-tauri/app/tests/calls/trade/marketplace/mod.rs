//! Tests of listings and trades.

mod crowded;
mod deliveries;
mod listings;
mod notes;
mod quotation;
mod trade;
