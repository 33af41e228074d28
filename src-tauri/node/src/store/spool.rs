//! Keeps records and states in temporary files, for work on a whole ledger that must not hold it in memory.

use super::{Sql, from_sql_int, to_sql_int};
use crate::cipher::{PageKey, open_with_key};
use crate::error::{NodeError, Result};
use ledger::{Record, Subject};
use lru::LruCache;
use parking_lot::Mutex;
use rusqlite::{Connection, OpenFlags, OptionalExtension, params};
use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::sync::Arc;
use systems::{Entry, State};

const PAGE_CACHE_KIB: i64 = 8_192;
/// Enough for the orders, shipments and invoices of a thousand deals in progress.
const CACHED_ENTRIES: NonZeroUsize = NonZeroUsize::MIN.saturating_add(4_095);

/// A temporary database under a key that only its connection knows.
struct Temporary {
    connection: Connection,
    /// After `connection`, since Windows deletes no open file.
    _file: TemporaryFile,
}

struct TemporaryFile(PathBuf);

impl Drop for TemporaryFile {
    fn drop(&mut self) {
        let _unreadable_anyway = std::fs::remove_file(&self.0);
    }
}

impl std::ops::Deref for Temporary {
    type Target = Connection;

    fn deref(&self) -> &Connection {
        &self.connection
    }
}

fn open_temporary(schema: &str) -> Result<Temporary> {
    let name = format!("sealroad-{}.spool", hex::encode(crate::random::<8>()?));
    let file = TemporaryFile(std::env::temp_dir().join(name));
    let key = PageKey::new(&crate::random()?);
    let connection = open_with_key(&file.0, OpenFlags::default(), Some(&key))?;
    connection.pragma_update(None, "journal_mode", "OFF")?;
    connection.pragma_update(None, "synchronous", "OFF")?;
    // Smaller pages would hold one record each.
    connection.pragma_update(None, "page_size", 16_384)?;
    connection.pragma_update(None, "cache_size", -PAGE_CACHE_KIB)?;
    connection.execute_batch(schema)?;
    connection.execute_batch("BEGIN")?;
    // Where an open file can be deleted, not even a kill leaves it behind.
    drop(TemporaryFile(file.0.clone()));
    Ok(Temporary {
        connection,
        _file: file,
    })
}

fn damaged(what: impl std::fmt::Display) -> NodeError {
    NodeError::damaged("a temporary file", what)
}

/// A temporary file of records. It lasts as long as any of them.
pub struct RecordSpool(Arc<Mutex<Temporary>>);

/// A record in a [`RecordSpool`].
#[derive(Clone)]
pub struct SpooledRecord {
    file: Arc<Mutex<Temporary>>,
    row: i64,
}

impl RecordSpool {
    /// An empty spool.
    pub fn new() -> Result<Self> {
        let file = open_temporary("CREATE TABLE records(body BLOB NOT NULL)")?;
        Ok(Self(Arc::new(Mutex::new(file))))
    }

    /// Writes a record.
    pub fn write(&self, record: &Record) -> Result<SpooledRecord> {
        let file = self.0.lock();
        file.execute_cached("INSERT INTO records VALUES(?1)", [record.bytes()])?;
        Ok(SpooledRecord {
            file: Arc::clone(&self.0),
            row: file.last_insert_rowid(),
        })
    }
}

impl SpooledRecord {
    /// Reads it back.
    pub fn read(&self) -> Result<Record> {
        let sql = "SELECT body FROM records WHERE rowid = ?1";
        let body: Vec<u8> = self.file.lock().query_value(sql, [self.row])?;
        Record::parse(&body).map_err(damaged)
    }
}

/// Entries by subject. All but the most recently used are in a temporary file.
pub struct EntrySpool {
    file: Temporary,
    cache: LruCache<Subject, CachedEntry>,
}

struct CachedEntry {
    entry: Entry,
    is_saved: bool,
}

impl EntrySpool {
    /// An empty spool.
    pub fn new() -> Result<Self> {
        Ok(Self {
            file: open_temporary("CREATE TABLE entries(subject TEXT PRIMARY KEY, count, turn, changed, state)")?,
            cache: LruCache::new(CACHED_ENTRIES),
        })
    }

    /// The entry of a subject.
    pub fn get(&mut self, subject: &Subject) -> Result<Option<Entry>> {
        if let Some(cached) = self.cache.get(subject) {
            return Ok(Some(cached.entry.clone()));
        }
        let sql = "SELECT count, turn, changed, state FROM entries WHERE subject = ?1";
        let row: Option<(i64, i64, i64, Vec<u8>)> = self
            .file
            .query_first(sql, [subject.as_str()], |row| row.try_into())
            .optional()?;
        let Some((count, turn, changed, state)) = row else {
            return Ok(None);
        };
        let entry = Entry {
            state: Arc::new(State::parse(&state).map_err(damaged)?),
            count: from_sql_int(count),
            turn: from_sql_int(turn),
            changed: from_sql_int(changed),
        };
        let cached = CachedEntry {
            entry: entry.clone(),
            is_saved: true,
        };
        self.keep_in_cache(subject, cached)?;
        Ok(Some(entry))
    }

    /// Sets the entry of a subject.
    pub fn put(&mut self, subject: &Subject, entry: Entry) -> Result<()> {
        self.keep_in_cache(subject, CachedEntry { entry, is_saved: false })
    }

    fn keep_in_cache(&mut self, subject: &Subject, cached: CachedEntry) -> Result<()> {
        if let Some((evicted, CachedEntry { entry, is_saved })) = self.cache.push(subject.clone(), cached)
            && evicted != *subject
            && !is_saved
        {
            let sql = "INSERT OR REPLACE INTO entries VALUES(?1, ?2, ?3, ?4, ?5)";
            self.file.execute_cached(
                sql,
                params![
                    evicted.as_str(),
                    to_sql_int(entry.count),
                    to_sql_int(entry.turn),
                    to_sql_int(entry.changed),
                    entry.state.to_canonical()
                ],
            )?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::{Party, SecretKey};

    fn subject(number: u8) -> Subject {
        Subject::party(&Party::of(SecretKey::from_seed(&[number; 32]).public()))
    }

    fn entry(count: u64) -> Entry {
        let state = br#"{"country":"DE","form":"partner.1","linked":null,"links":[],"name":{"en":"Customer 0"}}"#;
        Entry {
            state: Arc::new(State::parse(state).unwrap()),
            count,
            turn: count + 1,
            changed: count + 2,
        }
    }

    #[test]
    fn evicted_entries_come_back_with_their_last_change() {
        let mut spool = EntrySpool::new().unwrap();
        spool.cache.resize(NonZeroUsize::new(2).unwrap());
        for round in [10, 20] {
            for number in 0..5 {
                spool.get(&subject(number)).unwrap();
                spool.put(&subject(number), entry(round + u64::from(number))).unwrap();
            }
        }
        for number in (0..5).chain(0..5) {
            assert_eq!(
                spool.get(&subject(number)).unwrap(),
                Some(entry(20 + u64::from(number)))
            );
        }
        assert_eq!(spool.get(&subject(5)).unwrap(), None);
    }
}
