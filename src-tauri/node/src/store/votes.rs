//! Persists this validator's signed votes and consensus write-ahead log (`votes.db`). It is written before a
//! certificate is made, and never backed up or restored.

use super::{Sql, VOTES_FILE, from_sql_int, hash_column, open_database, open_reader, to_sql_int, wal};
use crate::error::{NodeError, Result};
use consensus::WalEntry;
use ledger::{Hash, Record};
use rusqlite::blob::ZeroBlob;
use rusqlite::{Connection, MAIN_DB, OptionalExtension, params};
use std::path::Path;
use std::sync::Arc;

const MIGRATIONS: &[&str] = &["CREATE TABLE votes(height INTEGER PRIMARY KEY, round INTEGER NOT NULL, block BLOB NOT NULL, signature BLOB NOT NULL);
     CREATE TABLE floor(network BLOB NOT NULL, height INTEGER NOT NULL)",
    // For BFT mode: the ordered log of messages received and sent at the current height, and the records of blocks
    // voted for.
    "CREATE TABLE log(place INTEGER PRIMARY KEY, height INTEGER NOT NULL, entry BLOB NOT NULL);
     CREATE TABLE bodies(block BLOB PRIMARY KEY, height INTEGER NOT NULL, body BLOB NOT NULL);
     CREATE TABLE seen(height INTEGER NOT NULL)"];

/// The format version of votes.db that this build writes.
const FORMAT_VERSION: i64 = 2;

/// Votes older than this many heights are pruned: only the newest decides what may be signed.
const RETAINED_HEIGHTS: u64 = 256;

/// A precommit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Vote {
    pub height: u64,
    pub round: u32,
    /// BlockId.
    pub block: Hash,
    /// Ed25519.
    pub signature: [u8; 64],
}

/// A connection to `votes.db`.
#[derive(Debug)]
pub struct VoteStore(Connection);

fn open(folder: &Path) -> Result<Connection> {
    wal::resync(&folder.join("votes.db-wal"))?;
    open_database(&folder.join(VOTES_FILE), VOTES_FILE, FORMAT_VERSION, MIGRATIONS)
}

fn has_no_signatures(connection: &Connection) -> rusqlite::Result<bool> {
    let sql = "SELECT NOT EXISTS(SELECT 1 FROM votes) AND NOT EXISTS(SELECT 1 FROM log)";
    connection.query_value(sql, [])
}

/// Whether the file has no tables, or neither a network id nor votes. An unreadable file is an error, not unfinished.
fn is_unfinished(path: &Path) -> rusqlite::Result<bool> {
    let connection = Connection::open(path)?;
    // Closing it may checkpoint the log.
    super::flush_drive_cache(&connection)?;
    let has = |sql: &str| connection.query_row(sql, [], |row| row.get::<_, bool>(0));
    if has("SELECT NOT EXISTS(SELECT 1 FROM sqlite_schema)")? {
        return Ok(true);
    }
    let version: i64 = connection.pragma_query_value(None, "user_version", |row| row.get(0))?;
    if version < FORMAT_VERSION {
        // Format 1 has no log, only votes.
        return has("SELECT NOT EXISTS(SELECT 1 FROM floor) AND NOT EXISTS(SELECT 1 FROM votes)");
    }
    Ok(has("SELECT NOT EXISTS(SELECT 1 FROM floor)")? && has_no_signatures(&connection)?)
}

impl VoteStore {
    /// Whether the file exists. A file with no network id and no signatures, left by an interrupted creation, does not
    /// count.
    pub fn exists(folder: &Path) -> bool {
        let path = folder.join(VOTES_FILE);
        path.exists() && !is_unfinished(&path).unwrap_or(false)
    }

    /// Creates the file; nothing at or below `floor` will be signed.
    ///
    /// # Errors
    /// It cannot be written.
    pub fn create(folder: &Path, network: &Hash, floor: u64) -> Result<Self> {
        let mut connection = open(folder)?;
        let transaction = connection.transaction()?;
        if has_no_signatures(&transaction)? {
            // Remove what an interrupted creation left behind.
            transaction.execute("DELETE FROM floor", [])?;
            transaction.execute(
                "INSERT INTO floor VALUES(?1, ?2)",
                params![network.as_bytes(), to_sql_int(floor)],
            )?;
        }
        transaction.commit()?;
        Self::from_connection(connection, network)
    }

