//! A validator's mailbox (`mailbox.db`): sealed envelopes, files in chunks, and the device certificates it has seen.
//! Every change is one transaction, which is durable before it is acknowledged.

use super::{Sql, from_sql_int, open_database, to_sql_int};
use crate::error::NodeError;
use ledger::{DeviceCertificate, Hash, Party};
use rusqlite::{Connection, OptionalExtension as _, params};
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use std::cell::Cell;
use std::path::Path;

/// File name of the mailbox.
pub const MAILBOX_FILE: &str = "mailbox.db";
/// The refusal of a sender that has used up its quota.
pub const OVER_QUOTA: &str = "mailbox.quota";
/// The refusal of a file that is missing, incomplete or not for the requester.
pub const UNKNOWN_FILE: &str = "mailbox.unknown";
/// Certificates kept for each mandated key, the newest.
pub const MAX_DEVICES_PER_KEY: usize = 4;
/// Maximum envelopes in one request or response.
pub const MAX_ENVELOPES: usize = 256;
/// Each sending party's default quota, in bytes, for each [`Allowance`].
const DEFAULT_QUOTA_BYTES: u64 = 8 << 30;
/// What any firm of an open network may store, however full the mailbox is.
const LEAST_SHARE_BYTES: u64 = 1 << 20;
/// A firm of an open network that no operator has admitted gets this part of the quota,
const REGISTERED_SHARE_DIVISOR: u64 = 32;
/// and only while all senders together have stored at most this many quotas.
const SHARED_QUOTAS: u64 = 4;
/// Certificates listed for one party: more than it can have keys, and few enough for 32 parties in one response.
const MAX_DEVICES_LISTED: u32 = 120;
/// Bytes charged for the rows around an envelope or a file, and for each recipient.
const ROW_BYTES: usize = 128;

const SCHEMA: &str = "
    CREATE TABLE meta(key TEXT PRIMARY KEY, value INTEGER NOT NULL) WITHOUT ROWID;
    INSERT INTO meta VALUES('sequence', 0);
    CREATE TABLE sessions(number INTEGER PRIMARY KEY, id BLOB NOT NULL UNIQUE, start INTEGER NOT NULL);
    CREATE TABLE devices(number INTEGER PRIMARY KEY AUTOINCREMENT, party BLOB NOT NULL, key BLOB NOT NULL,
        certificate BLOB NOT NULL UNIQUE);
    CREATE INDEX devices_by_party ON devices(party, key);
    CREATE TABLE envelopes(number INTEGER PRIMARY KEY, sender BLOB NOT NULL, tag BLOB NOT NULL, party BLOB NOT NULL,
        document BLOB, allowance INTEGER NOT NULL, charge INTEGER NOT NULL, certificate BLOB NOT NULL,
        sealed TEXT NOT NULL);
    CREATE INDEX envelopes_by_tag ON envelopes(sender, tag);
    CREATE INDEX envelopes_by_document ON envelopes(document) WHERE document IS NOT NULL;
    CREATE TABLE deliveries(party BLOB NOT NULL, reading BLOB NOT NULL, envelope INTEGER NOT NULL,
        PRIMARY KEY(party, reading, envelope)) WITHOUT ROWID;
    CREATE INDEX deliveries_by_envelope ON deliveries(envelope);
    CREATE TABLE files(number INTEGER PRIMARY KEY, hash BLOB NOT NULL, sender BLOB NOT NULL, size INTEGER NOT NULL,
        have INTEGER NOT NULL, public INTEGER NOT NULL, UNIQUE(hash, sender));
    CREATE TABLE chunks(file INTEGER NOT NULL, start INTEGER NOT NULL, bytes BLOB NOT NULL, PRIMARY KEY(file, start));
    CREATE TABLE withdrawn(sender BLOB NOT NULL, tag BLOB NOT NULL, PRIMARY KEY(sender, tag)) WITHOUT ROWID;
    CREATE TABLE usage(sender BLOB NOT NULL, allowance INTEGER NOT NULL, bytes INTEGER NOT NULL,
        PRIMARY KEY(sender, allowance)) WITHOUT ROWID;";

/// Why the mailbox did not do what was asked.
#[derive(Debug)]
pub enum MailboxError {
    /// The request was refused, with this code.
    Refused(&'static str),
    /// Storage failed.
    Failed(NodeError),
}

impl From<NodeError> for MailboxError {
    fn from(error: NodeError) -> Self {
        Self::Failed(error)
    }
}

impl From<rusqlite::Error> for MailboxError {
    fn from(error: rusqlite::Error) -> Self {
        Self::Failed(error.into())
    }
}

type Result<T, E = MailboxError> = std::result::Result<T, E>;

/// What a quota is counted for. Each has its own, so that neither documents nor others' mail hold up an invoice.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Allowance {
    /// A party's own private fields and mail.
    Envelopes = 0,
    /// What it has received and seals to its own devices.
    Copies = 1,
    /// Its documents and pictures.
    Files = 2,
    /// Its withdrawals of what was never stored.
    Withdrawals = 3,
}

