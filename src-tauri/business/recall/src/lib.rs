//! Recalls: what they reach, and the notices and answers.

#![allow(
    missing_docs,
    reason = "the crate is internal: `pub` only opens an item to the crates above"
)]

#[cfg(not(any(test, feature = "bindings")))]
extern crate no_bindings as ts_rs;

pub mod cases;
pub mod impact;
