//! Writes backups of the open ledger.

use super::logging::run_logged;
use super::workspace::Workspace;
use crate::api::GeneratedFile;
use crate::error::{Result, UserError};
use std::fs::Metadata;
use std::path::Path;

pub(crate) use node::BACKUP_FOLDER;

/// Writes a backup into `backups` of a data folder. The node verifies it by reading it back.
pub(crate) fn write(workspace: &Workspace, data: &Path) -> Result<GeneratedFile> {
    let folder = data.join(BACKUP_FOLDER);
    std::fs::create_dir_all(&folder).map_err(|error| UserError::file(&folder, &error))?;
    let stamp: String = workspace
        .clock
        .now()
        .to_string()
        .chars()
        .filter(char::is_ascii_alphanumeric)
        .collect();
    let kind = if workspace.is_sample() { "sample" } else { "ledger" };
    let path = folder.join(format!("{kind}-{stamp}.sealroad-backup"));
    run_logged("backup", || Ok(workspace.node.backup(&path)?))?;
    let data = std::fs::metadata(&path).map_err(|error| UserError::file(&path, &error))?;
    let size = if data.is_dir() {
        list_folder(&path)?.iter().map(|(_, data)| data.len()).sum()
    } else {
        data.len()
    };
    Ok(GeneratedFile::saved(&path, size))
}

pub(crate) fn list_folder(folder: &Path) -> Result<Vec<(String, Metadata)>> {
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
