//! The ledger as of one block, for building proofs while further blocks are written.

use super::Chain;
use crate::error::Result;
use crate::store::{Store, UnflushedNodes};
use ledger::Subject;
use ledger::index::IndexProof;

/// The states and the subject index at one height.
pub struct Snapshot<'a> {
    /// A connection that sees no later block.
    pub store: &'a Store,
    /// The index nodes that were not in the file at that height.
    pub unflushed: UnflushedNodes,
    pub height: u64,
}

impl Snapshot<'_> {
    /// Proves a subject's value, or its absence, under the header at this height.
    pub fn prove(&self, subject: &Subject) -> Result<IndexProof> {
        Ok(self.unflushed.prove(self.store, &subject.index_key())?.proof)
    }
}

impl Chain {
    /// A snapshot on the writer's own connection, for a driver without threads.
    pub fn snapshot(&self) -> Snapshot<'_> {
        Snapshot {
            store: &self.store,
            unflushed: self.tree.unflushed(),
            height: self.height(),
        }
    }
}
