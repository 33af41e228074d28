//! Puts a backup where `backup --out` says, without ever destroying anything but an older backup.

use app::{ErrorCode, Result, UserError};
use node::fs;
use std::fs::DirEntry;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};

/// Ends the name of a new backup until it is in place.
const STAGING_EXTENSION: &str = "sealroad-new";

/// A folder that may receive a backup.
pub(super) struct BackupTarget<'a> {
    path: &'a Path,
    content: Content,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Content {
    Absent,
    Empty,
    FormerBackup,
}

impl<'a> BackupTarget<'a> {
    /// Refuses a folder that holds anything but a backup.
    pub(super) fn check(path: &'a Path) -> Result<Self> {
        let is_foreign = |entry: &io::Result<DirEntry>| {
            !entry
                .as_ref()
                .is_ok_and(|entry| entry.file_name().to_string_lossy().starts_with(STAGING_EXTENSION))
        };
        let content = match std::fs::read_dir(path).map(|entries| entries.filter(is_foreign).count()) {
            Err(error) if error.kind() == ErrorKind::NotFound => Content::Absent,
            Err(error) => return Err(UserError::file(path, &error)),
            Ok(0) => Content::Empty,
            Ok(_) if node::holds_only_a_backup(path)? => Content::FormerBackup,
            Ok(_) => return Err(ErrorCode::BackupTargetOccupied.with("path", path.display())),
        };
        Ok(Self { path, content })
    }

    pub(super) const fn path(&self) -> &Path {
        self.path
    }

    pub(super) fn has_former_backup(&self) -> bool {
        self.content == Content::FormerBackup
    }

    /// The folder itself. Replacing a link would leave the old backup on the drive that it points to.
    fn resolved(&self) -> io::Result<PathBuf> {
        match self.content {
            Content::Absent => std::path::absolute(self.path),
            Content::Empty | Content::FormerBackup => std::fs::canonicalize(self.path),
        }
    }

    /// Where the backup is written, on the target's drive. It is cleared of what an interrupted backup has left.
    pub(super) fn staging(&self) -> Result<PathBuf> {
        let staging = self.resolved().and_then(|folder| {
            let staging = match self.content {
                // An empty folder may be a drive's root, which has nothing beside it.
                Content::Empty => folder.join(STAGING_EXTENSION),
                Content::Absent | Content::FormerBackup => folder.with_added_extension(STAGING_EXTENSION),
            };
            fs::remove_folder(&staging).map(|()| staging)
        });
        staging.map_err(|error| UserError::file(self.path, &error))
    }

    /// A place on the target's drive for a copy of the data folder, cleared like the [staging folder](Self::staging).
    pub(super) fn workplace(&self) -> Result<PathBuf> {
        let place = self.staging()?.with_added_extension("source");
        fs::remove_folder(&place).map_err(|error| UserError::file(self.path, &error))?;
        Ok(place)
    }

    /// Moves the backup from its [staging folder](Self::staging) into place.
    pub(super) fn receive(&self, staged: &Path) -> Result<()> {
        let received = self.resolved().and_then(|folder| {
            match self.content {
                Content::Absent => fs::rename(staged, &folder)?,
                Content::Empty => move_content(staged, &folder)?,
                Content::FormerBackup => replace(&folder, staged)?,
            }
            fs::sync_folder(staged.parent().unwrap_or(&folder))
        });
        received.map_err(|error| UserError::file(self.path, &error))
    }
}

fn move_content(from: &Path, to: &Path) -> io::Result<()> {
    for entry in std::fs::read_dir(from)?.collect::<io::Result<Vec<_>>>()? {
        fs::rename(&entry.path(), &to.join(entry.file_name()))?;
    }
    fs::remove_folder(from)
}

/// At every moment the drive holds a whole backup.
fn replace(folder: &Path, new: &Path) -> io::Result<()> {
    let former = folder.with_added_extension("sealroad-former");
    fs::remove_folder(&former)?;
    fs::rename(folder, &former)?;
    fs::rename(new, folder)?;
    fs::sync_folder(folder.parent().unwrap_or(folder))?;
    fs::remove_folder(&former)
}
