//! Goods that go back: from a customer to us, or from us to a supplier.

pub mod advised;
pub mod calls;
pub mod from_customer;
mod returnable;
pub mod shipment;
mod to_supplier;
pub mod types;
