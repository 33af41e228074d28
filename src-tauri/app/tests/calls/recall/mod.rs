//! Tests `recall` through the application. `app` compiles this folder with its own tests.

mod cases;
mod impact;
mod same_lot;
