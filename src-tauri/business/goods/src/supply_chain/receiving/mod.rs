//! Notes which bought goods are under way, and what was received or rejected of them.

pub mod inbound;
pub mod receipts;
pub mod rejected;
