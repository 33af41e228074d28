//! Reads lists of partners.

pub(super) mod profile;
mod profile_cells;
mod profile_match;
