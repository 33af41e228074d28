//! Consumers' orders: ordinary orders whose buyer is a shop, with the person and the amounts in private fields.

pub mod types;

pub const SALE_FIELD: &str = "sale";
pub const CONSUMER_FIELD: &str = "consumer";
pub const NUMBERS_FIELD: &str = "parcel_numbers";
pub const EVENTS_FIELD: &str = "parcel_events";
/// The places and the carrier's wording of the events in the same record.
pub const PLACES_FIELD: &str = "parcel_places";
/// What erasing a consumer destroys. No other field may lead to a person.
pub const PERSONAL_FIELDS: [&str; 3] = [CONSUMER_FIELD, NUMBERS_FIELD, PLACES_FIELD];
