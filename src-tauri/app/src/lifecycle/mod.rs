//! Opens, closes and repairs the ledger of a data folder, and runs everything that needs to reopen it.

pub(crate) mod app;
pub(crate) mod background;
mod disclosed_goods;
mod folder_access;
mod health;
pub mod lost_data;
pub(crate) mod offline_evidence;
mod passport_link;
mod promotion;
pub(crate) mod recover;
pub(crate) mod repair;
mod reservations;
pub(crate) mod session;
pub(crate) mod startup;
pub mod storage;
#[cfg(test)]
mod tests;
pub(crate) mod updates;
#[cfg(test)]
mod updates_tests;
pub(crate) mod validator_setup;
