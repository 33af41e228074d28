//! Reads lists of partners, and finds the firms that other sheets name.

pub(super) mod completion;
pub(super) mod document_firms;
pub(super) mod duplicates;
pub(super) mod firm_cells;
pub(super) mod likeness;
pub(super) mod matching;
pub(crate) mod named;
pub(super) mod profile;
mod profile_cells;
mod profile_match;
pub(super) mod sanctions;
