//! Encrypts a firm's data folder, and keeps its storage key within reach of the present passphrase and recovery kit,
//! and of no replaced one.

use crate::backup::{daily, escrow, former_keys, key_change};
use crate::keys;
use crate::listeners::Listeners;
use crate::open_ledger::Workspace;
use base::error::{ErrorCode, Result, UserError};
use base::logging::warn_on_error;
use node::{KeyLock, Keystore, LocalStore, NodeError, StorageKeyOrigin};
use serde_json::json;
use std::collections::BTreeSet;
use std::path::Path;
use systems::parties::records::Holder;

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

/// Opens the store of a firm's folder, whose ledger is closed, and encrypts what is plain or under a replaced key. What
/// cannot be encrypted now, as on a full drive, stays readable and is tried again next time.
pub fn unlock(keys: &mut Keystore, store: &LocalStore, listeners: &Listeners) -> Result<()> {
    match (keys.storage_key(), store.storage_key()) {
        (Some(own), Some(key)) if key.has_replaced(own.public) => keys.adopt_storage_key(&key)?,
        (Some(_), _) => {}
        // After a recovery the key file is new.
        (None, Some(key)) => keys.adopt_storage_key(&key)?,
        // The key file is older than the encrypted data.
        (None, None) if store.is_locked() => return Err(ErrorCode::Locked.into()),
        (None, None) => warn_on_error("save the storage key", keys.replace_storage_key().map(drop)),
    }
    store.use_storage_key(keys.storage_key())?;
    warn_on_error("seal the copies' keys anew", keys.reseal_copies());
    if store.storage_key().is_some() {
        warn_on_error("replace the storage key", replace_key_if_due(keys, store));
        let progress = |done, of| listeners.emit(&json!({ "event": "encrypt", "done": done, "of": of }));
        warn_on_error("encrypt the data folder", store.encrypt(&progress));
        store.use_storage_key(None)?;
    }
    Ok(())
}

/// Whether [`unlock`] has anything to encrypt or to replace.
pub fn has_work_left(keys: &Keystore, folder: &Path) -> bool {
    let is_noted = keys.storage_key().is_some_and(|key| key.is_of(folder));
    !is_noted || has_outlived_passphrase(keys) || node::has_data_to_encrypt(folder)
}

/// Whether a passphrase other than the present one may have opened the storage key.
pub fn has_outlived_passphrase(keys: &Keystore) -> bool {
    keys.storage_key().is_some() && keys.storage_key_origin() != StorageKeyOrigin::PresentPassphrase
}

/// Replaces a storage key that a former passphrase or kit finds in an earlier backup. Saving the key file is the step
/// that counts: the new key opens all that the former did, and every unlocking goes on from there.
fn replace_key_if_due(keys: &mut Keystore, store: &LocalStore) -> Result<()> {
    let is_exposed = store.is_storage_key_exposed()?;
    if !is_exposed && !has_outlived_passphrase(keys) {
        return Ok(());
    }
    // The kit opens a folder of release 0.4.0 only while its key file names the former key.
    store.write_key_note()?;
    if is_exposed || keys.storage_key_origin() == StorageKeyOrigin::FormerPassphrase {
        key_change::note(store)?;
    }
    daily::note_new_storage_key(store)?;
    Ok(store.change_storage_key(keys.replace_storage_key()?)?)
}

/// Refuses to copy a folder of an earlier release before its first unlocking, since the copy would be plain.
pub(crate) fn require_encrypted(workspace: &Workspace) -> Result<()> {
    if !workspace.is_sample() && !node::is_encrypted(&workspace.path) {
        return Err(ErrorCode::BackupNotEncrypted.into());
    }
    Ok(())
}

/// Refuses a backup that a replaced passphrase or kit would open: the keys are locked, or the new one cannot be saved.
pub(crate) fn require_current_key(workspace: &Workspace) -> Result<()> {
    let store = &workspace.local_store;
    let origin = workspace.keys().as_ref().map(Keystore::storage_key_origin);
    let is_noted = store.storage_key().is_none_or(|key| key.is_of(&workspace.path));
    // A damaged store must not prevent the backup of the rest.
    let is_exposed = matches!(store.is_storage_key_exposed(), Ok(true));
    if is_exposed || !is_noted || origin == Some(StorageKeyOrigin::FormerPassphrase) {
        return Err(ErrorCode::BackupFormerStorageKey.into());
    }
    Ok(())
}

/// Brings an unlocked folder up to date with its keys.
pub fn complete(workspace: &Workspace) -> Result<()> {
    follow_secrets(workspace)?;
    former_keys::count(workspace)
}

/// Lets the firm's current kit open the folder's keys. After a passphrase or kit was replaced, later backups get a new
/// storage key, if the keys are unlocked.
pub fn follow_secrets(workspace: &Workspace) -> Result<()> {
    let followed = follow_kit(workspace);
    let replaced = match workspace.keys().as_mut().filter(|_| !workspace.is_sample()) {
        Some(keys) => replace_key_if_due(keys, &workspace.local_store),
        None => Ok(()),
    };
    followed.and(replaced)
}

fn follow_kit(workspace: &Workspace) -> Result<()> {
    let store = &workspace.local_store;
    let Some(state) = keys::party_state(workspace, &workspace.party())? else {
        return Ok(());
    };
    let current = state.kit_key().copied();
    if let Some(kit) = &current {
        store.admit_kit(kit)?;
        escrow::update(workspace, kit)?;
    }
    let kits = state.keys.iter().filter(|mandate| mandate.holder == Some(Holder::Kit));
    let replaced = kits.filter(|mandate| Some(mandate.key) != current);
    let replaced = BTreeSet::from_iter(replaced.map(|mandate| mandate.key.to_string()));
    escrow::prune(store, |kit| replaced.contains(kit))?;
    Ok(store.bar_kits(replaced)?)
}
