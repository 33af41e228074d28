//! Notices a data folder that all accounts of the computer can open, and restricts it if the user wants that.

use super::app::App;
use base::error::{ErrorCode, Result, UserError};
use serde_json::json;
use std::path::Path;

const NAMESPACE: &str = "settings";
/// Holds the folder's path, so that the choice does not follow a backup to another place.
const LEFT_OPEN_KEY: &str = "folder-left-open";

/// Access for a group alone is taken for an operator's choice.
#[cfg(unix)]
fn is_open_to_all(folder: &Path) -> std::io::Result<bool> {
    use std::os::unix::fs::PermissionsExt as _;
    Ok(folder.metadata()?.permissions().mode() & 0o007 != 0)
}

#[cfg(not(unix))]
fn is_open_to_all(_folder: &Path) -> std::io::Result<bool> {
    Ok(false)
}

/// The path of the data folder, if it is open to all and the user has not chosen that.
pub(super) fn exposed_folder(app: &App) -> Result<Option<String>> {
    let folder = app.folder.path();
    let is_open = match is_open_to_all(folder) {
        // It was moved while the program runs, which must not end the session.
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => false,
        is_open => is_open.map_err(|error| UserError::file(folder, &error))?,
    };
    let path = folder.display().to_string();
    let is_exposed = is_open && app.local_store.get(NAMESPACE, LEFT_OPEN_KEY)? != Some(json!(path));
    Ok(is_exposed.then_some(path))
}

/// Restricts the data folder to its owner, or notes that it is to stay as it is.
pub(super) fn choose(app: &App, owner_only: bool) -> Result<()> {
    let folder = app.folder.path();
    if !owner_only {
        return Ok(app
            .local_store
            .put(NAMESPACE, LEFT_OPEN_KEY, &json!(folder.display().to_string()))?);
    }
    node::fs::restrict_to_owner(folder);
    if is_open_to_all(folder).map_err(|error| UserError::file(folder, &error))? {
        Err(ErrorCode::FolderNotRestricted.with("path", folder.display()))
    } else {
        Ok(())
    }
}
