//! Creates or converts ledgers without opening them.

use crate::error::{NodeError, Result};
use crate::folder::DataFolder;
use crate::runtime::driver::Driver;
use crate::runtime::node::Node;
use crate::store::{LEDGER_FILE, Store};
use ledger::Genesis;
use std::path::Path;

impl Node {
    /// Creates a ledger in a folder that has none, to be opened later, as for a validator whose peers are not running
    /// yet.
    ///
    /// # Errors
    /// [`NodeError::LedgerExists`], or it cannot be written.
    pub fn prepare(folder: &DataFolder, genesis: &Genesis) -> Result<()> {
        Driver::create(folder.path(), genesis)
    }

    /// Creates a light node's ledger in a folder that has none, starting from `trusted`, to be opened later.
    ///
    /// # Errors
    /// [`NodeError::LedgerExists`], or it cannot be written.
    pub fn prepare_light(folder: &DataFolder, trusted: &ledger::Trusted) -> Result<()> {
        crate::light::LightClient::create(folder.path(), trusted)
    }

    /// Converts the folder to a full node, which fetches all blocks from the first; the outbox is preserved. With a
    /// `fresh` vote key, which has never signed, it votes as soon as it is in the set.
    ///
    /// # Errors
    /// If it cannot be read or written.
    pub fn convert_to_full_node(folder: &DataFolder, fresh: bool) -> Result<()> {
        if fresh {
            // First, so that a crash in between does not leave a fresh key that is taken for a used one.
            Driver::create_vote_log(folder.path())?;
        }
        convert_to_full_node(folder.path())
    }
}

/// Converts a light node's ledger into a full node's, containing only the genesis and the outbox.
fn convert_to_full_node(folder: &Path) -> Result<()> {
    if !folder.join(LEDGER_FILE).exists() {
        return Ok(());
    }
    let store = Store::open(folder)?;
    if !store.light {
        return Ok(());
    }
    let (genesis, pending, rejected) = (store.genesis()?, store.pending_records()?, store.rejected_records()?);
    let genesis = genesis.ok_or_else(|| NodeError::NoLedger(folder.to_path_buf()))?;
    drop(store);
    // Built in a subfolder and then swapped in, so that a crash loses no signed record.
    let staging = folder.join("whole");
    let failed = |path: &Path| NodeError::io_at("write", path);
    let _left_over = std::fs::remove_dir_all(&staging);
    std::fs::create_dir_all(&staging).map_err(failed(&staging))?;
    Driver::create(&staging, &genesis)?;
    let full_store = Store::open(&staging)?;
    pending.iter().try_for_each(|record| full_store.save_pending(record))?;
    rejected
        .iter()
        .try_for_each(|one| full_store.save_rejected(&one.record, &one.violation, one.at))?;
    drop(full_store);
    crate::store::checkpoint(&staging.join(LEDGER_FILE))?;
    for log_file in ["ledger.db-wal", "ledger.db-shm"] {
        let _none = std::fs::remove_file(folder.join(log_file));
    }
    crate::folder::rename_durably(&staging.join(LEDGER_FILE), &folder.join(LEDGER_FILE))?;
    std::fs::remove_dir_all(&staging).map_err(failed(&staging))
}
