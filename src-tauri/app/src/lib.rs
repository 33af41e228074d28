//! The application layer: every user operation as a JSON request and reply, independent of any UI.
//!
//! Every front end (the desktop window, a browser on `sealroad serve`, the CLI) sends an [`api::Call`] and gets the
//! reply documented there. Sockets and SQL belong to `node`, not to this crate.
//!
//! The modules are layers, and each imports only those before it: `i18n`, `error`, `api`, `core`, `reference`, `pdf`,
//! `records`, `query`, `attachments`, `business`, `features`, `lifecycle`, `dispatch`.

#[cfg(not(test))]
extern crate no_bindings as ts_rs;

pub mod api;
mod attachments;
pub mod business;
pub mod core;
mod dispatch;
pub mod error;
pub mod features;
pub mod fuzzing;
pub mod i18n;
pub mod lifecycle;
pub mod pdf;
pub mod query;
pub mod records;
pub mod reference;

#[cfg(test)]
mod testing;
#[cfg(test)]
mod tests;

pub use crate::core::listeners::Listener;
pub use crate::core::platform::default_folder;
pub use error::{ErrorCode, Result, UserError};
pub use i18n::Language;
pub use lifecycle::app::{App, Options};
pub use lifecycle::updates::InstallerOpener;
