//! Reads stock lists.

pub(super) mod lot;
pub(super) mod stock_column;
pub(super) mod stock_questions;
