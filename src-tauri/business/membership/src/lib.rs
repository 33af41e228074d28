//! A firm among others: its keys and profile, its alliance, grants, mail and direct exchange.

#[cfg(not(any(test, feature = "bindings")))]
extern crate no_bindings as ts_rs;

pub mod alliance;
pub mod colleagues;
pub mod connection;
pub mod consent;
pub mod direct_exchange;
pub mod grants;
pub mod mailbox;
pub mod parties;
pub mod sealed;