/// How much of the quota a sender gets. Where anybody may register, a full quota for each would bound nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Share {
    /// An admitted firm.
    Full,
    /// A firm of an open network that has only registered.
    Registered,
    /// One that is about to register.
    Least,
}

/// A point in a mailbox's history.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Position {
    /// The number of changes so far.
    pub sequence: u64,
    /// Drawn at random each time that the mailbox is opened.
    pub session: Hash,
}

/// An envelope as its sender hands it over.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Deposit {
    /// The sender's file that the party may download.
    pub document: Option<Hash>,
    /// The reading keys of the party's devices that it is sealed to.
    pub keys: Vec<Hash>,
    /// The recipient.
    pub party: Party,
    /// The sealed letter.
    pub sealed: String,
    /// The same for all envelopes of one letter.
    pub tag: Hash,
}

/// An envelope as a recipient collects it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Envelope {
    /// The device that deposited it.
    pub device: DeviceCertificate,
    /// Its place in this mailbox.
    pub number: u64,
    /// The sealed letter.
    pub sealed: String,
}

/// A sender's request to destroy its envelopes of one letter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Withdrawal {
    /// The file that goes with them.
    pub document: Option<Hash>,
    /// The letter's tag.
    pub tag: Hash,
}

/// The place of a chunk in a file that is being uploaded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Upload {
    /// SHA-256 of the file.
    pub hash: Hash,
    /// The chunk's offset.
    pub offset: u64,
    /// Whether every member may download it.
    pub public: bool,
    /// The size of the file.
    pub size: u64,
}

/// The open mailbox.
pub struct MailboxStore {
    connection: Connection,
    session: Hash,
    /// That of the sender whose request is being answered.
    share: Cell<Share>,
}

const fn party_bytes(party: &Party) -> &[u8; 32] {
    party.root_key().as_bytes()
}

fn parse_certificate(bytes: &[u8]) -> Result<DeviceCertificate, NodeError> {
    DeviceCertificate::parse(bytes).map_err(|error| NodeError::damaged(MAILBOX_FILE, error))
}

impl MailboxStore {
    /// Opens or creates the mailbox and begins a new session.
    pub fn open(folder: &Path) -> Result<Self, NodeError> {
        let connection = open_database(&folder.join(MAILBOX_FILE), MAILBOX_FILE, 1, &[SCHEMA])?;
        connection.pragma_update(None, "secure_delete", true)?;
        let session = Hash(crate::random()?);
        let sql = "INSERT INTO sessions(id, start) SELECT ?1, value FROM meta WHERE key = 'sequence'";
        connection.execute(sql, [session.as_bytes()])?;
        Ok(Self {
            connection,
            session,
            share: Cell::new(Share::Full),
        })
    }

    /// The present point in its history.
    pub fn position(&self) -> Result<Position> {
        let sql = "SELECT value FROM meta WHERE key = 'sequence'";
        Ok(Position {
            sequence: self.connection.query_u64(sql, [])?,
            session: self.session,
        })
    }

    /// Whether it still has everything that it had at `position`: false after it was lost or replaced by an older copy.
    pub fn has_reached(&self, position: &Position) -> Result<bool> {
        if position.session == self.session {
            return Ok(true);
        }
        let sql = "SELECT next.start FROM sessions AS this JOIN sessions AS next ON next.number = this.number + 1
            WHERE this.id = ?1";
        let end: Option<i64> = self.connection.query_optional(sql, [position.session.as_bytes()])?;
        Ok(end.is_some_and(|end| position.sequence <= from_sql_int(end)))
    }

    fn next_sequence(&self) -> Result<i64> {
        let sql = "UPDATE meta SET value = value + 1 WHERE key = 'sequence' RETURNING value";
        Ok(self.connection.query_value(sql, [])?)
    }

    /// Each sender's quota in bytes.
    pub fn quota(&self) -> Result<u64> {
        let sql = "SELECT value FROM meta WHERE key = 'quota'";
        let set: Option<i64> = self.connection.query_optional(sql, [])?;
        Ok(set.map_or(DEFAULT_QUOTA_BYTES, from_sql_int))
    }

