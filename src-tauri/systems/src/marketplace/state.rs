//! States of listings, certificates, orders and invoices.

mod fulfilment;
mod invoice;
mod listing;
mod opinion;
mod order;
mod packed;
mod part;
mod returns;
mod tender;

pub use fulfilment::{OrderShipment, ShipmentId};
pub use invoice::{InvoiceState, Pledge};
pub use listing::{CertificateState, ClaimRef, ListingState, ReviewState, Validity};
pub use opinion::OpinionState;
pub use order::{OpenChange, OrderStage, OrderState, Terms};
pub use part::OrderPartState;
pub use returns::{OpenReturn, ReturnStage};
pub use tender::{PledgesState, TenderState};

pub(crate) use invoice::payment_limit;
pub(crate) use order::{MAX_LINE_BYTES, change_hash, line_bytes, stored_terms};
pub(crate) use part::{list_digest, read_list};
pub(crate) use returns::MAX_RETURNS;
