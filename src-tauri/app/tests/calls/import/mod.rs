//! Tests `import` through the application. `app` compiles this folder with its own tests.

mod epcis_api;
mod event_goods;
mod feeds;
pub(crate) mod files;
