//! What every capability needs and no ledger: errors, translations, conversions, files and the UI's assets.

#[cfg(not(any(test, feature = "bindings")))]
extern crate no_bindings as ts_rs;

pub mod assets;
pub mod background;
pub mod convert;
pub mod error;
pub mod files;
pub mod i18n;
pub mod json;
pub mod logging;
pub mod memo;
pub mod platform;
pub mod replies;
pub mod sort;
