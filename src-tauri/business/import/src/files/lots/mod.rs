//! Reads stock lists.

pub(super) mod lot;
mod origin;
mod shortfall;
pub(super) mod stock_list;
pub(super) mod stock_questions;
