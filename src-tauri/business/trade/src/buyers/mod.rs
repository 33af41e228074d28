//! What buyers do together: flags and endorsements, requests for quotation and group orders.

pub mod calls;
mod comparison;
pub(crate) mod derive;
mod statements;
mod tenders;
pub mod types;
