//! Keeps the day from changing during a test, whose steps would then disagree about today.

use std::cell::Cell;
use std::time::{Duration, SystemTime};

const HOUR_SECONDS: u64 = 60 * 60;
/// The hours of UTC with which a day begins in UTC, in China, and in Germany in summer and in winter.
const MIDNIGHT_HOURS: [u64; 4] = [0, 16, 22, 23];
/// Longer than nearly every test takes.
const MARGIN_SECONDS: u64 = 60;

thread_local! {
    /// Each test has its own thread.
    static HAS_STARTED: Cell<bool> = const { Cell::new(false) };
}

/// Waits for a midnight that is about to come. Only a test's first call waits, since later ones would make it cross one.
pub fn avoid_midnight() {
    if !HAS_STARTED.replace(true) {
        let now = SystemTime::UNIX_EPOCH.elapsed().unwrap();
        std::thread::sleep(Duration::from_secs(seconds_to_wait(now.as_secs())));
    }
}

fn seconds_to_wait(unix_seconds: u64) -> u64 {
    let next_hour = (unix_seconds / HOUR_SECONDS + 1) % 24;
    let left = HOUR_SECONDS - unix_seconds % HOUR_SECONDS;
    let is_near = MIDNIGHT_HOURS.contains(&next_hour) && left <= MARGIN_SECONDS;
    if is_near { left } else { 0 }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn waits_only_in_the_last_minute_of_a_day() {
        let at = |hour: u64, minute: u64, second: u64| seconds_to_wait((hour * 60 + minute) * 60 + second);
        assert_eq!([at(23, 59, 30), at(15, 59, 0), at(22, 59, 59)], [30, 60, 1]);
        assert_eq!([at(23, 58, 59), at(0, 0, 0), at(11, 59, 30)], [0, 0, 0]);
    }
}
