//! Tests of the application's API calls, each in its own data folder.

mod alliance;
mod amendments;
pub mod calls;
mod contracts;
mod credentials;
mod credit;
mod customs;
mod direct_exchange;
mod disclosures;
mod epcis_import;
mod home;
mod import_cells;
mod import_existing;
mod import_files;
mod import_malformed;
mod import_preview;
mod import_values;
mod import_xlsx;
mod imports;
mod key_lifecycle;
mod keys;
mod light_update;
mod lists;
mod market;
mod migrate;
mod missing_private_fields;
mod notes;
mod package_marks;
mod places;
#[path = "../../../tests/ports.rs"]
#[allow(dead_code)]
mod ports;
mod record_effects;
mod repair;
mod sample_tour;
mod scans;
mod screens;
mod sign_preview;
mod solo_to_alliance;
mod trade;
mod views;
