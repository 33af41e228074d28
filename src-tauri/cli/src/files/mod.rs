//! The commands that import, export and print files.

pub(super) mod documents;
pub(super) mod feeds;
pub(super) mod import_export;
pub(super) mod import_questions;
pub(super) mod import_readings;
pub(super) mod imports;
pub(super) mod partner_files;
pub(super) mod print;
pub(super) mod print_transport;
