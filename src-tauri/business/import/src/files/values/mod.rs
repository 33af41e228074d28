//! Reads the cells that every kind of sheet has: numbers, dates, amounts and quantities.

pub(super) mod cells;
mod column_headers;
pub(super) mod conventions;
pub(super) mod merged;
pub(crate) mod money;
pub(super) mod quantities;
mod years;
