//! A two-level index from hashes to row numbers.
//!
//! Hashes are random, so a block of a thousand records would touch nearly every page of a table sorted by hash, and
//! each touched page is written twice. New entries are therefore appended in number order, looked up in memory, and
//! merged into the sorted table in bulk.

use super::bloom::BloomFilter;
use super::recent_hashes::{Copies, RecentHashes};
use super::sql::insert_rows;
use super::{from_sql_int, to_sql_int};
use ledger::Hash;
use parking_lot::RwLock;
use rusqlite::Connection;
use std::cell::{Cell, RefCell};
use std::sync::Arc;

/// Recent entries are merged at this count, when they take about 4 MiB of memory.
const MERGE_THRESHOLD: u64 = 131_072;
/// After this many look-ups in the sorted table, it pays to scan it once and build a Bloom filter.
const FILTER_THRESHOLD: u32 = 16_384;

/// The key stored for a hash: its first eight bytes. Callers must check the full hash of each match.
pub(crate) fn hash_prefix(hash: &Hash) -> i64 {
    let [a, b, c, d, e, f, g, h, ..] = *hash.as_bytes();
    i64::from_be_bytes([a, b, c, d, e, f, g, h])
}

/// A table sorted by prefix, a table of recent entries sorted by number, and an in-memory copy of the latter.
#[derive(Debug)]
pub(crate) struct HashIndex {
    sorted_table: String,
    recent_table: String,
    lookup_sql: String,
    select_recent_sql: String,
    recent_range_sql: String,
    prefix_sql: String,
    clear_recent_sql: String,
    sorted_prefixes_sql: String,
    recent_prefixes_sql: String,
    merge_threshold: u64,
    filter_threshold: u32,
    cache: RefCell<Option<RecentView>>,
    copies: Copies,
    /// A Bloom filter of the sorted table; built only for the sole writer, after many look-ups.
    filter: RefCell<Option<BloomFilter>>,
    lookups: Cell<u32>,
    /// Whether anything was written since the last commit, so that a rollback must clear the cache.
    written: Cell<bool>,
    /// Whether this connection is the file's only writer.
    sole_writer: bool,
    /// Whether a read transaction keeps the file from changing for this connection.
    is_pinned: Cell<bool>,
    /// Whether the cache matches the file; known only for the sole writer, or while pinned.
    cache_is_current: Cell<bool>,
}

/// The recent entries that a connection sees.
#[derive(Debug)]
struct RecentView {
    entries: Arc<RwLock<RecentHashes>>,
    /// Readers with a newer snapshot may have added higher numbers.
    last: i64,
}

impl HashIndex {
    /// An index whose tables no other connection writes.
    pub(crate) fn for_sole_writer(sorted: &str, recent: &str) -> Self {
        Self::new(sorted, recent, true, Copies::default())
    }

    /// `sole_writer`: only this connection writes these tables.
    pub(super) fn new(sorted: &str, recent: &str, sole_writer: bool, copies: Copies) -> Self {
        Self {
            sorted_table: sorted.to_owned(),
            recent_table: recent.to_owned(),
            lookup_sql: format!("SELECT number FROM {sorted} WHERE prefix = ?1"),
            select_recent_sql: format!(
                "SELECT number, prefix FROM {recent} WHERE number BETWEEN ?1 AND ?2 ORDER BY number"
            ),
            recent_range_sql: format!("SELECT (SELECT min(number) FROM {recent}), (SELECT max(number) FROM {recent})"),
            prefix_sql: format!(
                "SELECT prefix FROM {recent} WHERE number = ?1 UNION ALL SELECT prefix FROM {sorted} WHERE number = ?1 LIMIT 1"
            ),
            clear_recent_sql: format!("DELETE FROM {recent}"),
            sorted_prefixes_sql: format!("SELECT prefix FROM {sorted}"),
            recent_prefixes_sql: format!("SELECT prefix FROM {recent}"),
            merge_threshold: MERGE_THRESHOLD,
            filter_threshold: FILTER_THRESHOLD,
            cache: RefCell::default(),
            copies,
            filter: RefCell::new(None),
            lookups: Cell::new(0),
            written: Cell::new(false),
            sole_writer,
            is_pinned: Cell::new(false),
            cache_is_current: Cell::new(false),
        }
    }

