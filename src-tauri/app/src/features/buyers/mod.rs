//! What buyers do together: flags and endorsements, requests for quotation and group orders.

mod comparison;
mod home;
mod statements;
mod tenders;
#[cfg(test)]
mod tests;

pub(crate) use comparison::export;
pub(crate) use home::add_home_entries;
pub(crate) use statements::{opinions, pledge_totals};
pub(crate) use tenders::{orders, review};
