//! Encrypts a firm's data folder, and keeps its storage key within reach of passphrase and recovery kit.

use crate::backup::{escrow, former_keys};
use crate::keys;
use crate::listeners::Listeners;
use crate::open_ledger::Workspace;
use base::error::{ErrorCode, Result, UserError};
use base::logging::warn_on_error;
use ledger::PublicKey;
use node::{KeyLock, Keystore, LocalStore, NodeError, StorageKey};
use serde_json::json;
use std::path::Path;

/// Where the command line of releases up to 0.4.0 has stored a passphrase of its own making, beside the keys.
pub const STORED_PASSPHRASE_FILE: &str = "terminal-passphrase";

/// The passphrase in that file, if there is one.
pub fn stored_passphrase(folder: &Path) -> Result<Option<String>> {
    let file = folder.join(STORED_PASSPHRASE_FILE);
    let text = file.exists().then(|| base::files::read_text(&file)).transpose()?;
    Ok(text.map(|text| text.trim().to_owned()))
}

/// Opens a folder's keys. A passphrase that is stored beside them protects nothing, so the given one takes its place.
pub fn open_keys(folder: &Path, passphrase: &str) -> Result<Keystore> {
    let open = |text: &str| Keystore::open_in(folder, &KeyLock::Passphrase(text.to_owned()));
    let Some(stored) = stored_passphrase(folder)? else {
        return Ok(open(passphrase)?);
    };
    let keys = match open(&stored) {
        Ok(mut keys) => {
            keys.set_passphrase(passphrase.to_owned())?;
            keys
        }
        // The change was interrupted before the file was deleted.
        Err(NodeError::WrongPassphrase) => open(passphrase)?,
        Err(error) => return Err(error.into()),
    };
    let file = folder.join(STORED_PASSPHRASE_FILE);
    node::fs::remove_file(&file).map_err(|error| UserError::file(&file, &error))?;
    Ok(keys)
}

/// Opens the store of a firm's folder, whose ledger is closed, and encrypts what is still plain. What cannot be
/// encrypted now, as on a full drive, stays readable and is tried again next time.
pub fn unlock(keys: &mut Keystore, store: &LocalStore, listeners: &Listeners) -> Result<()> {
    match (keys.storage_key(), store.storage_key()) {
        (Some(_), _) => {}
        // After a recovery the key file is new.
        (None, Some(key)) => keys.set_storage_key(&key)?,
        // The key file is older than the encrypted data.
        (None, None) if store.is_locked() => return Err(ErrorCode::Locked.into()),
        (None, None) => warn_on_error("save the storage key", keys.set_storage_key(&StorageKey::generate()?)),
    }
    store.use_storage_key(keys.storage_key())?;
    if store.storage_key().is_some() {
        let progress = |done, of| listeners.emit(&json!({ "event": "encrypt", "done": done, "of": of }));
        warn_on_error("encrypt the data folder", store.encrypt(&progress));
        store.use_storage_key(None)?;
    }
    Ok(())
}

/// Refuses to copy a folder of an earlier release before its first unlocking, since the copy would be plain.
pub(crate) fn require_encrypted(workspace: &Workspace) -> Result<()> {
    if !workspace.is_sample() && !node::is_encrypted(&workspace.path) {
        return Err(ErrorCode::BackupNotEncrypted.into());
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
