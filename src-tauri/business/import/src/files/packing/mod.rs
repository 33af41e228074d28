//! Reads packing lists.

pub(super) mod list;
mod rows;
mod totals;
mod weights;