    /// Sets the quota. What is stored stays, even beyond it.
    pub fn set_quota(&self, bytes: u64) -> Result<()> {
        let sql = "INSERT OR REPLACE INTO meta VALUES('quota', ?1)";
        self.connection.execute(sql, [to_sql_int(bytes)])?;
        Ok(())
    }

    /// The bytes charged to all senders.
    pub fn used_bytes(&self) -> Result<u64> {
        let sql = "SELECT coalesce(sum(bytes), 0) FROM usage";
        Ok(self.connection.query_u64(sql, [])?)
    }

    /// Sets the share that applies to the next changes.
    pub fn set_share(&self, share: Share) {
        self.share.set(share);
    }

    fn is_within_share(&self, used: u64) -> Result<bool> {
        let quota = self.quota()?;
        Ok(match self.share.get() {
            Share::Full => used <= quota,
            _ if used <= LEAST_SHARE_BYTES.min(quota) => true,
            Share::Registered => {
                used <= quota / REGISTERED_SHARE_DIVISOR && self.used_bytes()? <= quota.saturating_mul(SHARED_QUOTAS)
            }
            Share::Least => false,
        })
    }

    /// Adds to a sender's usage, or refunds it, within the caller's transaction.
    fn charge(&self, sender: &Party, allowance: i64, bytes: i64) -> Result<()> {
        let sql = "INSERT INTO usage VALUES(?1, ?2, ?3) ON CONFLICT DO UPDATE SET bytes = bytes + ?3 RETURNING bytes";
        let used = (self.connection).query_u64(sql, params![party_bytes(sender), allowance, bytes])?;
        if bytes > 0 && !self.is_within_share(used)? {
            Err(MailboxError::Refused(OVER_QUOTA))
        } else {
            Ok(())
        }
    }

    /// Adds a certificate to the directory.
    pub fn register(&self, device: &DeviceCertificate) -> Result<()> {
        let db = &self.connection;
        let bytes = device.to_bytes();
        let known: bool = db.query_value("SELECT EXISTS(SELECT 1 FROM devices WHERE certificate = ?1)", [&bytes])?;
        if known {
            return Ok(());
        }
        let party = party_bytes(&device.party);
        let key = device.key.as_bytes();
        let transaction = db.unchecked_transaction()?;
        let insert = "INSERT INTO devices(party, key, certificate) VALUES(?1, ?2, ?3)";
        db.execute_cached(insert, params![party, key, bytes])?;
        let prune = "DELETE FROM devices WHERE number IN
            (SELECT number FROM devices WHERE party = ?1 AND key = ?2 ORDER BY number DESC LIMIT -1 OFFSET ?3)";
        db.execute_cached(prune, params![party, key, to_sql_int(MAX_DEVICES_PER_KEY as u64)])?;
        Ok(transaction.commit()?)
    }

    /// A number that rises with each new certificate.
    pub fn directory_version(&self) -> Result<u64> {
        let sql = "SELECT coalesce(max(number), 0) FROM devices";
        Ok(self.connection.query_u64(sql, [])?)
    }

    /// A party's certificates, whether or not they still count. The newest of each key come first, so that former
    /// colleagues do not displace the oldest computer.
    pub fn devices(&self, party: &Party) -> Result<Vec<DeviceCertificate>> {
        let sql = "SELECT certificate FROM devices WHERE party = ?1
            ORDER BY row_number() OVER (PARTITION BY key ORDER BY number DESC), number DESC LIMIT ?2";
        let read = |row: &rusqlite::Row<'_>| parse_certificate(&row.get::<_, Vec<u8>>(0)?);
        Ok((self.connection).query_all(sql, params![party_bytes(party), MAX_DEVICES_LISTED], read)?)
    }

