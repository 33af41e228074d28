//! `archive.db`: the finished business of a firm that has moved into an alliance (decision 0094).
//!
//! Within [`Store::with_archive`] a light node's store answers as if all of it had been submitted. Synchronisation and
//! proofs read the ledger alone.

use super::{Sql, Store, StoredRecord, SubjectRow, from_sql_int, to_sql_int};
use crate::error::{NodeError, Result};
use crate::folder_move::ARCHIVE_FILE;
use ledger::history::Frontier;
use ledger::{Genesis, Hash, Profile, Record, Subject, Time};
use lru::LruCache;
use rusqlite::{Connection, OpenFlags, OptionalExtension, params};
use std::cell::RefCell;
use std::collections::HashSet;
use std::num::NonZeroUsize;
use std::path::Path;
use std::sync::Arc;
use systems::shared::dating::effective_time;
use systems::{Alliance, BlockContext, Entry, RuleSet, State, ValidatedPayload, brought};

/// Added to the numbers of the archive's records and subjects, to keep them apart from the ledger's.
const OFFSET: u64 = 1 << 62;
const CACHED_SUBJECTS: NonZeroUsize = NonZeroUsize::MIN.saturating_add(255);

/// A signed copy of one of a moved firm's records.
#[derive(Clone, Debug)]
pub struct ArchivedRecord {
    /// The copy.
    pub record: Record,
    /// The finished deal that it belongs to, from 1; 0 if it was submitted during the move.
    pub deal: u32,
}

/// One connection to the archive.
#[derive(Debug)]
pub(crate) struct Archive {
    pub(crate) connection: Connection,
    genesis: Genesis,
    height: u64,
    time: Time,
    /// By the subject's number in the archive.
    merged: RefCell<LruCache<u64, Merged>>,
    /// Deals that the ledger is known to have.
    pub(super) brought: RefCell<HashSet<u32>>,
}

/// An archived subject, continued by the ledger's records that are no copies.
#[derive(Debug)]
struct Merged {
    subject: Subject,
    /// The number of its records in the archive.
    archived: u64,
    /// How many of its records on the ledger were examined.
    examined: u64,
    later: Vec<u64>,
    entry: Entry,
}

fn damaged(what: impl std::fmt::Display) -> NodeError {
    NodeError::damaged(ARCHIVE_FILE, what)
}

/// A subject's entry after one more record.
pub(super) fn advance(
    before: Option<&Entry>,
    subject: &Subject,
    record: &Record,
    (height, time): (u64, Time),
    genesis: &Genesis,
) -> Result<Entry> {
    let payload = ValidatedPayload::parse(record).map_err(damaged)?;
    let alliance = &Alliance {
        profile: Profile::Alliance,
        validators: genesis.validators().clone(),
        rules: RuleSet::Three,
    };
    let at = BlockContext { height, time, alliance };
    Ok(Entry::after(before, subject, record, &payload, &at))
}

impl Archive {
    /// None if the folder has none for this network.
    pub(super) fn open(folder: &Path, store: &Store) -> Result<Option<Self>> {
        let path = folder.join(ARCHIVE_FILE);
        if !store.light || !path.try_exists().map_err(NodeError::io_at("read", &path))? {
            return Ok(None);
        }
        let flags = OpenFlags::SQLITE_OPEN_READ_ONLY | OpenFlags::SQLITE_OPEN_NO_MUTEX;
        let connection = crate::cipher::open_with_flags(&path, flags)?;
        // Nothing writes, so the read lock is taken once.
        connection
            .pragma_update(None, "locking_mode", "EXCLUSIVE")
            .map_err(damaged)?;
        let origin = connection.query_first("SELECT network, height, time FROM origin", [], |row| row.try_into());
        let (network, height, time): ([u8; 32], i64, i64) = origin.map_err(damaged)?;
        let time = Time::from_millis(time).map_err(damaged)?;
        let genesis = store.genesis()?.filter(|genesis| genesis.network().0 == network);
        Ok(genesis.map(|genesis| Self {
            connection,
            genesis,
            height: from_sql_int(height),
            time,
            merged: RefCell::new(LruCache::new(CACHED_SUBJECTS)),
            brought: RefCell::default(),
        }))
    }

