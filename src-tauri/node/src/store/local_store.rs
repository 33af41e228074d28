//! Key-value store for local data that is not on the ledger: drafts, settings, column mappings and import history.

use crate::cipher;
use crate::error::{NodeError, Result};
use crate::failpoint::SaveCountdown;
use crate::folder::DataFolder;
use crate::inputs::{self, Input};
use crate::key_note::KeyNote;
use crate::store::compression::{Decompressed, compress_text};
use crate::store::journal::{self, JournalPosition};
use crate::store::protection::{Protection, WINDOW_SETTINGS};
use crate::store::{BULK_CACHE_KIB, Sql, open_database};
use ledger::Time;
use parking_lot::{Mutex, MutexGuard};
use rusqlite::{Connection, OpenFlags, params};
use serde::de::DeserializeOwned;
use serde_json::Value;
use std::path::Path;

/// File name of the local store.
pub const LOCAL_STORE_FILE: &str = "desk.db";

/// So many values that are written together, as by an import, are compressed. Those of daily work stay text.
const COMPRESSED_BATCH_VALUES: usize = 64;

/// A value to be stored under a key.
pub struct Change {
    space: String,
    key: String,
    /// As JSON.
    value: String,
}

impl Change {
    pub fn put(space: &str, key: &str, value: Value) -> Self {
        Self::put_json(space, key, value.to_string())
    }

    pub fn put_json(space: &str, key: &str, value: String) -> Self {
        Self {
            space: space.to_owned(),
            key: key.to_owned(),
            value,
        }
    }
}

/// A small store of JSON values in namespaces (`desk.db`). Writes are durable when a call returns.
#[derive(Debug)]
pub struct LocalStore(Mutex<Connection>, SaveCountdown, Mutex<Protection>);

// With a rowid, values are appended and only the index is written in the random order of record ids. The same statements
// serve the table of release 0.1.0, which has none.
const SCHEMA: &str =
    "CREATE TABLE desk(space TEXT NOT NULL, key TEXT NOT NULL, value TEXT NOT NULL, changed INTEGER NOT NULL,
             PRIMARY KEY(space, key))";

pub(crate) fn connect(folder: &Path) -> Result<Connection> {
    let _left_by_a_crash = super::scrub::remove_copy(&folder.join(LOCAL_STORE_FILE));
    let connection = open_database(&folder.join(LOCAL_STORE_FILE), LOCAL_STORE_FILE, 1, &[SCHEMA])?;
    connection.pragma_update(None, "cache_size", -BULK_CACHE_KIB)?;
    Ok(connection)
}

fn stand_in(folder: &Path) -> Result<Connection> {
    let connection = Connection::open_in_memory()?;
    connection.execute_batch(SCHEMA)?;
    if let Some(settings) = KeyNote::read(folder).and_then(|note| note.settings) {
        let (space, key) = WINDOW_SETTINGS;
        connection.execute(
            "INSERT INTO desk VALUES(?1, ?2, ?3, 0)",
            [space, key, &settings.to_string()],
        )?;
    }
    connection.pragma_update(None, "query_only", true)?;
    Ok(connection)
}

impl LocalStore {
    /// Opens the store, creating it if needed. Without the storage key it is [locked](Self::locked).
    ///
    /// # Errors
    /// If the file cannot be created or is damaged.
    pub fn open(folder: &DataFolder) -> Result<Self> {
        match connect(folder.path()) {
            Err(NodeError::Locked) => Self::locked(folder),
            connection => Ok(Self::with_connection(connection?, folder.path())),
        }
    }

    /// Opens the store of a staged copy of a folder.
    pub(crate) fn open_in(staged: &Path) -> Result<Self> {
        Ok(Self::with_connection(connect(staged)?, staged))
    }

    /// The store of an encrypted folder until it is [opened](Self::while_closed). It has only the settings of the lock
    /// screen, and refuses writes.
    ///
    /// # Errors
    /// If there is no memory.
    pub fn locked(folder: &DataFolder) -> Result<Self> {
        Ok(Self::with_connection(stand_in(folder.path())?, folder.path()))
    }

    /// Whether its file is not open.
    #[must_use]
    pub fn is_locked(&self) -> bool {
        self.connection().path().is_none_or(str::is_empty)
    }

    /// Closes the file for `work`, which may replace it, and then opens it.
    ///
    /// # Errors
    /// That of `work`, or else of opening. A store that does not open is locked.
    pub fn while_closed<T>(&self, work: impl FnOnce() -> Result<T>) -> Result<T> {
        let folder = self.folder();
        let mut connection = self.connection();
        *connection = stand_in(&folder)?;
        let done = work();
        let opened = connect(&folder).map(|opened| *connection = opened);
        done.and_then(|value| opened.map(|()| value))
    }

