//! Writes to the ledger: composes records, commits to their private fields and submits them.

pub(crate) mod captured;
pub mod compose;
pub(crate) mod details;
pub(crate) mod documents;
pub(crate) mod edits;
pub(crate) mod parts;
pub(crate) mod pieces;
pub(crate) mod private;
pub(crate) mod profiles;
pub(crate) mod publications;
mod reservations;
pub mod subjects;
pub(crate) mod submit;
