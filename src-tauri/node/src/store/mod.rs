//! SQLite storage: opens and migrates the databases, and wraps `ledger.db` as [`Store`].

pub mod archive;
mod archive_deals;
pub mod archive_writer;
mod blocks;
mod bloom;
mod changes;
pub mod chunks;
pub(crate) mod clock_settings;
pub(crate) mod compression;
mod dictionary;
mod exchange;
mod hash_index;
mod history;
pub mod journal;
mod kinds;
mod light;
pub mod local_store;
pub mod mailbox;
mod offers;
mod openness;
mod parsed_blocks;
mod pending;
pub mod protection;
mod read_cache;
mod recent_hashes;
pub mod restores;
mod rule_sets;
pub mod scrub;
pub mod spool;
mod sql;
mod subjects;
mod tree;
mod validator_sets;
mod votes;
pub mod wal;
mod withheld;

pub use blocks::{BlockRow, NEARBY_RECORDS, StoredBlock, StoredRecord, split_records};
pub use changes::AppendLimits;
pub use exchange::{ConflictingRecord, RejectedRecord};
pub(crate) use hash_index::{HashIndex, hash_prefix};
pub use light::RecordPosition;
pub use parsed_blocks::ParsedBlock;
pub(crate) use recent_hashes::SharedHashes;
pub(crate) use sql::{Sql, insert_sorted};
pub use subjects::{HashedSubject, SubjectRow, Touch};
pub use tree::{TreeCache, UnflushedNodes};
pub use votes::{Vote, VoteStore};
pub use withheld::WithheldMark;

use crate::cipher;
pub(crate) use crate::cipher::flush_drive_cache;
use crate::error::{NodeError, Result};
pub use crate::folder::VOTES_FILE;
use archive::Archive;
use ledger::{Genesis, Hash};
use rusqlite::config::DbConfig;
use rusqlite::{Connection, OpenFlags, OptionalExtension, TransactionBehavior, params};
use std::cell::{Cell, RefCell};
use std::path::Path;
use std::time::Duration;
use tracing::info;

/// The schema version of a new ledger.db. The later formats come with their rule sets (see `rule_sets`).
pub const LEDGER_SCHEMA_VERSION: i64 = 6;
/// The migrations from an empty file; step i turns version i into version i + 1.
pub(crate) const LEDGER_MIGRATIONS: &[&str] = &[
    include_str!("ledger.sql"),
    include_str!("ledger-2.sql"),
    include_str!("ledger-3.sql"),
    include_str!("ledger-4.sql"),
    include_str!("ledger-5.sql"),
    include_str!("ledger-6.sql"),
];
/// What format 11 adds.
pub(crate) const CHANGES_SCHEMA: &str = include_str!("ledger-11.sql");
/// File name of the ledger.
pub const LEDGER_FILE: &str = "ledger.db";
/// The `meta` key that marks a ledger whose blocks are being refetched.
pub const REFETCHED_KEY: &str = "refetched";

/// Page size in bytes. Measured with four validators on two cores: 8 KiB took a tenth less CPU per record than 4 KiB
/// (half as many writes), and 16 KiB a twentieth less (more is written with each small change). Existing files retain
/// their page size.
const PAGE_BYTES: i64 = 8192;
/// The page cache of most connections. A node has dozens, each fills over time, and the system caches the files anyway.
const SMALL_CACHE_KIB: i64 = 2_048;
/// The page cache of a connection that writes in bulk. A block fits, and so do the indexes that an import visits in
/// random order, where each miss would be decrypted.
pub(crate) const BULK_CACHE_KIB: i64 = 32_768;
/// WAL size, in pages, at which a writer checkpoints automatically.
const AUTO_CHECKPOINT_PAGES: i64 = 16_000;