    /// Opens the file.
    ///
    /// # Errors
    /// It is damaged, or belongs to another network.
    pub fn open(folder: &Path, network: &Hash) -> Result<Self> {
        Self::from_connection(open(folder)?, network)
    }

    /// Opens the file for reading.
    ///
    /// # Errors
    /// It is missing, damaged, or belongs to another network.
    pub fn open_read_only(folder: &Path, network: &Hash) -> Result<Self> {
        Self::from_connection(
            open_reader(&folder.join(VOTES_FILE), VOTES_FILE, FORMAT_VERSION)?,
            network,
        )
    }

    fn from_connection(connection: Connection, network: &Hash) -> Result<Self> {
        let found = connection
            .query_row("SELECT network FROM floor", [], |row| hash_column(row, 0))
            .optional()?
            .ok_or_else(|| NodeError::damaged(VOTES_FILE, "it does not say of which network it is"))?;
        if found != *network {
            return Err(NodeError::damaged(VOTES_FILE, format!("it belongs to network {found}")));
        }
        Ok(Self(connection))
    }

    /// The greatest height this validator has signed, or has promised not to sign below.
    ///
    /// # Errors
    /// It cannot be read.
    pub fn highest_height(&self) -> Result<u64> {
        self.0.query_u64(
            "SELECT max(coalesce((SELECT max(height) FROM votes), 0), (SELECT max(height) FROM floor),
                            coalesce((SELECT max(height) FROM log), 0), coalesce((SELECT max(height) FROM seen), 0))",
            [],
        )
    }

    /// The heights whose votes must be stored once `newest` is certified: those above the floor that are not pruned.
    ///
    /// # Errors
    /// It cannot be read.
    pub fn required_heights(&self, newest: u64) -> Result<std::ops::RangeInclusive<u64>> {
        let floor: i64 = self.0.query_value("SELECT coalesce(max(height), 0) FROM floor", [])?;
        let oldest_retained = self.highest_height()?.max(newest).saturating_sub(RETAINED_HEIGHTS - 1);
        Ok((from_sql_int(floor) + 1).max(oldest_retained)..=newest)
    }

    /// The result of SQLite's integrity check: `ok`, or the first problem.
    ///
    /// # Errors
    /// It cannot be read.
    pub fn integrity_check(&self) -> Result<String> {
        Ok(self.0.query_row("PRAGMA integrity_check(1)", [], |row| row.get(0))?)
    }

    /// The vote signed at a height.
    ///
    /// # Errors
    /// It cannot be read.
    pub fn vote_at(&self, height: u64) -> Result<Option<Vote>> {
        let vote = self.0.query_first(
            "SELECT round, block, signature FROM votes WHERE height = ?1",
            [to_sql_int(height)],
            |row| {
                Ok(Vote {
                    height,
                    round: row.get(0)?,
                    block: hash_column(row, 1)?,
                    signature: row.get(2)?,
                })
            },
        );
        Ok(vote.optional()?)
    }

    /// Saves a vote; it may leave the process only after this.
    ///
    /// # Errors
    /// It cannot be saved, or a vote for that height already exists.
    pub fn save(&self, vote: &Vote) -> Result<()> {
        self.0.execute_cached(
            "INSERT INTO votes VALUES(?1, ?2, ?3, ?4)",
            params![
                to_sql_int(vote.height),
                vote.round,
                vote.block.as_bytes(),
                vote.signature
            ],
        )?;
        if vote.height.is_multiple_of(RETAINED_HEIGHTS) {
            self.0.execute(
                "DELETE FROM votes WHERE height < ?1",
                [to_sql_int(vote.height.saturating_sub(RETAINED_HEIGHTS))],
            )?;
        }
        Ok(())
    }

    /// Nothing at or below this height will be signed.
    ///
    /// # Errors
    /// It cannot be read.
    pub fn signing_floor(&self) -> Result<u64> {
        self.0.query_u64("SELECT coalesce(max(height), 0) FROM floor", [])
    }

    /// Sentinel for a floor that is not known yet.
    pub const FLOOR_UNKNOWN: u64 = i64::MAX.unsigned_abs();
    /// Sentinel for an unknown floor after the operator has confirmed that nothing was signed beyond what the other
    /// validators know.
    pub const FLOOR_CONFIRMED: u64 = Self::FLOOR_UNKNOWN - 1;

    /// Replaces the floor: heights above this one may be signed, whatever the previous floor was.
    ///
    /// # Errors
    /// It cannot be saved.
    pub fn set_floor(&self, height: u64) -> Result<()> {
        self.0.execute("UPDATE floor SET height = ?1", [to_sql_int(height)])?;
        Ok(())
    }

    /// Persists log entries of a height and the records of validated blocks; this must precede sending any message that
    /// depends on them. Prunes the data of decided heights.
    ///
    /// # Errors
    /// It cannot be saved.
    pub fn save_log(&mut self, height: u64, entries: &[WalEntry], bodies: &[(Hash, Arc<Vec<Record>>)]) -> Result<()> {
        let transaction = self.0.transaction()?;
        {
            let settled = [to_sql_int(height)];
            transaction.execute_cached("DELETE FROM log WHERE height < ?1", settled)?;
            transaction.execute_cached("DELETE FROM bodies WHERE height < ?1", settled)?;
            let mut insert = transaction.prepare_cached("INSERT INTO log(height, entry) VALUES(?1, ?2)")?;
            for entry in entries {
                let bytes = serde_json::to_vec(entry).map_err(|error| NodeError::Unknown(error.to_string()))?;
                insert.execute(params![to_sql_int(height), bytes])?;
            }
        }
        for (block, records) in bodies {
            save_body(&transaction, height, block, records)?;
        }
        Ok(transaction.commit()?)
    }

    /// The log of a height, in the order of saving.
    ///
    /// # Errors
    /// It cannot be read or is corrupt; nothing may then be signed at this height.
    pub fn load_log(&self, height: u64) -> Result<Vec<WalEntry>> {
        self.0.query_all(
            "SELECT entry FROM log WHERE height = ?1 ORDER BY place",
            [to_sql_int(height)],
            |row| {
                serde_json::from_slice(&row.get::<_, Vec<u8>>(0)?)
                    .map_err(|error| NodeError::damaged(VOTES_FILE, error))
            },
        )
    }

    /// The records of a block validated at the current height, one per line.
    ///
    /// # Errors
    /// It cannot be read.
    pub fn body(&self, block: &Hash) -> Result<Option<Vec<u8>>> {
        Ok(self
            .0
            .query_optional("SELECT body FROM bodies WHERE block = ?1", [block.as_bytes()])?)
    }

    /// Notes that the ledger reached this height through peers, without our vote, so that a restart can see that this
    /// file is not older than the ledger.
    ///
    /// # Errors
    /// It cannot be saved.
    pub fn note_seen(&mut self, height: u64) -> Result<()> {
        let transaction = self.0.transaction()?;
        transaction.execute("DELETE FROM seen", [])?;
        transaction.execute("INSERT INTO seen VALUES(?1)", [to_sql_int(height)])?;
        Ok(transaction.commit()?)
    }

    /// Truncates the write-ahead log if it is large.
    pub(crate) fn shrink_log(&self) -> Result<()> {
        super::wal::shrink(&self.0)
    }
}

