//! Names the keys of `meta` under which the check of the clock keeps its settings.

/// In `meta`: present if a jump stops signing.
pub(crate) const ENABLED_KEY: &str = "clock-check";
/// Likewise once the ledger is shared. Release 0.2 did not check then, and its scripts must keep working.
pub(crate) const SHARED_KEY: &str = "clock-check-shared";
/// The keys that switch the check on.
pub(crate) const CLOCK_CHECK_KEYS: [&str; 2] = [ENABLED_KEY, SHARED_KEY];
/// In `meta`: the height and the time at which the user last confirmed the clock.
pub(crate) const CONFIRMED_KEY: &str = "clock-confirmed";

/// Whether a key of `meta` is one of these. Damage to their values only makes the node ask again.
pub(crate) fn is_clock_setting(key: &str) -> bool {
    key == CONFIRMED_KEY || CLOCK_CHECK_KEYS.contains(&key)
}
