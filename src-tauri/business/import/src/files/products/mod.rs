//! Reads sheets of products.

mod carton_size;
pub(super) mod catalog;
pub(super) mod prices;
pub(super) mod product;
pub(crate) mod similar;
pub(super) mod unstated_unit;
