//! Detects that the machine has resumed from sleep.

use std::time::{Duration, Instant, SystemTime};

/// The polling interval.
pub const POLL_INTERVAL: Duration = Duration::from_secs(2);
/// A poll this late means that nothing ran meanwhile, or that the clock was set.
const SLEEP_THRESHOLD: Duration = Duration::from_secs(15);

/// The time of the last poll on both clocks, because some systems stop the monotonic clock during sleep.
#[derive(Clone, Copy, Debug)]
pub struct SleepDetector {
    monotonic: Instant,
    wall_clock: SystemTime,
}

impl SleepDetector {
    /// Starts at the given times.
    #[must_use]
    pub const fn new(monotonic: Instant, clock: SystemTime) -> Self {
        Self {
            monotonic,
            wall_clock: clock,
        }
    }

    /// Whether the machine slept since the last poll.
    pub fn poll(&mut self, monotonic: Instant, clock: SystemTime) -> bool {
        let monotonic_gap = monotonic.saturating_duration_since(self.monotonic);
        // A clock that was set back is not evidence of sleep.
        let by_clock = clock.duration_since(self.wall_clock).unwrap_or_default();
        *self = Self {
            monotonic,
            wall_clock: clock,
        };
        monotonic_gap.max(by_clock) >= POLL_INTERVAL + SLEEP_THRESHOLD
    }
}

#[cfg(test)]
#[path = "wake_tests.rs"]
mod tests;
