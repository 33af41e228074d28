//! The application's API: the [`Call`] that a front end sends, and the reply types by subject.

mod alliance;
mod attachments;
mod call;
mod common;
mod contracts;
mod credit;
mod customs;
mod detail;
mod direct_exchange;
mod export;
mod home;
mod import;
mod keys;
mod marketplace;
mod migrate;
mod records;
mod reference;
mod search;
mod session;
mod storage;
#[cfg(test)]
mod tests;
mod trace;
mod verify;

pub use alliance::*;
pub use attachments::*;
pub use call::*;
pub use common::*;
pub use contracts::*;
pub use credit::*;
pub use customs::*;
pub use detail::*;
pub use direct_exchange::*;
pub use export::*;
pub use home::*;
pub use import::*;
pub use keys::*;
pub use marketplace::*;
pub use migrate::*;
pub use records::*;
pub use reference::*;
pub use search::*;
pub use session::*;
pub use storage::*;
pub use trace::*;
pub use verify::*;
