//! Selling and buying: listings, orders, contracts, packing, invoices, payments and their documents.

#[cfg(not(any(test, feature = "bindings")))]
extern crate no_bindings as ts_rs;

pub mod billing;
pub mod buyers;
pub mod consumers;
pub mod contracts;
pub mod dispatches;
pub mod marketplace;
pub mod packing;
pub mod papers;
pub mod payables;
pub mod pricing;
pub mod purchases;
mod repeated;
pub mod returns;
pub mod sales;
pub mod series;
