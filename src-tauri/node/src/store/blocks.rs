//! Stores and reads blocks, their records and their certificates.

use super::chunks::{self, CHUNK_BYTES, MAX_CHUNK_BYTES};
use super::{LEDGER_FILE, Sql, Store, from_sql_int, hash_column, to_sql_int};
use crate::error::{NodeError, Result};
use ledger::{CommitCertificate, Hash, Header, Record, Time};
use rusqlite::{OptionalExtension, Row, params};
use std::collections::HashMap;

/// Records fewer than this many apart are probably in the same or the next chunk.
pub const NEARBY_RECORDS: u64 = 64;

/// A confirmed record with its position.
#[derive(Clone, Debug)]
pub struct StoredRecord {
    pub record: Record,
    /// Its block's height.
    pub height: u64,
    /// Its index in the block, from 0.
    pub index: u32,
    /// The time at which it counts: the witnessed time, unless it is self-dated.
    pub time: Time,
    /// The time of its block.
    pub witnessed: Time,
}

/// A block without its records.
#[derive(Clone, Debug)]
pub struct StoredBlock {
    pub header: Header,
    /// Certificate; none only if the node was stopped between saving the block and voting for it.
    pub certificate: Option<CommitCertificate>,
}

/// A block's row: its id, time and range of record numbers.
#[derive(Clone, Copy, Debug)]
pub struct BlockRow {
    pub height: u64,
    /// BlockId.
    pub id: Hash,
    /// Witnessed time.
    pub time: Time,
    /// The number of its first record.
    pub first: u64,
    /// The number of records.
    pub count: u64,
}

fn read_block_row(row: &Row<'_>) -> rusqlite::Result<BlockRow> {
    Ok(BlockRow {
        height: from_sql_int(row.get(0)?),
        id: hash_column(row, 1)?,
        time: Time::from_millis(row.get(2)?).unwrap_or(Time::MIN),
        first: from_sql_int(row.get(3)?),
        count: from_sql_int(row.get(4)?),
    })
}

/// The `meta` key of the block whose records are staged before its commit.
const STAGED_BLOCK_KEY: &str = "ahead";

const BLOCK_COLUMNS: &str = "height, id, time, first, count";

impl Store {
    /// The newest block that has a certificate; `certified: false` also takes one that has none yet.
    pub(crate) fn newest_block(&self, certified: bool) -> Result<Option<BlockRow>> {
        let condition = if certified { "WHERE certificate IS NOT NULL" } else { "" };
        let sql = format!("SELECT {BLOCK_COLUMNS} FROM blocks {condition} ORDER BY height DESC LIMIT 1");
        Ok(self.connection.query_first(&sql, [], read_block_row).optional()?)
    }

    pub(crate) fn read_block_row(&self, height: u64) -> Result<Option<BlockRow>> {
        let sql = format!("SELECT {BLOCK_COLUMNS} FROM blocks WHERE height = ?1");
        Ok(self
            .connection
            .query_first(&sql, [to_sql_int(height)], read_block_row)
            .optional()?)
    }

    /// The block that holds the record with this number.
    fn block_of(&self, number: u64) -> Result<Option<BlockRow>> {
        let sql =
            format!("SELECT {BLOCK_COLUMNS} FROM blocks WHERE first <= ?1 AND count > 0 ORDER BY first DESC LIMIT 1");
        Ok(self
            .connection
            .query_first(&sql, [to_sql_int(number)], read_block_row)
            .optional()?)
    }

    pub(crate) fn block(&self, height: u64) -> Result<Option<StoredBlock>> {
        let found: Option<(Vec<u8>, Option<Vec<u8>>)> = self
            .connection
            .query_first(
                "SELECT header, certificate FROM blocks WHERE height = ?1",
                [to_sql_int(height)],
                |row| row.try_into(),
            )
            .optional()?;
        found
            .map(|(header, certificate)| parse_block(height, &header, certificate.as_deref()))
            .transpose()
    }

    pub(crate) fn blocks(&self, below: Option<u64>, limit: u32) -> Result<Vec<StoredBlock>> {
        let sql = "SELECT height, header, certificate FROM blocks WHERE height < ?1 AND certificate IS NOT NULL ORDER BY height DESC LIMIT ?2";
        self.connection
            .query_all(sql, params![below.map_or(i64::MAX, to_sql_int), limit], |row| {
                let (height, header, certificate): (i64, Vec<u8>, Option<Vec<u8>>) = row.try_into()?;
                parse_block(from_sql_int(height), &header, certificate.as_deref())
            })
    }

