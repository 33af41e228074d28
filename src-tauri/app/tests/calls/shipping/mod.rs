//! Tests `shipping` through the application. `app` compiles this folder with its own tests.

mod bulk;
mod crowded;
mod freight;
mod journey;
mod logistics;
mod outlook;
mod receiving;
mod temperature;
pub(crate) mod waybills;
mod working_status;
