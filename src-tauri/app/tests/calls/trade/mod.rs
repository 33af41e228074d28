//! Tests `trade` through the application. `app` compiles this folder with its own tests.

mod billing;
mod buyer_ratings;
mod buyers;
mod contracts;
mod marketplace;
mod order_corrections;
mod packing;
mod papers;
mod payment_terms;
mod pricing;
mod sales;
