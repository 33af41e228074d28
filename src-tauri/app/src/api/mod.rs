//! The application's API: the [`Call`] that a front end sends, and the reply types by subject.

mod alliance;
mod attachments;
mod call;
mod common;
mod contracts;
mod credit;
mod customs;
mod direct_exchange;
mod export;
mod import;
mod keys;
mod marketplace;
mod records;
#[cfg(test)]
mod tests;
mod trace;

pub use crate::reference::gazetteer::calls::{PlaceList, PlaceLocation, PlaceMatch, PlaceQuery};
pub use crate::reference::tariff::TariffLine;
pub use alliance::*;
pub use attachments::*;
pub use call::*;
pub use common::*;
pub use contracts::*;
pub use credit::*;
pub use customs::*;
pub use direct_exchange::*;
pub use export::*;
pub use import::*;
pub use keys::*;
pub use marketplace::*;
pub use records::*;
pub use trace::*;
