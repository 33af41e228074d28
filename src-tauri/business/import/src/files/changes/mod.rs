//! Compares rows with what is stored, so that a sheet can be imported again.

pub(super) mod amend;
mod conflicts;
mod differences;
pub(super) mod existing;
pub(super) mod history;
pub(super) mod immutable_fields;
pub(super) mod last_cells;
