//! Reads a consistent snapshot of the ledger on the caller's thread, while the writer goes on.

use crate::chain::Snapshot;
use crate::error::Result;
use crate::runtime::driver::Driver;
use crate::runtime::node::Node;

impl Node {
    /// Runs `read` on the newest block, with what `take` got from the driver at that block. The writer only starts
    /// the read transaction, between two blocks.
    ///
    /// The write-ahead log cannot be reused while a snapshot is open, so read append-only data afterwards. `read` must
    /// not open another snapshot.
    pub(crate) fn with_snapshot<E: Send + 'static, T>(
        &self,
        take: impl FnOnce(&Driver) -> E + Send + 'static,
        read: impl FnOnce(&Snapshot<'_>, E) -> Result<T>,
    ) -> Result<T> {
        let _open = self.shared.snapshots.read();
        let store = self.take_reader()?;
        let (store, unflushed, height, taken) = self.with_driver(move |driver| {
            store.begin()?;
            // The first read decides what a transaction sees.
            store.tree_height()?;
            Ok((store, driver.chain.tree.unflushed(), driver.height(), take(driver)))
        })?;
        let snapshot = Snapshot {
            store: &store,
            unflushed,
            height,
        };
        let answer = read(&snapshot, taken);
        store.roll_back()?;
        self.return_reader(store);
        answer
    }
}
