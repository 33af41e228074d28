//! Fits the caches of states and pages to the load.

use super::{Chain, PreparedBlock, state_cache};
use crate::error::Result;
use ledger::Profile;

/// A block that rewrites this many stored subjects changes about half of the ordinary page cache.
const SCATTERED_ROWS: usize = 2_048;

/// The caches shrink after each such time without a large block. An idle alliance still commits empty blocks.
pub const SHRINK_INTERVAL_MILLIS: i64 = 600_000;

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

    /// Adjusts the caches before a block is written.
    pub(super) fn resize_caches(&mut self, block: &PreparedBlock) -> Result<()> {
        let is_large = block.changed.len() >= state_cache::LARGE_BLOCK_SUBJECTS;
        if !is_large && block.header.time < self.shrink_caches_at {
            return Ok(());
        }
        self.shrink_caches_at = block.header.time.plus_millis(SHRINK_INTERVAL_MILLIS);
        if !is_large {
            self.overlay.cache.halve();
            return self.store.set_scattered_writes(false);
        }
        let rewritten = block
            .changed
            .partition_point(|(_, changed)| changed.next.row.number <= self.newest_subject);
        if rewritten >= SCATTERED_ROWS && !self.is_one_firms_ledger() {
            self.store.set_scattered_writes(true)?;
        }
        Ok(())
    }
}
