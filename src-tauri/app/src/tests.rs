//! Tests of the application's API calls, each in its own data folder.

mod alliance;
mod amendments;
mod bring;
pub mod calls;
mod consequences;
mod contracts;
mod credentials;
mod credit;
mod customs;
mod desks;
mod disclosures;
mod follows;
mod foreign;
mod home;
mod import_cells;
mod import_existing;
mod import_files;
mod import_preview;
mod import_values;
mod imports;
mod keys;
mod kit;
mod light_update;
mod lists;
mod market;
mod mend;
mod notes;
mod opening;
mod package_marks;
mod places;
#[path = "../../../tests/ports.rs"]
#[allow(dead_code)]
mod ports;
mod scans;
mod screens;
mod sheets;
mod story;
mod tables;
mod trade;
mod unread;
mod views;
