//! Stores entries in the order of their creation. Open trades then share a few pages, whereas in the order of names
//! a batch would write a page for each firm and type of subject.

use super::entry::Entry;
use super::schema::damaged;
use crate::error::Result;
use crate::store::{HashIndex, Sql, to_sql_int};
use ledger::{Hash, Subject};
use rusqlite::{Connection, params};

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
}

impl Default for EntryTable {
    fn default() -> Self {
        Self {
            keys: HashIndex::for_sole_writer("keys", "recent_keys"),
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
