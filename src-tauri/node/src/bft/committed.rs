//! Recognises the records of the newest blocks. A relayed copy can arrive after its block; in the mempool it would take
//! a place in the next proposal, which no other validator could then execute in advance.

use ledger::Hash;
use std::collections::{HashSet, VecDeque};

/// A copy that is later still is evicted when a block is built.
const MAX_BLOCKS: usize = 4;

/// The leaves of each block, oldest first.
#[derive(Default)]
pub struct CommittedLeaves(VecDeque<HashSet<Hash, lru::DefaultHasher>>);

impl CommittedLeaves {
    pub fn push(&mut self, leaves: impl Iterator<Item = Hash>) {
        if self.0.len() >= MAX_BLOCKS {
            self.0.pop_front();
        }
        self.0.push_back(leaves.collect());
    }

    pub fn contains(&self, leaf: &Hash) -> bool {
        self.0.iter().any(|leaves| leaves.contains(leaf))
    }
}
