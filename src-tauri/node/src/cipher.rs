//! Opens every database, with the key of its folder if it is encrypted (decision 0091).
//!
//! A file is read as it is found: plain, under the folder's key or under a former one. So a folder works at every point
//! of its encryption. A new file is encrypted if its folder has a [`KeyNote`].

use crate::error::{NodeError, Result};
use crate::fs;
use crate::key_note::KeyNote;
use crate::keystore::Keystore;
use crate::membership::Invitation;
use crate::storage_key::StorageKey;
use ledger::Hash;
use parking_lot::Mutex;
use percent_encoding::{NON_ALPHANUMERIC, percent_encode};
use rusqlite::backup::Backup;
use rusqlite::{Connection, ErrorCode, OpenFlags};
use sqlite_cipher as _;
use std::collections::BTreeMap;
use std::path::Path;
use std::sync::OnceLock;
use std::time::Duration;
use zeroize::Zeroizing;

/// Subfolders in which a data folder stages its own files.
const STAGING_FOLDERS: [&str; 7] = [
    "draft",
    "moved",
    "moving",
    "repair.part",
    "restored",
    "restoring",
    "work",
];
/// What a validator of several firms writes for each record. They hold no private value, and the cipher doubles the
/// time of a page.
const VALIDATORS_PLAIN_FILES: [&str; 3] = ["ledger.db", "mailbox.db", "readers.db"];

/// The key of a database's pages, as SQLite3 Multiple Ciphers takes it without deriving another.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct PageKey(Zeroizing<String>);

impl PageKey {
    pub(crate) fn new(bytes: &[u8; 32]) -> Self {
        Self(Zeroizing::new(format!("raw:{}", hex::encode(bytes))))
    }
}

/// The storage keys that this process has unlocked, by their public keys.
static UNLOCKED: Mutex<BTreeMap<Hash, StorageKey>> = Mutex::new(BTreeMap::new());

/// The SQLite VFS below the cipher, if it is not the system's. The power-loss tests record all writes with their own.
pub static FILE_SYSTEM: OnceLock<&str> = OnceLock::new();

pub(crate) fn remember(key: &StorageKey) {
    let mut unlocked = UNLOCKED.lock();
    // A damaged note gives a key without those before it.
    let knows_more = |known: &StorageKey| key.lineage().count() > known.lineage().count();
    if unlocked.get(&key.public).is_none_or(knows_more) {
        unlocked.insert(key.public, key.clone());
    }
}

pub(crate) fn unlocked(public: &Hash) -> Result<StorageKey> {
    UNLOCKED.lock().get(public).cloned().ok_or(NodeError::Locked)
}

/// The key with which a data folder or backup encrypts what it writes; none if it is plain.
pub(crate) fn current_key(folder: &Path) -> Result<Option<StorageKey>> {
    if !KeyNote::exists(folder) {
        return Ok(None);
    }
    unlocked(&public_key(folder).ok_or(NodeError::Locked)?).map(Some)
}

/// Whether a data folder or backup is encrypted.
#[must_use]
pub fn is_encrypted(folder: &Path) -> bool {
    let has_encrypted_file = || {
        ["desk.db", "ledger.db"]
            .iter()
            .any(|name| content(&folder.join(name)) == Content::Other)
    };
    KeyNote::exists(folder) || (Keystore::public_storage_key(folder).is_some() && has_encrypted_file())
}

/// Whether it is encrypted, and this process lacks its key.
#[must_use]
pub fn is_locked(folder: &Path) -> bool {
    is_encrypted(folder) && public_key(folder).is_none_or(|public| unlocked(&public).is_err())
}

/// The note and the key file both name the key, so that damage to one loses nothing.
pub(crate) fn public_key(folder: &Path) -> Option<Hash> {
    let noted = KeyNote::read(folder).map(|note| note.key);
    noted.or_else(|| Keystore::public_storage_key(folder))
}

/// The data folder or backup to which a file belongs.
pub(crate) fn home_of(file: &Path) -> &Path {
    let is_staging = |folder: &&Path| STAGING_FOLDERS.iter().any(|name| folder.ends_with(name));
    let is_home =
        |folder: &&Path| !is_staging(folder) || KeyNote::exists(folder) || folder.join("keys.sealed").exists();
    file.ancestors().skip(1).find(is_home).unwrap_or(Path::new(""))
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Content {
    Empty,
    Plain,
    /// Encrypted, or damaged at its start.
    Other,
}

fn uri(file: &Path, query: &str) -> Zeroizing<String> {
    let path = percent_encode(file.as_os_str().as_encoded_bytes(), NON_ALPHANUMERIC);
    Zeroizing::new(format!("file:{path}?{query}"))
}

/// SQLite looks, since closing a file of our own would end this process's locks on it. As an immutable file it is read
/// without its logs, which a connection with the wrong key would ruin.
fn opens_with(file: &Path, key: Option<&PageKey>) -> bool {
    let flags = OpenFlags::SQLITE_OPEN_READ_ONLY | OpenFlags::SQLITE_OPEN_URI;
    let read = Connection::open_with_flags(&*uri(file, "immutable=1"), flags).and_then(|connection| {
        if let Some(PageKey(key)) = key {
            connection.pragma_update(None, "key", key.as_str())?;
        }
        connection.pragma_query_value(None, "schema_version", |row| row.get::<_, i64>(0))
    });
    !read.is_err_and(|error| error.sqlite_error_code() == Some(ErrorCode::NotADatabase))
}

pub(crate) fn content(file: &Path) -> Content {
    if !std::fs::metadata(file).is_ok_and(|data| data.len() > 0) {
        Content::Empty
    } else if opens_with(file, None) {
        Content::Plain
    } else {
        Content::Other
    }
}

/// The key before `current` under which an encrypted file still is.
pub(crate) fn former_key_of<'a>(file: &Path, current: &'a StorageKey) -> Option<&'a StorageKey> {
    if current.is_first() {
        return None;
    }
    let found = current.lineage().find(|key| opens_with(file, Some(&key.pages())));
    found.filter(|key| key.public != current.public)
}