    /// Adds entries, in any order, with numbers above those of earlier transactions, and merges if due; within the
    /// caller's transaction.
    pub(crate) fn add(&self, file: &Connection, new: &[(Hash, u64)]) -> rusqlite::Result<()> {
        let numbers = || new.iter().map(|(_, number)| *number);
        let (Some(lowest), Some(greatest)) = (numbers().min(), numbers().max()) else {
            return Ok(());
        };
        self.written.set(true);
        self.cache_is_current.set(false);
        if self
            .cache
            .borrow()
            .as_ref()
            .is_some_and(|view| to_sql_int(lowest) <= view.last)
        {
            self.clear_cache();
        }
        let rows = new
            .iter()
            .map(|(hash, number)| [to_sql_int(*number), hash_prefix(hash)]);
        insert_rows(file, &self.recent_table, &rows.collect::<Vec<_>>())?;
        self.merge(file, greatest + 1)
    }

    /// Merges the recent entries into the sorted table if there are enough; `next` is the next number.
    fn merge(&self, file: &Connection, next: u64) -> rusqlite::Result<()> {
        let first: Option<i64> = file
            .prepare_cached(&self.recent_range_sql)?
            .query_row([], |row| row.get(0))?;
        if first.is_some_and(|first| next.saturating_sub(from_sql_int(first)) >= self.merge_threshold) {
            self.written.set(true);
            if let Some(filter) = self.filter.borrow_mut().as_mut() {
                filter.add(file, &self.recent_prefixes_sql)?;
            }
            let mut newest = file.prepare_cached(&self.select_recent_sql)?;
            let rows = newest.query_map([i64::MIN, i64::MAX], |row| Ok([row.get(1)?, row.get(0)?]))?;
            let mut rows = rows.collect::<rusqlite::Result<Vec<[i64; 2]>>>()?;
            rows.sort_unstable(); // neighbours share pages
            insert_rows(file, &self.sorted_table, &rows)?;
            file.execute(&self.clear_recent_sql, [])?;
            self.clear_cache();
        }
        Ok(())
    }

    /// Whether [`HashIndex::refresh`] has nothing to read.
    pub(super) fn is_current(&self) -> bool {
        self.cache_is_current.get()
    }

    /// Updates the cache to the file as this transaction sees it.
    pub(crate) fn refresh(&self, file: &Connection) -> rusqlite::Result<()> {
        if self.cache_is_current.get() {
            return Ok(());
        }
        self.load_recent(file)?;
        self.cache_is_current.set(self.sole_writer || self.is_pinned.get());
        Ok(())
    }

    fn load_recent(&self, file: &Connection) -> rusqlite::Result<()> {
        let range = file
            .prepare_cached(&self.recent_range_sql)?
            .query_row([], |row| row.try_into())?;
        let (Some(first), Some(last)) = range else {
            self.cache.replace(None);
            return Ok(());
        };
        let entries = self.copies.starting_at(first);
        self.cache.replace(Some(RecentView {
            entries: Arc::clone(&entries),
            last,
        }));
        if entries.read().next <= last {
            let mut statement = file.prepare_cached(&self.select_recent_sql)?;
            let mut entries = entries.write();
            // Outside a transaction a merge may have happened since. Entries after it would leave a gap in the copy.
            let mut rows = statement.query([entries.next, last])?;
            while let Some(row) = rows.next()? {
                entries.add(row.get(1)?, row.get(0)?);
            }
        }
        Ok(())
    }

    /// The candidate numbers for a hash, oldest first. Call [`HashIndex::refresh`] before.
    pub(crate) fn candidate_numbers(&self, file: &Connection, hash: &Hash) -> rusqlite::Result<Vec<u64>> {
        let prefix = hash_prefix(hash);
        let mut numbers = Vec::new();
        if self.may_be_sorted(file, prefix)? {
            let mut statement = file.prepare_cached(&self.lookup_sql)?;
            let found = statement.query_map([prefix], |row| Ok(from_sql_int(row.get(0)?)))?;
            numbers = found.collect::<rusqlite::Result<Vec<u64>>>()?;
        }
        if let Some(RecentView { entries, last }) = &*self.cache.borrow() {
            numbers.extend(
                entries
                    .read()
                    .numbers(prefix)
                    .filter(|number| number <= last)
                    .map(from_sql_int),
            );
        }
        Ok(numbers)
    }

    fn may_be_sorted(&self, file: &Connection, prefix: i64) -> rusqlite::Result<bool> {
        let mut filter = self.filter.borrow_mut();
        if self.sole_writer && filter.as_ref().is_none_or(BloomFilter::is_saturated) {
            self.lookups.set(self.lookups.get().saturating_add(1));
            if self.lookups.get() >= self.filter_threshold {
                self.lookups.set(0);
                *filter = Some(BloomFilter::from_query(file, &self.sorted_prefixes_sql)?);
            }
        }
        Ok(filter.as_ref().is_none_or(|filter| filter.may_contain(prefix)))
    }

