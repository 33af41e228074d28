//! Halves our proposals after each block that was not decided in time, and lets them grow again.
//!
//! A round whose proposer is offline says nothing about size, so only rounds with a preproposal count.

use crate::chain::execute::Candidate;
use crate::chain::{MAX_BLOCK_BYTES, MAX_BLOCK_RECORDS};
use ledger::PublicKey;
use std::collections::BTreeSet;
use std::sync::Arc;

/// Below this size, a block's fixed costs outweigh its records.
const MIN_RECORDS: usize = MAX_BLOCK_RECORDS / 16;

/// The size of our next proposal. It is local: the others' blocks may have any size that the protocol allows.
pub struct BlockLimit {
    /// The limit in a height's first round.
    records: usize,
    /// The undecided heights, with each validator that has announced a block for them.
    announcers: BTreeSet<(u64, PublicKey)>,
}

impl BlockLimit {
    pub const fn new() -> Self {
        Self {
            records: MAX_BLOCK_RECORDS,
            announcers: BTreeSet::new(),
        }
    }

    pub fn note_preproposal(&mut self, height: u64, from: PublicKey) {
        self.announcers.insert((height, from));
    }

    fn announced_blocks(&self, height: u64) -> u32 {
        let count = self.announcers.iter().filter(|(of, _)| *of == height).count();
        u32::try_from(count).unwrap_or(u32::MAX)
    }

    fn halved(&self, times: u32) -> usize {
        self.records.checked_shr(times).unwrap_or(0).max(MIN_RECORDS)
    }

    /// Cuts a full block's candidates to the limit. The earliest stay, since later ones may depend on them.
    pub fn truncate(&self, height: u64, round: u32, candidates: &mut Vec<Arc<Candidate>>) {
        let records = self.halved(self.announced_blocks(height).min(round));
        let max_bytes = records * (MAX_BLOCK_BYTES / MAX_BLOCK_RECORDS);
        let mut bytes = 0;
        candidates.truncate(records);
        candidates.retain(|candidate| {
            bytes += candidate.record.bytes().len();
            bytes <= max_bytes
        });
    }

    /// Notes the round in which a height was decided.
    pub fn on_decided(&mut self, height: u64, round: u32) {
        let failed = self.announced_blocks(height).saturating_sub(1).min(round);
        self.records = match failed {
            // Three good blocks undo a halving, so one faulty proposer in four cannot keep blocks small.
            0 => (self.records + self.records / 3).min(MAX_BLOCK_RECORDS),
            _ => self.halved(failed),
        };
        self.announcers.retain(|(of, _)| *of > height);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::SecretKey;

    #[test]
    fn only_announced_blocks_that_failed_lower_the_limit() {
        let mut limit = BlockLimit::new();
        // Announcers, the deciding round, and the limit afterwards.
        let heights = [
            (1, 3, 4_096),
            (3, 0, 4_096),
            (2, 1, 2_048),
            (1, 0, 2_730),
            (1, 0, 3_640),
            (1, 0, 4_096),
            (7, 1_000, 256),
        ];
        for (height, (announcers, round, expected)) in (1..).zip(heights) {
            for seed in 0..announcers {
                limit.note_preproposal(height, SecretKey::from_seed(&[seed; 32]).public());
            }
            limit.on_decided(height, round);
            assert_eq!(limit.records, expected, "height {height}");
        }
        assert!(limit.announcers.is_empty());
    }
}
