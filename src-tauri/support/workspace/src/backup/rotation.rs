//! Names the daily backups in their folder, and decides which of them may be deleted.

use super::{BACKUP_FOLDER, EXTENSION, list_folder, losses, stored_bytes};
use crate::open_ledger::Workspace;
use crate::protection;
use base::error::{ErrorCode, Result, UserError};
use base::logging::run_logged;
use base::sort::IndirectSort;
use ledger::Time;
use node::{BackupSources, EncryptedBackup, Loss, NodeError};
use std::io::Write as _;
use std::path::{Path, PathBuf};

/// Days whose first backup is kept.
pub const KEPT: usize = 14;
/// The same in the data folder, whose drive the data needs.
const KEPT_BESIDE_DATA: usize = 2;
/// How the names of the daily backups in the data folder begin, and those of the copies before updates.
const OWN_PREFIXES: [&str; 2] = ["daily-", "before-update-"];
/// What follows the prefix in a day's first backup, with 0 for any digit.
const DAY_FORM: &str = "0000-00-00";
/// The same in a backup on closing, which is kept until there is a newer backup.
const CLOSING_FORM: &str = "0000-00-00T000000000Z";
const DRAFT_SUFFIX: &str = ".part";
const PROBE_BLOCK_BYTES: usize = 1 << 16;

/// This computer's backups of one ledger in a folder, which several firms and computers may share.
pub(super) struct Rotation<'a> {
    workspace: &'a Workspace,
    folder: &'a Path,
    prefix: String,
    kept_days: usize,
}

/// The backups among a data folder's own that nobody has asked for.
pub fn made_unasked(own_backups: &Path) -> Result<Vec<PathBuf>> {
    if !own_backups.exists() {
        return Ok(Vec::new());
    }
    let names = list_folder(own_backups)?.into_iter().map(|(name, _)| name);
    let unasked = names.filter(|name| OWN_PREFIXES.iter().any(|prefix| name.starts_with(prefix)));
    Ok(unasked.map(|name| own_backups.join(name)).collect())
}

impl<'a> Rotation<'a> {
    pub(super) fn new(workspace: &'a Workspace, folder: &'a Path) -> Self {
        let place = format!(
            "{} {} {}",
            workspace.node.network(),
            workspace.party(),
            workspace.path.display()
        );
        let (prefix, kept_days) = if folder == workspace.path.join(BACKUP_FOLDER) {
            (OWN_PREFIXES[0].to_owned(), KEPT_BESIDE_DATA)
        } else {
            let hash = ledger::Hash::of(place.as_bytes()).to_string();
            (format!("sealroad-{hash:.8}-"), KEPT)
        };
        Self {
            workspace,
            folder,
            prefix,
            kept_days,
        }
    }

    fn path(&self, stamp: &str) -> PathBuf {
        self.folder.join(format!("{}{stamp}{EXTENSION}", self.prefix))
    }

    pub(super) fn first_of_day(&self, now: Time) -> PathBuf {
        self.path(&format!("{:.10}", now.to_string()))
    }

    pub(super) fn on_closing(&self, now: Time) -> PathBuf {
        self.path(&now.to_string().replace([':', '.'], ""))
    }

    /// Those with one of these forms of name, newest first.
    fn list(&self, forms: &[&str], suffix: &str) -> Result<Vec<PathBuf>> {
        let form_of = |name: &str| {
            let stamp = name
                .strip_prefix(&self.prefix)?
                .strip_suffix(suffix)?
                .strip_suffix(EXTENSION)?;
            Some(stamp.replace(|character: char| character.is_ascii_digit(), "0"))
        };
        let mut names: Vec<String> = list_folder(self.folder)?.into_iter().map(|(name, _)| name).collect();
        names.retain(|name| form_of(name).is_some_and(|form| forms.contains(&form.as_str())));
        names.sort();
        Ok(names.iter().rev().map(|name| self.folder.join(name)).collect())
    }

    /// Writes a backup and returns what it lacks. A missing folder is not created: its drive may not be connected.
    pub(super) fn write(&self, to: &Path) -> Result<Vec<Loss>> {
        let interrupted = self.list(&[DAY_FORM, CLOSING_FORM], DRAFT_SUFFIX)?;
        interrupted.iter().try_for_each(|draft| remove(draft))?;
        protection::require_encrypted(self.workspace)?;
        protection::follow_secrets(self.workspace)?;
        protection::require_current_key(self.workspace)?;
        run_logged("daily backup", || {
            let mut spare: Option<Vec<PathBuf>> = None;
            loop {
                match self.workspace.node.backup(to) {
                    Err(NodeError::DiskFull) => {}
                    other => return Ok(other?),
                }
                if spare.is_none() {
                    spare = Some(self.spare_for(to)?);
                }
                let oldest = spare.as_mut().and_then(Vec::pop);
                remove(&oldest.ok_or_else(|| ErrorCode::BackupDriveFull.with("folder", self.folder.display()))?)?;
            }
        })
    }

