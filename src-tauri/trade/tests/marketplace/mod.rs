//! Tests of listings and trades.

mod listings;
mod notes;
mod quotation;
mod trade;
