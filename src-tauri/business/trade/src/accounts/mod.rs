//! A firm's account with us, from both sides: what it owes by `billing`, and what we owe by `payables`.

pub mod customer;
pub mod earlier_years;
pub mod home;
pub mod supplier_payment;
