//! A copy of a closed data folder, file by file, with a list of their hashes. It understands no format, so it works on
//! those of every version and on damaged files.

use crate::blob_store::BlobStore;
use crate::cipher;
use crate::clock::{Clock as _, SystemClock};
use crate::error::{NodeError, Result};
use crate::folder::{rename_durably, write_atomic};
use crate::folder_format::{FORMAT_FILE, FolderFormat};
use crate::folder_move::{ARCHIVE_FILE, FORMER_LEDGER_FILE};
use crate::fs;
use crate::key_note::KEY_NOTE_FILE;
use crate::membership::{INVITATION_FILE, VALIDATOR_FILE};
use ledger::{Hash, Time};
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use std::collections::BTreeMap;
use std::fs::File;
use std::io::{Read as _, Write};
use std::path::{Component, Path, PathBuf};
use systems::SubjectType;

/// The folder of backups in a data folder.
pub const BACKUP_FOLDER: &str = "backups";
/// The databases that are copied. `votes.db` never is, and the derived ones are rebuilt.
pub(crate) const DATABASES: [&str; 3] = ["ledger.db", "desk.db", "mailbox.db"];
/// The other files and folders that are copied. A light node's `head.json` is not: like the votes, it must not go back.
pub(crate) const OTHER_DATA: [&str; 9] = [
    FORMAT_FILE,
    KEY_NOTE_FILE,
    "keys.sealed",
    VALIDATOR_FILE,
    INVITATION_FILE,
    "documents",
    "carried",
    FORMER_LEDGER_FILE,
    ARCHIVE_FILE,
];
pub(crate) const MANIFEST_FILE: &str = "snapshot.json";
/// The list of what belongs in a backup. Those of earlier versions have none.
pub(crate) const CONTENTS_FILE: &str = "contents.json";
const NAME_PREFIX: &str = "before-update-";
const NAME_SUFFIX: &str = ".sealroad-backup";
const DRAFT_NAME: &str = "before-update.part";

/// How much a backup's ledger holds.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct BackupContents {
    /// The time of its newest block.
    pub last_entry: Option<Time>,
    /// By the name of their type, void ones included.
    pub(crate) subjects: BTreeMap<String, u32>,
}

impl BackupContents {
    /// The number of products, lots, orders, shipments or invoices.
    #[must_use]
    pub fn count(&self, subject_type: SubjectType) -> u32 {
        self.subjects.get(subject_type.name()).copied().unwrap_or(0)
    }
}

/// The list of the files of a snapshot or backup.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Manifest {
    pub time: Time,
    /// SHA-256 by path, with `/` as separator. A document may have been encrypted anew since.
    pub files: BTreeMap<String, Hash>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub holds: Option<BackupContents>,
}

impl Manifest {
    /// `None` if the file is missing or is no such list.
    pub(crate) fn read(file: &Path) -> Option<Self> {
        let manifest: Self = serde_json::from_slice(&std::fs::read(file).ok()?).ok()?;
        let is_sound = manifest.files.keys().all(|name| is_data_path(name));
        is_sound.then_some(manifest)
    }

    /// Lists what `hash` gives under `name`, or with `None` no such file, if the folder has a list with that name.
    pub(crate) fn replace_entry(folder: &Path, name: &str, hash: impl Fn() -> Result<Option<Hash>>) -> Result<()> {
        for file in [MANIFEST_FILE, CONTENTS_FILE].map(|list| folder.join(list)) {
            if let Some(mut manifest) = Self::read(&file).filter(|manifest| manifest.files.contains_key(name)) {
                manifest.files.remove(name);
                manifest.files.extend(hash()?.map(|hash| (name.to_owned(), hash)));
                write_atomic(&file, &serde_json::to_vec(&manifest).unwrap_or_default())?;
            }
        }
        Ok(())
    }

    /// Replaces a small file of a copy. The list comes first, so that after a kill the file shows that work is left.
    pub(crate) fn replace_file(folder: &Path, name: &str, bytes: &[u8]) -> Result<()> {
        let file = folder.join(name);
        if std::fs::read(&file).is_ok_and(|found| found == bytes) {
            return Ok(());
        }
        Self::replace_entry(folder, name, || Ok(Some(Hash::of(bytes))))?;
        write_atomic(&file, bytes)
    }

    pub(crate) fn write(file: &Path, files: BTreeMap<String, Hash>, holds: Option<BackupContents>) -> Result<()> {
        let time = SystemClock.now();
        write_atomic(
            file,
            &serde_json::to_vec(&Self { time, files, holds }).unwrap_or_default(),
        )
    }
}

/// A complete copy of a data folder.
#[derive(Debug)]
pub struct Snapshot {
    /// Where it is.
    pub path: PathBuf,
    manifest: Manifest,
}

