//! Maintains `views.db`: tables and a search index that a background thread derives from the ledger. The file can be
//! deleted at any time.

mod change_set;
mod chips;
mod deliveries;
mod disclosed;
pub mod documents;
mod filters;
pub mod hidden;
mod id_set;
mod journey;
mod links;
pub mod names;
mod offers;
mod opened_texts;
mod order;
mod outbox;
mod participants;
mod query;
#[cfg(test)]
mod query_tests;
mod recalls;
mod reindex;
mod renaming;
mod row_groups;
mod rows;
mod sealed;
mod series;
mod shipments;
mod snapshots;
pub mod stored_row;
mod terms;
mod text_index;
mod text_search;
mod words;
mod writer;
mod zone_change;

pub use chips::{arriving_after, late_after};
pub use filters::Participation;
pub use names::OpenedName;
pub use offers::complete_row;
pub use order::DOCUMENT_TYPES;
pub use outbox::Tables;
pub use query::{RowPage, RowQuery};
pub use sealed::{SealedIndex, number_key};
pub use shipments::{NumberKind, Run};
pub use writer::UNCONFIRMED_ROWS;

use crate::chain::execute::BlockChanges;
use crate::error::{NodeError, Result, warn_on_error};
use crate::inputs::{self, Input};
use crate::store::{BULK_CACHE_KIB, Store, from_sql_int, open_database, open_reader, open_writer, to_sql_int};
use crate::time_zone::firm_zone;
use crate::types::CommitEvent;
use change_set::{ChangeSet, merge_changes, read_blocks, read_synced};
use ledger::{Hash, Subject};
use parking_lot::{Condvar, Mutex, MutexGuard, RwLock};
use rows::{RowWriter, StateCache};
use rusqlite::{Connection, TransactionBehavior, params};
use std::collections::VecDeque;
use std::path::{Path, PathBuf};
use std::time::Duration;
use systems::sealed_texts::SealedText;
use systems::view::Row;
use tracing::{error, info};

pub const VIEWS_FILE: &str = "views.db";
/// Marker file written next to a views.db that could not be read.
const DAMAGED_MARKER: &str = "views.damaged";
const SCHEMA: &str = concat!(include_str!("views.sql"), include_str!("model.sql"));
/// Approximate number of records per transaction when blocks are re-read from the ledger.
const RECORDS_PER_BATCH: u64 = 4096;
/// A batch that changes more subjects than this counts as a burst.
const BURST_SUBJECTS: usize = 256;
/// Delay after a burst, unless a caller is waiting: batching many blocks writes each table page only once.
const BURST_PAUSE: Duration = Duration::from_millis(250);
/// The changes of at most this many blocks are queued in memory; further blocks are re-read from the ledger.
const MAX_QUEUED_BLOCKS: usize = 16;

/// The pause after a failed attempt, unless a caller is waiting.
const RETRY_PAUSE: Duration = Duration::from_secs(5);
/// How long a query waits for stale views. It is bounded because the query may hold a lock that the indexer needs.
const CATCH_UP_TIMEOUT: Duration = Duration::from_secs(10);

/// Subjects per transaction on a light node; one sync response has fewer.
const LIGHT_SUBJECTS_PER_BATCH: u32 = 2_048;

type CommitListener = Box<dyn Fn(&CommitEvent) + Send + Sync>;

#[derive(Default)]
struct IndexProgress {
    /// Newest height of the ledger.
    target_height: u64,
    /// The known changes of blocks above `indexed_height`, in order.
    queued: VecDeque<BlockChanges>,
    /// Height that the views have reached.
    indexed_height: u64,
    stopped: bool,
    /// Number of callers waiting for a height.
    waiters: usize,
    /// Indexing failed and has not caught up since.
    is_stale: bool,
    /// Counts the waits for a height. Each makes a failed indexer try again.
    requests: u64,
    /// The value of `requests` when the last failed attempt began.
    failed_requests: u64,
}

