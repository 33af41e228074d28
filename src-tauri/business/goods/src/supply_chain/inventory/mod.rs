//! Books, counts, lists and picks our stock.

pub mod booking;
pub mod counts;
pub mod event_shipments;
pub mod items;
pub mod loss;
pub mod lot_rows;
pub(super) mod movements;
pub(super) mod packings;
pub mod picking;
pub mod shelves;
pub mod stock;
pub mod stock_entry;
pub mod stock_list;
pub mod stock_totals;
pub mod without_lot;
