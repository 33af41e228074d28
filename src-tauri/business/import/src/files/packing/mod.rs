//! Reads packing lists.

pub(super) mod list;
mod route;
mod rows;
mod totals;
mod weights;
