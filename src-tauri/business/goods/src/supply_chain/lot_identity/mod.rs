//! Answers which lots of the ledger are one lot of goods, and what number is on the carton.
//!
//! - Each delivery is a lot of its own on the ledger. Deliveries are the same lot of goods if they share product,
//!   supplier and carton number.
//! - The *stored number* is the one in a lot's subject. It is unique within a firm and never changes.
//! - The *carton number* is the one that people read. Where it differs, it is published on the lot: a second delivery
//!   of lot `A7` is stored as `A7/2`, with the carton number `A7`.

mod identity;
mod index;
mod lookup;
pub(super) mod numbers;
mod replaced;
mod sent;
pub(super) mod supplier_lots;

pub(super) use identity::Identity;
pub(crate) use index::derive;
pub(crate) use index::successor;
pub use index::{LotIndex, Matches, same_lots};
pub use lookup::{NumberedLot, join_deliveries, lots_numbered, search, search_cartons};
pub(crate) use lookup::{entered_lot, own_lot};
pub use numbers::{
    LotNumber, NewDelivery, all_numbers, attested_number, carton_number, has_number, new_delivery, renumber,
};
pub(crate) use numbers::{number_in_records, publish, stored_plain, withdraw};
pub(crate) use replaced::{former_products, is_void, void_predecessors};
pub use sent::{is_supplied_by, may_have_come_back, shipments_between};
pub use supplier_lots::{filed_serials, may_hold};
