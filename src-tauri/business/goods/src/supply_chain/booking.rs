//! Places a movement of stock in time: on its business day, and within that day in the order of entry.
//!
//! A count that is entered for a past day closes that day: it has a time in the day's last second, and follows all
//! other movements of the day, whenever those are entered.

use base::error::Result;
use chrono::NaiveDate;
use ledger::{DAY_MILLIS, Time};
use systems::shared::goods::EventTime;
use workspace::query::days::{day_of, day_of_event, start_of};

/// The last second of a day is reserved for the counts that close it.
const CLOSING_MILLIS: i64 = 1_000;
/// A century. Added to a closing count's time, it sorts the count after every movement of its day.
const AFTER_ALL_MILLIS: i64 = 100 * 365 * DAY_MILLIS;

pub(crate) fn shifted(at: &EventTime, millis: i64) -> EventTime {
    EventTime {
        time: at.time.plus_millis(millis),
        zone: at.zone.clone(),
    }
}

/// The time of the first count that closes a day.
pub(crate) fn closing_time(day: NaiveDate) -> Result<EventTime> {
    Ok(shifted(&start_of(day.succ_opt().unwrap_or(day))?, -CLOSING_MILLIS))
}

pub(crate) fn closes_day(at: &EventTime) -> bool {
    day_of_event(&shifted(at, CLOSING_MILLIS)) != day_of_event(at)
}

/// The day on which a movement is booked: its day in this computer's time zone, so that all moves share one calendar. A
/// time at the very start or end of its own day stands for a date without a time, and keeps that date.
pub fn booking_day(at: &EventTime) -> NaiveDate {
    let opens_day = day_of_event(&shifted(at, -1)) != day_of_event(at);
    if opens_day || closes_day(at) {
        day_of_event(at)
    } else {
        day_of(at.time)
    }
}

/// What orders a count or scrap among the moves of its day.
pub fn entry_order(at: &EventTime) -> Time {
    if closes_day(at) {
        at.time.plus_millis(AFTER_ALL_MILLIS)
    } else {
        at.time
    }
}
