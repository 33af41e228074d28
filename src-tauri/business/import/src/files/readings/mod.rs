//! What an import takes each column and status text to mean, and which of these readings the firm has confirmed.

pub(super) mod columns;
pub(crate) mod known;
pub(super) mod report;
pub(crate) mod store;
pub(super) mod sums;
pub mod types;
