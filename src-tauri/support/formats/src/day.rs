//! A calendar date without a time zone.

use ledger::{DAY_MILLIS, Time, TimeError};
use serde::{Deserialize, Serialize};
use std::fmt;
use ts_rs::TS;

/// A local date, as written on a document: `2026-07-01`. Rules change on the local day, not on the UTC day.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, TS)]
#[serde(try_from = "String", into = "String")]
#[ts(type = "string")]
pub struct Day(i64);

impl Day {
    /// The day of a time, in UTC.
    #[must_use]
    pub fn from_time(time: Time) -> Self {
        Self(time.millis().div_euclid(DAY_MILLIS))
    }

    /// The day of a time in the firm's zone, or of a deadline.
    #[must_use]
    pub fn local(time: Time) -> Self {
        let midnight = node::calendar::day_of(time).and_time(chrono::NaiveTime::MIN);
        Self(midnight.and_utc().timestamp_millis().div_euclid(DAY_MILLIS))
    }

    /// Reads `YYYY-MM-DD`, years 2000 to 9999.
    ///
    /// # Errors
    /// The text has another format, or is not a valid date.
    pub fn parse(text: &str) -> Result<Self, TimeError> {
        format!("{text}T00:00:00.000Z").parse().map(Self::from_time)
    }

    /// Days between the two, whichever comes first.
    #[must_use]
    pub const fn days_between(self, other: Self) -> u64 {
        self.0.abs_diff(other.0)
    }
}

impl fmt::Display for Day {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let time = Time::MIN
            .plus_millis(self.0 * DAY_MILLIS - Time::MIN.millis())
            .to_string();
        f.write_str(time.get(..10).unwrap_or(&time))
    }
}

impl TryFrom<String> for Day {
    type Error = TimeError;

    fn try_from(text: String) -> Result<Self, TimeError> {
        Self::parse(&text)
    }
}

impl From<Day> for String {
    fn from(day: Day) -> Self {
        day.to_string()
    }
}
