//! Makes lots, and reads what their records state.

pub mod expiry;
pub mod last_lot;
pub mod lot_numbers;
pub mod lot_records;
pub mod making;
pub mod origin;
pub mod origin_conflicts;
pub(super) mod production;
pub mod stocktaking;
