//! `readers.db`: the stakes that the ledger's records give, passed on along all links in advance, so that a check is
//! one look-up. It is derived, can be deleted at any time, and is brought up to date before each use.

use super::block_trees::BlockTrees;
use super::entry_table::EntryTable;
use super::offer_states::OfferStates;
use super::recent::{FactBatch, RecentFacts};
use super::schema::{FILE, MIGRATIONS, SCHEMA_VERSION};
use super::segment::Segment;
use super::stakes::Stakes;
use crate::error::{NodeError, Result};
use crate::folder::remove_database;
use crate::store::{Sql, Store, from_sql_int, open_database, to_sql_int};
use ledger::Record;
use parking_lot::Mutex;
use rusqlite::{Connection, OptionalExtension, params};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use systems::access;
use tracing::warn;

/// Records read from the ledger at once.
const READ_RECORDS: u64 = 2_048;
/// A transaction ends after this many records. It writes a page for each firm, however few they are.
const TRANSACTION_RECORDS: u64 = 16_384;
/// An update of more records than this takes seconds.
const LONG_UPDATE_RECORDS: u64 = 65_536;

/// The index of one ledger. The file is created on first use.
pub struct ReaderIndex {
    folder: PathBuf,
    open: Mutex<Option<OpenIndex>>,
    pub(super) recent: Mutex<RecentFacts>,
    /// The terms of the newest records, which are saved only when they fill a segment.
    pub(super) newest_segment: Mutex<Segment>,
    /// A copy of [`OpenIndex::next`] that can be read during an update.
    indexed: AtomicU64,
    /// The records that the running update has yet to index.
    backlog: AtomicU64,
    is_closing: AtomicBool,
    pub block_trees: BlockTrees,
    pub(super) offer_states: OfferStates,
}

pub(super) struct OpenIndex {
    pub(super) connection: Connection,
    entries: EntryTable,
    /// The number of the first record that is not indexed.
    next: u64,
}

impl ReaderIndex {
    /// The index of the ledger in a folder.
    pub fn in_folder(folder: &Path) -> Self {
        Self {
            folder: folder.to_path_buf(),
            open: Mutex::new(None),
            recent: Mutex::default(),
            newest_segment: Mutex::default(),
            indexed: AtomicU64::new(0),
            backlog: AtomicU64::new(0),
            is_closing: AtomicBool::new(false),
            block_trees: BlockTrees::default(),
            offer_states: OfferStates::default(),
        }
    }

    /// Buffers the facts of a block that was just stored, for the next update.
    pub fn note_block(&self, facts: FactBatch) {
        self.recent.lock().push(facts);
    }

    /// How many records are indexed; 0 before the first use.
    pub fn indexed_records(&self) -> u64 {
        self.indexed.load(Ordering::Relaxed)
    }

    /// Whether a query would wait for seconds or more.
    pub fn is_rebuilding(&self) -> bool {
        self.backlog.load(Ordering::Relaxed) > LONG_UPDATE_RECORDS
    }

    /// Ends a rebuild after its present transaction. The next start goes on from there.
    pub fn interrupt_rebuild(&self) {
        self.is_closing.store(true, Ordering::Relaxed);
    }

    /// Indexes all stored records.
    pub fn update(&self, store: &Store) -> Result<()> {
        self.query(store, &[], |_| Ok(()))
    }

    /// Indexes only as many records as fill whole transactions. One of a few blocks writes nearly as many pages.
    pub fn update_in_bulk(&self, store: &Store) -> Result<()> {
        self.with_file(store, |index| self.catch_up(index, store, TRANSACTION_RECORDS))
    }

