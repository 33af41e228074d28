//! Tests `parcels` through the application. `app` compiles this folder with its own tests.

mod after_sale;
mod alliance;
mod attention;
mod batch;
mod booking;
mod dangerous_goods;
mod declare;
mod elsewhere;
mod exports;
pub(crate) mod fixtures;
mod further;
mod orders;
mod page;
mod papers;
mod refunds;
mod restored_website;
mod search;
mod status_checks;
mod tracking;
mod two_desks;
mod uploads;
