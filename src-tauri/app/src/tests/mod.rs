//! Tests of the application's API calls, each in its own data folder.

pub(crate) mod amendments;
pub mod calls;
mod missing_private_fields;
#[path = "../../../../tests/ports.rs"]
#[allow(dead_code)]
pub(crate) mod ports;
mod screens;
mod views;
