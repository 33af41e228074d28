//! Answers whether a page is online and current, by comparing the ledger with what was read back from the website.

pub mod passports;
pub mod queue;
pub mod search;
pub mod types;
pub mod uploads;

pub use passports::state as passport_state;
pub use queue::status;

use systems::shared::entitlement::PRICES_SCOPE;
use workspace::firm_data::{EVERYONE, Shared};

/// The local data that colleagues share, so that any computer can show the waiting pages and take over the uploads. The
/// second argument is the scope that a colleague needs: that of the subjects whose pages the data describes.
pub const SHARED_NAMESPACES: &[Shared] = &[
    Shared::new(super::website::NAMESPACE, EVERYONE).reporting_overwrites_of("base_url"),
    Shared::new(passports::CHOSEN, "supply-chain"),
    Shared::new(search::SEARCHED, "supply-chain"),
    Shared::new(super::lost_recalls::NAMESPACE, "supply-chain"),
    Shared::new(uploads::PASSPORTS, "supply-chain"),
    Shared::new(uploads::SHIPMENTS, "logistics"),
    Shared::new(uploads::PARCELS, PRICES_SCOPE),
];
