//! Truncates the write-ahead logs of a running node, each through the connection that writes it.

use super::driver::{Driver, Mode};
use super::node::Node;
use crate::error::{Halt, Result};
use crate::store::wal;

impl Driver {
    fn shrink_logs(&self) -> Result<()> {
        // After a failed write a log may have a hole; see `Store::disable_checkpoints`.
        if self.halt == Some(Halt::Damaged) {
            return Ok(());
        }
        wal::shrink(&self.chain.store.connection)?;
        match &self.mode {
            Mode::Solo(Some(voter)) => voter.votes.shrink_log(),
            Mode::Bft(bft) => bft.votes.shrink_log(),
            Mode::Solo(None) | Mode::Light(_) => Ok(()),
        }
    }
}

impl Node {
    /// The rows of `ledger.db` that were written since it was opened, as a measure of load.
    ///
    /// # Errors
    /// If the node has stopped.
    pub fn written_rows(&self) -> Result<u64> {
        self.with_driver(|driver| Ok(driver.chain.store.connection.total_changes()))
    }

    /// Truncates the large logs of the ledger, the votes, the index of readers and the views. Blocks wait meanwhile.
    ///
    /// # Errors
    /// If a write fails.
    pub fn shrink_logs(&self) -> Result<()> {
        let ledger = self.with_driver(|driver| driver.shrink_logs());
        ledger.and(self.reader_index.shrink_log()).and(self.views.shrink_log())
    }
}
