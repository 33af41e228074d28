//! Opens a data folder that cannot be written, through a temporary copy.

use crate::CliContext;
use crate::client::Client;
use app::{Result, UserError};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

/// Whether a folder is read-only, in which case no other process can change it either.
pub(super) fn is_read_only(folder: &Path) -> bool {
    let lock = folder.join("lock");
    let opened = std::fs::OpenOptions::new()
        .write(true)
        .create(true)
        .truncate(false)
        .open(lock);
    opened.is_err_and(|error| {
        matches!(
            error.kind(),
            ErrorKind::ReadOnlyFilesystem | ErrorKind::PermissionDenied
        )
    })
}

/// The copy, private to this user and deleted on drop.
pub(crate) struct FolderCopy(PathBuf);

impl FolderCopy {
    /// Copies `folder` to `place`, by default into the system's temporary folder.
    pub(super) fn create(context: &CliContext, folder: &Path, place: Option<PathBuf>) -> Result<Self> {
        let name = format!("sealroad-{}", hex::encode(node::random::<8>()?));
        let copy = Self(place.unwrap_or_else(|| std::env::temp_dir().join(name)));
        node::fs::create_private_folder(&copy.0).map_err(|error| UserError::file(&copy.0, &error))?;
        context.eprint("terminal.read-only", &[("folder", &folder.display().to_string())]);
        let unneeded = ["lock", "backups", app::log_file::LOG_FOLDER];
        node::fs::copy_folder(folder, &copy.0, &unneeded).map_err(|error| UserError::file(&copy.0, &error))?;
        node::skip_update_backup(&copy.0)?;
        Ok(copy)
    }

    pub(super) fn path(&self) -> &Path {
        &self.0
    }

    /// Opens it for reading. The copy must outlast the client.
    pub(super) fn open(self, context: &CliContext) -> Result<(Client, Option<Self>)> {
        let copy_context = CliContext {
            language: context.language,
            data: Some(self.0.clone()),
            passphrase_file: context.passphrase_file.clone(),
        };
        Ok((Client::open_readable(&copy_context)?, Some(self)))
    }
}

impl Drop for FolderCopy {
    fn drop(&mut self) {
        // What is left is removed by the next backup, or with the system's temporary files.
        let _left = node::fs::remove_folder(&self.0);
    }
}
