//! Turns the protection of a data folder on, and keeps its storage key within reach of passphrase and recovery kit.

use crate::backup::{escrow, former_keys};
use crate::keys;
use crate::open_ledger::Workspace;
use base::error::{ErrorCode, Result};
use ledger::PublicKey;
use node::{Keystore, LocalStore, StorageKey};

/// Encrypts secrets and backups from now on. If it is interrupted, the next unlocking completes it.
pub fn turn_on(workspace: &Workspace) -> Result<()> {
    ensure_key(
        workspace.keys().as_mut().ok_or(ErrorCode::Locked)?,
        &workspace.local_store,
    )?;
    complete(workspace)
}

/// Hands the storage key of a protected folder to its store. A key file that lacks it, as after a recovery, gets it.
pub fn unlock(keys: &mut Keystore, store: &LocalStore) -> Result<()> {
    if store.is_protected() || keys.storage_key().is_some() {
        ensure_key(keys, store)?;
    }
    Ok(())
}

fn ensure_key(keys: &mut Keystore, store: &LocalStore) -> Result<()> {
    if keys.storage_key().is_none() {
        keys.set_storage_key(&store.storage_key().map_or_else(StorageKey::generate, Ok)?)?;
    }
    store.use_storage_key(keys.storage_key());
    Ok(())
}

/// Brings an unlocked folder up to date with its keys. Secrets from before the protection are encrypted once the kit
/// can open them.
pub fn complete(workspace: &Workspace) -> Result<()> {
    follow_kit(workspace)?;
    workspace.private.encrypt_secrets()?;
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
    Ok(current)
}