/// The votes hold only what peers were sent, and must outlast a rollback.
pub(crate) fn stays_plain(file: &Path) -> bool {
    let home = home_of(file);
    let is_shared_validator = || {
        let invitation = Invitation::load(home).ok().flatten();
        invitation.is_some_and(|invitation| invitation.is_one_of_several_validators(home))
    };
    file.ends_with(crate::folder::VOTES_FILE)
        || (VALIDATORS_PLAIN_FILES.iter().any(|name| file.ends_with(name)) && is_shared_validator())
}

/// The key with which a file is written anew.
pub(crate) fn key_for_new(file: &Path) -> Result<Option<PageKey>> {
    if stays_plain(file) {
        return Ok(None);
    }
    Ok(current_key(home_of(file))?.map(|key| key.pages()))
}

fn key_of(file: &Path) -> Result<Option<PageKey>> {
    let Some(public) = public_key(home_of(file)) else {
        return Ok(None);
    };
    match content(file) {
        Content::Empty => key_for_new(file),
        Content::Plain => Ok(None),
        Content::Other => {
            let current = unlocked(&public)?;
            Ok(Some(former_key_of(file, &current).unwrap_or(&current).pages()))
        }
    }
}

pub(crate) fn open_with_key(file: &Path, flags: OpenFlags, key: Option<&PageKey>) -> Result<Connection> {
    let connection = match FILE_SYSTEM.get() {
        Some(name) => Connection::open_with_flags_and_vfs(file, flags, format!("multipleciphers-{name}").as_str())?,
        None => Connection::open_with_flags(file, flags)?,
    };
    if let Some(PageKey(key)) = key {
        connection.pragma_update(None, "key", key.as_str())?;
    }
    // This build would overwrite each freed page. An erasure rewrites the whole file instead.
    connection.pragma_update(None, "secure_delete", false)?;
    Ok(connection)
}

pub(crate) fn open_with_flags(file: &Path, flags: OpenFlags) -> Result<Connection> {
    open_with_key(file, flags, key_of(file)?.as_ref())
}

/// Opens or creates a database of a data folder or backup.
///
/// # Errors
/// [`NodeError::Locked`] if it is encrypted and its storage key has not been unlocked.
pub fn open_connection(file: impl AsRef<Path>) -> Result<Connection> {
    open_with_flags(file.as_ref(), OpenFlags::default())
}

/// On macOS `fsync` leaves data in the drive's cache, and only `F_FULLFSYNC` survives a power loss. Elsewhere this has no effect.
/// It covers checkpoints too.
pub(crate) fn flush_drive_cache(connection: &Connection) -> Result<(), rusqlite::Error> {
    connection.pragma_update(None, "fullfsync", true)
}

/// Copies a database, consistently even during writes, into a synced file without a log. The copy is encrypted as new
/// files are where it goes.
pub(crate) fn copy_database(from: &Path, to: &Path) -> Result<()> {
    let key = key_for_new(to)?;
    let source_key = key_of(from)?;
    let flags = OpenFlags::SQLITE_OPEN_READ_WRITE | OpenFlags::SQLITE_OPEN_URI;
    let source = open_with_key(from, flags, source_key.as_ref())?;
    if key != source_key {
        return rewrite(&source, to, key.as_ref());
    }
    let mut target = open_with_key(to, OpenFlags::default(), key.as_ref())?;
    let page_bytes: i64 = source.query_row("SELECT page_size FROM pragma_page_size", [], |row| row.get(0))?;
    target.pragma_update(None, "page_size", page_bytes)?;
    // Otherwise the copy of a WAL database needs a shared-memory file, which a full drive refuses as an I/O error.
    target.pragma_update(None, "locking_mode", "EXCLUSIVE")?;
    fs::restrict_to_owner(to);
    flush_drive_cache(&target)?;
    // In one step, from one snapshot: an incremental copy restarts whenever another connection writes.
    Backup::new(&source, &mut target)?.run_to_completion(i32::MAX, Duration::ZERO, None)?;
    Ok(target.pragma_update(None, "journal_mode", "DELETE")?)
}

/// Writes the rows of a database into a new, synced file under another key or none, and reads that back.
pub(crate) fn rewrite(source: &Connection, to: &Path, key: Option<&PageKey>) -> Result<()> {
    let created = fs::remove_file(to).and_then(|()| fs::private().create_new(true).open(to));
    drop(created.map_err(NodeError::io_at("write", to))?);
    let query = Zeroizing::new(format!("key={}", key.map_or("", |key| key.0.as_str())));
    source.execute("VACUUM INTO ?1", [uri(to, &query).as_str()])?;
    fs::sync_file(to).map_err(NodeError::io_at("save", to))?;
    let copy = open_with_key(to, OpenFlags::SQLITE_OPEN_READ_ONLY, key)?;
    let finding: String = copy.query_row("PRAGMA quick_check(1)", [], |row| row.get(0))?;
    if finding == "ok" {
        Ok(())
    } else {
        Err(NodeError::damaged("a copy of a database", finding))
    }
}
