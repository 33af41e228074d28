//! Caches the Merkle trees of large blocks, so that proving one record does not hash its whole block for each light
//! node.

use crate::error::Result;
use crate::store::{BlockRow, Store};
use ledger::{Hash, merkle};
use lru::LruCache;
use parking_lot::Mutex;
use std::sync::Arc;

/// At most 16 MiB.
const MAX_TREES: usize = 64;
/// Smaller blocks are quick to hash, and so frequent that they would evict the large ones.
const MIN_CACHED_RECORDS: u64 = 16;

/// The trees that were used last, by BlockId.
pub struct BlockTrees(Mutex<LruCache<Hash, Arc<merkle::Tree>>>);

impl Default for BlockTrees {
    fn default() -> Self {
        Self(Mutex::new(LruCache::unbounded()))
    }
}

impl BlockTrees {
    /// The tree over a block's records.
    pub fn tree_of(&self, store: &Store, block: &BlockRow) -> Result<Arc<merkle::Tree>> {
        if let Some(tree) = self.0.lock().get(&block.id) {
            return Ok(Arc::clone(tree));
        }
        let tree = Arc::new(store.record_tree(block)?);
        if block.count >= MIN_CACHED_RECORDS {
            let mut trees = self.0.lock();
            trees.put(block.id, Arc::clone(&tree));
            if trees.len() > MAX_TREES {
                trees.pop_lru();
            }
        }
        Ok(tree)
    }
}
