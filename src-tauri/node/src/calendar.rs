//! Finds the calendar day of a time. A date without a time of day is stored as the day's last millisecond in local time
//! (decision 0023).

use crate::time_zone::firm_zone;
use chrono::{DateTime, FixedOffset, NaiveDate};
use ledger::Time;
use systems::shared::goods::EventTime;

/// Every offset from UTC is a multiple of this.
const QUARTER_HOUR_MS: i64 = 15 * 60_000;
/// Subtracting this from the end of a day at any offset from −10:45 to +13:00 gives the same date in UTC.
const DAY_END_SHIFT_MS: i64 = 11 * 3_600_000;

/// The day that ends at this time; none for any other time.
#[must_use]
pub fn day_ending_at(time: Time) -> Option<NaiveDate> {
    let midnight = time.millis() + 1;
    let during = DateTime::from_timestamp_millis(midnight - DAY_END_SHIFT_MS)?;
    (midnight % QUARTER_HOUR_MS == 0).then(|| during.date_naive())
}

/// The day of a deadline, or of any other time in the firm's zone.
#[must_use]
pub fn day_of(time: Time) -> NaiveDate {
    let utc = DateTime::from_timestamp_millis(time.millis()).unwrap_or_default();
    day_ending_at(time).unwrap_or_else(|| utc.with_timezone(&firm_zone()).date_naive())
}

/// The day of an event where it happened.
#[must_use]
pub fn day_of_event(at: &EventTime) -> NaiveDate {
    let utc = DateTime::from_timestamp_millis(at.time.millis()).unwrap_or_default();
    let zone = at.zone.parse::<FixedOffset>();
    zone.map_or(utc.date_naive(), |zone| utc.with_timezone(&zone).date_naive())
}
