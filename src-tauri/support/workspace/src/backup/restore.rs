//! Restores a backup, plain or encrypted.

use super::require_whole;
use base::error::{ErrorCode, Result, UserError};
use ledger::SecretKey;
use node::{
    BackupSecret, DataFolder, EncryptedBackup, KEYSTORE_FILE, KeyLock, KeyState, Keystore, LocalStore, Loss, WorkFolder,
};
use std::path::{Path, PathBuf};

/// Restores into a folder without a ledger, and returns what the backup lacks. `store` is the folder's, if it is open;
/// it gets the storage key. `secret` is called only if the backup or the folder is encrypted.
pub fn restore(
    backup: &Path,
    folder: &DataFolder,
    store: Option<&LocalStore>,
    only_whole: bool,
    secret: impl FnOnce() -> Result<BackupSecret>,
) -> Result<Vec<Loss>> {
    let at_folder = |error: node::NodeError| UserError::from(error).at("folder");
    let restore_from = |source: &Path| {
        if only_whole {
            require_whole(source).map_err(|error| error.at("folder"))?;
        }
        node::restore(source, folder.path(), store).map_err(at_folder)
    };
    let earlier_form = EncryptedBackup::open(backup).map_err(at_folder)?;
    if !node::is_encrypted_backup(backup) {
        // The folder may have lost only its ledger.
        if node::is_locked(folder.path())
            && let BackupSecret::Passphrase(text) = secret()?
        {
            Keystore::open(folder, &KeyLock::Passphrase(text))?;
        }
        return restore_from(backup);
    }
    let unlock = |secret: &BackupSecret| node::unlock_backup(backup, folder.path(), secret);
    let is_in_keychain = Keystore::state_in(backup) == KeyState::Keychain;
    let opens_here = is_in_keychain && unlock(&BackupSecret::Keychain).is_some();
    let secret = if opens_here { BackupSecret::Keychain } else { secret()? };
    let unlocked = unlock(&secret).ok_or(ErrorCode::BackupWrongSecret)?;
    let key = unlocked.key;
    let decrypted = earlier_form.map(|encrypted| encrypted.decrypt(&key, folder.path()));
    let decrypted = decrypted.transpose().map_err(at_folder)?;
    let source = decrypted.as_ref().map_or(backup, WorkFolder::path);
    if !source.join("ledger.db").exists() {
        return Err(ErrorCode::BackupLedgerDamaged.at("folder"));
    }
    let key_file = folder.path().join(KEYSTORE_FILE);
    let had_keys = key_file.exists();
    let lacking = restore_from(source)?;
    // What has opened the backup must open the restored folder too, even if it is newer than the backup.
    let is_other = |file: &PathBuf| *file != backup.join(KEYSTORE_FILE) || !key_file.exists();
    if let Some(opened_by) = unlocked.key_file.filter(|file| !had_keys && is_other(file)) {
        node::fs::remove_file(&key_file)
            .and_then(|()| node::fs::copy(&opened_by, &key_file))
            .map_err(|error| UserError::file(&key_file, &error))?;
    }
    let hand_over = |store: &LocalStore| {
        let own = key.lineage().find(|key| key.is_of(folder.path()));
        store.use_storage_key(Some(own.unwrap_or(&key).clone()))?;
        store.write_key_note()?;
        store.bar_kits(unlocked.replaced_kits)?;
        if let BackupSecret::Kit(seed) = &secret {
            store.admit_kit(&SecretKey::from_seed(seed).public())?;
        }
        store.encrypt(&|_, _| ())
    };
    match store {
        Some(store) => hand_over(store)?,
        None => hand_over(&LocalStore::open(folder)?)?,
    }
    Ok(lacking)
}