    /// Opens the store of a folder that is not in use, for reading; `None` if it has none.
    ///
    /// # Errors
    /// If the file is damaged.
    pub fn open_read_only(folder: &Path) -> Result<Option<Self>> {
        let file = folder.join(LOCAL_STORE_FILE);
        let connection = file.exists().then(|| super::open_reader(&file, LOCAL_STORE_FILE, 1));
        Ok(connection
            .transpose()?
            .map(|connection| Self::with_connection(connection, folder)))
    }

    fn with_connection(connection: Connection, folder: &Path) -> Self {
        let store = Self(Mutex::new(connection), SaveCountdown::default(), Mutex::default());
        store.load_protection(folder);
        store
    }

    pub(super) fn protection(&self) -> MutexGuard<'_, Protection> {
        self.2.lock()
    }

    fn connection(&self) -> MutexGuard<'_, Connection> {
        self.0.lock()
    }

    /// The connection, for reading many values of a namespace.
    fn reader_of(&self, space: &str) -> MutexGuard<'_, Connection> {
        inputs::note(|| Input::namespace(space));
        self.connection()
    }

    /// The number of rows that were written since the store was opened.
    #[must_use]
    pub fn write_count(&self) -> u64 {
        self.connection().total_changes()
    }

    /// The end of the journal, and what was written since `known`; `None` if that cannot be told.
    pub fn written_since(&self, known: JournalPosition) -> Result<(JournalPosition, Option<Vec<Input>>)> {
        journal::since(&self.connection(), known)
    }

    /// Stores or deletes values by namespace and key atomically. Returns false instead if `watched` was written since `known`.
    pub fn write_if_unchanged(
        &self,
        watched: &str,
        known: JournalPosition,
        writes: &[(&str, String, Option<Value>)],
    ) -> Result<bool> {
        let now = chrono::Utc::now().timestamp_millis();
        let mut connection = self.writer()?;
        let (_, written) = journal::since(&connection, known)?;
        if written.is_none_or(|all| all.contains(&Input::namespace(watched))) {
            return Ok(false);
        }
        let transaction = connection.transaction()?;
        for (space, key, value) in writes {
            transaction.execute_cached("DELETE FROM desk WHERE space = ?1 AND key = ?2", params![space, key])?;
            if let Some(value) = value {
                let sql = "INSERT INTO desk VALUES(?1, ?2, ?3, ?4)";
                transaction.execute_cached(sql, params![space, key, value.to_string(), now])?;
            }
        }
        journal::append(
            &transaction,
            writes.iter().map(|(space, key, _)| (*space, key.as_str())),
        )?;
        transaction.commit()?;
        Ok(true)
    }

    /// All entries of a namespace with their modification times in milliseconds, and `None` for each damaged value.
    pub fn list_dated(&self, space: &str) -> Result<Vec<(String, Option<Value>, i64)>> {
        let sql = "SELECT key, CAST(value AS BLOB), changed FROM desk WHERE space = ?1";
        self.reader_of(space).query_all(sql, [space], |row| {
            let (key, value) = entry_or_damaged::<Value>(row)?;
            Ok((key, value, row.get::<_, i64>(2)?))
        })
    }

    /// The connection, after a save point.
    fn writer(&self) -> Result<MutexGuard<'_, Connection>> {
        let connection = self.connection();
        self.1.pass()?;
        Ok(connection)
    }

    /// The failpoint of this store.
    #[must_use]
    pub const fn countdown(&self) -> &SaveCountdown {
        &self.1
    }

    /// Stores a value under a key, replacing any previous one.
    pub fn put(&self, space: &str, key: &str, value: &Value) -> Result<()> {
        self.apply(&[Change::put_json(space, key, value.to_string())])
    }

    /// Stores several values atomically.
    pub fn put_all(&self, space: &str, entries: impl Iterator<Item = (String, Value)>) -> Result<()> {
        let changes = entries.map(|(key, value)| Change::put(space, &key, value));
        self.apply(&changes.collect::<Vec<_>>())
    }

    /// Stores values in any namespaces atomically.
    pub(crate) fn apply(&self, changes: &[Change]) -> Result<()> {
        if changes.is_empty() {
            return Ok(());
        }
        let now = chrono::Utc::now().timestamp_millis();
        let mut connection = self.writer()?;
        let transaction = connection.transaction()?;
        let compresses = changes.len() >= COMPRESSED_BATCH_VALUES;
        for Change { space, key, value } in changes {
            let value = if compresses {
                compress_text(value)
            } else {
                value.as_str().into()
            };
            transaction.execute_cached(
                "INSERT INTO desk VALUES(?1, ?2, ?3, ?4) ON CONFLICT DO UPDATE SET value = ?3, changed = ?4",
                params![space, key, value, now],
            )?;
        }
        journal::append(
            &transaction,
            changes.iter().map(|change| (&*change.space, &*change.key)),
        )?;
        Ok(transaction.commit()?)
    }

    /// The value stored under a key.
    pub fn get(&self, space: &str, key: &str) -> Result<Option<Value>> {
        self.get_as(space, key)
    }

    /// Like [`Self::get`], for a value of a known type.
    ///
    /// # Errors
    /// If the read fails, or the value has another form.
    pub fn get_as<T: DeserializeOwned>(&self, space: &str, key: &str) -> Result<Option<T>> {
        inputs::note(|| Input::local_value(space, key));
        let text: Option<Decompressed> = self
            .connection()
            .query_optional("SELECT value FROM desk WHERE space = ?1 AND key = ?2", [space, key])?;
        text.map(|text| parse(&text)).transpose()
    }

    /// A text that changes with every write outside the namespace `except`.
    pub fn revision(&self, except: &str) -> Result<String> {
        // A sum, since the newest time misses writes after the clock was set back.
        let sql = "SELECT count(*) || ' ' || coalesce(sum(changed % 1000000007), 0) FROM desk WHERE space <> ?1";
        Ok(self.connection().query_value(sql, [except])?)
    }

    /// Replaces all contents with those of a backup's local store; does nothing if the backup has none.
    ///
    /// # Errors
    /// If the backup's store is damaged or the write fails.
    pub fn restore_from(&self, backup: &Path) -> Result<()> {
        let file = backup.join("desk.db");
        if !file.exists() {
            return Ok(());
        }
        let source = cipher::open_with_flags(&file, OpenFlags::SQLITE_OPEN_READ_ONLY)?;
        let mut connection = self.connection();
        let transaction = connection.transaction()?;
        transaction.execute("DELETE FROM desk", [])?;
        journal::append_replacement(&transaction)?;
        let mut statement = source.prepare("SELECT space, key, value, changed FROM desk")?;
        let mut rows = statement.query([])?;
        while let Some(row) = rows.next()? {
            let space: String = row.get(0)?;
            let key: String = row.get(1)?;
            let value: rusqlite::types::Value = row.get(2)?;
            transaction.execute(
                "INSERT INTO desk VALUES(?1, ?2, ?3, ?4)",
                params![space, key, value, row.get::<_, i64>(3)?],
            )?;
        }
        Ok(transaction.commit()?)
    }

    /// Deletes a key if it exists.
    pub fn delete(&self, space: &str, key: &str) -> Result<()> {
        self.delete_all(space, [key.to_owned()].into_iter())
    }

    /// Deletes several keys atomically.
    pub fn delete_all(&self, space: &str, keys: impl Iterator<Item = String>) -> Result<()> {
        let mut connection = self.writer()?;
        let transaction = connection.transaction()?;
        let mut deleted = Vec::new();
        for key in keys {
            if transaction.execute_cached("DELETE FROM desk WHERE space = ?1 AND key = ?2", [space, key.as_str()])? > 0
            {
                deleted.push(key);
            }
        }
        journal::append(&transaction, deleted.iter().map(|key| (space, key.as_str())))?;
        Ok(transaction.commit()?)
    }

    /// Removes deleted and replaced values from the bytes of the file and its log.
    ///
    /// # Errors
    /// If the write fails, or another process keeps reading the file.
    pub fn scrub(&self) -> Result<()> {
        let file = self.folder().join(LOCAL_STORE_FILE);
        super::scrub::scrub(&mut self.connection(), &file)
    }

    /// Deletes all keys of a namespace.
    pub fn clear(&self, space: &str) -> Result<()> {
        let mut connection = self.writer()?;
        let transaction = connection.transaction()?;
        let keys: Vec<String> = transaction.query_column("DELETE FROM desk WHERE space = ?1 RETURNING key", [space])?;
        journal::append(&transaction, keys.iter().map(|key| (space, key.as_str())))?;
        Ok(transaction.commit()?)
    }

    /// Deletes the entries of a namespace that were last written before a time.
    pub fn delete_older(&self, space: &str, before: Time) -> Result<()> {
        let sql = "SELECT key FROM desk WHERE space = ?1 AND changed < ?2";
        let keys: Vec<String> = self
            .reader_of(space)
            .query_column(sql, params![space, before.millis()])?;
        if keys.is_empty() {
            return Ok(());
        }
        self.delete_all(space, keys.into_iter())
    }

    /// Up to `limit` entries of a namespace with keys greater than `after`, in key order.
    pub fn page(&self, space: &str, after: &str, limit: u32) -> Result<Vec<(String, Value)>> {
        self.page_as(space, after, limit)
    }

    /// Like [`Self::page`], for values of a known type.
    ///
    /// # Errors
    /// If the read fails, or a value has another form.
    pub fn page_as<T: DeserializeOwned>(&self, space: &str, after: &str, limit: u32) -> Result<Vec<(String, T)>> {
        self.reader_of(space).query_all(
            "SELECT key, value FROM desk WHERE space = ?1 AND key > ?2 ORDER BY key LIMIT ?3",
            params![space, after, limit],
            |row| {
                let key = row.get(0)?;
                let text: Decompressed = row.get(1)?;
                Ok((key, parse(&text)?))
            },
        )
    }

    /// Like [`Self::page_as`], with `None` for each damaged value.
    pub(crate) fn page_with_damaged<T: DeserializeOwned>(
        &self,
        space: &str,
        after: &str,
        limit: u32,
    ) -> Result<Vec<(String, Option<T>)>> {
        let sql = "SELECT key, CAST(value AS BLOB) FROM desk WHERE space = ?1 AND key > ?2 ORDER BY key LIMIT ?3";
        self.reader_of(space)
            .query_all(sql, params![space, after, limit], entry_or_damaged)
    }

    /// The keys and values of a namespace, newest first, with `None` for each damaged value.
    pub fn list_with_damaged<T: DeserializeOwned>(&self, space: &str) -> Result<Vec<(String, Option<T>)>> {
        let sql = "SELECT key, CAST(value AS BLOB) FROM desk WHERE space = ?1 ORDER BY changed DESC, key";
        self.reader_of(space).query_all(sql, [space], entry_or_damaged)
    }

    /// Whether the key and value of an entry in any namespace match. It holds one entry in memory at a time.
    ///
    /// # Errors
    /// If the read fails, or a value is damaged.
    pub fn has_entry(&self, matches: impl Fn(&str, &Value) -> bool) -> Result<bool> {
        let connection = self.connection();
        let mut statement = connection.prepare("SELECT key, value FROM desk")?;
        let mut rows = statement.query([])?;
        while let Some(row) = rows.next()? {
            let key: String = row.get(0)?;
            let text: Decompressed = row.get(1)?;
            if matches(&key, &parse::<Value>(&text)?) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Up to `limit` most recently written keys of a namespace, newest first.
    pub fn newest_keys(&self, space: &str, limit: u32) -> Result<Vec<String>> {
        let sql = "SELECT key FROM desk WHERE space = ?1 ORDER BY changed DESC, key LIMIT ?2";
        self.reader_of(space).query_column(sql, params![space, limit])
    }

    /// The number of entries in a namespace.
    pub fn count(&self, space: &str) -> Result<u32> {
        let sql = "SELECT count(*) FROM desk WHERE space = ?1";
        Ok(self.reader_of(space).query_value(sql, [space])?)
    }

    /// All entries of a namespace with their modification times, newest first.
    pub fn list(&self, space: &str) -> Result<Vec<(String, Value, Time)>> {
        self.list_as(space)
    }

    /// Like [`Self::list`], for values of a known type.
    ///
    /// # Errors
    /// If the read fails, or a value has another form.
    pub fn list_as<T: DeserializeOwned>(&self, space: &str) -> Result<Vec<(String, T, Time)>> {
        let sql = "SELECT key, value, changed FROM desk WHERE space = ?1 ORDER BY changed DESC, key";
        self.reader_of(space).query_all(sql, [space], |row| {
            let key: String = row.get(0)?;
            let text: Decompressed = row.get(1)?;
            let changed = Time::from_millis(row.get(2)?).unwrap_or(Time::MIN);
            Ok((key, parse(&text)?, changed))
        })
    }

    /// Truncates the write-ahead log if it is large.
    pub fn shrink_log(&self) -> Result<()> {
        super::wal::shrink(&self.connection())
    }
}

fn entry_or_damaged<T: DeserializeOwned>(row: &rusqlite::Row<'_>) -> Result<(String, Option<T>)> {
    let Decompressed(bytes) = row.get(1)?;
    Ok((row.get(0)?, serde_json::from_slice(&bytes).ok()))
}

fn parse<T: DeserializeOwned>(text: &Decompressed) -> Result<T> {
    // The parser's message may quote the value, which must not reach the log.
    serde_json::from_slice(&text.0)
        .map_err(|error| NodeError::damaged("desk.db", format!("a value is malformed at column {}", error.column())))
}
