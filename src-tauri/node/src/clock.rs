//! The wall-clock abstraction; only this crate reads the clock.

use ledger::Time;
use parking_lot::Mutex;
use std::sync::LazyLock;
use std::time::{Duration, Instant};

/// A source of the current time. Tests and the sample company supply their own.
pub trait Clock: Send + Sync {
    /// The current UTC time, to the millisecond.
    fn now(&self) -> Time;

    /// The time since some fixed moment, sleep included, which setting the clock does not change; `None` if unknown.
    fn uptime(&self) -> Option<Duration> {
        None
    }
}

/// The machine's clock.
#[derive(Clone, Copy, Debug, Default)]
pub struct SystemClock;

impl Clock for SystemClock {
    fn now(&self) -> Time {
        Time::from_millis(chrono::Utc::now().timestamp_millis()).unwrap_or(Time::MIN)
    }

    fn uptime(&self) -> Option<Duration> {
        static STARTED: LazyLock<Instant> = LazyLock::new(Instant::now);
        // Elsewhere `Instant` stands still during sleep, which would make a weekend look like a jump.
        if cfg!(windows) {
            return Some(STARTED.elapsed());
        }
        let seconds = std::fs::read_to_string("/proc/uptime").ok()?;
        Some(Duration::from_secs(seconds.split('.').next()?.parse().ok()?))
    }
}

/// A manually set clock that also advances one millisecond per read. Networks that use it have `clock: simulated` in
/// their genesis.
#[derive(Debug)]
pub struct SimulatedClock(Mutex<Time>);

impl SimulatedClock {
    /// A clock that shows `start`.
    #[must_use]
    pub const fn new(start: Time) -> Self {
        Self(Mutex::new(start))
    }

    /// Moves it to `time`; never backwards.
    pub fn set(&self, time: Time) {
        let mut now = self.0.lock();
        *now = time.max(*now);
    }
}

impl Clock for SimulatedClock {
    fn now(&self) -> Time {
        let mut now = self.0.lock();
        *now = now.plus_millis(1);
        *now
    }
}
