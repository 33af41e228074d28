//! Reads what the records of lots state.

pub(crate) mod correction;
pub mod lot_numbers;
pub mod lot_records;
pub mod making;
pub mod origin;
pub mod stocktaking;
