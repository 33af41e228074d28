//! Products and lots: origin, serial numbers, labels, passports, conformity and verification.

#[cfg(not(any(test, feature = "bindings")))]
extern crate no_bindings as ts_rs;

pub mod badges;
pub mod concerns;
pub mod conformity;
pub mod data_sheets;
pub mod events;
mod history;
pub mod labels;
pub mod passport;
pub mod publications;
pub mod serials;
pub mod sightings;
pub mod supply_chain;
pub mod trace;
pub mod verify;
