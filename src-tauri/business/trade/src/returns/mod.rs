//! Goods that go back: from a customer to us, or from us to a supplier.

pub mod calls;
mod returnable;
pub mod shipment;
mod to_supplier;
pub mod types;

pub(crate) use returnable::accepted_and_returned;