    /// Saves a header; `first` is the number of the block's first record. In solo mode the certificate follows once the
    /// vote is saved.
    pub(crate) fn insert_block(
        &self,
        header: &Header,
        first: u64,
        certificate: Option<&CommitCertificate>,
    ) -> Result<()> {
        let sql = "INSERT INTO blocks(height, id, time, first, count, header, certificate) VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7)";
        self.connection.execute_cached(
            sql,
            params![
                to_sql_int(header.height),
                header.id().as_bytes(),
                header.time.millis(),
                to_sql_int(first),
                to_sql_int(header.records_count),
                header.to_bytes(),
                certificate.map(CommitCertificate::to_bytes)
            ],
        )?;
        Ok(())
    }

    /// Saves a block's records, numbered from `first`.
    pub(crate) fn insert_records(&self, first: u64, records: &[Record]) -> Result<()> {
        self.insert_ids(first, records)?;
        self.insert_bodies(first, records)
    }

    fn insert_bodies(&self, first: u64, records: &[Record]) -> Result<()> {
        let mut insert_body = self.connection.prepare_cached("INSERT INTO bodies VALUES(?1, ?2)")?;
        let compresses = self.allows_compression()?;
        let mut insert_chunk = |first: u64, lines: &[u8]| {
            let stored = if compresses {
                chunks::encode(lines)
            } else {
                lines.into()
            };
            insert_body.execute(params![to_sql_int(first), &stored[..]])
        };
        let mut chunk: Vec<u8> = Vec::with_capacity(MAX_CHUNK_BYTES);
        let mut chunk_first = first;
        for (number, record) in (first..).zip(records) {
            if chunk.len() >= CHUNK_BYTES {
                insert_chunk(chunk_first, &chunk)?;
                chunk.clear();
                chunk_first = number;
            }
            if !chunk.is_empty() {
                chunk.push(b'\n');
            }
            chunk.extend_from_slice(record.bytes());
        }
        if !chunk.is_empty() {
            insert_chunk(chunk_first, &chunk)?;
        }
        Ok(())
    }

    /// Stages the records of a block being voted for at their final position, within the caller's transaction.
    pub(crate) fn insert_staged(&self, block: &Hash, first: u64, records: &[Record]) -> Result<()> {
        self.insert_bodies(first, records)?;
        self.set_meta(STAGED_BLOCK_KEY, block.as_bytes())
    }

    /// The block whose records are staged, if any.
    pub(crate) fn staged_block(&self) -> Result<Option<Hash>> {
        let found = self.meta(STAGED_BLOCK_KEY)?;
        Ok(found.and_then(|bytes| bytes.try_into().ok()).map(Hash))
    }

    /// Saves a decided block's records, reusing them if they are staged and replacing those of another block.
    pub(crate) fn insert_decided(&self, block: &Hash, first: u64, records: &[Record]) -> Result<()> {
        let Some(staged) = self.staged_block()? else {
            return self.insert_records(first, records);
        };
        self.delete_meta(STAGED_BLOCK_KEY)?;
        if staged == *block {
            return self.insert_ids(first, records);
        }
        self.connection
            .execute("DELETE FROM bodies WHERE first >= ?1", [to_sql_int(first)])?;
        self.insert_records(first, records)
    }

    fn insert_ids(&self, first: u64, records: &[Record]) -> Result<()> {
        let ids: Vec<(Hash, u64)> = records.iter().map(Record::id).zip(first..).collect();
        Ok(self.ids.add(&self.connection, &ids)?)
    }

    /// Saves a certificate without syncing: the block and the vote are durable, and it is rebuilt from them after a
    /// power loss.
    pub(crate) fn set_certificate(&self, certificate: &CommitCertificate) -> Result<()> {
        self.connection.execute_batch("PRAGMA synchronous=NORMAL")?;
        let saved = self
            .connection
            .prepare_cached("UPDATE blocks SET certificate = ?2 WHERE height = ?1")
            .and_then(|mut update| update.execute(params![to_sql_int(certificate.height), certificate.to_bytes()]));
        self.connection.execute_batch("PRAGMA synchronous=FULL")?;
        saved?;
        Ok(())
    }

    /// The number of the confirmed record with this id.
    pub(crate) fn record_number(&self, id: &Hash) -> Result<Option<u64>> {
        if let Some(archive) = self.shown_archive()
            && let Some(number) = archive.record_number(id)?
        {
            return Ok(Some(number));
        }
        self.ids.refresh(&self.connection)?;
        self.find_record_number(id)
    }

    fn find_record_number(&self, id: &Hash) -> Result<Option<u64>> {
        for number in self.ids.candidate_numbers(&self.connection, id)? {
            if self.records_from(number, 1)?.first().map(Record::id) == Some(*id) {
                return Ok(Some(number));
            }
        }
        Ok(None)
    }

