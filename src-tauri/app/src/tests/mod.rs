//! Tests of the home page, lists, record effects and reviews.

mod amendments;
mod arithmetic;
mod audiences;
#[path = "../../../support/base/tests/mod.rs"]
mod base;
mod binding_tables;
mod bindings;
mod calls;
mod concurrent_edits;
mod corrections;
mod crowded;
#[path = "../../../business/customs/tests/mod.rs"]
mod customs;
mod details;
mod faults;
#[path = "../../../business/finance/tests/mod.rs"]
mod finance;
mod firm_data;
#[path = "../../../support/formats/tests/mod.rs"]
mod formats;
#[path = "../../../business/goods/tests/mod.rs"]
mod goods;
mod home;
#[path = "../../../business/import/tests/mod.rs"]
pub(crate) mod import;
mod lists;
#[path = "../../../business/membership/tests/mod.rs"]
mod membership;
mod merging;
mod missing_private_fields;
mod notes;
mod offline;
#[path = "../../../business/parcels/tests/mod.rs"]
mod parcels;
mod parties;
#[path = "../../../business/partner_files/tests/mod.rs"]
mod partner_files;
mod parts;
mod protection;
mod read_model;
mod reading;
#[path = "../../../business/recall/tests/mod.rs"]
mod recall;
mod record_effects;
mod reports;
mod restored_main;
mod review;
mod screens;
#[path = "../../../business/shipping/tests/mod.rs"]
mod shipping;
mod statements;
mod stored_data;
#[path = "../../../business/trade/tests/mod.rs"]
mod trade;
mod unreadable;
mod views;
mod volumes;
#[path = "../../../support/workspace/tests/mod.rs"]
mod workspace;
