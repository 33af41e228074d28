//! Fits the cache of states to the load.

use super::{Chain, state_cache};
use ledger::{Profile, Time};

/// The cache is halved after each such time, and grows again as far as states are missed. An idle alliance still
/// commits empty blocks.
const SHRINK_INTERVAL_MILLIS: i64 = 600_000;

impl Chain {
    fn is_one_firms_ledger(&self) -> bool {
        self.genesis.profile() == Profile::Solo && self.validators.validators().len() == 1
    }

    /// Only a node that executes the records of a whole alliance may take much memory for states.
    pub(super) fn limit_state_cache(&mut self) {
        if self.store.light {
            return;
        }
        let is_solo = self.is_one_firms_ledger();
        self.overlay.cache.set_limit(if is_solo {
            state_cache::SOLO_LIMIT_BYTES
        } else {
            state_cache::VALIDATOR_LIMIT_BYTES
        });
    }

    /// Halves the cache if that is due at a block's time.
    pub(super) fn shrink_state_cache(&mut self, time: Time) {
        if time >= self.shrink_cache_at {
            self.shrink_cache_at = time.plus_millis(SHRINK_INTERVAL_MILLIS);
            self.overlay.cache.halve();
        }
    }
}