    /// Whether the id index maps `id` to `number`.
    pub(crate) fn is_indexed(&self, id: &Hash, number: u64) -> Result<bool> {
        self.pinned(|| {
            self.ids.refresh(&self.connection)?;
            Ok(self.ids.candidate_numbers(&self.connection, id)?.contains(&number))
        })
    }

    /// The eight-byte id prefix under which the record with this number is indexed.
    pub(crate) fn indexed_id_prefix(&self, number: u64) -> Result<Option<i64>> {
        Ok(self.ids.prefix_of(&self.connection, number)?)
    }

    /// The numbers of those of the records that are confirmed.
    pub(crate) fn record_numbers_by_id(&self, ids: impl Iterator<Item = Hash>) -> Result<HashMap<Hash, u64>> {
        let mut ids: Vec<Hash> = ids.collect();
        ids.sort_unstable(); // neighbours share pages
        let mut found = HashMap::new();
        self.ids.refresh(&self.connection)?;
        for id in ids {
            if let Some(number) = self.find_record_number(&id)? {
                found.insert(id, number);
            }
        }
        Ok(found)
    }

    /// The block and index of the record with this number.
    pub(crate) fn position_of(&self, number: u64) -> Result<(BlockRow, u32)> {
        let damaged = || NodeError::damaged(LEDGER_FILE, format!("record number {number} is in no block"));
        if self.light {
            let place = self.record_position(number)?.ok_or_else(damaged)?;
            let block = self.read_block_row(place.height)?.ok_or_else(damaged)?;
            return Ok((block, u32::try_from(place.index).unwrap_or(u32::MAX)));
        }
        let block = self
            .block_of(number)?
            .filter(|block| number < block.first + block.count)
            .ok_or_else(damaged)?;
        Ok((block, u32::try_from(number - block.first).unwrap_or(u32::MAX)))
    }

    pub(crate) fn stored_record(&self, number: u64) -> Result<StoredRecord> {
        let found = self.stored_records(&[number])?.pop();
        found.ok_or_else(|| missing_record(number))
    }

    /// Reads records by number, in the given order. Nearby ones are read together, since reading a record reads its
    /// whole chunk.
    pub(crate) fn stored_records(&self, numbers: &[u64]) -> Result<Vec<StoredRecord>> {
        if let Some(archive) = self.shown_archive() {
            return archive.stored_records(self, numbers);
        }
        let mut found = Vec::with_capacity(numbers.len());
        let mut block: Option<BlockRow> = None;
        for near in numbers.chunk_by(|one, next| one < next && next - one < NEARBY_RECORDS) {
            for (number, record) in near.iter().zip(self.nearby_records(near)?) {
                let known =
                    block.filter(|block| !self.light && (block.first..block.first + block.count).contains(number));
                let (row, index) = match known {
                    Some(row) => (row, u32::try_from(number - row.first).unwrap_or(u32::MAX)),
                    None => self.position_of(*number)?,
                };
                block = Some(row);
                found.push(StoredRecord {
                    time: systems::shared::dating::effective_time(&record, row.time),
                    record,
                    height: row.height,
                    index,
                    witnessed: row.time,
                });
            }
        }
        Ok(found)
    }

    /// Reads the records with these ascending numbers in one pass.
    fn nearby_records(&self, numbers: &[u64]) -> Result<Vec<Record>> {
        if let Some(records) = numbers.iter().map(|number| self.parsed_record(*number)).collect() {
            return Ok(records);
        }
        let first = numbers[0];
        let last = numbers[numbers.len() - 1];
        let mut wanted = numbers.iter().copied().peekable();
        let mut records = Vec::with_capacity(numbers.len());
        self.for_each_line(first, last - first + 1, |number, line| {
            records.extend(wanted.next_if_eq(&number).map(|_| parse_record(number, line)));
        })?;
        match wanted.next() {
            Some(number) => Err(missing_record(number)),
            None => records.into_iter().collect(),
        }
    }

    /// Reads `count` records starting at number `first`; fewer only at the end of the ledger.
    pub(crate) fn records_from(&self, first: u64, count: u64) -> Result<Vec<Record>> {
        if let Some(record) = self.parsed_record(first).filter(|_| count == 1) {
            return Ok(vec![record]);
        }
        let mut records = Vec::new();
        self.for_each_line(first, count, |number, line| records.push(parse_record(number, line)))?;
        records.into_iter().collect()
    }

