//! Consumers' orders: ordinary orders whose buyer is a shop, with the person and the amounts in private fields.

mod address;
mod changes;
mod concurrent;
mod counts;
pub mod derive;
pub mod elsewhere;
mod further;
pub(crate) mod net_sales;
mod query;
mod refunds;
pub mod roles;
pub mod search;
mod shop_settings;
pub mod types;

pub use address::{readdress, readdress_further};
pub use changes::{add_alignment, align, annotate, enter, ledger_lines, set_numbers, settle, sign_aligned, update};
pub(crate) use query::waited_until;
pub use query::{
    by_number, by_number_in, by_token, by_tracking, in_same_box, is_shop_subject, order_subject, read, read_found,
    require, tracking_key, versions,
};
pub use shop_settings::{free_code, is_ioss_number, new_shop, save_shop, shop, shop_partners, shops};

use workspace::records::details::Declaration;

/// The types of sealed details that are declared here.
pub const DETAILS: &[Declaration] = &[Declaration::of::<types::Shop>()];

pub const SALE_FIELD: &str = "sale";
/// Each version names the order of a further parcel.
pub const FURTHER_FIELD: &str = "parcel_further";
/// Each version is the page token of a copy of the order, which another computer may have printed.
pub const PAGE_ALIAS_FIELD: &str = "parcel_page_alias";
pub const CONSUMER_FIELD: &str = "consumer";
pub const NUMBERS_FIELD: &str = "parcel_numbers";
pub const EVENTS_FIELD: &str = "parcel_events";
/// The places, the carrier's wording and the files of the events in the same record.
pub const PLACES_FIELD: &str = "parcel_places";
/// One return or refund. All that are not void count.
pub const RETURN_FIELD: &str = "parcel_return";
/// What erasing a consumer destroys. No other field may lead to a person.
pub const PERSONAL_FIELDS: [&str; 3] = [CONSUMER_FIELD, NUMBERS_FIELD, PLACES_FIELD];