    /// Stores all envelopes or none. One that its devices already have from this party, or that was withdrawn, is
    /// dropped.
    pub fn deposit(&self, from: &DeviceCertificate, allowance: Allowance, deposits: &[Deposit]) -> Result<()> {
        let db = &self.connection;
        let sender = party_bytes(&from.party);
        let certificate = from.to_bytes();
        let transaction = db.unchecked_transaction()?;
        for deposit in deposits {
            let tag = deposit.tag.as_bytes();
            let party = party_bytes(&deposit.party);
            let served = "SELECT reading FROM envelopes JOIN deliveries ON envelope = number
                WHERE sender = ?1 AND tag = ?2 AND envelopes.party = ?3";
            let served: Vec<[u8; 32]> = db.query_column(served, params![sender, tag, party])?;
            let keys: Vec<&Hash> = deposit.keys.iter().filter(|key| !served.contains(&key.0)).collect();
            if keys.is_empty() || self.is_withdrawn(&from.party, &deposit.tag)? {
                continue;
            }
            let charge = deposit.sealed.len() + certificate.len() + ROW_BYTES * (keys.len() + 1);
            let charge = to_sql_int(charge as u64);
            let allowance = allowance as i64;
            self.charge(&from.party, allowance, charge)?;
            let number = self.next_sequence()?;
            let document = deposit.document.map(|hash| hash.0);
            db.execute_cached(
                "INSERT INTO envelopes VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9)",
                params![
                    number,
                    sender,
                    tag,
                    party,
                    document,
                    allowance,
                    charge,
                    certificate,
                    deposit.sealed
                ],
            )?;
            for key in keys {
                let sql = "INSERT OR IGNORE INTO deliveries VALUES(?1, ?2, ?3)";
                db.execute_cached(sql, params![party, key.as_bytes(), number])?;
            }
        }
        Ok(transaction.commit()?)
    }

    fn is_withdrawn(&self, sender: &Party, tag: &Hash) -> Result<bool> {
        let sql = "SELECT EXISTS(SELECT 1 FROM withdrawn WHERE sender = ?1 AND tag = ?2)";
        Ok((self.connection).query_value(sql, params![party_bytes(sender), tag.as_bytes()])?)
    }

    /// A device's envelopes after a number, in order: as many as fit in `max_bytes`, and at least one.
    pub fn collect(&self, device: &DeviceCertificate, after: u64, max_bytes: usize) -> Result<Vec<Envelope>> {
        let sql = "SELECT number, certificate, sealed FROM deliveries JOIN envelopes ON number = envelope
            WHERE deliveries.party = ?1 AND reading = ?2 AND envelope > ?3 ORDER BY envelope";
        let mut statement = self.connection.prepare_cached(sql)?;
        let mut rows = statement.query(params![party_bytes(&device.party), device.reading, to_sql_int(after)])?;
        let mut envelopes = Vec::new();
        let mut bytes = 0;
        while let Some(row) = rows.next()? {
            let certificate: Vec<u8> = row.get(1)?;
            let sealed: String = row.get(2)?;
            bytes += certificate.len() + sealed.len();
            if envelopes.len() >= MAX_ENVELOPES || (bytes > max_bytes && !envelopes.is_empty()) {
                break;
            }
            envelopes.push(Envelope {
                device: parse_certificate(&certificate)?,
                number: from_sql_int(row.get(0)?),
                sealed,
            });
        }
        Ok(envelopes)
    }