    pub(super) fn subject_number(&self, subject: &Subject) -> Result<Option<u64>> {
        let found = self
            .connection
            .query_optional("SELECT number FROM subjects WHERE name = ?1", [subject.as_str()])?;
        Ok(found.map(|number| OFFSET + from_sql_int(number)))
    }

    pub(super) fn record_number(&self, id: &Hash) -> Result<Option<u64>> {
        let found = self
            .connection
            .query_optional("SELECT number FROM records WHERE id = ?1", [id.0])?;
        Ok(found.map(|number| OFFSET + from_sql_int(number)))
    }

    /// All subjects, in the order of their creation.
    pub(crate) fn subjects(&self) -> Result<Vec<Subject>> {
        let sql = "SELECT name FROM subjects ORDER BY number";
        self.connection
            .query_all(sql, [], |row| row.get::<_, String>(0)?.parse().map_err(damaged))
    }

    /// Up to `limit` records, from position `from`.
    pub(crate) fn records(&self, from: u64, limit: u32) -> Result<Vec<ArchivedRecord>> {
        let sql = "SELECT id, body, deal FROM records WHERE number >= ?1 ORDER BY number LIMIT ?2";
        self.connection.query_all(sql, params![to_sql_int(from), limit], |row| {
            let (id, body, deal): ([u8; 32], Vec<u8>, u32) = row.try_into()?;
            let record = Record::parse(&body).ok().filter(|record| record.id().0 == id);
            let record = record.ok_or_else(|| damaged(format!("record {}", Hash(id))))?;
            Ok(ArchivedRecord { record, deal })
        })
    }

    pub(super) fn record_bytes(&self, number: u64) -> Result<Vec<u8>> {
        Ok(self.connection.query_value(
            "SELECT body FROM records WHERE number = ?1",
            [to_sql_int(number - OFFSET)],
        )?)
    }

    pub(super) fn record(&self, position: u64) -> Result<Record> {
        Ok(self
            .records(position, 1)?
            .pop()
            .ok_or_else(|| damaged("a record is missing"))?
            .record)
    }

    /// Copies are shown in their original order, whenever they were submitted.
    fn placed(&self, record: Record, number: u64) -> StoredRecord {
        let time = effective_time(&record, record.until().plus_millis(1));
        StoredRecord {
            record,
            height: self.height,
            index: u32::try_from(number - OFFSET).unwrap_or(u32::MAX),
            time,
            witnessed: self.time.max(time),
        }
    }

    /// As [`Store::stored_records`].
    pub(super) fn stored_records(&self, store: &Store, numbers: &[u64]) -> Result<Vec<StoredRecord>> {
        let mut found = Vec::with_capacity(numbers.len());
        for run in numbers.chunk_by(|one, next| is_archived(*one) == is_archived(*next)) {
            if is_archived(run[0]) {
                for number in run {
                    found.push(self.placed(self.record(number - OFFSET)?, *number));
                }
                continue;
            }
            for stored in store.without_archive(|| store.stored_records(run))? {
                found.push(match self.number_of_copy(&stored.record)? {
                    Some(number) => self.placed(stored.record, number),
                    None => stored,
                });
            }
        }
        Ok(found)
    }

    fn number_of_copy(&self, record: &Record) -> Result<Option<u64>> {
        if brought::is_brought(record) {
            self.record_number(&record.id())
        } else {
            Ok(None)
        }
    }

    /// As [`Store::subject`], for an archived subject. Nothing can be proved from its frontier.
    pub(super) fn subject(&self, store: &Store, number: u64) -> Result<SubjectRow> {
        let entry = self.with_merged(store, number, |merged| merged.entry.clone())?;
        Ok(SubjectRow {
            number,
            entry,
            frontier: Frontier::default(),
        })
    }