/// The views of a ledger.
pub struct Views {
    folder: PathBuf,
    progress: Mutex<IndexProgress>,
    progress_changed: Condvar,
    listeners: RwLock<Vec<CommitListener>>,
    readers: Mutex<Vec<Connection>>,
    /// Held while rows are written, so that the indexer never times out behind an outbox query.
    writer: Mutex<writer::Writer>,
    /// Opened texts with their tokens, until the indexer has committed them.
    queued_texts: Mutex<Vec<(String, SealedText)>>,
}

/// The hash of the source code that builds the views. Views built by other code are discarded.
pub fn code_hash() -> String {
    Hash::of(
        concat!(
            include_str!("../../../../assets/reference/trade-places.tsv"),
            env!("CARGO_PKG_VERSION"),
            include_str!("views.sql"),
            include_str!("model.sql"),
            include_str!("mod.rs"),
            include_str!("change_set.rs"),
            include_str!("chips.rs"),
            include_str!("deliveries.rs"),
            include_str!("disclosed.rs"),
            include_str!("journey.rs"),
            include_str!("links.rs"),
            include_str!("names.rs"),
            include_str!("offers.rs"),
            include_str!("participants.rs"),
            include_str!("recalls.rs"),
            include_str!("row_groups.rs"),
            include_str!("rows.rs"),
            include_str!("shipments.rs"),
            include_str!("stored_row.rs"),
            include_str!("terms.rs"),
            include_str!("text_index.rs"),
            include_str!("text_search.rs"),
            include_str!("words.rs")
        )
        .as_bytes(),
    )
    .to_string()
}

impl Views {
    /// Opens the views, rebuilding them if they are missing, damaged, or from another ledger or code version.
    pub fn open(folder: &Path) -> Result<Self> {
        let _left_by_a_crash = crate::store::scrub::remove_copy(&folder.join(VIEWS_FILE));
        let ledger = Store::open_read_only(folder)?;
        let network = ledger
            .genesis()?
            .ok_or_else(|| NodeError::NoLedger(folder.to_path_buf()))?
            .network();
        // An archive that arrives later adds rows.
        let network = if ledger.with_archive(|| ledger.shown_archive().is_some()) {
            Hash::of(network.as_bytes())
        } else {
            network
        };
        // A light node has no blocks; it counts the sync responses that delivered records.
        let newest = if ledger.light {
            ledger.response_sequence()?
        } else {
            // A block that still lacks its certificate counts already.
            ledger.newest_block(false)?.map_or(0, |block| block.height)
        };
        let indexed_height = match stored_height(folder, &network) {
            Some(indexed_height) if indexed_height <= newest => indexed_height,
            _ => {
                info!(height = newest, "building the views from the ledger");
                recreate(folder, &network)?;
                0
            }
        };
        Ok(Self {
            folder: folder.to_path_buf(),
            progress: Mutex::new(IndexProgress {
                target_height: newest,
                indexed_height,
                ..IndexProgress::default()
            }),
            progress_changed: Condvar::new(),
            listeners: RwLock::new(Vec::new()),
            readers: Mutex::new(Vec::new()),
            writer: Mutex::default(),
            queued_texts: Mutex::default(),
        })
    }

