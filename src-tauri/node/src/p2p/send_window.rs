//! Adaptive request size per peer: the window halves after a timeout and grows after a success.

use ledger::PublicKey;
use std::collections::BTreeMap;

/// The smallest window, in bytes; below it, size no longer determines the transfer time.
const MIN_WINDOW_BYTES: usize = 1_024;

/// Each peer's window in bytes; peers without an entry get the maximum.
#[derive(Default)]
pub struct SendWindows(BTreeMap<PublicKey, usize>);

impl SendWindows {
    /// The size of the next request to a peer, at most `max_bytes`.
    pub fn size_for(&self, peer: &PublicKey, max_bytes: usize) -> usize {
        self.0.get(peer).map_or(max_bytes, |window| max_bytes.min(*window))
    }

    /// Halves the window after a timeout.
    pub fn shrink(&mut self, peer: PublicKey, max_bytes: usize) {
        let window = self.size_for(&peer, max_bytes) / 2;
        self.0.insert(peer, window.max(MIN_WINDOW_BYTES));
    }

    /// Grows the window by a quarter after a success.
    pub fn grow(&mut self, peer: &PublicKey) {
        if let Some(window) = self.0.get_mut(peer) {
            *window = window.saturating_add(*window / 4);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::SecretKey;

    #[test]
    fn window_shrinks_only_for_slow_peer_and_recovers() {
        let [slow, other] = [1, 2].map(|seed| SecretKey::from_seed(&[seed; 32]).public());
        let mut windows = SendWindows::default();
        let max_bytes = 8 * MIN_WINDOW_BYTES;
        for expected in [4, 2, 1, 1] {
            windows.shrink(slow, max_bytes);
            assert_eq!(windows.size_for(&slow, max_bytes), expected * MIN_WINDOW_BYTES);
        }
        assert_eq!(windows.size_for(&other, max_bytes), max_bytes);
        (0..20).for_each(|_| windows.grow(&slow));
        assert_eq!(windows.size_for(&slow, max_bytes), max_bytes);
    }
}
