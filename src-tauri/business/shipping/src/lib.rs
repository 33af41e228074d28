//! Goods on their way: tracking, receiving, temperature and transport documents.

#[cfg(not(any(test, feature = "bindings")))]
extern crate no_bindings as ts_rs;

pub mod bulk;
pub mod containers;
pub mod corrections;
pub mod freight;
pub mod journey;
pub mod logistics;
pub mod map;
pub mod outlook;
pub mod receiving;
pub mod split;
pub mod temperature;
pub mod tracking;
pub mod waybills;
pub mod working_status;
