//! Turns outside data into records: spreadsheets, pasted lines, carriers' feeds and EPCIS events.

#[cfg(not(any(test, feature = "bindings")))]
extern crate no_bindings as ts_rs;

pub mod epcis_api;
mod event_goods;
pub mod feeds;
pub mod files;
pub mod history;
pub mod misread;
pub mod pasted;
pub mod undo;
