//! Creates or converts ledgers without opening them.

use crate::error::{NodeError, Result};
use crate::folder::DataFolder;
use crate::light::LightClient;
use crate::runtime::driver::Driver;
use crate::runtime::node::Node;
use crate::store::{LEDGER_FILE, Store};
use ledger::light::Certified;
use ledger::{Anchor, Checkpoint, Genesis, Trusted};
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
    pub fn prepare_light(folder: &DataFolder, trusted: &Trusted) -> Result<()> {
        LightClient::create(folder.path(), trusted)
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

    /// Converts a full node that validators no longer give blocks to a light node, which fetches its firm's subjects
    /// again; the outbox is preserved. It starts from its newest block, or from `invited` if that is later.
    ///
    /// # Errors
    /// If it cannot be read or written.
    pub fn convert_to_light_node(folder: &DataFolder, invited: &Trusted) -> Result<()> {
        let folder = folder.path();
        let store = Store::open(folder)?;
        if store.light {
            return Ok(());
        }
        let mut steps = trusted_steps(&store, invited.genesis())?;
        if steps.last().is_none_or(|own| own.height() < invited.height()) {
            steps = vec![invited.clone()];
        }
        replace_ledger(folder, store, |staging| {
            let mut steps = steps.iter();
            LightClient::create(staging, steps.next().unwrap_or(invited))?;
            let light_store = Store::open(staging)?;
            steps.try_for_each(|step| light_store.save_trusted(step))
        })
    }
}

/// The newest stored block that can be a checkpoint, and the set changes above it.
fn trusted_steps(store: &Store, genesis: &Genesis) -> Result<Vec<Trusted>> {
    let top = store.newest_block(true)?.map_or(0, |block| block.height);
    let mut trusted = Trusted::from_anchor(&Anchor::of(genesis.clone()));
    for height in (1..=top).rev() {
        let Some(Certified { commit, header }) = store.certified_header(height)? else {
            continue;
        };
        let set = store
            .validators_at(height)?
            .unwrap_or_else(|| genesis.validators().clone());
        if let Ok(found) = Trusted::from_checkpoint(&Checkpoint::of(genesis.clone(), header, commit, set)) {
            trusted = found;
            break;
        }
    }
    let mut steps = vec![trusted.clone()];
    for change in store.set_changes(trusted.height(), top + 1, u32::MAX)? {
        trusted = trusted
            .change(&change, change.header.time)
            .map_err(|error| NodeError::damaged(LEDGER_FILE, error))?;
        steps.push(trusted.clone());
    }
    Ok(steps)
}

/// Converts a light node's ledger into a full node's, containing only the genesis and the outbox.
fn convert_to_full_node(folder: &Path) -> Result<()> {
    if !folder.join(LEDGER_FILE).exists() {
        return Ok(());
    }
    let store = Store::open(folder)?;
    // A full node reads no archive.
    let unbrought = store.with_archive(|| {
        store
            .shown_archive()
            .map(|archive| archive.unbrought_deals(&store, None))
    });
    if !store.light || unbrought.transpose()?.is_some_and(|deals| !deals.is_empty()) {
        return Ok(());
    }
    let genesis = store
        .genesis()?
        .ok_or_else(|| NodeError::NoLedger(folder.to_path_buf()))?;
    replace_ledger(folder, store, |staging| Driver::create(staging, &genesis))
}

/// Replaces a ledger with the one that `create` makes, to which the outbox and the rejected records move.
fn replace_ledger(folder: &Path, store: Store, create: impl FnOnce(&Path) -> Result<()>) -> Result<()> {
    let pending = store.pending_records()?;
    let rejected = store.rejected_records()?;
    drop(store);
    // Built in a subfolder and then swapped in, so that a crash loses no signed record.
    let staging = folder.join("whole");
    let failed = |path: &Path| NodeError::io_at("write", path);
    let _left_over = crate::fs::remove_folder(&staging);
    std::fs::create_dir_all(&staging).map_err(failed(&staging))?;
    create(&staging)?;
    let new_store = Store::open(&staging)?;
    pending.iter().try_for_each(|record| new_store.save_pending(record))?;
    rejected
        .iter()
        .try_for_each(|one| new_store.save_rejected(&one.record, &one.violation, one.at))?;
    drop(new_store);
    crate::store::checkpoint(&staging.join(LEDGER_FILE))?;
    // The views count blocks on a full node and responses on a light one.
    crate::folder::remove_database(folder, "views.db")?;
    crate::folder::remove_logs(folder, LEDGER_FILE)?;
    crate::folder::rename_durably(&staging.join(LEDGER_FILE), &folder.join(LEDGER_FILE))?;
    crate::fs::remove_folder(&staging).map_err(failed(&staging))
}
