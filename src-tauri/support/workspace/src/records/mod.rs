//! Writes to the ledger: composes records, commits to their private fields and submits them.

pub mod captured;
pub mod checked;
pub mod checked_openings;
pub mod compose;
pub mod details;
pub mod documents;
pub mod edits;
pub mod merge;
pub mod parts;
pub mod pieces;
pub mod private;
pub mod profiles;
mod reservations;
mod sealing;
pub mod shape;
pub mod subjects;
pub mod submit;
pub mod texts;
pub mod transport_numbers;
