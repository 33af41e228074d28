//! Lends the read connections of the ledger to threads.

use crate::error::Result;
use crate::runtime::node::{Node, RunningNode};
use crate::store::Store;
use crate::views::OpenedName;
use ledger::Subject;
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::sync::Arc;

/// A connection in a read transaction. It returns to the pool with the last handle that uses it.
pub(super) struct PinnedReader {
    node: Arc<RunningNode>,
    /// Empty during a read.
    store: Mutex<Option<Store>>,
    /// The opened names that were read. Each document asks for those of its firms several times.
    pub(super) names: Mutex<BTreeMap<Subject, Option<OpenedName>>>,
}

impl PinnedReader {
    fn take(&self) -> Option<Store> {
        self.store.lock().take()
    }
}

impl Drop for PinnedReader {
    fn drop(&mut self) {
        // A connection that cannot end its transaction is closed instead.
        if let Some(store) = self.take()
            && store.unpin().is_ok()
        {
            self.node.return_reader(store);
        }
    }
}

impl Node {
    /// A handle for one thread that reads the ledger on one connection and at one block. It finds what it has parsed
    /// before, and no statement locks the file. This delays checkpoints, so it is for a batch of reads that waits for
    /// nothing.
    pub fn pinned(&self) -> Result<Self> {
        let store = self.take_reader()?;
        store.pin()?;
        let reader = PinnedReader {
            node: Arc::clone(&self.running),
            store: Mutex::new(Some(store)),
            names: Mutex::default(),
        };
        Ok(Self {
            running: Arc::clone(&self.running),
            planned: self.planned().clone(),
            pinned: Some(Arc::new(reader)),
        })
    }

    /// Runs a closure on this handle's pinned connection, or else on one of the pool.
    pub(crate) fn read<T>(&self, operation: impl FnOnce(&Store) -> Result<T>) -> Result<T> {
        // Taken meanwhile, since a read within this one must not inherit its view of the archive.
        if let Some(pinned) = &self.pinned
            && let Some(store) = pinned.take()
        {
            let answer = operation(&store);
            *pinned.store.lock() = Some(store);
            return answer;
        }
        let store = self.take_reader()?;
        let answer = operation(&store);
        self.return_reader(store);
        answer
    }

    /// Like [`Node::read_with_archive`], in one transaction. It delays checkpoints, so it is for short operations.
    pub(crate) fn read_pinned<T>(&self, operation: impl FnOnce(&Store) -> Result<T>) -> Result<T> {
        self.read_with_archive(|store| store.pinned(|| operation(store)))
    }
}

impl RunningNode {
    pub(super) fn take_reader(&self) -> Result<Store> {
        let store = self.readers.lock().pop();
        store.map_or_else(|| Store::open_pooled(&self.folder, self.reader_hashes.clone()), Ok)
    }

    pub(super) fn return_reader(&self, store: Store) {
        /// Each holds a page cache, so those that only a burst needed are closed.
        const MAX_IDLE_READERS: usize = 4;
        let mut idle = self.readers.lock();
        if idle.len() < MAX_IDLE_READERS {
            idle.push(store);
        }
    }
}
