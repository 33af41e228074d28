//! A write-back cache for the stored nodes of the subject index tree.
//!
//! Leaves are durable (they are the rows of `subjects`) and inner nodes can be derived, so inner nodes are flushed only
//! periodically; `meta.tree` holds the flushed height. After a crash the subjects of the later blocks are reapplied,
//! and the root must match the head's header.

use super::{LEDGER_FILE, Sql, Store, from_sql_int, to_sql_int};
use crate::error::{NodeError, Result};
use ledger::Hash;
use ledger::index::{IndexStore, NibblePath, Node, UpdateBatch};
use lru::LruCache;
use rusqlite::params;
use std::cell::RefCell;
use std::collections::HashMap;
use std::hash::BuildHasher;
use std::num::NonZeroUsize;
use std::sync::Arc;

/// Capacity of the cache of clean nodes; one takes about 500 bytes of memory.
const MAX_CLEAN_NODES: NonZeroUsize = match NonZeroUsize::new(49_152) {
    Some(many) => many,
    None => NonZeroUsize::MIN,
};
/// Dirty nodes are flushed once their stored size reaches this many bytes.
const MAX_DIRTY_BYTES: usize = 32 << 20;
/// Dirty nodes are also flushed after this many records, which bounds crash recovery. Keys are random, so every flush
/// touches nearly all pages: rarer flushes cost less per record.
const MAX_UNFLUSHED_RECORDS: u64 = 131_072;

/// With this many shards, a write after a snapshot copies at most a few hundred pointers for each node.
const SHARDS: usize = 256;

type Shard = HashMap<NibblePath, Arc<Node>, lru::DefaultHasher>;

/// The nodes that are newer than the file. A clone shares each shard until it is next written.
#[derive(Clone, Debug)]
pub struct UnflushedNodes {
    shards: Vec<Arc<Shard>>,
    hasher: lru::DefaultHasher,
}

impl UnflushedNodes {
    fn new() -> Self {
        Self {
            shards: std::iter::repeat_with(Arc::default).take(SHARDS).collect(),
            hasher: lru::DefaultHasher::default(),
        }
    }

    fn shard_of(&self, path: &NibblePath) -> usize {
        (self.hasher.hash_one(path) >> 32) as usize % SHARDS
    }

    fn get(&self, path: &NibblePath) -> Option<Node> {
        self.shards[self.shard_of(path)].get(path).map(|node| Node::clone(node))
    }

    /// Returns the size of the node that it replaces.
    fn insert(&mut self, path: NibblePath, node: Node) -> Option<usize> {
        let shard = self.shard_of(&path);
        let shard = Arc::make_mut(&mut self.shards[shard]);
        match shard.get_mut(&path).and_then(Arc::get_mut) {
            Some(unshared) => Some(std::mem::replace(unshared, node).size()),
            None => shard.insert(path, Arc::new(node)).map(|before| before.size()),
        }
    }

    /// Looks a key up and proves the answer. `store` must see the file as it was when these nodes were cloned.
    ///
    /// # Errors
    /// A stored node cannot be read.
    pub fn prove(&self, store: &Store, key: &Hash) -> Result<ledger::index::Lookup> {
        ledger::index::prove(&SnapshotTree { nodes: self, store }, key)
    }
}

/// Presents unflushed nodes and store as one [`IndexStore`].
struct SnapshotTree<'a> {
    nodes: &'a UnflushedNodes,
    store: &'a Store,
}

impl IndexStore for SnapshotTree<'_> {
    type Error = NodeError;

    fn get(&self, path: &NibblePath) -> Result<Option<Node>> {
        match self.nodes.get(path) {
            Some(node) => Ok(Some(node)),
            None => self.store.tree_node(path),
        }
    }
}

/// Tree nodes in memory: clean ones that were read, and dirty ones not yet flushed.
#[derive(Debug)]
pub struct TreeCache {
    clean: RefCell<LruCache<NibblePath, Node>>,
    dirty: UnflushedNodes,
    dirty_bytes: usize,
    records: u64,
}

/// Presents cache and store as one [`IndexStore`] to the tree algorithms.
struct CachedTree<'a> {
    cache: &'a TreeCache,
    store: &'a Store,
}

impl IndexStore for CachedTree<'_> {
    type Error = NodeError;

    fn get(&self, path: &NibblePath) -> Result<Option<Node>> {
        if let Some(node) = self.cache.dirty.get(path) {
            return Ok(Some(node));
        }
        if let Some(node) = self.cache.clean.borrow_mut().get(path) {
            return Ok(Some(node.clone()));
        }
        let Some(node) = self.store.tree_node(path)? else {
            return Ok(None);
        };
        self.cache.clean.borrow_mut().put(*path, node.clone());
        Ok(Some(node))
    }
}

