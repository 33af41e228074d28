//! Names the keys of `meta` under which the check of the clock keeps its settings.

/// Releases up to 0.4.0 stored these to switch the check on. Nothing reads them, and they are no damage.
const RETIRED_KEYS: [&str; 2] = ["clock-check", "clock-check-shared"];
/// In `meta`: the height and the time at which the user last confirmed the clock.
pub(crate) const CONFIRMED_KEY: &str = "clock-confirmed";

/// Whether a key of `meta` is one of these. Damage to their values only makes the node ask again.
pub(crate) fn is_clock_setting(key: &str) -> bool {
    key == CONFIRMED_KEY || RETIRED_KEYS.contains(&key)
}
