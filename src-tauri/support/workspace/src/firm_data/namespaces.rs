//! The shared namespaces whose entries are independent of each other. Others come from `StorageHooks`.

use super::{EVERYONE, Shared};
use crate::backup::restores;
use crate::local::import_history as imports;
use systems::shared::entitlement::PRICES_SCOPE;

/// The ids of the status events that a person has dismissed.
pub const STATUS_DISMISSED: &str = "status-dismissed";
/// By order, the records behind the delays of our credit file that a person has dismissed from Home.
pub const DELAYS_DISMISSED: &str = "delays-dismissed";
/// The prices that came from files, by which one that was typed is known.
pub const IMPORTED_PRICES: &str = "imported-prices";
/// Digests of the cells that job sheets last had, by which an edited cell is known.
pub const IMPORTED_SHIPMENT_CELLS: &str = "imported-shipment-cells";
/// Likewise for lists of products.
pub const IMPORTED_PRODUCT_CELLS: &str = "imported-product-cells";
/// The quantities, in millionths, that events have given each lot. A lot with another was entered or corrected by hand.
pub const EVENT_LOTS: &str = "event-lots";
/// The language in which each customer's documents were last made.
pub const DOCUMENT_LANGUAGE: &str = "document-language";
/// The contacts that were last saved in a passport.
pub const PASSPORT_DEFAULTS: &str = "passport-defaults";
/// The logo and contact lines of each version of the letterhead, by record.
pub const LETTERHEAD_COPIES: &str = "letterhead-copies";
/// Carriers' upload templates, by name in lower case.
pub const BOOKING_TEMPLATES: &str = "booking-templates";
/// The zone in which days count.
pub const TIME_ZONE: &str = "time-zone";

pub(super) const GENERAL: &[Shared] = &[
    Shared::new(TIME_ZONE, EVERYONE).reporting_overwrites(),
    Shared::new(imports::MAPPINGS_NAMESPACE, EVERYONE).reporting_overwrites(),
    Shared::new(imports::ANSWERS_NAMESPACE, EVERYONE).reporting_overwrites_of("answer"),
    Shared::new(imports::READINGS_NAMESPACE, EVERYONE).reporting_overwrites_of("meaning"),
    Shared::new(imports::IMPORTED_NAMESPACE, EVERYONE),
    Shared::new(imports::UNDONE_NAMESPACE, EVERYONE),
    Shared::new(imports::STATUS_PROBLEMS_NAMESPACE, "logistics"),
    Shared::new(STATUS_DISMISSED, "logistics"),
    Shared::new(DELAYS_DISMISSED, EVERYONE),
    Shared::new(IMPORTED_PRICES, PRICES_SCOPE),
    Shared::new(IMPORTED_SHIPMENT_CELLS, "logistics"),
    Shared::new(IMPORTED_PRODUCT_CELLS, "supply-chain"),
    Shared::new(EVENT_LOTS, "supply-chain"),
    Shared::new(BOOKING_TEMPLATES, EVERYONE).reporting_overwrites(),
    Shared::new(DOCUMENT_LANGUAGE, EVERYONE),
    Shared::new(PASSPORT_DEFAULTS, "supply-chain").reporting_overwrites(),
    Shared::new(LETTERHEAD_COPIES, EVERYONE),
    Shared::new(restores::NAMESPACE, EVERYONE),
];
