//! Reads sheets of products.

pub(super) mod carton_size;
pub(super) mod catalog;
pub(super) mod creation;
pub(super) mod prices;
pub(super) mod product;
pub(super) mod similar;
