//! Encrypts a protected data folder, and keeps its storage key within reach of passphrase and recovery kit.

use crate::backup::{escrow, former_keys};
use crate::keys;
use crate::listeners::Listeners;
use crate::open_ledger::Workspace;
use base::error::{ErrorCode, Result};
use base::logging::warn_on_error;
use ledger::PublicKey;
use node::{Keystore, LocalStore};
use serde_json::json;

/// Opens the store of a protected folder, whose ledger is closed, and encrypts what is still plain. What cannot be
/// encrypted now is tried again next time.
pub fn unlock(keys: &mut Keystore, store: &LocalStore, listeners: &Listeners) -> Result<()> {
    hand_over(keys, store)?;
    if store.storage_key().is_some() {
        let progress = |done, of| listeners.emit(&json!({ "event": "encrypt", "done": done, "of": of }));
        warn_on_error("encrypt the data folder", store.encrypt(&progress));
        store.use_storage_key(None)?;
    }
    Ok(())
}

/// Hands the storage key of a protected folder to its store. A key file that lacks it, as after a recovery, gets it.
pub fn hand_over(keys: &mut Keystore, store: &LocalStore) -> Result<()> {
    if let (None, Some(key)) = (keys.storage_key(), store.storage_key()) {
        keys.set_storage_key(&key)?;
    }
    Ok(store.use_storage_key(keys.storage_key())?)
}

/// Refuses to copy a protected folder of an earlier release before its first unlocking, since the copy would be plain.
pub(crate) fn require_encrypted(workspace: &Workspace) -> Result<()> {
    if workspace.local_store.is_protected() && !node::is_encrypted(&workspace.path) {
        return Err(ErrorCode::Locked.into());
    }
    Ok(())
}

/// Brings an unlocked folder up to date with its keys.
pub fn complete(workspace: &Workspace) -> Result<()> {
    follow_kit(workspace)?;
    former_keys::count(workspace)
}

/// Lets the firm's current kit open the folder's keys, and no replaced one. Returns the current kit.
pub fn follow_kit(workspace: &Workspace) -> Result<Option<PublicKey>> {
    let store = &workspace.local_store;
    let Some(state) = keys::party_state(workspace, &workspace.party())? else {
        return Ok(None);
    };
    let current = state.kit_key().copied();
    if let Some(kit) = &current {
        store.admit_kit(kit)?;
        escrow::update(workspace, kit)?;
    }
    let replaced = state.keys.iter().filter(|mandate| Some(mandate.key) != current);
    let replaced = Vec::from_iter(replaced.map(|mandate| mandate.key.to_string()));
    escrow::prune(store, |kit| replaced.iter().any(|key| key == kit))?;
    store.update_key_note()?;
    Ok(current)
}
