//! The commands for labels, passports, tracing and recalls.

pub(super) mod conformity;
pub(super) mod labels;
pub(super) mod lot_numbers;
pub(super) mod passport;
pub(super) mod recall;
pub(super) mod trace;
pub(super) mod website;
