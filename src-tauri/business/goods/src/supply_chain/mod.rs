//! Products, lots and items: their numbers, events, recalls and stock.

pub mod booking;
pub mod epcis;
pub mod events;
pub mod expiry;
pub mod foreign_keys;
pub mod former_labels;
pub mod goods;
pub mod home;
pub mod inventory;
pub mod late_entries;
pub mod links;
pub mod lot_identity;
pub mod lots;
pub(crate) mod production;
pub mod products;
pub mod quantities;
pub mod recalls;
pub mod receiving;
pub mod serial_numbers;
pub mod stock_books;
pub mod stocks;
pub mod suppliers;

use products::articles;
use recalls::{blocking, recall_cases, supplier_notices};
use receiving::{inbound, receipts, rejected};
use workspace::records::details::Declaration;

/// The types of sealed details and publications that are declared here.
pub const DETAILS: &[Declaration] = &[
    Declaration::of::<articles::OurArticle>(),
    Declaration::of::<articles::OrderedAs>(),
    Declaration::of::<articles::PackedAs>(),
    Declaration::of::<blocking::CarriesRecalled>(),
    crate::publications::declaration::<expiry::Expiry>(),
    Declaration::of::<expiry::CartonExpiry>(),
    Declaration::of::<inbound::ArrivesIn>(),
    Declaration::of::<stock_books::loss::CargoLoss>(),
    crate::publications::declaration::<lot_identity::numbers::LotNumber>(),
    Declaration::of::<lot_identity::supplier_lots::SupplierLots>(),
    Declaration::of::<lots::origin::OtherOrigins>(),
    crate::publications::declaration::<lots::stocktaking::Stocktaking>(),
    Declaration::of::<recall_cases::CaseDetails>(),
    Declaration::of::<recall_cases::ProgressDetails>(),
    Declaration::of::<recall_cases::FiledAnswer>(),
    Declaration::of::<receipts::StoredReceipt>(),
    Declaration::of::<receipts::ReceivedWith>(),
    Declaration::of::<rejected::DisposalNote>(),
    Declaration::of::<articles::Articles>(),
    Declaration::of::<suppliers::Deliveries>(),
    Declaration::of::<supplier_notices::SupplierNotice>(),
];