    /// Writes a new backup, and deletes those of `outdated` that hold nothing which it lacks.
    pub(super) fn replace(&self, outdated: &[PathBuf], now: Time) -> Result<()> {
        let newest = self.on_closing(now);
        let needed = BackupSources::open(outdated).needed_for(&self.write(&newest)?);
        let mut needless = outdated.iter().filter(|path| !needed.contains(*path));
        needless.try_for_each(|path| remove(path))
    }

    /// Deletes them all, unless data is damaged that they may hold.
    pub(super) fn clear(&self) -> Result<()> {
        if losses::load(&self.workspace.local_store)?.count > 0 {
            return Ok(());
        }
        let all = self.list(&[DAY_FORM, CLOSING_FORM], "")?;
        all.iter().try_for_each(|path| remove(path))
    }

    /// Deletes what the backup `newest` makes unnecessary.
    pub(super) fn prune(&self, newest: &Path, losses: &[Loss]) -> Result<()> {
        let all = self.list(&[DAY_FORM, CLOSING_FORM], "")?;
        let mut days = self.list(&[DAY_FORM], "")?;
        // Names from a time when the clock was ahead must not push out the recent ones.
        days.order_by_key(|path| path.as_path() > newest);
        let mut kept = BackupSources::open(&all).needed_for(losses);
        kept.extend(days.into_iter().take(self.kept_days).chain([newest.to_path_buf()]));
        all.iter()
            .filter(|path| !kept.contains(*path))
            .try_for_each(|path| remove(path))
    }

    /// The backups that may make room for `to`, newest first; none if that would not help.
    fn spare_for(&self, to: &Path) -> Result<Vec<PathBuf>> {
        let report = self.workspace.node.fsck()?;
        if let Some(fault) = report.faults.iter().find(|fault| fault.file == "ledger.db") {
            return Err(ErrorCode::NodeDamaged
                .with("file", fault.file)
                .with("reason", &fault.description));
        }
        let mut losses = report.losses;
        let key_faults = node::fsck_keys(&self.workspace.path, None);
        losses.extend(key_faults.iter().map(|fault| Loss::File(fault.file.to_owned())));
        losses::announce(self.workspace, &losses);
        let mut spare = self.list(&[DAY_FORM, CLOSING_FORM], "")?;
        let mut kept = BackupSources::open(&spare).needed_for(&losses);
        // All down to the last good one, which lacks nothing that is still here. Names in the future prove no age.
        let lost: std::collections::BTreeSet<String> = losses.iter().map(Loss::name).collect();
        for path in &spare {
            kept.insert(path.clone());
            let is_good = |lacking: Vec<Loss>| lacking.iter().all(|loss| lost.contains(&loss.name()));
            let is_whole = || match EncryptedBackup::open(path) {
                Ok(Some(encrypted)) => encrypted.lacks_only(&losses),
                _ => node::check_backup(path).is_ok_and(is_good),
            };
            if path.as_path() < to && is_whole() {
                break;
            }
        }
        spare.retain(|path| !kept.contains(path));
        let data = ["ledger.db", "desk.db", "documents"].map(|name| self.workspace.path.join(name));
        let total = |paths: &[PathBuf]| paths.iter().map(|path| stored_bytes(path)).sum::<Result<u64>>();
        if !spare.is_empty() && !has_room(to, total(&data)?.saturating_sub(total(&spare)?))? {
            spare.clear();
        }
        Ok(spare)
    }
}

/// Tries to write so many bytes in the place of a backup's draft. Unlike the free space, this respects quotas.
fn has_room(backup: &Path, bytes: u64) -> Result<bool> {
    if bytes == 0 {
        return Ok(true);
    }
    let mut draft = backup.to_path_buf();
    draft.as_mut_os_string().push(DRAFT_SUFFIX);
    let written = std::fs::create_dir(&draft).and_then(|()| {
        let mut file = std::fs::File::create(draft.join("probe"))?;
        let block = vec![0xa5; PROBE_BLOCK_BYTES];
        (0..bytes)
            .step_by(PROBE_BLOCK_BYTES)
            .try_for_each(|_| file.write_all(&block))?;
        node::fs::sync(&file)
    });
    remove(&draft)?;
    Ok(written.is_ok())
}

fn remove(backup: &Path) -> Result<()> {
    node::fs::remove_folder(backup).map_err(|error| UserError::file(backup, &error))
}