/// Bytes of a block body written at a time; small enough to stay in the CPU cache.
const CHUNK_BYTES: usize = 64 * 1024;

/// Saves the records of a block, one per line, unless already stored. The blob is allocated first and filled in chunks:
/// megabytes passed at once would be copied twice, each time into freshly zeroed memory.
fn save_body(transaction: &Connection, height: u64, block: &Hash, records: &[Record]) -> Result<()> {
    let lines: usize = records.iter().map(|record| record.bytes().len() + 1).sum();
    let length = lines.saturating_sub(1);
    let blank = ZeroBlob(length as u64);
    let inserted = transaction.execute_cached(
        "INSERT OR IGNORE INTO bodies VALUES(?1, ?2, ?3)",
        params![block.as_bytes(), to_sql_int(height), blank],
    )?;
    if inserted == 0 {
        return Ok(());
    }
    let row = transaction.last_insert_rowid();
    let mut blob = transaction.blob_open(MAIN_DB, "bodies", "body", row, false)?;
    let mut chunk = Vec::with_capacity(CHUNK_BYTES + ledger::limits::RECORD_BYTES);
    let mut at = 0;
    for (place, record) in records.iter().enumerate() {
        if place > 0 {
            chunk.push(b'\n');
        }
        chunk.extend_from_slice(record.bytes());
        if chunk.len() >= CHUNK_BYTES || place + 1 == records.len() {
            blob.write_at(&chunk, at)?;
            at += chunk.len();
            chunk.clear();
        }
    }
    Ok(blob.close()?)
}
