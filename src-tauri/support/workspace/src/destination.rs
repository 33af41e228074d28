//! Chooses where a file is saved.

use crate::open_ledger::Workspace;
use base::error::{ErrorCode, Result};
use base::platform;
use std::path::PathBuf;

/// The default output folder: the user's downloads, or else the data folder.
pub fn download_folder(workspace: &Workspace) -> PathBuf {
    platform::download_folder().unwrap_or_else(|| workspace.data_path().to_path_buf())
}

/// The file or folder that the user chose, which must be absolute, or else the download folder.
pub fn resolve_destination(workspace: &Workspace, to: Option<&str>) -> Result<PathBuf> {
    let requested = to.map(str::trim).filter(|to| !to.is_empty()).map(PathBuf::from);
    let place = requested.unwrap_or_else(|| download_folder(workspace));
    if !place.is_absolute() {
        return Err(ErrorCode::KeysPathRelative.at("to").with("value", place.display()));
    }
    Ok(place)
}
