//! Tests `finance` through the application. `app` compiles this folder with its own tests.

mod account;
mod credit;
mod credit_proof;
mod crowded;
mod financing;
mod guarantees;
mod lending;
mod light_lender;
mod supplier_account;
mod vouching;
