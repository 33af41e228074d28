//! Opens the encrypted backups of releases up to 0.4.0, in which each file is encrypted as a whole.

use super::file_cipher;
use super::losses::Loss;
use crate::error::{NodeError, Result};
use crate::folder::BACKUP_WORK_DIR;
use crate::fs;
use crate::snapshot::hash_file;
use crate::storage_key::StorageKey;
use ledger::Hash;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io::ErrorKind;
use std::path::{Component, Path, PathBuf};

/// The header and its copy: without one of them nothing opens.
pub(super) const HEADER_FILES: [&str; 2] = ["encrypted.json", "encrypted-copy.json"];
const FORMAT_TAG: &str = "sealroad-backup.1";
pub(super) const SUFFIX: &str = ".enc";

/// Who can open a backup.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Readers {
    /// The public storage key.
    pub storage: Hash,
    /// The storage key, sealed to the recovery kit.
    pub kit: Option<String>,
}

/// What can be read of an encrypted backup without a key.
#[derive(Debug, Serialize, Deserialize)]
pub struct BackupHeader {
    form: String,
    readers: Readers,
    /// The key of the files, sealed to the storage key.
    key: String,
    /// SHA-256 of each file as it is stored, by path.
    files: BTreeMap<String, Hash>,
    /// The ids of what was lost already when it was written.
    lacks: BTreeSet<Hash>,
}

impl BackupHeader {
    /// Reads a header with its checksum; `None` if it is damaged or names a file outside the backup.
    #[must_use]
    pub fn parse(bytes: &[u8]) -> Option<Self> {
        let (header, checksum): (Self, Hash) = serde_json::from_slice(bytes).ok()?;
        let is_inside = |name: &String| {
            Path::new(name)
                .components()
                .all(|part| matches!(part, Component::Normal(_)))
        };
        let is_sound = header.form == FORMAT_TAG && header.files.keys().all(is_inside);
        (is_sound && header.checksum() == checksum).then_some(header)
    }

    fn checksum(&self) -> Hash {
        Hash::of(&serde_json::to_vec(self).unwrap_or_default())
    }
}

/// A folder for a backup's plain files, deleted on drop. It lies in the data folder, never on the backup's drive.
pub struct WorkFolder(PathBuf);

impl WorkFolder {
    fn create(data: &Path) -> Result<Self> {
        let path = data.join(BACKUP_WORK_DIR).join(hex::encode(crate::random::<8>()?));
        std::fs::create_dir_all(&path).map_err(NodeError::io_at("make", &path))?;
        fs::restrict_to_owner(&path);
        Ok(Self(path))
    }

    /// Where it is.
    #[must_use]
    pub fn path(&self) -> &Path {
        &self.0
    }
}

impl Drop for WorkFolder {
    fn drop(&mut self) {
        let _removed_at_next_start = fs::remove_folder(&self.0);
    }
}

/// An encrypted backup on a drive.
pub struct EncryptedBackup {
    path: PathBuf,
    header: BackupHeader,
}

impl EncryptedBackup {
    /// `None` if the folder is no encrypted backup.
    ///
    /// # Errors
    /// If both copies of its header are damaged.
    pub fn open(path: &Path) -> Result<Option<Self>> {
        let files = HEADER_FILES.map(|name| path.join(name));
        if !files.iter().any(|file| file.exists()) {
            return Ok(None);
        }
        let header = files
            .iter()
            .find_map(|file| BackupHeader::parse(&std::fs::read(file).ok()?));
        let header = header.ok_or_else(|| NodeError::damaged(HEADER_FILES[0], "the backup: it cannot be read"))?;
        Ok(Some(Self {
            path: path.to_path_buf(),
            header,
        }))
    }

    pub(super) fn altered_files(&self) -> Vec<String> {
        let mut files = self.header.files.clone();
        files.retain(|name, saved| !hash_file(&self.path.join(name)).is_ok_and(|found| found == *saved));
        files.into_keys().collect()
    }

    /// Whether this was lost already when the backup was written.
    pub(super) fn lacks(&self, loss: &Loss) -> bool {
        self.header.lacks.contains(&loss.id())
    }

    /// Whether it is unaltered, and lacks nothing but some of `losses`.
    #[must_use]
    pub fn lacks_only(&self, losses: &[Loss]) -> bool {
        let lost: BTreeSet<Hash> = losses.iter().map(Loss::id).collect();
        self.header.lacks.is_subset(&lost) && self.altered_files().is_empty()
    }

    /// Whether this key opens it.
    #[must_use]
    pub fn is_for(&self, key: &StorageKey) -> bool {
        key.find(self.header.readers.storage).is_some()
    }

    pub(super) fn into_readers(self) -> Readers {
        self.header.readers
    }

    /// Decrypts it into a plain backup inside the data folder. A damaged file is left out, and so is found missing.
    ///
    /// # Errors
    /// If the key is another, or reading or writing fails.
    pub fn decrypt(&self, key: &StorageKey, data: &Path) -> Result<WorkFolder> {
        let own = key.find(self.header.readers.storage);
        let key = own.and_then(|own| own.open(&self.header.key));
        let key = key.ok_or(NodeError::WrongPassphrase)?;
        let work = WorkFolder::create(data)?;
        for stored in self.header.files.keys() {
            let Some(name) = stored.strip_suffix(SUFFIX) else {
                continue;
            };
            let from = self.path.join(stored);
            let to = work.0.join(name);
            let decrypted = File::open(&from).and_then(|mut file| {
                std::fs::create_dir_all(to.parent().unwrap_or(&work.0))?;
                file_cipher::decrypt(&key, name, &mut file, &mut fs::private().create_new(true).open(&to)?)
            });
            let outcome = decrypted.or_else(|error| match error.kind() {
                ErrorKind::NotFound | ErrorKind::InvalidData | ErrorKind::UnexpectedEof => fs::remove_file(&to),
                _ => Err(error),
            });
            outcome.map_err(NodeError::io_at("decrypt", &from))?;
        }
        Ok(work)
    }
}
