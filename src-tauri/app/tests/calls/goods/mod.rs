//! Tests `goods` through the application. `app` compiles this folder with its own tests.

mod badges;
mod concerns;
mod conformity;
mod crowded;
mod data_sheet_files;
pub(crate) mod data_sheets;
mod dates;
mod edited_passports;
mod labels;
mod loss;
mod making;
mod materials;
mod passport;
mod read_model;
mod sightings;
mod stock;
mod storage;
mod supply_chain;