impl Snapshot {
    /// Reads the list of files of a snapshot.
    pub(crate) fn open(path: &Path) -> Option<Self> {
        let manifest = Manifest::read(&path.join(MANIFEST_FILE))?;
        let path = path.to_path_buf();
        Some(Self { path, manifest })
    }

    /// The backups that were made before updates of a data folder, newest first.
    #[must_use]
    pub fn list(folder: &Path) -> Vec<Self> {
        let paths = numbered(folder).into_values().rev();
        paths.filter_map(|path| Self::open(&path)).collect()
    }

    /// When it was made.
    #[must_use]
    pub const fn time(&self) -> Time {
        self.manifest.time
    }

    /// The version that wrote the data; `None` for those up to 0.1.0, which did not say.
    #[must_use]
    pub fn version(&self) -> Option<String> {
        FolderFormat::read(&self.path).map(|format| format.version)
    }

    /// Copies a data folder into its `backups`, unless it has no data. A failure leaves nothing behind.
    pub(crate) fn take(folder: &Path) -> Result<Option<Self>> {
        let names = data_files(folder)?;
        if names.iter().all(|name| name == FORMAT_FILE) {
            return Ok(None);
        }
        let backups = folder.join(BACKUP_FOLDER);
        let number = numbered(folder).into_keys().next_back().unwrap_or(0).saturating_add(1);
        let path = backups.join(format!("{NAME_PREFIX}{number}{NAME_SUFFIX}"));
        let draft = backups.join(DRAFT_NAME);
        let written = copy_verified(folder, &names, &draft)
            .and_then(|_| Self::describe(&draft, &draft))
            .and_then(|()| rename_durably(&draft, &path))
            .and_then(|()| sync_folder(folder));
        if let Err(error) = written {
            let _left_over = fs::remove_folder(&draft);
            let size = |name: &String| std::fs::metadata(folder.join(name)).map_or(0, |data| data.len());
            return Err(NodeError::NoUpdateBackup {
                folder: backups,
                mib: names.iter().map(size).sum::<u64>().div_ceil(1 << 20),
                cause: Box::new(error),
            });
        }
        let unreadable = || NodeError::damaged(MANIFEST_FILE, "it does not read back");
        Self::open(&path).ok_or_else(unreadable).map(Some)
    }

    /// Lists the data of `folder` in `to`, which thereby is a snapshot once it holds these files.
    pub(crate) fn describe(folder: &Path, to: &Path) -> Result<()> {
        for name in DATABASES {
            merge_log(folder, name)?;
        }
        let mut files = BTreeMap::new();
        for name in data_files(folder)? {
            let hash = hash_file(&folder.join(&name))?;
            files.insert(name, hash);
        }
        Manifest::write(&to.join(MANIFEST_FILE), files, None)
    }

    /// Copies the files into a new folder, and fails if one is not what was saved.
    pub(crate) fn copy_to(&self, to: &Path) -> Result<()> {
        let names: Vec<String> = self.manifest.files.keys().cloned().collect();
        let altered = |name: &String| NodeError::SnapshotAltered(self.path.join(name));
        if let Some(missing) = names.iter().find(|name| !self.path.join(name).is_file()) {
            return Err(altered(missing));
        }
        let hashes = copy_verified(&self.path, &names, to)?;
        let mut pairs = self.manifest.files.iter().zip(&hashes);
        let other = pairs.find(|((name, saved), found)| saved != found && !is_intact_document(to, name));
        other.map_or(Ok(()), |((name, _), _)| Err(altered(name)))
    }
}

/// The hash of the document that a list names by this path.
pub(crate) fn listed_document(name: &str) -> Option<Hash> {
    name.strip_prefix("documents/")?.split_once('/')?.1.parse().ok()
}

/// Whether a listed file is a document with the content that its name says, under whatever storage key.
pub(crate) fn is_intact_document(folder: &Path, name: &str) -> bool {
    listed_document(name).is_some_and(|hash| matches!(BlobStore::in_folder(folder).is_intact(&hash), Ok(true)))
}

/// The backups before updates by their numbers, which unlike times never go back.
fn numbered(folder: &Path) -> BTreeMap<u64, PathBuf> {
    let entries = std::fs::read_dir(folder.join(BACKUP_FOLDER)).into_iter().flatten();
    let with_number = |entry: std::fs::DirEntry| {
        let name = entry.file_name().into_string().ok()?;
        let number = name.strip_prefix(NAME_PREFIX)?.strip_suffix(NAME_SUFFIX)?;
        Some((number.parse().ok()?, entry.path()))
    };
    entries.flatten().filter_map(with_number).collect()
}

