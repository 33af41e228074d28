//! The application: opens a data folder, routes each JSON call to its capability, and builds the pages that span all of
//! them. The window, a browser on `sealroad serve` and the CLI all use [`App::call`].

#[cfg(not(test))]
extern crate no_bindings as ts_rs;

mod business_systems;
mod concurrent_edits;
mod correct;
mod detail;
mod dispatch;
mod export;
pub mod fuzzing;
mod home;
mod ledger_pages;
pub mod lifecycle;
mod lists;
pub mod log_file;
mod migrate;
mod moving;
mod record_effects;
pub mod sample;
mod search;
mod sign;
pub mod sign_again;
pub mod storage;
#[cfg(test)]
mod testing;
#[cfg(test)]
mod tests;
pub mod updates;
mod website;

pub use base::error::{ErrorCode, Result, UserError};
pub use base::i18n::Language;
pub use base::platform::default_folder;
pub use lifecycle::app::{App, Options};

pub use base::platform;

/// What the tests in `tests/calls` need and no call reaches.
#[doc(hidden)]
pub mod internals {
    pub use crate::export::disclosure::DisclosureScan;
    pub use crate::export::report::{PdfContent, PdfDocument, render};
    pub use crate::home::{Arrangement, home_page};
    pub use crate::lifecycle::reservations::release_abandoned;
    pub use crate::lifecycle::startup::SAMPLE_FOLDER;
    pub use crate::migrate::source::SourceLedger;
    pub use crate::sample::story::sample_story;
    pub use node::{KeyLock, Keystore, decompress, is_locked, open_connection};
}
