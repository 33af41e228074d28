//! Selling and buying: listings, orders, contracts, packing, invoices, payments and their documents.

#[cfg(not(any(test, feature = "bindings")))]
extern crate no_bindings as ts_rs;

pub mod accounts;
pub mod billing;
pub mod buyers;
pub mod checks;
pub mod consumers;
pub mod contracts;
pub mod dispatches;
pub mod invoicing;
pub mod marketplace;
pub mod orders;
pub mod packing;
mod paper_gaps;
pub mod papers;
pub mod payables;
pub mod pricing;
pub mod purchases;
mod repeated;
pub mod returns;
pub mod sales;
pub mod series;
pub mod shipments;
pub mod wording;