    /// Runs a query on the index as of the stored ledger, and as if the `outbox` were confirmed.
    pub(super) fn query<T>(
        &self,
        store: &Store,
        outbox: &[Record],
        query: impl FnOnce(&Stakes<'_>) -> Result<T>,
    ) -> Result<T> {
        self.with_file(store, |index| {
            self.catch_up(index, store, 1)?;
            // Rolled back when dropped.
            let transaction = index.connection.unchecked_transaction()?;
            let mut stakes = Stakes::new(&transaction, &index.entries);
            for record in outbox {
                let mut facts = access::facts(record).into_iter();
                facts.try_for_each(|fact| stakes.add(record.party(), fact, 0))?;
            }
            query(&stakes)
        })
    }

    /// Holds the file during `work`, and discards it if it proves damaged.
    pub(super) fn with_file<T>(&self, store: &Store, work: impl FnOnce(&mut OpenIndex) -> Result<T>) -> Result<T> {
        let mut open = self.open.lock();
        let index = match open.take() {
            Some(index) => open.insert(index),
            None => open.insert(self.open_or_recreate(store)?),
        };
        let outcome = work(index);
        if let Err(error @ (NodeError::Database(_) | NodeError::Damaged { file: FILE, .. })) = &outcome {
            warn!(%error, "discarding the index of readers");
            *open = None;
            remove_database(&self.folder, FILE)?;
        }
        outcome
    }

    /// Indexes records while at least `min_records` are left.
    fn catch_up(&self, index: &mut OpenIndex, store: &Store, min_records: u64) -> Result<()> {
        let updated = self.add_records(index, store, min_records);
        self.backlog.store(0, Ordering::Relaxed);
        updated
    }

    fn add_records(&self, index: &mut OpenIndex, store: &Store, min_records: u64) -> Result<()> {
        let count = record_count(store)?;
        while index.next + min_records <= count {
            self.backlog.store(count - index.next, Ordering::Relaxed);
            if self.is_rebuilding() && self.is_closing.load(Ordering::Relaxed) {
                return Err(NodeError::Stopped);
            }
            let transaction = index.connection.unchecked_transaction()?;
            let mut stakes = Stakes::new(&transaction, &index.entries);
            let mut next = index.next;
            let mut last = None;
            while next < count.min(index.next + TRANSACTION_RECORDS) {
                let buffered = self.recent.lock().take(next);
                let read = |gap_end: u64| FactBatch::read(store, next, gap_end.min(count).min(next + READ_RECORDS));
                let batch = buffered.or_else(read)?;
                for (author, fact, height) in batch.facts {
                    stakes.add(&author, fact, height)?;
                }
                (next, last) = (batch.end, batch.last);
            }
            stakes.save()?;
            transaction.execute_cached("DELETE FROM indexed_to", [])?;
            let progress = params![access::VERSION, to_sql_int(next), last.map(|id| id.0)];
            transaction.execute_cached("INSERT INTO indexed_to VALUES(?1, ?2, ?3)", progress)?;
            transaction.commit()?;
            index.next = next;
            self.indexed.store(next, Ordering::Relaxed);
        }
        self.indexed.store(index.next, Ordering::Relaxed);
        Ok(())
    }

    fn open_or_recreate(&self, store: &Store) -> Result<OpenIndex> {
        if let Ok(Some(index)) = self.open_if_valid(store) {
            return Ok(index);
        }
        remove_database(&self.folder, FILE)?;
        let fresh = self.open_if_valid(store)?;
        fresh.ok_or_else(|| NodeError::damaged(FILE, "it cannot be replaced"))
    }

    /// Opens the file unless it is of another version, or of a ledger that was replaced since.
    fn open_if_valid(&self, store: &Store) -> Result<Option<OpenIndex>> {
        let connection = open_database(&self.folder.join(FILE), FILE, SCHEMA_VERSION, &MIGRATIONS)?;
        connection.pragma_update(None, "synchronous", "NORMAL")?;
        connection.pragma_update(None, "cache_size", -16384)?;
        let progress: Option<(u32, i64, [u8; 32])> = connection
            .query_first("SELECT version, next, last FROM indexed_to", [], |row| row.try_into())
            .optional()?;
        let entries = EntryTable::default();
        let Some((version, next, last)) = progress else {
            return Ok(Some(OpenIndex {
                connection,
                entries,
                next: 0,
            }));
        };
        let next = from_sql_int(next);
        let is_ours =
            next <= record_count(store)? && store.stored_record(next.saturating_sub(1))?.record.id().0 == last;
        Ok((version == access::VERSION && is_ours).then_some(OpenIndex {
            connection,
            entries,
            next,
        }))
    }

    /// Truncates the write-ahead log if it is large.
    pub fn shrink_log(&self) -> Result<()> {
        if self.is_rebuilding() {
            return Ok(());
        }
        let open = self.open.lock();
        open.as_ref()
            .map_or(Ok(()), |index| crate::store::wal::shrink(&index.connection))
    }
}

fn record_count(store: &Store) -> Result<u64> {
    if store.light {
        store.next_record_number()
    } else {
        Ok(store.newest_block(false)?.map_or(0, |block| block.first + block.count))
    }
}
