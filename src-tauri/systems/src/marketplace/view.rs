//! Views of listings, certificates, reviews, orders and invoices.

mod claims;
mod compliance;
mod filter;
mod invoice;
mod listing;
mod order;

pub use claims::{ClaimBacking, ClaimStatus, ClaimView, backings, claims};
pub use compliance::{MissingInfo, RequiredInfo, missing_info};
pub use filter::OfferFilter;
pub use invoice::{InvoiceStatus, InvoiceView, PaymentView, invoice};
pub use listing::{CertificateView, ListingView, ReplyView, ReviewView, certificate, listing, reviews};
pub use order::{OpenChangeView, OrderLineView, OrderShipmentView, OrderView, ReturnStatus, ReturnView, order};
