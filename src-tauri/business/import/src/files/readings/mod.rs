//! What an import takes each column and status text to mean, and which of these readings the firm has confirmed.

pub(crate) mod answers;
pub(crate) mod changed;
pub(super) mod columns;
pub(super) mod known;
pub(super) mod report;
pub(super) mod shop_fields;
pub(crate) mod store;
pub(crate) mod usage;
