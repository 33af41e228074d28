//! Handles dates without a time of day, which are stored as the day's last millisecond in local time (decision 0023).

pub use node::calendar::day_ending_at;
pub use node::time_zone::firm_zone;

use super::possible_zones;
use chrono::{DateTime, NaiveDate, NaiveTime, TimeDelta};
use ledger::Time;
use systems::shared::goods::Place;

/// 23:59:59.999.
pub fn last_moment() -> NaiveTime {
    NaiveTime::MIN - TimeDelta::milliseconds(1)
}

/// The day of a time at a place; in UTC if its zone is unknown.
pub fn day_at(time: Time, place: &Place) -> NaiveDate {
    let utc = DateTime::from_timestamp_millis(time.millis()).unwrap_or_default();
    let zone = possible_zones(place).into_iter().next();
    let local = zone.map_or(utc.date_naive(), |zone| utc.with_timezone(&zone).date_naive());
    day_ending_at(time).unwrap_or(local)
}

/// The last moment of a day at a place.
pub fn end_at(day: NaiveDate, place: &Place) -> Option<Time> {
    let (utc, _) = crate::zones::to_utc(day.and_time(last_moment()), Some(place));
    Time::from_millis(utc.and_utc().timestamp_millis()).ok()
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