    /// Destroys a sender's envelopes and files, and refuses them from now on.
    pub fn withdraw(&self, from: &Party, withdrawals: &[Withdrawal]) -> Result<()> {
        let db = &self.connection;
        let sender = party_bytes(from);
        let transaction = db.unchecked_transaction()?;
        for withdrawal in withdrawals {
            let sql = "DELETE FROM envelopes WHERE sender = ?1 AND tag = ?2 RETURNING number, allowance, charge";
            let deleted: Vec<(i64, i64, i64)> =
                db.query_all(sql, params![sender, withdrawal.tag.as_bytes()], |row| {
                    Ok((row.get(0)?, row.get(1)?, row.get(2)?))
                })?;
            for (number, allowance, charge) in &deleted {
                db.execute_cached("DELETE FROM deliveries WHERE envelope = ?1", [number])?;
                self.charge(from, *allowance, -charge)?;
            }
            if let Some(hash) = &withdrawal.document {
                self.delete_file(from, hash)?;
            }
            for tag in [Some(withdrawal.tag), withdrawal.document].into_iter().flatten() {
                let sql = "INSERT OR IGNORE INTO withdrawn VALUES(?1, ?2)";
                // A withdrawal of nothing frees no space, and must not be a way round the quota.
                if db.execute_cached(sql, params![sender, tag.as_bytes()])? > 0 && deleted.is_empty() {
                    self.charge(from, Allowance::Withdrawals as i64, to_sql_int(ROW_BYTES as u64))?;
                }
            }
            self.next_sequence()?;
        }
        transaction.commit()?;
        // The write-ahead log still holds the old pages.
        Ok(db.query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |_| Ok(()))?)
    }

    /// The number, size and received bytes of a sender's file.
    fn file(&self, sender: &Party, hash: &Hash) -> Result<Option<(i64, u64, u64)>> {
        let sql = "SELECT number, size, have FROM files WHERE hash = ?1 AND sender = ?2";
        let found = (self.connection).query_first(sql, params![hash.as_bytes(), party_bytes(sender)], |row| {
            Ok((row.get(0)?, from_sql_int(row.get(1)?), from_sql_int(row.get(2)?)))
        });
        Ok(found.optional()?)
    }

    fn delete_file(&self, sender: &Party, hash: &Hash) -> Result<()> {
        let Some((number, size, _)) = self.file(sender, hash)? else {
            return Ok(());
        };
        (self.connection).execute_cached("DELETE FROM chunks WHERE file = ?1", [number])?;
        (self.connection).execute_cached("DELETE FROM files WHERE number = ?1", [number])?;
        self.charge(sender, Allowance::Files as i64, -to_sql_int(size + ROW_BYTES as u64))
    }

    /// Appends a chunk if it is the next one, and returns how many bytes of the file are stored. The first request
    /// reserves the whole size.
    pub fn upload(&self, sender: &Party, upload: &Upload, chunk: &[u8]) -> Result<u64> {
        let db = &self.connection;
        if self.is_withdrawn(sender, &upload.hash)? {
            return Ok(upload.size);
        }
        let transaction = db.unchecked_transaction()?;
        let (number, size, mut have) = match self.file(sender, &upload.hash)? {
            Some(file) => file,
            None => {
                self.charge(
                    sender,
                    Allowance::Files as i64,
                    to_sql_int(upload.size + ROW_BYTES as u64),
                )?;
                let hash = upload.hash.as_bytes();
                let size = to_sql_int(upload.size);
                let sql = "INSERT INTO files(hash, sender, size, have, public) VALUES(?1, ?2, ?3, 0, ?4)";
                db.execute_cached(sql, params![hash, party_bytes(sender), size, upload.public])?;
                (db.last_insert_rowid(), upload.size, 0)
            }
        };
        let mut is_wrong = size != upload.size && have < size;
        if !chunk.is_empty() && upload.offset == have && size == upload.size {
            db.execute_cached(
                "INSERT INTO chunks VALUES(?1, ?2, ?3)",
                params![number, to_sql_int(have), chunk],
            )?;
            have += chunk.len() as u64;
            db.execute_cached(
                "UPDATE files SET have = ?2 WHERE number = ?1",
                [number, to_sql_int(have)],
            )?;
            self.next_sequence()?;
            is_wrong = have >= size && self.file_hash(number)? != upload.hash;
        }
        if is_wrong {
            self.delete_file(sender, &upload.hash)?;
        }
        transaction.commit()?;
        if is_wrong {
            Err(MailboxError::Refused("mailbox.wrong-hash"))
        } else {
            Ok(have)
        }
    }

    fn file_hash(&self, number: i64) -> Result<Hash> {
        let mut hasher = Sha256::new();
        let sql = "SELECT bytes FROM chunks WHERE file = ?1 ORDER BY start";
        self.connection.query_all(sql, [number], |row| {
            hasher.update(row.get::<_, Vec<u8>>(0)?);
            Ok(())
        })?;
        Ok(Hash(hasher.finalize().into()))
    }

    /// Part of a complete file that `reader` uploaded or was sent, or, for a `member`, of a public one.
    pub fn download(&self, reader: &Party, member: bool, hash: &Hash, offset: u64, length: u64) -> Result<Vec<u8>> {
        let sql = "SELECT number FROM files WHERE hash = ?1 AND have = size AND (sender = ?2 OR (public AND ?3)
            OR EXISTS(SELECT 1 FROM envelopes WHERE document = ?1 AND party = ?2 AND envelopes.sender = files.sender))";
        let db = &self.connection;
        let number: Option<i64> = db.query_optional(sql, params![hash.as_bytes(), party_bytes(reader), member])?;
        let number = number.ok_or(MailboxError::Refused(UNKNOWN_FILE))?;
        let end = offset.saturating_add(length);
        let sql = "SELECT start, bytes FROM chunks WHERE file = ?1 AND start < ?3 AND start + length(bytes) > ?2
            ORDER BY start";
        let parts = db.query_all(sql, [number, to_sql_int(offset), to_sql_int(end)], |row| {
            let start: u64 = from_sql_int(row.get(0)?);
            let mut bytes: Vec<u8> = row.get(1)?;
            let within = |at: u64| usize::try_from(at.saturating_sub(start)).unwrap_or(usize::MAX);
            bytes.truncate(within(end));
            Ok(bytes.split_off(within(offset).min(bytes.len())))
        })?;
        Ok(parts.concat())
    }

    /// Truncates the write-ahead log if it is large.
    pub fn shrink_log(&self) -> Result<(), NodeError> {
        super::wal::shrink(&self.connection)
    }
}

#[cfg(test)]
#[path = "mailbox_tests.rs"]
mod tests;