/// Opens a database and migrates it to the newest schema version.
///
/// `synchronous=FULL` because NORMAL was seen to lose every acknowledged commit on power loss.
///
/// # Errors
/// If it is damaged or was written by a newer build.
pub fn open_database(path: &Path, file: &'static str, form: i64, migrations: &[&str]) -> Result<Connection> {
    let is_new = !path.exists();
    let mut connection = cipher::open_connection(path)?;
    // A reader that begins during a commit briefly takes the write lock. SQLite waits for that lock only at the start
    // of a transaction; one that has read already fails at once.
    connection.set_transaction_behavior(TransactionBehavior::Immediate);
    if is_new {
        // SQLite gives the logs the mode of their database.
        crate::fs::restrict_to_owner(path);
    }
    check_schema_version(&connection, file, form)?;
    connection
        .pragma_update(None, "page_size", PAGE_BYTES)
        .map_err(|error| map_corruption(file, error))?;
    connection
        .pragma_update(None, "journal_mode", "WAL")
        .map_err(|error| map_corruption(file, error))?;
    connection.pragma_update(None, "synchronous", "FULL")?;
    flush_drive_cache(&connection)?;
    connection.pragma_update(None, "wal_autocheckpoint", AUTO_CHECKPOINT_PAGES)?;
    connection.pragma_update(None, "journal_size_limit", wal::KEPT_UNDER_LOAD_BYTES)?;
    connection.pragma_update(None, "cache_size", -SMALL_CACHE_KIB)?;
    // After a disk failure the WAL may have a hole that the OS page cache hides. Checkpointing puts everything readable
    // on disk. A reader may prevent the truncation, which is harmless.
    connection
        .query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |_| Ok(()))
        .map_err(|error| map_corruption(file, error))?;
    enable_stable_plans(&connection)?;
    connection.set_prepared_statement_cache_capacity(64);
    let found = schema_version(&connection)?;
    let steps = usize::try_from(found).unwrap_or(0);
    for (step, sql) in migrations.iter().enumerate().skip(steps) {
        if found > 0 {
            info!(file, version = step + 1, "migrating database");
        }
        let transaction = connection.transaction()?;
        transaction.execute_batch(sql)?;
        transaction.pragma_update(None, "user_version", i64::try_from(step + 1).unwrap_or(form))?;
        transaction.commit()?;
    }
    Ok(connection)
}

/// Opens an existing database read-only.
///
/// # Errors
/// If it is missing, damaged, or was written by a newer build.
pub fn open_reader(path: &Path, file: &'static str, form: i64) -> Result<Connection> {
    let connection = cipher::open_with_flags(
        path,
        OpenFlags::SQLITE_OPEN_READ_WRITE | OpenFlags::SQLITE_OPEN_NO_MUTEX,
    )?;
    check_schema_version(&connection, file, form)?;
    // A reader does not migrate; an older version here means that the file was never finished.
    let found = schema_version(&connection)?;
    if found < form {
        return Err(NodeError::damaged(file, format!("form {found}, expected {form}")));
    }
    connection.pragma_update(None, "query_only", true)?;
    // Readers leave checkpointing to the writer.
    connection.set_db_config(DbConfig::SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, true)?;
    connection.pragma_update(None, "cache_size", -SMALL_CACHE_KIB)?;
    enable_stable_plans(&connection)?;
    connection.set_prepared_statement_cache_capacity(64);
    Ok(connection)
}

/// Opens a secondary connection for occasional writes; they fail at once while the main writer is active.
///
/// # Errors
/// If it cannot be opened.
pub fn open_writer(path: &Path) -> Result<Connection> {
    let connection = cipher::open_with_flags(
        path,
        OpenFlags::SQLITE_OPEN_READ_WRITE | OpenFlags::SQLITE_OPEN_NO_MUTEX,
    )?;
    enable_stable_plans(&connection)?;
    flush_drive_cache(&connection)?;
    connection.pragma_update(None, "synchronous", "NORMAL")?;
    connection.pragma_update(None, "wal_autocheckpoint", AUTO_CHECKPOINT_PAGES)?;
    connection.pragma_update(None, "journal_size_limit", wal::KEPT_UNDER_LOAD_BYTES)?;
    connection.set_db_config(DbConfig::SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, true)?;
    // Last, since the settings above read the file and may have to wait for it.
    connection.busy_timeout(Duration::ZERO)?;
    Ok(connection)
}

/// Fixes each statement's query plan regardless of its parameters; replanning cost more than the query.
fn enable_stable_plans(connection: &Connection) -> Result<()> {
    connection.set_db_config(DbConfig::SQLITE_DBCONFIG_ENABLE_QPSG, true)?;
    Ok(())
}

/// Checkpoints the write-ahead log into the file and truncates it.
///
/// # Errors
/// If it cannot be opened or written.
pub fn checkpoint(path: &Path) -> Result<()> {
    let connection = cipher::open_connection(path)?;
    flush_drive_cache(&connection)?;
    Ok(connection.query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |_| Ok(()))?)
}

fn schema_version(connection: &Connection) -> Result<i64, rusqlite::Error> {
    connection.pragma_query_value(None, "user_version", |row| row.get(0))
}

