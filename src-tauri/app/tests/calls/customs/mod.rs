//! Tests `customs` through the application. `app` compiles this folder with its own tests.

mod alliance;
mod cases;
mod crowded;
mod filings;
mod guards;
mod risk;
mod sanctions;
mod unstated;
mod worklist;
