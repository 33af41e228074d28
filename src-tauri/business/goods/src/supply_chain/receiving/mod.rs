//! Follows bought goods from the supplier's dispatch into our stock.

pub(super) mod arrival;
pub mod inbound;
pub mod overdrawn;
pub mod receipts;
pub mod rejected;
pub mod suppliers;
