//! Tests of sleep detection.

use super::*;

#[test]
fn detects_sleep_once_on_either_clock() {
    let monotonic = Instant::now();
    let clock = SystemTime::now();
    let long = POLL_INTERVAL + SLEEP_THRESHOLD;
    let mut detector = SleepDetector::new(monotonic, clock);
    assert!(!detector.poll(monotonic + POLL_INTERVAL, clock + POLL_INTERVAL));
    assert!(
        detector.poll(monotonic + 2 * POLL_INTERVAL, clock + POLL_INTERVAL + long),
        "only the clock went on"
    );
    assert!(!detector.poll(monotonic + 3 * POLL_INTERVAL, clock + 2 * POLL_INTERVAL + long));
    assert!(
        detector.poll(monotonic + 3 * POLL_INTERVAL + long, clock),
        "nothing ran, and the clock was set back"
    );
    assert!(!detector.poll(monotonic + 4 * POLL_INTERVAL + long, clock + POLL_INTERVAL));
    assert!(
        !detector.poll(monotonic + 4 * POLL_INTERVAL + long, clock),
        "set back alone is no pause"
    );
}
