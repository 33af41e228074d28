//! Products and lots: origin, serial numbers, labels, passports, conformity and verification.

#[cfg(not(any(test, feature = "bindings")))]
extern crate no_bindings as ts_rs;

pub mod badges;
pub mod calls;
pub mod concerns;
pub mod conformity;
pub mod corrections;
pub mod data_sheets;
mod history;
pub mod hooks;
pub mod label_printing;
pub mod labels;
pub mod passport;
pub mod publications;
pub mod serials;
pub mod sightings;
pub mod site_files;
pub mod supply_chain;
pub mod trace;
pub mod verified;
pub mod verify;
