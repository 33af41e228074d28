//! A snapshot of a node's state for health checks and monitoring.

use crate::error::Halt;
use crate::runtime::node::Node;
use crate::store::Store;
use ledger::Time;
use std::sync::atomic::Ordering;

/// A node's state at one moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NodeMetrics {
    /// Height of the newest block, 0 before the first.
    pub height: u64,
    /// Time of the newest block.
    pub block_time: Option<Time>,
    /// Why no new records are confirmed; `None` in normal operation.
    pub halt: Option<Halt>,
    /// Records in the outbox; `None` if the ledger cannot be read.
    pub outbox_len: Option<u64>,
    /// Records in the mempool; 0 unless the node runs BFT consensus.
    pub mempool_len: usize,
    /// Records that have reached the signature check since the start.
    pub checked_records: u64,
    /// The consensus round in progress; `None` when idle or not running BFT consensus.
    pub round: Option<u32>,
    /// Other validators that are online; 0 without a network.
    pub connected_peers: usize,
    /// Size of the validator set of the next block.
    pub validators: usize,
}

impl Node {
    /// This validator's weight while it does not vote for fear of signing twice; otherwise 0.
    #[must_use]
    pub fn withheld_weight(&self) -> u64 {
        self.shared.gauges.read().withheld_weight
    }

    /// The current metrics. It never waits for the writer thread.
    #[must_use]
    pub fn metrics(&self) -> NodeMetrics {
        let head = self.head();
        let gauges = *self.shared.gauges.read();
        NodeMetrics {
            height: head.map_or(0, |head| head.height),
            block_time: head.map(|head| head.time),
            halt: self.halt_reason(),
            outbox_len: self.read(Store::pending_count).ok(),
            mempool_len: gauges.mempool_len,
            checked_records: self.shared.queued_records.load(Ordering::Relaxed),
            round: gauges.round,
            connected_peers: self.shared.broadcast.get().map_or(0, |links| links.connected_peers()),
            validators: gauges.validators,
        }
    }
}
