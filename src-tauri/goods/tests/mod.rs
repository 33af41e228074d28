//! Tests `goods` through the application. `app` compiles this folder with its own tests.

mod conformity;
mod labels;
mod passport;
mod sightings;
mod supply_chain;
