//! Puts a backup where `backup --out` says, without ever destroying anything but an older backup.

use app::{ErrorCode, Result, UserError};
use node::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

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
        let content = match std::fs::read_dir(path).map(Iterator::count) {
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

    /// Moves a backup here.
    pub(super) fn receive(&self, backup: &Path) -> Result<()> {
        match self.content {
            Content::Absent => self.create(backup),
            Content::Empty => self.fill(backup),
            Content::FormerBackup => self.replace(backup),
        }
    }

    fn create(&self, backup: &Path) -> Result<()> {
        let new = stage_beside(backup, self.path)?;
        fs::rename(&new, self.path).map_err(|error| UserError::file(self.path, &error))
    }

    /// An empty folder may be a drive's root, which cannot be renamed.
    fn fill(&self, backup: &Path) -> Result<()> {
        copy_checked(backup, self.path).inspect_err(|_| remove_content(self.path))?;
        fs::remove_folder(backup).map_err(|error| UserError::file(backup, &error))
    }

    /// At every moment the drive holds a whole backup.
    fn replace(&self, backup: &Path) -> Result<()> {
        let failed = |error| UserError::file(self.path, &error);
        // Replacing a link would leave the old backup on the drive that it points to.
        let folder = std::fs::canonicalize(self.path).map_err(failed)?;
        let new = stage_beside(backup, &folder)?;
        let former = folder.with_added_extension("sealroad-former");
        fs::remove_folder(&former).map_err(failed)?;
        fs::rename(&folder, &former).map_err(failed)?;
        fs::rename(&new, &folder).map_err(failed)?;
        fs::sync_folder(folder.parent().unwrap_or(&folder)).map_err(failed)?;
        fs::remove_folder(&former).map_err(failed)
    }
}

/// Moves a backup to a folder beside the target, whose name marks it as unfinished.
fn stage_beside(backup: &Path, target: &Path) -> Result<PathBuf> {
    let staged = target.with_added_extension("sealroad.part");
    fs::remove_folder(&staged).map_err(|error| UserError::file(target, &error))?;
    let is_on_same_drive = fs::rename(backup, &staged).is_ok();
    if !is_on_same_drive {
        copy_checked(backup, &staged).inspect_err(|_| drop(fs::remove_folder(&staged)))?;
        fs::restrict_to_owner(&staged);
        fs::remove_folder(backup).map_err(|error| UserError::file(backup, &error))?;
    }
    Ok(staged)
}

/// Copies a backup and reads the copy back.
fn copy_checked(from: &Path, to: &Path) -> Result<()> {
    fs::copy_folder(from, to, &[]).map_err(|error| UserError::file(to, &error))?;
    if node::altered_files(to) != node::altered_files(from) {
        return Err(ErrorCode::BackupCopyDiffers.with("path", to.display()));
    }
    Ok(())
}

/// Clears a failed copy away, or the next attempt would find the folder occupied.
fn remove_content(folder: &Path) {
    for entry in std::fs::read_dir(folder).into_iter().flatten().flatten() {
        let _left = fs::remove_file(&entry.path()).or_else(|_| fs::remove_folder(&entry.path()));
    }
}
