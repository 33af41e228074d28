//! Writes backups of the open ledger.

pub mod calls;
pub mod daily;
mod drive;
pub mod erasures;
pub mod escrow;
pub mod former_keys;
pub mod key_change;
pub mod last_numbers;
pub mod losses;
mod origin;
pub mod restore;
pub mod restores;
pub mod rotation;
pub mod search;
pub mod successor;
pub mod types;

pub use node::BACKUP_FOLDER;

use crate::open_ledger::Workspace;
use crate::protection;
use base::error::{ErrorCode, Result, UserError};
use base::logging::{run_logged, warn_on_error};
use base::replies::GeneratedFile;
use node::{KeyState, Keystore, LocalStore};
use std::fs::Metadata;
use std::path::Path;
use types::WrittenBackup;

/// The end of a backup's name.
pub const EXTENSION: &str = ".sealroad-backup";

/// Writes a backup into `backups` of a data folder. The node verifies it by reading it back.
pub fn write(workspace: &Workspace, data: &Path) -> Result<WrittenBackup> {
    let folder = data.join(BACKUP_FOLDER);
    std::fs::create_dir_all(&folder).map_err(|error| UserError::file(&folder, &error))?;
    write_into(workspace, &folder)
}

fn write_into(workspace: &Workspace, folder: &Path) -> Result<WrittenBackup> {
    let stamp: String = workspace
        .clock
        .now()
        .to_string()
        .chars()
        .filter(char::is_ascii_alphanumeric)
        .collect();
    let kind = if workspace.is_sample() { "sample" } else { "ledger" };
    write_as(workspace, &folder.join(format!("{kind}-{stamp}{EXTENSION}")))
}

/// Writes a backup as the new folder `path`, with the requests to erase beside it.
pub fn write_to(workspace: &Workspace, path: &Path) -> Result<WrittenBackup> {
    if let Some(folder) = path.parent().filter(|folder| folder.to_str().is_some()) {
        warn_on_error("note the folder", erasures::note_chosen(&workspace.local_store, folder));
    }
    let written = write_as(workspace, path)?;
    erasures::copy_to_backups(workspace);
    Ok(written)
}

/// The data folder's drive may be full.
fn write_as(workspace: &Workspace, path: &Path) -> Result<WrittenBackup> {
    protection::require_encrypted(workspace)?;
    warn_on_error("follow passphrase and kit", protection::follow_secrets(workspace));
    protection::require_current_key(workspace)?;
    let lacking = run_logged("backup", || Ok(workspace.node.backup(path)?))?;
    if daily::has_current_key(workspace, path) {
        warn_on_error("note the backup", daily::note_backup(workspace));
    }
    Ok(WrittenBackup {
        file: GeneratedFile::saved(path, stored_bytes(path)?),
        losses: losses::announce(workspace, &lacking),
        warnings: current_key_warnings(workspace)?,
    })
}

/// What of a folder's files cannot be opened, here or with the kit alone, and what would open them.
pub fn key_warnings(folder: &Path, store: &LocalStore) -> Result<Vec<UserError>> {
    let closed = former_keys::closed_count(store)?;
    let mut warnings = Vec::from_iter((closed > 0).then(|| ErrorCode::BackupFormerKeys.with("total", closed)));
    warnings.extend(escrow::has_gap(folder, store)?.then(|| ErrorCode::BackupKitIncomplete.into()));
    let needs_keychain = Keystore::state_in(folder) == KeyState::Keychain;
    warnings.extend(needs_keychain.then(|| ErrorCode::ProtectionKeychain.into()));
    Ok(warnings)
}

/// Like [`key_warnings`], after trying the closed files again.
pub fn current_key_warnings(workspace: &Workspace) -> Result<Vec<UserError>> {
    former_keys::count(workspace)?;
    key_warnings(&workspace.path, &workspace.local_store)
}

/// Checks a backup before it is restored.
///
/// # Errors
/// If it lacks anything.
pub fn require_whole(backup: &Path) -> Result<()> {
    let lacking = losses::summary(&node::check_backup(backup)?);
    if lacking.count == 0 {
        return Ok(());
    }
    let names: Vec<String> = lacking.first.into_iter().map(|item| item.name).collect();
    Err(ErrorCode::BackupIncomplete
        .with("total", lacking.count)
        .with("names", names.join("; ")))
}

/// The size of a file or of all in a folder; 0 if there is none.
pub(crate) fn stored_bytes(path: &Path) -> Result<u64> {
    match std::fs::metadata(path) {
        Ok(data) if data.is_dir() => list_folder(path)?
            .iter()
            .map(|(name, _)| stored_bytes(&path.join(name)))
            .sum(),
        Ok(data) => Ok(data.len()),
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => Ok(0),
        Err(error) => Err(UserError::file(path, &error)),
    }
}

pub fn list_folder(folder: &Path) -> Result<Vec<(String, Metadata)>> {
    let failed = |error: std::io::Error| UserError::file(folder, &error);
    let mut entries = Vec::new();
    for entry in std::fs::read_dir(folder).map_err(failed)? {
        let entry = entry.map_err(failed)?;
        entries.push((
            entry.file_name().to_string_lossy().into_owned(),
            entry.metadata().map_err(failed)?,
        ));
    }
    Ok(entries)
}
