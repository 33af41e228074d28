//! Tests `trade` through the application. `app` compiles this folder with its own tests.

mod billing;
mod buyers;
mod contracts;
mod marketplace;
mod packing;
mod papers;
mod sales;
