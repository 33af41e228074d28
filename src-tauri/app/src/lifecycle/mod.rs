//! Opens, closes and repairs the ledger of a data folder, and runs everything that needs to reopen it.

pub(crate) mod app;
mod background;
pub(crate) mod calls;
pub mod closing;
mod disclosed_goods;
pub mod endpoint;
mod endpoint_calls;
mod endpoint_epcis;
mod endpoint_errors;
mod endpoint_routes;
mod endpoint_state;
mod firm_sync;
mod folder_access;
mod folder_place;
mod future_blocks;
mod health;
pub(crate) mod key_change;
mod launch;
pub(crate) mod lock;
pub mod lost_data;
mod moving;
mod offline_evidence;
mod passport_link;
mod promotion;
mod recover;
mod repair;
pub(crate) mod reservations;
mod restored_main;
mod restored_validator;
mod script_access;
mod session;
pub(crate) mod startup;
pub mod storage;
mod storage_types;
mod token_rights;
mod types;
mod updates;
#[cfg(test)]
mod updates_tests;
mod validator_setup;
mod wal;

pub use lock::choose_key_lock;
