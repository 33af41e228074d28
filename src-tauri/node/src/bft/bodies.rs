//! Caches the blocks proposed at the current height: their record lists, validity and execution results.

use super::MempoolEntry;
use crate::chain::execute::Candidate;
use crate::chain::{MAX_BLOCK_RECORDS, PreparedBlock};
use consensus::{Mempool, ValidationRequest};
use ledger::{Hash, Header, PublicKey, Record, merkle};
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

/// Record lists remembered per node; a validator announces one when it proposes. Announcing more evicts only the
/// sender's own.
const MAX_ANNOUNCEMENTS_PER_PEER: usize = 8;
/// Blocks remembered per height; each round has one proposal.
const MAX_BLOCKS: usize = 64;
/// How long a request for a block's missing records may take before it is repeated.
const REQUEST_INTERVAL_MILLIS: u64 = 500;

#[derive(Default)]
struct CachedBlock {
    prepared: Option<PreparedBlock>,
    verdict: Option<bool>,
    /// Access counter at the last use, for LRU eviction.
    last_used: u64,
}

/// The cache of proposed blocks at the current height.
#[derive(Default)]
pub struct BodyCache {
    /// Blocks built or validated here.
    blocks: BTreeMap<Hash, CachedBlock>,
    access_counter: u64,
    /// The ordered record leaves that each node announced per block; the block's header decides which list is correct.
    announcements: BTreeMap<PublicKey, VecDeque<(Hash, Vec<Hash>)>>,
    /// Records that the full mempool refused, by leaf.
    overflow: BTreeMap<Hash, Arc<Candidate>>,
    waiting: Vec<ValidationRequest>,
    /// The block whose records each peer was last asked for, and when.
    requests: BTreeMap<PublicKey, (Hash, u64)>,
}

/// The result of looking up a block's records.
pub enum BodyLookup {
    /// No matching record list was announced.
    Unknown,
    /// The peers that announced the list, and the leaves of the missing records.
    Missing(Vec<PublicKey>, Vec<Hash>),
    /// All records, in order.
    Complete(Vec<Arc<Candidate>>),
}

impl BodyCache {
    /// Gets or inserts a block's entry. When full, evicts the least recently used entry, preferring those not known to
    /// be valid.
    fn get_or_insert(&mut self, block: Hash) -> &mut CachedBlock {
        if self.blocks.len() >= MAX_BLOCKS && !self.blocks.contains_key(&block) {
            let eviction_rank = |(_, cached): &(&Hash, &CachedBlock)| (cached.verdict == Some(true), cached.last_used);
            let oldest = self.blocks.iter().min_by_key(eviction_rank).map(|(block, _)| *block);
            oldest.map(|oldest| self.blocks.remove(&oldest));
        }
        self.access_counter += 1;
        let cached = self.blocks.entry(block).or_default();
        cached.last_used = self.access_counter;
        cached
    }

    /// Stores a peer's announced record list. It uses leaves, not ids, because the same content may carry two
    /// signatures and only one is in the block.
    pub fn add_announcement(&mut self, block: Hash, leaves: Vec<Hash>, from: PublicKey) {
        let lists = self.announcements.entry(from).or_default();
        let announcement = (block, leaves);
        lists.retain(|other| *other != announcement);
        if lists.len() >= MAX_ANNOUNCEMENTS_PER_PEER {
            lists.pop_front();
        }
        lists.push_back(announcement);
    }

    /// Stores a block that was built here or validated.
    pub fn insert_valid(&mut self, prepared: PreparedBlock) {
        let cached = self.get_or_insert(prepared.header.id());
        cached.verdict = Some(true);
        cached.prepared = Some(prepared);
    }

    /// Marks a block as invalid.
    pub fn mark_invalid(&mut self, block: Hash) {
        self.get_or_insert(block).verdict = Some(false);
    }

    /// Whether the block is valid, if it has been validated.
    pub fn verdict(&mut self, block: &Hash) -> Option<bool> {
        let verdict = self.blocks.get(block)?.verdict;
        self.get_or_insert(*block);
        verdict
    }

    /// Height and leaves of a block that was built here or validated.
    pub fn leaves(&self, block: &Hash) -> Option<(u64, Vec<Hash>)> {
        let prepared = self.blocks.get(block)?.prepared.as_ref()?;
        let leaves = prepared.records.iter().map(Record::leaf).collect();
        Some((prepared.header.height, leaves))
    }

    /// Takes a block's execution result, to commit it.
    pub fn take_prepared(&mut self, block: &Hash) -> Option<PreparedBlock> {
        self.blocks.get_mut(block)?.prepared.take()
    }

    /// Collects the records of the block with this header, or reports which are missing.
    pub fn collect_records(&self, header: &Header, mempool: &Mempool<MempoolEntry>) -> BodyLookup {
        let matches_header = |leaves: &[Hash]| {
            u64::try_from(leaves.len()) == Ok(header.records_count) && merkle::root(leaves) == header.records_root
        };
        let block = header.id();
        let announced = || {
            let lists = self.announcements.iter();
            let lists = lists.flat_map(|(from, lists)| lists.iter().map(move |(block, leaves)| (from, block, leaves)));
            lists.filter(|(_, of, _)| **of == block)
        };
        let Some((_, _, leaves)) = announced().find(|(_, _, leaves)| matches_header(leaves)) else {
            return BodyLookup::Unknown;
        };
        let find = |leaf: &Hash| {
            let waiting = mempool.get(leaf).map(|waiting| &waiting.candidate);
            waiting.or_else(|| self.overflow.get(leaf)).cloned()
        };
        let mut missing = Vec::new();
        let mut found = Vec::with_capacity(leaves.len());
        for leaf in leaves {
            match find(leaf) {
                Some(candidate) => found.push(candidate),
                None => missing.push(*leaf),
            }
        }
        if missing.is_empty() {
            BodyLookup::Complete(found)
        } else {
            // Ask every announcer, since one may not answer.
            let announcers = announced().filter(|(_, _, announced)| *announced == leaves);
            BodyLookup::Missing(announcers.map(|(from, _, _)| *from).collect(), missing)
        }
    }

    /// Whether to ask a peer for a block's missing records now. Each answer is parsed and verified anew.
    pub fn begin_request(&mut self, peer: PublicKey, block: Hash, millis: u64) -> bool {
        let last = self.requests.get(&peer);
        let is_due = last.is_none_or(|(asked, at)| *asked != block || millis >= at + REQUEST_INTERVAL_MILLIS);
        if is_due {
            self.requests.insert(peer, (block, millis));
        }
        is_due
    }

    /// Stores a record that the mempool refused, if a proposed block contains it.
    pub fn store_overflow(&mut self, candidate: Arc<Candidate>) {
        let leaf = candidate.record.leaf();
        let mut lists = self.announcements.values().flatten();
        if self.overflow.len() < MAX_BLOCK_RECORDS && lists.any(|(_, leaves)| leaves.contains(&leaf)) {
            self.overflow.insert(leaf, candidate);
        }
    }

    /// Queues a check until its records arrive.
    pub fn defer_check(&mut self, check: ValidationRequest) {
        if self.waiting.contains(&check) {
            return;
        }
        if self.waiting.len() >= MAX_BLOCKS {
            self.waiting.remove(0);
        }
        self.waiting.push(check);
    }

    /// Takes the queued checks, to retry them.
    pub fn take_waiting(&mut self) -> Vec<ValidationRequest> {
        std::mem::take(&mut self.waiting)
    }

    /// Clears the cache once the height is decided.
    pub fn clear(&mut self) {
        *self = Self::default();
    }
}