fn check_schema_version(connection: &Connection, file: &'static str, known: i64) -> Result<()> {
    let found = schema_version(connection).map_err(|error| map_corruption(file, error))?;
    let known = match file {
        LEDGER_FILE => rule_sets::format_for_rule_set(systems::RuleSet::NEWEST),
        _ => known,
    };
    if found > known {
        Err(NodeError::TooNew { file, found, known })
    } else if found < 0 {
        Err(NodeError::damaged(file, format!("form {found}")))
    } else {
        Ok(())
    }
}

fn map_corruption(file: &'static str, error: rusqlite::Error) -> NodeError {
    match error.sqlite_error_code() {
        Some(rusqlite::ErrorCode::NotADatabase | rusqlite::ErrorCode::DatabaseCorrupt) => {
            NodeError::damaged(file, error)
        }
        _ => error.into(),
    }
}

/// One connection to ledger.db.
#[derive(Debug)]
pub struct Store {
    pub(crate) connection: Connection,
    /// Whether this is a light node's ledger, with single records instead of full blocks.
    pub(crate) light: bool,
    is_writer: bool,
    /// The index of records by id.
    ids: HashIndex,
    /// The index of subjects by index key.
    keys: HashIndex,
    parsed_outbox: pending::ParsedOutbox,
    archive: Option<Box<Archive>>,
    shows_archive: Cell<bool>,
    /// Whether the file was seen to have the table `changes`, which it then keeps.
    has_seen_changes_table: Cell<bool>,
    recent_chunks: RefCell<chunks::RecentChunks>,
    parsed_blocks: RefCell<Vec<ParsedBlock>>,
    read_cache: RefCell<read_cache::ReadCache>,
}

impl Store {
    /// Opens the ledger for writing, creating the file if needed.
    ///
    /// # Errors
    /// See [`open_database`].
    pub fn open(folder: &Path) -> Result<Self> {
        wal::resync(&folder.join("ledger.db-wal"))?;
        let path = folder.join(LEDGER_FILE);
        Self::from_connection(
            folder,
            open_database(&path, LEDGER_FILE, LEDGER_SCHEMA_VERSION, LEDGER_MIGRATIONS)?,
            true,
            SharedHashes::default(),
        )
    }

    fn from_connection(folder: &Path, connection: Connection, writes: bool, shared: SharedHashes) -> Result<Self> {
        let mut store = Self {
            connection,
            light: false,
            is_writer: writes,
            ids: HashIndex::new("records", "recent_records", writes, shared.ids),
            keys: HashIndex::new("keys", "recent_keys", writes, shared.keys),
            parsed_outbox: shared.outbox,
            archive: None,
            shows_archive: Cell::new(false),
            has_seen_changes_table: Cell::new(false),
            recent_chunks: RefCell::default(),
            parsed_blocks: RefCell::default(),
            read_cache: RefCell::default(),
        };
        store.light = store.meta(light::TRUSTED_KEY)?.is_some();
        store.archive = Archive::open(folder, &store)?.map(Box::new);
        if writes && !store.light {
            store.connection.pragma_update(None, "cache_size", -BULK_CACHE_KIB)?;
        }
        Ok(store)
    }

    /// Opens the ledger for reading.
    ///
    /// # Errors
    /// [`NodeError::NoLedger`] when there is none.
    pub fn open_read_only(folder: &Path) -> Result<Self> {
        Self::open_pooled(folder, SharedHashes::default())
    }

    /// Like [`Store::open_read_only`], for one of several readers of the same file.
    pub(crate) fn open_pooled(folder: &Path, shared: SharedHashes) -> Result<Self> {
        let path = folder.join(LEDGER_FILE);
        if !path.exists() {
            return Err(NodeError::NoLedger(folder.to_path_buf()));
        }
        Self::from_connection(
            folder,
            open_reader(&path, LEDGER_FILE, LEDGER_SCHEMA_VERSION)?,
            false,
            shared,
        )
    }

    /// Disables checkpoints on this connection: the WAL may have a hole on disk, and pages checkpointed from after the
    /// hole would be overwritten with those before it.
    pub(crate) fn disable_checkpoints(&self) -> Result<()> {
        self.connection
            .set_db_config(DbConfig::SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, true)?;
        self.connection.pragma_update(None, "wal_autocheckpoint", 0)?;
        Ok(())
    }