    /// As [`Store::record_numbers`], for an archived subject.
    pub(super) fn record_numbers(&self, store: &Store, subject: u64, from: u64, limit: u32) -> Result<Vec<u64>> {
        let mut numbers = self.connection.query_all(
            "SELECT record FROM touches WHERE subject = ?1 AND place >= ?2 ORDER BY place LIMIT ?3",
            params![to_sql_int(subject - OFFSET), to_sql_int(from), limit],
            |row| Ok(OFFSET + from_sql_int(row.get(0)?)),
        )?;
        self.with_merged(store, subject, |merged| {
            let skipped = usize::try_from(from.saturating_sub(merged.archived)).unwrap_or(usize::MAX);
            numbers.extend(merged.later.iter().skip(skipped).take(limit as usize - numbers.len()));
            numbers
        })
    }

    fn with_merged<T>(&self, store: &Store, number: u64, read: impl FnOnce(&Merged) -> T) -> Result<T> {
        let cached = self.merged.borrow_mut().pop(&number);
        let mut merged = cached.map_or_else(|| self.load(number), Ok)?;
        store.without_archive(|| store.pinned(|| self.catch_up(store, number, &mut merged)))?;
        let answer = read(&merged);
        self.merged.borrow_mut().put(number, merged);
        Ok(answer)
    }

    fn load(&self, number: u64) -> Result<Merged> {
        let sql = "SELECT name, count, turn, state FROM subjects WHERE number = ?1";
        let row = self
            .connection
            .query_first(sql, [to_sql_int(number - OFFSET)], |row| row.try_into());
        let (name, count, turn, state): (String, i64, i64, Vec<u8>) =
            row.optional()?.ok_or_else(|| damaged("a subject is missing"))?;
        Ok(Merged {
            subject: name.parse().map_err(damaged)?,
            archived: from_sql_int(count),
            examined: 0,
            later: Vec::new(),
            entry: Entry {
                state: Arc::new(State::parse(&state).map_err(damaged)?),
                count: from_sql_int(count),
                turn: from_sql_int(turn),
                changed: self.height,
            },
        })
    }

    fn catch_up(&self, store: &Store, number: u64, merged: &mut Merged) -> Result<()> {
        let row = store.subject(&merged.subject)?;
        if row.as_ref().map_or(0, |row| row.entry.count) < merged.examined {
            // A page was rolled back.
            *merged = self.load(number)?;
        }
        let Some(row) = row else { return Ok(()) };
        let numbers = store.record_numbers(row.number, merged.examined, u32::MAX)?;
        for (number, stored) in numbers.iter().zip(store.stored_records(&numbers)?) {
            merged.examined += 1;
            if self.number_of_copy(&stored.record)?.is_none() {
                let block = (stored.height, stored.witnessed);
                merged.entry = advance(
                    Some(&merged.entry),
                    &merged.subject,
                    &stored.record,
                    block,
                    &self.genesis,
                )?;
                merged.later.push(*number);
            }
        }
        // Once the ledger has all records, its certified state counts.
        if row.entry.count == merged.entry.count {
            merged.entry = row.entry;
        }
        Ok(())
    }
}

/// Whether the number of a record or subject is one of the archive.
pub(super) const fn is_archived(number: u64) -> bool {
    number >= OFFSET
}

impl Store {
    /// Runs reads that include the archive.
    pub(crate) fn with_archive<T>(&self, read: impl FnOnce() -> T) -> T {
        self.showing_archive(true, read)
    }

    pub(super) fn without_archive<T>(&self, read: impl FnOnce() -> T) -> T {
        self.showing_archive(false, read)
    }

    fn showing_archive<T>(&self, is_shown: bool, read: impl FnOnce() -> T) -> T {
        let before = self.shows_archive.replace(is_shown);
        let answer = read();
        self.shows_archive.set(before);
        answer
    }

    /// The archive, within [`Self::with_archive`].
    pub(crate) fn shown_archive(&self) -> Option<&Archive> {
        self.archive.as_deref().filter(|_| self.shows_archive.get())
    }

    /// Within [`Self::with_archive`], an archived subject's number.
    pub(crate) fn archived_number(&self, subject: &Subject) -> Result<Option<u64>> {
        self.shown_archive()
            .map_or(Ok(None), |archive| archive.subject_number(subject))
    }
}
