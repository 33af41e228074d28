//! Recalls: what they reach, and the notices and answers.

#[cfg(not(any(test, feature = "bindings")))]
extern crate no_bindings as ts_rs;

pub mod cases;
pub mod impact;
