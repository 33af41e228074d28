//! Compares rows with what is stored, so that a sheet can be imported again.

mod amend;
mod conflicts;
pub(super) mod existing;
pub(super) mod history;
pub(super) mod last_cells;
mod legs;
