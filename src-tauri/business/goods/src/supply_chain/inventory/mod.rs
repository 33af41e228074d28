//! Counts, lists and picks our stock.

pub mod event_shipments;
pub mod lot_rows;
pub(crate) mod movements;
pub mod picking;
pub mod stock_entry;
pub mod stock_list;
pub mod stock_totals;
pub mod without_lot;
