//! Views of listings, certificates, reviews, orders and invoices.

mod claims;
mod compliance;
mod filter;
mod invoice;
mod listing;
mod order;
mod tender;

pub use claims::{ClaimBacking, ClaimStatus, ClaimView, claim_backings, evaluate_claims};
pub use compliance::{EU_COUNTRIES, MissingInfo, RequiredInfo, missing_info};
pub use filter::OfferFilter;
pub use invoice::{InvoiceStatus, InvoiceView, PaymentView, invoice_view};
pub use listing::{CertificateView, ListingView, ReplyView, ReviewView, certificate_view, listing_view, review_views};
pub use order::{OpenChangeView, OrderLineView, OrderShipmentView, OrderView, ReturnStatus, ReturnView, order_view};
pub use tender::{GroupPledge, PledgeTotals, TenderView, tender_view};
