//! Views of listings, certificates, reviews, orders and invoices.

mod claims;
mod filter;
mod invoice;
mod listing;
mod missing;
mod order;

pub use claims::{ClaimBacking, ClaimStatus, ClaimView, backings, claims};
pub use filter::OfferFilter;
pub use invoice::{InvoiceStatus, InvoiceView, PaymentView, invoice};
pub use listing::{CertificateView, ListingView, ReplyView, ReviewView, certificate, listing, reviews};
pub use missing::{MissingInfo, RequiredInfo, missing_info};
pub use order::{OpenChangeView, OrderLineView, OrderShipmentView, OrderView, ReturnStatus, ReturnView, order};
