//! Shipping a selection, its tracking numbers and the confirmation for the shop.

pub mod calls;
pub(crate) mod confirmation;
mod confirmation_layout;
mod further;
pub mod missing_numbers;
pub mod number_sheet;
pub(crate) mod numbers;
pub(crate) mod packing;
mod ship;
pub mod types;
pub(crate) mod unship;

pub use ship::ship;
