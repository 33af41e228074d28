//! Customers' accounts, credit reports and proofs, guarantees and loans.

#[cfg(not(any(test, feature = "bindings")))]
extern crate no_bindings as ts_rs;

pub mod account;
pub mod credit;
pub mod credit_proof;
pub mod lending;
