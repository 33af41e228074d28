//! A clock that runs ahead of the system's, to simulate days that have passed.

use ledger::{DAY_MILLIS, Time};
use node::{Clock, SystemClock};
use std::time::Duration;

/// The system clock plus this many days.
pub(crate) struct ShiftedClock(pub(crate) u16);

impl Clock for ShiftedClock {
    fn now(&self) -> Time {
        SystemClock.now().plus_millis(i64::from(self.0) * DAY_MILLIS)
    }

    /// The days have passed; the clock did not jump.
    fn uptime(&self) -> Option<Duration> {
        Some(SystemClock.uptime()? + Duration::from_hours(24 * u64::from(self.0)))
    }
}
