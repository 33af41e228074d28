//! Words what an import has to say of a file: errors, warnings, notes, questions and the outcome of each row.

pub(super) mod labels;
pub(super) mod notes;
pub(super) mod problems;
pub(super) mod questions;
pub(super) mod remark;
pub(super) mod tally;
pub(super) mod totals;
