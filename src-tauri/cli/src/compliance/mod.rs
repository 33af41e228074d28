//! The commands for customs and sanctions.

pub(super) mod customs;
pub(super) mod filings;
pub(super) mod risk;
pub(super) mod sanctions;
