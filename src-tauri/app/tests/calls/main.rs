//! Tests the application through its calls, with a folder for each capability. They are one program, because each
//! program would link the whole application.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod app;
mod base;
mod customs;
mod finance;
mod formats;
mod goods;
mod import;
mod membership;
mod parcels;
mod partner_files;
mod recall;
mod shipping;
mod testing;
mod trade;
mod workspace;