    fn progress(&self) -> MutexGuard<'_, IndexProgress> {
        self.progress.lock()
    }

    /// Signals a new height; `fresh` holds the known changes of the newest blocks, in order.
    pub fn notify_height(&self, height: u64, fresh: impl Iterator<Item = BlockChanges>) {
        let mut progress = self.progress();
        for block in fresh {
            // Blocks that do not fit are re-read from the ledger; the heights reveal the gap.
            if progress.queued.len() < MAX_QUEUED_BLOCKS {
                progress.queued.push_back(block);
            }
        }
        if height > progress.target_height {
            progress.target_height = height;
            self.progress_changed.notify_all();
        }
    }

    pub fn stop(&self) {
        self.progress().stopped = true;
        self.progress_changed.notify_all();
        self.lock_for_writing().connection = None;
    }

    /// Frees the disk space of the write-ahead log, unless a query is running. Closing does not, as a reader is last.
    pub fn truncate_log(&self) -> Result<()> {
        let views = open_writer(&self.folder.join(VIEWS_FILE))?;
        Ok(views.query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |_| Ok(()))?)
    }

    pub fn height(&self) -> u64 {
        self.progress().indexed_height
    }

    /// Whether indexing has failed and not caught up since.
    pub fn is_stale(&self) -> bool {
        self.progress().is_stale
    }

    /// Waits until a height is indexed, the indexer has stopped, or a fresh attempt has failed.
    pub fn wait_for(&self, height: u64) {
        self.wait_at_most(self.progress(), height, Duration::MAX);
    }

    /// Like [`Self::wait_for`], for at most `timeout`. Returns whether the indexer is still on its way.
    pub fn is_busy_after(&self, height: u64, timeout: Duration) -> bool {
        if self.wait_at_most(self.progress(), height, timeout) {
            return false;
        }
        let progress = self.progress();
        !progress.is_stale && !progress.stopped
    }

    /// Returns whether the height was reached.
    fn wait_at_most(&self, mut progress: MutexGuard<'_, IndexProgress>, height: u64, timeout: Duration) -> bool {
        progress.waiters += 1;
        progress.requests += 1;
        let request = progress.requests;
        self.progress_changed.notify_all();
        let is_open = |progress: &mut IndexProgress| {
            progress.indexed_height < height && !progress.stopped && progress.failed_requests < request
        };
        self.progress_changed.wait_while_for(&mut progress, is_open, timeout);
        progress.waiters -= 1;
        progress.indexed_height >= height
    }

    /// Fails if the views are stale and cannot catch up now.
    fn require_current(&self) -> Result<()> {
        let progress = self.progress();
        let height = progress.target_height;
        if !progress.is_stale || self.wait_at_most(progress, height, CATCH_UP_TIMEOUT) {
            Ok(())
        } else {
            Err(NodeError::NotIndexed)
        }
    }

    pub fn add_listener(&self, listener: CommitListener) {
        self.listeners.write().push(listener);
    }

    /// Runs the indexer loop until stopped.
    pub fn run_indexer(&self) {
        let mut connections = None;
        let mut after_burst = false;
        while let Some(batch) = self.next_batch(after_burst) {
            let requests = batch.requests;
            let target_height = batch.target_height;
            match self.index_batch(&mut connections, batch) {
                Ok(committed) => {
                    after_burst = committed.subjects.len() > BURST_SUBJECTS;
                    let mut progress = self.progress();
                    progress.indexed_height = committed.height;
                    progress.is_stale &= committed.height < target_height;
                    drop(progress);
                    self.progress_changed.notify_all();
                    for listener in self.listeners.read().iter() {
                        listener(&committed);
                    }
                }
                Err(error) => self.pause_after_failure(&error, requests),
            }
        }
    }

    /// Answers the callers that waited for a failed attempt. The next one reads its blocks from the ledger.
    fn pause_after_failure(&self, error: &NodeError, requests: u64) {
        if !matches!(error, NodeError::DiskFull) {
            self.mark_damaged();
        }
        let mut progress = self.progress();
        if !std::mem::replace(&mut progress.is_stale, true) {
            error!(%error, "indexing failed; queries are refused until it succeeds");
        }
        progress.failed_requests = requests;
        self.progress_changed.notify_all();
        let is_unwanted = |progress: &mut IndexProgress| !progress.stopped && progress.requests == requests;
        self.progress_changed
            .wait_while_for(&mut progress, is_unwanted, RETRY_PAUSE);
    }

    /// Waits for the next batch; after a burst, lets more blocks accumulate first.
    fn next_batch(&self, after_burst: bool) -> Option<IndexBatch> {
        let mut progress = self.progress();
        if after_burst {
            let unhurried = |progress: &mut IndexProgress| {
                !(progress.stopped || progress.waiters > 0 || progress.queued.len() >= MAX_QUEUED_BLOCKS / 2)
            };
            self.progress_changed
                .wait_while_for(&mut progress, unhurried, BURST_PAUSE);
        }
        while progress.indexed_height >= progress.target_height && !progress.stopped {
            self.progress_changed.wait(&mut progress);
        }
        let indexed_height = progress.indexed_height;
        let target_height = progress.target_height;
        let mut next = indexed_height + 1;
        let mut fresh = Vec::new();
        while progress.queued.front().is_some_and(|block| block.height <= next) {
            let block = progress.queued.pop_front().filter(|block| block.height == next);
            next += u64::from(block.is_some());
            fresh.extend(block);
        }
        (!progress.stopped).then_some(IndexBatch {
            indexed_height,
            target_height,
            fresh,
            requests: progress.requests,
        })
    }

    /// Indexes a batch of blocks, rewriting the row of each subject they wrote.
    fn index_batch(&self, connections: &mut Option<Connections>, batch: IndexBatch) -> Result<CommitEvent> {
        let connections = match connections {
            Some(connections) => connections,
            None => {
                let _writing = self.lock_for_writing();
                connections.insert(Connections::open(&self.folder)?)
            }
        };
        let Connections { ledger, views, firms } = connections;
        ledger.with_archive(|| {
            if let Some(archive) = ledger.shown_archive().filter(|_| batch.indexed_height == 0) {
                for subjects in archive.subjects()?.chunks(LIGHT_SUBJECTS_PER_BATCH as usize) {
                    if self.progress().stopped {
                        return self.write_changes(views, ledger, firms, merge_changes(Vec::new(), 0));
                    }
                    let mut changes = merge_changes(Vec::new(), 0);
                    subjects
                        .iter()
                        .try_for_each(|subject| changes.add_history(ledger, subject.clone()))?;
                    self.write_changes(views, ledger, firms, changes)?;
                }
            }
            let parsed = batch.fresh.iter().map(|block| block.parsed.clone()).collect();
            let changes = match batch.fresh.is_empty() {
                false => merge_changes(batch.fresh, batch.indexed_height),
                true if ledger.light => read_synced(ledger, batch.indexed_height)?,
                true => read_blocks(ledger, batch.indexed_height, batch.target_height)?,
            };
            ledger.with_parsed_blocks(parsed, || self.write_changes(views, ledger, firms, changes))
        })
    }

    fn write_changes(
        &self,
        views: &mut Connection,
        ledger: &Store,
        firms: &mut StateCache,
        changes: ChangeSet,
    ) -> Result<CommitEvent> {
        let _writing = self.lock_for_writing();
        // Other threads write snapshots, so a transaction that began as a read could not be upgraded to a write.
        let transaction = views.transaction_with_behavior(TransactionBehavior::Immediate)?;
        let rows = RowWriter::new(&transaction, ledger).with_states(std::mem::take(firms), &changes.touched);
        let texts = self.queued_texts.lock().clone();
        rows.stale.borrow_mut().extend(opened_texts::add(&transaction, &texts)?);
        // Packing comes first: the location of lots depends on it.
        rows.index_packing(&changes.packing_records)?;
        rows.write(&changes.touched)?;
        *firms = rows.into_firms();
        transaction.execute("UPDATE progress SET height = ?1", [to_sql_int(changes.height)])?;
        transaction.commit()?;
        self.queued_texts.lock().drain(..texts.len());
        Ok(CommitEvent {
            height: changes.height,
            time: changes.time,
            subjects: changes.touched.into_keys().collect(),
        })
    }

    /// Marks the file for rebuilding at the next start. A full integrity check at every start would take seconds.
    fn mark_damaged(&self) {
        // If even the marker cannot be written, the next failing query tries again.
        warn_on_error(
            "mark the views for rebuilding",
            std::fs::write(self.folder.join(DAMAGED_MARKER), b""),
        );
    }

    fn open_for_queries(&self) -> Result<Connection> {
        let reader = open_reader(&self.folder.join(VIEWS_FILE), VIEWS_FILE, 1)?;
        // Every keystroke in a table scans the same indexes.
        reader.pragma_update(None, "cache_size", -16384)?;
        reader.set_prepared_statement_cache_capacity(128);
        Ok(reader)
    }

    /// Queries what the indexer derives.
    pub fn read<T>(&self, run_query: impl FnOnce(&Connection) -> Result<T>) -> Result<T> {
        inputs::note(|| Input::ANY_SUBJECT);
        self.require_current()?;
        self.read_unindexed(run_query)
    }

    /// Queries what does not depend on the indexer's progress.
    fn read_unindexed<T>(&self, run_query: impl FnOnce(&Connection) -> Result<T>) -> Result<T> {
        let lock = || self.readers.lock();
        let reader = lock().pop();
        let reader = reader.map_or_else(|| self.open_for_queries(), Ok)?;
        let result = run_query(&reader);
        if let Err(NodeError::Damaged { .. } | NodeError::Database(_)) = &result {
            self.mark_damaged();
        }
        lock().push(reader);
        result
    }

    /// The row of a subject.
    pub fn row(&self, subject: &Subject) -> Result<Option<Row>> {
        inputs::note(|| Input::subject(subject));
        self.require_current()?;
        self.read_unindexed(|views| query::row_by_subject(views, subject.as_str()))
    }

    pub fn rows(&self, query: &RowQuery) -> Result<RowPage> {
        self.read(|views| query::page(views, query))
    }

    pub fn search(&self, text: &str, limit: u32) -> Result<Vec<Row>> {
        self.read(|views| query::search(views, text, limit))
    }
}

