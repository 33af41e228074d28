//! Stores entries in the order of their creation. Open trades then share a few pages, whereas in the order of names
//! a batch would write a page for each firm and type of subject.

use super::entry::{Entry, Holder};
use super::schema::damaged;
use crate::error::Result;
use crate::store::{HashIndex, Sql, to_sql_int};
use ledger::{Hash, Subject};
use lru::LruCache;
use rusqlite::{Connection, params};
use std::cell::RefCell;
use systems::access::Stake;

const MAX_CACHED_ENTRIES: usize = 1_024;
/// Entries with more stakes are not cached, which keeps the cache to a few MiB.
const MAX_CACHED_STAKES: usize = 32;

/// Where an entry is saved.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Location {
    Stored { number: u64 },
    New { key: Hash },
}

/// An entry in memory.
pub struct LoadedEntry {
    pub entry: Entry,
    location: Location,
}

/// The table `entries` of one connection, which must be its only writer.
pub struct EntryTable {
    keys: HashIndex,
    /// The saved entries that readers asked about last, without their links.
    cache: RefCell<LruCache<Subject, Entry>>,
}

impl Default for EntryTable {
    fn default() -> Self {
        Self {
            keys: HashIndex::for_sole_writer("keys", "recent_keys"),
            cache: RefCell::new(LruCache::unbounded()),
        }
    }
}

impl EntryTable {
    /// A subject's entry; an empty one if it has none.
    pub fn load(&self, connection: &Connection, subject: &Subject) -> Result<LoadedEntry> {
        let key = subject.index_key();
        self.keys.refresh(connection)?;
        for number in self.keys.candidate_numbers(connection, &key)? {
            let sql = "SELECT entry FROM entries WHERE number = ?1 AND subject = ?2";
            let mut select = connection.prepare_cached(sql)?;
            let mut rows = select.query(params![to_sql_int(number), subject.as_str()])?;
            if let Some(row) = rows.next()? {
                let bytes = row.get_ref(0)?.as_blob().map_err(damaged)?;
                return Ok(LoadedEntry {
                    entry: postcard::from_bytes(bytes).map_err(damaged)?,
                    location: Location::Stored { number },
                });
            }
        }
        Ok(LoadedEntry {
            entry: Entry::default(),
            location: Location::New { key },
        })
    }

    /// The saved stakes in a subject of a holder and of anybody.
    pub fn stakes_of(&self, connection: &Connection, subject: &Subject, holder: &Holder) -> Result<Vec<Stake>> {
        let mut cache = self.cache.borrow_mut();
        if let Some(entry) = cache.get(subject) {
            return Ok(entry.stakes_of(holder).cloned().collect());
        }
        let mut entry = self.load(connection, subject)?.entry;
        let stakes = entry.stakes_of(holder).cloned().collect();
        if entry.stakes.len() <= MAX_CACHED_STAKES {
            entry.links = Vec::new();
            cache.put(subject.clone(), entry);
            if cache.len() > MAX_CACHED_ENTRIES {
                cache.pop_lru();
            }
        }
        Ok(stakes)
    }

    /// Writes the changed entries within the caller's transaction. That must end before the next [`Self::load`], which
    /// would otherwise cache keys that may be rolled back.
    pub fn save<'e>(
        &self,
        connection: &Connection,
        entries: impl Iterator<Item = (&'e Subject, &'e LoadedEntry)>,
    ) -> Result<()> {
        let mut changed: Vec<_> = entries.filter(|(_, loaded)| loaded.entry.is_changed).collect();
        changed.sort_by_cached_key(|(_, loaded)| loaded.location); // neighbours share pages
        let mut update = connection.prepare_cached("UPDATE entries SET entry = ?2 WHERE number = ?1")?;
        let mut insert = connection.prepare_cached("INSERT INTO entries VALUES(?1, ?2, ?3)")?;
        let mut newest = connection.query_u64("SELECT coalesce(max(number), 0) FROM entries", [])?;
        let mut created = Vec::new();
        let mut bytes = Vec::new();
        for (subject, loaded) in changed {
            self.cache.borrow_mut().pop(subject);
            bytes.clear();
            bytes = postcard::to_extend(&loaded.entry, bytes).map_err(damaged)?;
            match loaded.location {
                Location::Stored { number } => update.execute(params![to_sql_int(number), bytes])?,
                Location::New { key } => {
                    newest += 1;
                    created.push((key, newest));
                    insert.execute(params![to_sql_int(newest), subject.as_str(), bytes])?
                }
            };
        }
        Ok(self.keys.add(connection, &created)?)
    }
}
