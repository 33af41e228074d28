//! Declarations with their checks, duty and files, the officer's worklist and risk model, and sanctions screening.

#[cfg(not(any(test, feature = "bindings")))]
extern crate no_bindings as ts_rs;

pub mod cases;
pub mod checks;
pub mod data_sets;
pub mod duty;
pub mod export_declaration;
pub mod filings;
pub mod messages;
pub mod packs;
pub mod report;
pub mod risk;
pub mod sanctions;
pub mod trade_documents;
pub mod valuation;
pub mod worklist;
