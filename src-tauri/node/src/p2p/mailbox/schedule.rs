//! Decides when a courier without work next asks its mailbox. Senders deposit at every validator, so a quiet device
//! asks them in turn and still gets a letter as soon.

use std::time::Duration;

/// The time between rounds that have nothing to do, or have failed.
pub const IDLE_INTERVAL: Duration = Duration::from_secs(2);
/// Couriers take turns once they have had neither work nor a failure for this long.
pub const QUIET_AFTER: Duration = Duration::from_secs(30);
/// With more validators than this the interval grows, so that a device's requests do not.
const VALIDATORS_PER_INTERVAL: u32 = 4;
/// A longer rotation would let the idle connections close.
const MAX_ROTATION: Duration = Duration::from_secs(8);

/// The interval of each courier while they do not take turns.
pub fn interval(validators: usize) -> Duration {
    let validators = u32::try_from(validators.max(1)).unwrap_or(1);
    IDLE_INTERVAL * validators.div_ceil(VALIDATORS_PER_INTERVAL)
}

/// The time until the turn of the mailbox at `position` among those `online`. All couriers share the clock `elapsed`.
pub fn until_turn(position: usize, online: usize, elapsed: Duration) -> Duration {
    let turns = u32::try_from(online.max(1)).unwrap_or(1);
    let rotation = (IDLE_INTERVAL * turns)
        .min(MAX_ROTATION)
        .max(interval(online))
        .as_millis();
    let offset = rotation * position as u128 / u128::from(turns);
    let since_turn = (elapsed.as_millis() + rotation - offset) % rotation;
    u64::try_from(rotation - since_turn).map_or(IDLE_INTERVAL, Duration::from_millis)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn some_mailbox_is_asked_every_two_seconds() {
        let waits = |online: usize| -> Vec<u128> {
            let wait = |position| until_turn(position, online, Duration::from_millis(48_100)).as_millis();
            (0..online).map(wait).collect()
        };
        assert_eq!(waits(1), [1_900]);
        assert_eq!(waits(3), [5_900, 1_900, 3_900]);
        assert_eq!(waits(4), [7_900, 1_900, 3_900, 5_900]);
        assert_eq!(waits(5), [7_900, 1_500, 3_100, 4_700, 6_300]);
        assert_eq!(waits(24)[..2], [11_900, 400]);
    }
}
