//! Resolves and compares the times of status events.

use chrono::{DateTime, FixedOffset, NaiveDate, NaiveDateTime, TimeDelta, TimeZone as _};
use chrono_tz::Tz;
use formats::gazetteer::{self, days};
use ledger::Time;
use systems::shared::goods::{EventTime, Place};
use workspace::query::days::day_of_event;

/// Sources round to the minute.
const SAME_MILLIS: i64 = 60_000;

/// The time of a status event, local to the first of these places whose zone is known. A day is its last moment.
pub fn resolve(text: &str, places: &[&Place]) -> Option<EventTime> {
    let zone = places
        .iter()
        .find_map(|place| gazetteer::possible_zones(place).first().copied());
    let moment: DateTime<FixedOffset> = match DateTime::parse_from_rfc3339(text) {
        Ok(exact) => zone.map_or(exact, |zone| exact.with_timezone(&zone).fixed_offset()),
        Err(_) => {
            let day = || Some(text.parse::<NaiveDate>().ok()?.and_time(days::last_moment()));
            let local = text.parse::<NaiveDateTime>().ok().or_else(day)?;
            let at = |local: NaiveDateTime| zone.unwrap_or(Tz::UTC).from_local_datetime(&local).earliest();
            // An hour that summer time skips is read as the clock would show it.
            let skipped = || at(local.checked_add_signed(TimeDelta::hours(1))?);
            at(local).or_else(skipped)?.fixed_offset()
        }
    };
    Some(EventTime {
        time: Time::from_millis(moment.timestamp_millis()).ok()?,
        zone: moment.format("%:z").to_string(),
    })
}

/// Whether the time of a status event is a day.
pub(crate) fn is_day(text: &str) -> bool {
    text.parse::<NaiveDate>().is_ok()
}

/// Whether two times agree to the minute. The same day is enough with `by_day`, or if `signed` is a date alone.
pub(crate) fn agree(signed: &EventTime, reported: &EventTime, by_day: bool) -> bool {
    let by_day = by_day || days::day_ending_at(signed.time).is_some();
    (signed.time.millis() - reported.time.millis()).abs() < SAME_MILLIS
        || (by_day && day_of_event(signed) == day_of_event(reported))
}

/// A time with the offset of a place.
pub fn at_place(time: Time, place: &Place) -> EventTime {
    let utc = || EventTime {
        time,
        zone: "+00:00".to_owned(),
    };
    resolve(&time.to_string(), &[place]).unwrap_or_else(utc)
}
