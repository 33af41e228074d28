//! Lends the read connections of the ledger to threads.

use crate::error::Result;
use crate::runtime::node::{Node, RunningNode};
use crate::store::Store;
use std::cell::RefCell;
use std::marker::PhantomData;

/// A connection in a read transaction, with the address of its node.
type Pinned = Option<(usize, Store)>;

thread_local! {
    static PINNED: RefCell<Pinned> = const { RefCell::new(None) };
}

/// Returns the connection of [`Node::pin_reader`] to the pool when it is dropped.
pub struct PinnedReader<'a> {
    node: &'a Node,
    outer: Pinned,
    not_send: PhantomData<*const ()>,
}

impl Drop for PinnedReader<'_> {
    fn drop(&mut self) {
        // A connection that cannot end its transaction is closed instead.
        if let Some((_, store)) = PINNED.replace(self.outer.take())
            && store.unpin().is_ok()
        {
            self.node.return_reader(store);
        }
    }
}

impl Node {
    /// Makes this thread read the ledger on one connection and at one block, until the guard is dropped. It then finds
    /// what it has parsed before, and no statement locks the file. This delays checkpoints, so it is for a batch of
    /// reads that waits for nothing.
    pub fn pin_reader(&self) -> Result<PinnedReader<'_>> {
        let store = self.take_reader()?;
        store.pin()?;
        Ok(PinnedReader {
            node: self,
            outer: PINNED.replace(Some((self.address(), store))),
            not_send: PhantomData,
        })
    }

    /// Tells two open ledgers apart.
    fn address(&self) -> usize {
        std::ptr::from_ref::<RunningNode>(self).addr()
    }

    /// Runs a closure on this thread's pinned connection, or else on one of the pool.
    pub(crate) fn read<T>(&self, operation: impl FnOnce(&Store) -> Result<T>) -> Result<T> {
        // Taken meanwhile, since a read within this one must not inherit its view of the archive.
        if let Some(pinned) = PINNED.with_borrow_mut(|pinned| pinned.take_if(|(node, _)| *node == self.address())) {
            let answer = operation(&pinned.1);
            PINNED.set(Some(pinned));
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