    /// The prefix under which a number is indexed, if any.
    pub(super) fn prefix_of(&self, file: &Connection, number: u64) -> rusqlite::Result<Option<i64>> {
        let mut statement = file.prepare_cached(&self.prefix_sql)?;
        let mut rows = statement.query([to_sql_int(number)])?;
        rows.next()?.map(|row| row.get(0)).transpose()
    }

    /// Notes that a read transaction begins or ends.
    pub(super) fn set_pinned(&self, is_pinned: bool) {
        self.is_pinned.set(is_pinned);
        if !self.sole_writer {
            self.cache_is_current.set(false);
        }
    }

    /// Notes that the transaction was committed.
    pub(super) fn on_commit(&self) {
        self.written.set(false);
    }

    /// Notes that the transaction was rolled back.
    pub(super) fn on_rollback(&self) {
        if self.written.replace(false) {
            self.clear_cache();
        }
    }

    fn clear_cache(&self) {
        self.cache_is_current.set(false);
        self.cache.replace(None);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::{LEDGER_FILE, LEDGER_MIGRATIONS, SharedHashes, Store};
    use rusqlite::params;
    use std::collections::BTreeMap;
    use std::path::PathBuf;

    struct TempFolder(PathBuf);

    impl TempFolder {
        fn new(name: &str) -> Self {
            let path = std::env::temp_dir().join(format!("sealroad-hash-index-{name}-{}", std::process::id()));
            std::fs::create_dir_all(&path).unwrap();
            Self(path)
        }
    }

    impl Drop for TempFolder {
        fn drop(&mut self) {
            std::fs::remove_dir_all(&self.0).unwrap();
        }
    }

    /// A unique hash; every fifth shares the same prefix.
    fn colliding_hash(number: u64) -> Hash {
        let mut bytes = Hash::of(&number.to_be_bytes()).0;
        if number.is_multiple_of(5) {
            bytes[..8].copy_from_slice(&Hash::of(b"alike").0[..8]);
        }
        Hash(bytes)
    }

    fn small_index(sole_writer: bool) -> HashIndex {
        HashIndex {
            merge_threshold: 64,
            filter_threshold: 50,
            ..HashIndex::new("records", "recent_records", sole_writer, Copies::default())
        }
    }

    fn is_found(index: &HashIndex, file: &Connection, number: u64) -> bool {
        index.refresh(file).unwrap();
        index
            .candidate_numbers(file, &colliding_hash(number))
            .unwrap()
            .contains(&number)
    }

    #[test]
    fn all_connections_find_committed_entries_across_rollbacks_and_merges() {
        let folder = TempFolder::new("model");
        let store = Store::open(&folder.0).unwrap();
        let writer = small_index(true);
        let reader = small_index(false);
        let other = Store::open_read_only(&folder.0).unwrap().connection;
        let file = &store.connection;
        let mut committed = BTreeMap::new();
        let mut next = 0;
        for step in 0_u64..200 {
            let seed = Hash::of(&step.to_le_bytes()).0;
            let fresh: Vec<u64> = (next..).take(usize::from(seed[0] % 20)).collect();
            store.begin().unwrap();
            // Some are added out of number order, as a block's subjects are.
            let order: Vec<u64> = if seed[1].is_multiple_of(2) {
                fresh.iter().rev().copied().collect()
            } else {
                fresh.clone()
            };
            // Look-ups may happen in the middle of a transaction's inserts.
            for batch in order.chunks(1 + usize::from(seed[5] % 8)) {
                let batch: Vec<(Hash, u64)> = batch.iter().map(|number| (colliding_hash(*number), *number)).collect();
                writer.add(file, &batch).unwrap();
                assert!(seed[6].is_multiple_of(2) || is_found(&writer, file, batch[0].1));
            }
            if seed[2].is_multiple_of(2) {
                assert!(fresh.iter().all(|number| is_found(&writer, file, *number)));
            }
            if seed[3].is_multiple_of(3) {
                store.roll_back().unwrap();
                writer.on_rollback();
                assert!(!fresh.iter().any(|number| is_found(&writer, file, *number)));
            } else {
                store.commit().unwrap();
                writer.on_commit();
                next += fresh.len() as u64;
                committed.extend(fresh.into_iter().map(|number| (number, ())));
            }
            for one in [&writer, &reader] {
                let held = one
                    .cache
                    .borrow()
                    .as_ref()
                    .map_or(0, |view| view.last + 1 - view.entries.read().first);
                assert!(held < 64 + 20, "{held} are held in memory after step {step}");
            }
            if seed[4].is_multiple_of(4) {
                for number in 0..next + 3 {
                    let expected = committed.contains_key(&number);
                    assert_eq!(is_found(&writer, file, number), expected, "{number} after step {step}");
                    assert_eq!(
                        is_found(&reader, &other, number),
                        expected,
                        "{number} after step {step}, by a reader"
                    );
                    let begins = writer.prefix_of(file, number).unwrap();
                    assert_eq!(begins, expected.then(|| hash_prefix(&colliding_hash(number))));
                }
            }
        }
        let sorted: i64 = file
            .query_row("SELECT count(*) FROM records", [], |row| row.get(0))
            .unwrap();
        assert!(sorted > 64 && next > 600, "{sorted} of {next} were sorted in");
    }

    #[test]
    fn a_pinned_reader_sees_new_entries_once_it_lets_go() {
        let folder = TempFolder::new("pinned");
        let writer = Store::open(&folder.0).unwrap();
        let reader = Store::open_read_only(&folder.0).unwrap();
        let finds = |number| Ok(is_found(&reader.ids, &reader.connection, number));
        for number in 1..4 {
            let while_written = reader.pinned(|| {
                let before = finds(number)?;
                writer
                    .ids
                    .add(&writer.connection, &[(colliding_hash(number), number)])?;
                Ok([before, reader.pinned(|| finds(number))?, finds(number)?])
            });
            assert_eq!(while_written.unwrap(), [false; 3]);
            assert!(reader.pinned(|| finds(number)).unwrap() && !reader.in_transaction());
        }
    }

    #[test]
    fn readers_share_one_copy_and_each_sees_only_its_snapshot() {
        let folder = TempFolder::new("shared");
        let store = Store::open(&folder.0).unwrap();
        let writer = small_index(true);
        let shared = SharedHashes::default();
        let [old, new] = [(); 2].map(|()| Store::open_pooled(&folder.0, shared.clone()).unwrap());
        let add = |numbers: std::ops::Range<u64>| {
            let entries: Vec<_> = numbers.map(|number| (colliding_hash(number), number)).collect();
            writer.add(&store.connection, &entries).unwrap();
        };
        let found = |reader: &Store| {
            (0..100)
                .filter(|number| is_found(&reader.ids, &reader.connection, *number))
                .count()
        };
        let users = |reader: &Store| Arc::strong_count(&reader.ids.cache.borrow().as_ref().unwrap().entries);
        add(0..10);
        old.pinned(|| {
            assert_eq!(found(&old), 10);
            add(10..20);
            assert_eq!((found(&new), found(&old), users(&old)), (20, 10, 2));
            add(20..70); // merges
            add(70..80);
            assert_eq!((found(&new), found(&old), users(&old)), (80, 10, 1));
            Ok(())
        })
        .unwrap();
        assert_eq!((found(&old), users(&old)), (80, 2));
    }

    #[test]
    fn subjects_are_found_after_schema_migration() {
        let folder = TempFolder::new("older");
        let subjects: Vec<ledger::Subject> = (0..40).map(|at| format!("container:{at}").parse().unwrap()).collect();
        let file = Connection::open(folder.0.join(LEDGER_FILE)).unwrap();
        for (step, sql) in (1_i64..).zip(&LEDGER_MIGRATIONS[..4]) {
            file.execute_batch(sql).unwrap();
            file.pragma_update(None, "user_version", step).unwrap();
        }
        for (number, subject) in (1_i64..).zip(&subjects) {
            let key = subject.index_key();
            let row = params![number, key.as_bytes(), subject.as_str(), number];
            file.execute("INSERT INTO subjects VALUES(?1, ?2, ?3, 0, 0, ?4, x'', x'')", row)
                .unwrap();
        }
        drop(file);
        let store = Store::open(&folder.0).unwrap();
        for (number, subject) in (1..).zip(&subjects) {
            assert_eq!(
                store.changed_at(&subject.index_key()).unwrap(),
                Some(number),
                "{subject}"
            );
            assert_eq!(store.subject_name(subject).unwrap().as_deref(), Some(subject.as_str()));
        }
        let unknown: ledger::Subject = "container:none".parse().unwrap();
        assert_eq!(store.changed_at(&unknown.index_key()).unwrap(), None);
    }
}
