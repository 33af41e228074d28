//! Tests `formats` through the application. `app` compiles this folder with its own tests.

pub(crate) mod epcis;
mod workbooks;
