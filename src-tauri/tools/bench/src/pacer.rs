//! Paces benchmark clients. Real clients send evenly, so the capacity that a committed block frees is released
//! gradually until the next block.

use std::sync::{Mutex, PoisonError};
use std::time::Instant;

/// Smooths the count of committed records, as if they were committed one by one.
pub struct Pacer(Mutex<PacerState>);

struct PacerState {
    committed: u64,
    at: Instant,
    /// Records added by the latest step, and the duration of the step before it.
    step: u64,
    seconds: f64,
}

impl Pacer {
    /// Starts at `committed` records, none of them from these clients.
    pub fn new(committed: u64, now: Instant) -> Self {
        Self(Mutex::new(PacerState {
            committed,
            at: now,
            step: 0,
            seconds: 0.0,
        }))
    }

    /// The smoothed value of `committed` at `now`.
    pub fn smoothed_count(&self, committed: u64, now: Instant) -> u64 {
        let mut steps = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if committed > steps.committed {
            steps.seconds = (now - steps.at).as_secs_f64();
            steps.step = committed - steps.committed;
            (steps.committed, steps.at) = (committed, now);
        }
        let share = ((now - steps.at).as_secs_f64() / steps.seconds.max(0.001)).min(1.0);
        committed - steps.step + (steps.step as f64 * share).round() as u64
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::Duration;

    #[test]
    fn releases_step_over_duration_of_previous_step() {
        let start = Instant::now();
        let at = |millis| start + Duration::from_millis(millis);
        let pacer = Pacer::new(100, start);
        for (millis, committed, even) in [
            (0, 100, 100),
            (400, 4_100, 100),
            (500, 4_100, 1_100),
            (700, 4_100, 3_100),
            (900, 4_100, 4_100),
            (1_000, 8_100, 4_100),
            (1_300, 8_100, 6_100),
            (9_000, 8_100, 8_100),
        ] {
            assert_eq!(pacer.smoothed_count(committed, at(millis)), even, "after {millis} ms");
        }
    }
}