    /// Calls `each` with the number and bytes of `count` records starting at `first`.
    pub(crate) fn for_each_line(&self, first: u64, count: u64, mut each: impl FnMut(u64, &[u8])) -> Result<()> {
        let mut statement = self.connection.prepare_cached(
            "SELECT first, body FROM bodies WHERE first >= (SELECT max(first) FROM bodies WHERE first <= ?1) AND first < ?2 ORDER BY first",
        )?;
        let mut rows = statement.query(params![to_sql_int(first), to_sql_int(first.saturating_add(count))])?;
        let mut chunks = self.recent_chunks.take();
        while let Some(row) = rows.next()? {
            let chunk_first = from_sql_int(row.get(0)?);
            let body = row
                .get_ref(1)?
                .as_blob()
                .map_err(|error| NodeError::damaged(LEDGER_FILE, error))?;
            let body = chunks.decode(body).ok_or_else(|| missing_record(chunk_first))?;
            for (number, line) in (chunk_first..first.saturating_add(count)).zip(split_records(body)) {
                if number >= first {
                    each(number, line);
                }
            }
        }
        self.recent_chunks.replace(chunks);
        Ok(())
    }

    /// The time of the first self-dated record that begins a block above `height`.
    pub(crate) fn next_self_dated_time(&self, height: u64) -> Result<Option<Time>> {
        // While the ledger is ahead of the clock, its blocks are a millisecond apart.
        let mut statement = self.connection.prepare_cached(
            "SELECT later.first FROM blocks later JOIN blocks earlier ON earlier.height = later.height - 1
             WHERE later.height > ?1 AND later.count > 0 AND later.time = earlier.time + 1 ORDER BY later.height",
        )?;
        let mut rows = statement.query([to_sql_int(height)])?;
        while let Some(row) = rows.next()? {
            let stored = self.stored_record(from_sql_int(row.get(0)?))?;
            if stored.time < stored.witnessed {
                return Ok(Some(stored.time));
            }
        }
        Ok(None)
    }

    /// The records of a block, in order.
    pub(crate) fn block_records(&self, block: &BlockRow) -> Result<Vec<Record>> {
        if block.count == 0 {
            Ok(Vec::new())
        } else {
            self.records_from(block.first, block.count)
        }
    }

    /// The numbers `[first, end)` of the records witnessed in `[from, to)`, or in one block.
    pub(crate) fn numbers_between(
        &self,
        from: Option<Time>,
        to: Option<Time>,
        height: Option<u64>,
    ) -> Result<(u64, u64)> {
        let bounds = |row: &Row<'_>| -> rusqlite::Result<(Option<i64>, Option<i64>)> { Ok((row.get(0)?, row.get(1)?)) };
        let (first, end) = match height {
            Some(height) => {
                let sql = "SELECT first, first + count FROM blocks WHERE height = ?1 AND certificate IS NOT NULL";
                self.connection
                    .query_first(sql, [to_sql_int(height)], bounds)
                    .optional()?
                    .unwrap_or((None, None))
            }
            None => {
                let sql = "SELECT (SELECT first FROM blocks WHERE time >= ?1 AND time < ?2 AND certificate IS NOT NULL ORDER BY time LIMIT 1),
                            (SELECT first + count FROM blocks WHERE time >= ?1 AND time < ?2 AND certificate IS NOT NULL ORDER BY time DESC LIMIT 1)";
                self.connection.query_first(
                    sql,
                    params![from.map_or(i64::MIN, Time::millis), to.map_or(i64::MAX, Time::millis)],
                    bounds,
                )?
            }
        };
        Ok((from_sql_int(first.unwrap_or(0)), from_sql_int(end.unwrap_or(0))))
    }
}

/// Splits a chunk or a message into its records, one per line.
pub fn split_records(joined: &[u8]) -> impl Iterator<Item = &[u8]> {
    let ends = memchr::memchr_iter(b'\n', joined).chain([joined.len()]);
    ends.scan(0, |start, end| joined.get(std::mem::replace(start, end + 1)..end))
}

fn parse_record(number: u64, line: &[u8]) -> Result<Record> {
    Record::parse(line).map_err(|error| NodeError::damaged(LEDGER_FILE, format!("record number {number}: {error}")))
}

fn missing_record(number: u64) -> NodeError {
    NodeError::damaged(LEDGER_FILE, format!("record number {number} is missing"))
}

fn parse_block(height: u64, header: &[u8], certificate: Option<&[u8]>) -> Result<StoredBlock> {
    let damaged = |what: &str, error: &dyn std::fmt::Display| {
        NodeError::damaged(LEDGER_FILE, format!("{what} of block {height}: {error}"))
    };
    let header = Header::parse(header).map_err(|error| damaged("header", &error))?;
    let certificate = certificate
        .map(CommitCertificate::parse)
        .transpose()
        .map_err(|error| damaged("certificate", &error))?;
    Ok(StoredBlock { header, certificate })
}