    /// Checkpoints the WAL, so that the main file holds the whole ledger.
    pub(crate) fn checkpoint_wal(&self) -> Result<()> {
        Ok(self
            .connection
            .query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |_| Ok(()))?)
    }

    /// Begins a transaction; [`Store::commit`] or [`Store::roll_back`] ends it.
    pub(crate) fn begin(&self) -> Result<()> {
        // See `open_database` for why the writer takes its lock first.
        let sql = if self.is_writer { "BEGIN IMMEDIATE" } else { "BEGIN" };
        Ok(self.connection.execute_batch(sql)?)
    }

    /// Runs reads in one transaction, unless one is open. Outside a transaction every statement locks the file and
    /// every look-up checks the hash index for news, which costs several times the read itself.
    pub(crate) fn pinned<T>(&self, read: impl FnOnce() -> Result<T>) -> Result<T> {
        if self.in_transaction() {
            return read();
        }
        self.pin()?;
        let result = read();
        self.unpin()?;
        result
    }

    /// Begins the transaction of [`Self::pinned`].
    pub(crate) fn pin(&self) -> Result<()> {
        self.connection.execute_cached("BEGIN", [])?;
        self.ids.set_pinned(true);
        self.keys.set_pinned(true);
        self.read_cache.borrow_mut().set_pinned(true);
        Ok(())
    }

    pub(crate) fn unpin(&self) -> Result<()> {
        self.ids.set_pinned(false);
        self.keys.set_pinned(false);
        self.read_cache.borrow_mut().set_pinned(false);
        // Some failures end the transaction.
        if self.in_transaction() {
            self.connection.execute_cached("ROLLBACK", [])?;
        }
        Ok(())
    }

    /// Whether a transaction is open.
    pub(crate) fn in_transaction(&self) -> bool {
        !self.connection.is_autocommit()
    }

    /// Commits the transaction durably, or rolls it back on failure.
    pub(crate) fn commit(&self) -> Result<()> {
        if let Err(error) = self.connection.execute_batch("COMMIT") {
            self.roll_back()?;
            return Err(error.into());
        }
        self.ids.on_commit();
        self.keys.on_commit();
        Ok(())
    }

    /// Rolls back the open transaction, if any; some failures have ended it already.
    pub(crate) fn roll_back(&self) -> Result<()> {
        self.ids.on_rollback();
        self.keys.on_rollback();
        self.has_seen_changes_table.set(false);
        if self.connection.is_autocommit() {
            return Ok(());
        }
        Ok(self.connection.execute_batch("ROLLBACK")?)
    }

    /// A value of `meta`.
    pub(crate) fn meta(&self, key: &str) -> Result<Option<Vec<u8>>> {
        // This is the first query after opening, so a damaged file is reported here.
        let named = |error| map_corruption(LEDGER_FILE, error);
        let mut statement = self
            .connection
            .prepare_cached("SELECT value FROM meta WHERE key = ?1")
            .map_err(named)?;
        statement.query_row([key], |row| row.get(0)).optional().map_err(named)
    }

    pub(crate) fn set_meta(&self, key: &str, value: &[u8]) -> Result<()> {
        self.connection.execute_cached(
            "INSERT INTO meta VALUES(?1, ?2) ON CONFLICT DO UPDATE SET value = ?2",
            params![key, value],
        )?;
        Ok(())
    }

    pub(crate) fn delete_meta(&self, key: &str) -> Result<()> {
        self.connection
            .execute_cached("DELETE FROM meta WHERE key = ?1", [key])?;
        Ok(())
    }

    /// Whether the ledger was lost and is still refetching its blocks to catch up with the peers.
    pub(crate) fn is_refetching(&self) -> Result<bool> {
        Ok(self.meta(REFETCHED_KEY)?.is_some())
    }

    pub(crate) fn end_refetching(&self) -> Result<()> {
        self.delete_meta(REFETCHED_KEY)
    }

    /// The genesis document, if the ledger has been created.
    ///
    /// # Errors
    /// If the stored document is invalid.
    pub fn genesis(&self) -> Result<Option<Genesis>> {
        self.meta("genesis")?
            .map(|bytes| Genesis::parse(&bytes).map_err(|error| NodeError::damaged(LEDGER_FILE, error)))
            .transpose()
    }
}

pub(crate) fn hash_column(row: &rusqlite::Row<'_>, column: usize) -> rusqlite::Result<Hash> {
    Ok(Hash(row.get(column)?))
}

/// Converts to SQLite's signed integers; our values never reach 2^63.
pub(crate) fn to_sql_int(value: u64) -> i64 {
    i64::try_from(value).unwrap_or(i64::MAX)
}

/// Converts back. A negative value is damage for `fsck` to report, not a reason to stop reading.
pub(crate) fn from_sql_int(value: i64) -> u64 {
    u64::try_from(value).unwrap_or(0)
}