impl TreeCache {
    /// An empty cache.
    pub fn new() -> Self {
        Self {
            clean: RefCell::new(LruCache::new(MAX_CLEAN_NODES)),
            dirty: UnflushedNodes::new(),
            dirty_bytes: 0,
            records: 0,
        }
    }

    /// Computes the node changes for a block; the cache is unchanged until [`TreeCache::apply`] is called.
    ///
    /// # Errors
    /// A stored node cannot be read.
    pub fn compute_update(&self, store: &Store, changes: &[(Hash, Hash)]) -> Result<UpdateBatch> {
        ledger::index::update(&CachedTree { cache: self, store }, changes)
    }

    /// Applies a batch computed by [`TreeCache::compute_update`].
    pub fn apply(&mut self, batch: UpdateBatch, records: u64) {
        let clean = self.clean.get_mut();
        for (path, node) in batch.nodes {
            self.dirty_bytes += node.size();
            if let Some(replaced) = self.dirty.insert(path, node) {
                self.dirty_bytes -= replaced;
            } else {
                clean.pop(&path);
            }
        }
        self.records += records;
    }

    /// The current root hash.
    ///
    /// # Errors
    /// A stored node cannot be read.
    pub fn root(&self, store: &Store) -> Result<Hash> {
        ledger::index::root(&CachedTree { cache: self, store })
    }

    /// The unflushed nodes as they are now; later blocks do not change them.
    pub fn unflushed(&self) -> UnflushedNodes {
        self.dirty.clone()
    }

    /// Whether a flush is due.
    pub fn is_flush_due(&self) -> bool {
        self.dirty_bytes >= MAX_DIRTY_BYTES || self.records >= MAX_UNFLUSHED_RECORDS
    }

    /// Whether there are unflushed nodes.
    pub fn is_dirty(&self) -> bool {
        self.dirty_bytes > 0
    }

    /// Writes the dirty nodes within the caller's transaction; [`TreeCache::mark_flushed`] then marks them clean.
    ///
    /// # Errors
    /// They cannot be written.
    pub fn flush(&self, store: &Store, height: u64) -> Result<()> {
        let mut insert = store
            .connection
            .prepare_cached("INSERT OR REPLACE INTO tree VALUES(?1, ?2)")?;
        let mut nodes: Vec<_> = self.dirty.shards.iter().flat_map(|shard| shard.iter()).collect();
        nodes.sort_unstable_by_key(|(path, _)| *path); // neighbours share pages
        for (path, node) in nodes {
            insert.execute(params![path.to_bytes(), node.to_bytes()])?;
        }
        store.set_meta("tree", &to_sql_int(height).to_be_bytes())
    }

    /// Marks the dirty nodes clean, after the transaction that wrote them has committed.
    pub fn mark_flushed(&mut self) {
        let clean = self.clean.get_mut();
        for shard in &mut self.dirty.shards {
            for (path, node) in Arc::make_mut(shard).drain() {
                clean.put(path, Arc::unwrap_or_clone(node));
            }
        }
        (self.records, self.dirty_bytes) = (0, 0);
    }
}

impl Store {
    fn tree_node(&self, path: &NibblePath) -> Result<Option<Node>> {
        let node = self.tree_bytes(&path.to_bytes())?.map(|bytes| Node::from_bytes(&bytes));
        node.transpose().map_err(|error| NodeError::damaged(LEDGER_FILE, error))
    }

    pub(crate) fn tree_bytes(&self, key: &[u8]) -> Result<Option<Box<[u8]>>> {
        Ok(self
            .connection
            .query_optional("SELECT node FROM tree WHERE path = ?1", [key])?)
    }

    /// Whether the stored tree height is well-formed, or no node has been flushed yet.
    pub(crate) fn is_tree_height_valid(&self) -> Result<bool> {
        match self.meta("tree")? {
            Some(bytes) => Ok(bytes.len() == 8),
            None => Ok(self
                .connection
                .query_value("SELECT NOT EXISTS(SELECT 1 FROM tree)", [])?),
        }
    }

    /// The height up to which the tree is flushed.
    pub(crate) fn tree_height(&self) -> Result<u64> {
        let bytes = self.meta("tree")?.and_then(|bytes| <[u8; 8]>::try_from(bytes).ok());
        Ok(bytes.map_or(0, |bytes| from_sql_int(i64::from_be_bytes(bytes))))
    }
}