/// Whether a path stays within what is copied, so that no list of files can replace the votes.
fn is_data_path(name: &str) -> bool {
    let first = name.split('/').next().unwrap_or_default();
    let is_plain = |part: Component<'_>| matches!(part, Component::Normal(_));
    let is_database = DATABASES.contains(&first.strip_suffix("-wal").unwrap_or(first));
    (is_database || OTHER_DATA.contains(&first)) && Path::new(name).components().all(is_plain)
}

/// The paths of the files to copy. An empty write-ahead log says nothing.
fn data_files(folder: &Path) -> Result<Vec<String>> {
    let has_content = |name: &String| std::fs::metadata(folder.join(name)).is_ok_and(|data| data.len() > 0);
    let logs = DATABASES.iter().map(|name| format!("{name}-wal")).filter(has_content);
    let named = DATABASES.into_iter().chain(OTHER_DATA).map(str::to_owned);
    let mut open: Vec<String> = named.chain(logs).collect();
    let mut files = Vec::new();
    while let Some(name) = open.pop() {
        let path = folder.join(&name);
        if path.is_file() {
            files.push(name);
        } else if path.is_dir() {
            for entry in std::fs::read_dir(&path).map_err(NodeError::io_at("read", &path))? {
                let entry = entry.map_err(NodeError::io_at("read", &path))?;
                open.push(format!("{name}/{}", entry.file_name().to_string_lossy()));
            }
        }
    }
    Ok(files)
}

/// Moves what a crash left in a database's log into the file, which is all that `restore` reads. A damaged or locked
/// database keeps its log.
fn merge_log(folder: &Path, name: &str) -> Result<()> {
    let has_log = std::fs::metadata(folder.join(format!("{name}-wal"))).is_ok_and(|data| data.len() > 0);
    if !has_log || !folder.join(name).exists() {
        return Ok(());
    }
    let database = match cipher::open_connection(folder.join(name)) {
        Err(NodeError::Locked) => return Ok(()),
        opened => opened?,
    };
    let merged = cipher::flush_drive_cache(&database)
        .and_then(|()| database.query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |_| Ok(())));
    match merged.as_ref().err().and_then(rusqlite::Error::sqlite_error_code) {
        Some(rusqlite::ErrorCode::NotADatabase | rusqlite::ErrorCode::DatabaseCorrupt) => Ok(()),
        _ => Ok(merged?),
    }
}

/// Copies files durably into an emptied folder, reads each back, and returns their hashes.
fn copy_verified(from: &Path, names: &[String], to: &Path) -> Result<Vec<Hash>> {
    let _left_over = fs::remove_folder(to);
    std::fs::create_dir_all(to).map_err(NodeError::io_at("make", to))?;
    fs::restrict_to_owner(to);
    let mut options = fs::private();
    options.create_new(true);
    let mut hashes = Vec::new();
    let mut folders = std::collections::BTreeSet::new();
    for name in names {
        let target = to.join(name);
        let parent = target.parent().unwrap_or(to);
        std::fs::create_dir_all(parent).map_err(NodeError::io_at("make", parent))?;
        let made = parent.ancestors().take_while(|folder| folder.starts_with(to));
        folders.extend(made.map(Path::to_path_buf));
        let mut file = options.open(&target).map_err(NodeError::io_at("write", &target))?;
        let hash = read_into(&from.join(name), &mut file)?;
        fs::sync(&file).map_err(NodeError::io_at("save", &target))?;
        if hash_file(&target)? != hash {
            return Err(NodeError::SnapshotAltered(target));
        }
        hashes.push(hash);
    }
    folders.iter().try_for_each(|folder| sync_folder(folder))?;
    Ok(hashes)
}

pub(crate) fn sync_folder(path: &Path) -> Result<()> {
    fs::sync_folder(path).map_err(NodeError::io_at("save the names in", path))
}

/// The SHA-256 of a file of any size.
///
/// # Errors
/// If it cannot be read.
pub fn hash_file(path: &Path) -> Result<Hash> {
    read_into(path, &mut std::io::sink())
}

fn read_into(path: &Path, sink: &mut impl Write) -> Result<Hash> {
    let mut file = File::open(path).map_err(NodeError::io_at("read", path))?;
    let mut hasher = Sha256::new();
    let mut buffer = vec![0; 1 << 18];
    loop {
        let count = file.read(&mut buffer).map_err(NodeError::io_at("read", path))?;
        if count == 0 {
            return Ok(Hash(hasher.finalize().into()));
        }
        hasher.update(&buffer[..count]);
        let written = sink.write_all(&buffer[..count]);
        written.map_err(NodeError::io_at("copy", path))?;
    }
}
