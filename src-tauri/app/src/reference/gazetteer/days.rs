//! Handles dates without a time of day, which are stored as the day's last millisecond in local time (decision 0023).

use chrono::{DateTime, NaiveDate, NaiveTime, TimeDelta};
use ledger::Time;

/// Every offset from UTC is a multiple of this.
const QUARTER_HOUR_MS: i64 = 15 * 60_000;
/// Subtracting this from the end of a day at any offset from −10:45 to +13:00 gives the same date in UTC.
const DAY_END_SHIFT_MS: i64 = 11 * 3_600_000;

/// 23:59:59.999.
pub(crate) fn last_moment() -> NaiveTime {
    NaiveTime::MIN - TimeDelta::milliseconds(1)
}

/// The day that ends at this time; none for any other time.
pub(crate) fn day_ending_at(time: Time) -> Option<NaiveDate> {
    let midnight = time.millis() + 1;
    let during = DateTime::from_timestamp_millis(midnight - DAY_END_SHIFT_MS)?;
    (midnight % QUARTER_HOUR_MS == 0).then(|| during.date_naive())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_day_is_recognised_in_every_zone() {
        let day = |time: &str| day_ending_at(time.parse().unwrap()).map(|day| day.to_string());
        for end in ["15T10:59", "15T15:59", "15T18:29", "15T23:59", "16T09:59"] {
            assert_eq!(day(&format!("2027-03-{end}:59.999Z")).as_deref(), Some("2027-03-15"));
        }
        assert_eq!(day("2027-03-15T15:59:00.000Z"), None);
    }
}
