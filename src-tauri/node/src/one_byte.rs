//! Corrects one damaged byte, by trying values until a checksum or an authentication tag holds again.

/// Changes one of the bytes at `positions` so that `is_intact` holds. Returns false, and changes nothing, if none does.
pub(crate) fn correct(bytes: &mut [u8], positions: std::ops::Range<usize>, is_intact: impl Fn(&[u8]) -> bool) -> bool {
    let mut changes = Vec::from_iter(1..=u8::MAX);
    // A single flipped bit is the likeliest.
    changes.sort_by_key(|change| change.count_ones());
    for change in changes {
        for at in positions.clone() {
            bytes[at] ^= change;
            if is_intact(bytes) {
                return true;
            }
            bytes[at] ^= change;
        }
    }
    false
}
