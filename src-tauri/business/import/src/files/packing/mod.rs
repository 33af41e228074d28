//! Reads packing lists.

pub(super) mod list;
pub(super) mod ordered;
mod rows;
pub(super) mod totals;
mod weights;
