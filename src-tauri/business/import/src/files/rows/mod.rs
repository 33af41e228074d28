//! Reads the rows of any kind of sheet, with the cells that all have: numbers, dates, amounts and quantities.

mod cells;
mod column_headers;
pub(super) mod conventions;
pub(super) mod firm_cells;
pub(super) mod format_currency;
pub(super) mod group;
pub(super) mod likeness;
pub(super) mod merged;
pub(crate) mod money;
pub(super) mod order_status;
pub(super) mod parsed;
pub(super) mod parser;
pub(super) mod quantities;
pub(super) mod reader;
pub(super) mod selling_unit;
mod years;