/// The next range of heights to index.
struct IndexBatch {
    indexed_height: u64,
    target_height: u64,
    /// The known changes of the blocks right after `indexed_height`.
    fresh: Vec<BlockChanges>,
    /// The waits that this attempt answers.
    requests: u64,
}

/// The indexer thread's database connections, and what it keeps between batches.
struct Connections {
    ledger: Store,
    views: Connection,
    firms: StateCache,
}

impl Connections {
    fn open(folder: &Path) -> Result<Self> {
        let views = open_database(&folder.join(VIEWS_FILE), VIEWS_FILE, 1, &[SCHEMA])?;
        views.pragma_update(None, "synchronous", "NORMAL")?; // derived data: lost commits are only redone
        views.pragma_update(None, "cache_size", -BULK_CACHE_KIB)?;
        // The journal of a single statement would go to a file.
        views.pragma_update(None, "temp_store", "MEMORY")?;
        Ok(Self {
            ledger: Store::open_read_only(folder)?,
            views,
            firms: StateCache::default(),
        })
    }
}

/// The height of the views on disk, if they are intact and match this network and code.
fn stored_height(folder: &Path, network: &Hash) -> Option<u64> {
    let path = folder.join(VIEWS_FILE);
    if !path.exists() {
        return None;
    }
    let views = open_reader(&path, VIEWS_FILE, 1).ok()?;
    let (height, found_code, found): (i64, String, Vec<u8>) = views
        .query_row("SELECT height, code, network FROM progress", [], |row| row.try_into())
        .ok()?;
    (!folder.join(DAMAGED_MARKER).exists() && found_code == code_hash() && found == network.as_bytes())
        .then(|| from_sql_int(height))
}

fn recreate(folder: &Path, network: &Hash) -> Result<()> {
    crate::folder::remove_database(folder, VIEWS_FILE)?;
    let marker = folder.join(DAMAGED_MARKER);
    crate::fs::remove_file(&marker).map_err(NodeError::io_at("remove", &marker))?;
    let views = open_database(&folder.join(VIEWS_FILE), VIEWS_FILE, 1, &[SCHEMA])?;
    views.execute(
        "INSERT INTO progress VALUES(0, ?1, ?2, ?3)",
        params![code_hash(), network.as_bytes(), firm_zone().name()],
    )?;
    Ok(())
}
