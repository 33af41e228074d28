//! Record bodies of the marketplace: listings, certificates, and a trade from enquiry to paid invoice.
//!
//! Confidential values (prices, amounts, notes) are not members of a body. The record commits to them, and its author
//! discloses them to the other side (`docs/protocol.md`, sections 11 and 19).

mod listing;
mod order;
mod settlement;

pub use listing::*;
pub use order::*;
pub use settlement::*;
