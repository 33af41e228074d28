//! Waits for other threads and processes.

use std::time::{Duration, Instant};

/// Only ends a test that hangs; the benchmarks judge speed.
pub const TIMEOUT: Duration = Duration::from_secs(120);

/// Repeats `look` until it succeeds. Panics with its last error after [`TIMEOUT`].
#[track_caller]
pub fn poll<T>(mut look: impl FnMut() -> Result<T, String>) -> T {
    let started = Instant::now();
    loop {
        match look() {
            Ok(found) => return found,
            Err(state) => assert!(started.elapsed() < TIMEOUT, "{state}"),
        }
        // Looking competes for the CPU with what is awaited, so it gets rarer.
        std::thread::sleep((started.elapsed() / 4).clamp(Duration::from_millis(5), Duration::from_millis(200)));
    }
}

/// Waits until the condition holds.
#[track_caller]
pub fn wait_until(what: &str, mut condition: impl FnMut() -> bool) {
    poll(|| condition().then_some(()).ok_or_else(|| what.to_owned()));
}
