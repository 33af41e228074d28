//! Checks a block's records and identifies the damaged ones.

use super::{Checker, FsckFault, MAX_FAULTS};
use crate::error::Result;
use crate::store::{BlockRow, LEDGER_FILE, chunks, from_sql_int};
use ledger::{Hash, Header, Record, merkle};
use rusqlite::{Connection, params};

/// A stored chunk of records: the number of its first record, and the records one per line.
pub type RecordChunk = (u64, Vec<u8>);

/// Loads the chunks that hold `count` records starting at number `first`, in order.
pub fn record_chunks(file: &Connection, first: u64, count: u64) -> rusqlite::Result<Vec<RecordChunk>> {
    let bound = |number: u64| i64::try_from(number).unwrap_or(i64::MAX);
    let mut statement = file.prepare_cached(
        "SELECT first, body FROM bodies WHERE first >= (SELECT max(first) FROM bodies WHERE first <= ?1) AND first < ?2 ORDER BY first",
    )?;
    let rows = statement.query_map(params![bound(first), bound(first.saturating_add(count))], |row| {
        let stored: Vec<u8> = row.get(1)?;
        // What cannot be decompressed is reported as an unreadable record.
        let lines = chunks::decode(&stored).map(std::borrow::Cow::into_owned);
        Ok((from_sql_int(row.get(0)?), lines.unwrap_or(stored)))
    })?;
    rows.collect()
}

impl Checker {
    /// Checks a block's leaves, signatures and id look-ups, and adds its records to the subject histories.
    pub(super) fn check_records(&mut self, row: &BlockRow, header: &Header) {
        let height = Some(row.height);
        let records = match self.store.block_records(row) {
            Ok(records) => records,
            Err(error) => {
                if !self.report_unparsable_records(row) {
                    self.report_fault(LEDGER_FILE, height, None, error.to_string());
                }
                return;
            }
        };
        let leaves: Vec<Hash> = records.iter().map(Record::leaf).collect();
        if u64::try_from(records.len()) != Ok(row.count) || merkle::root(&leaves) != header.records_root {
            self.report_fault(
                LEDGER_FILE,
                height,
                None,
                "its records are not those the header commits",
            );
        }
        let good: Vec<bool> = records
            .chunks(256)
            .flat_map(|batch| ledger::record::verify_batch(batch, &mut self.random))
            .collect();
        for ((place, record), good) in (0..).zip(&records).zip(good) {
            if !good {
                self.report_record((row.height, place), Some(record.id()), "its signature does not verify");
            }
        }
        for ((place, number), record) in (0..).zip(row.first..).zip(&records) {
            if !self.store.is_indexed(&record.id(), number).unwrap_or(false) {
                self.report_record((row.height, place), Some(record.id()), "it is not found by its id");
            }
            self.fields.check(record, true);
            for subject in record.subjects() {
                let known = self.subjects.entry(subject.clone()).or_default();
                known.tree.push(&record.id());
                known.changed = row.height;
                known.records.push(number);
            }
        }
    }

    /// Only the staged records of a block that was voted for may follow the newest block. Damaged ones are fetched from
    /// peers if that block is decided.
    pub(super) fn check_staged_records(&mut self) -> Result<()> {
        let mut lines = Vec::new();
        let next = self
            .store
            .newest_block(false)?
            .map_or(0, |block| block.first + block.count);
        let staged = self.store.staged_block()?;
        self.store
            .for_each_line(next, u64::MAX, |number, line| lines.push((number, Record::parse(line))))?;
        if staged.is_none() && !lines.is_empty() {
            self.report_ledger("records exist after the newest block");
        }
        for (number, record) in lines {
            if record.is_err() || record.is_ok_and(|record| record.verify_signature().is_err()) {
                let place = number - next;
                self.report_ledger(format!(
                    "record {place} of the block that was voted for last is damaged"
                ));
            }
        }
        Ok(())
    }

    /// Reports a fault of the record at this height and index.
    pub(super) fn report_record(&mut self, (height, place): (u64, u32), record: Option<Hash>, description: &str) {
        if self.faults.len() < MAX_FAULTS {
            self.faults.push(FsckFault {
                file: LEDGER_FILE,
                height: Some(height),
                record,
                place: Some(place),
                description: format!("record {place} of the block: {description}"),
            });
        }
    }

    /// Reports the block's records that fail to parse. Returns false if there are none.
    fn report_unparsable_records(&mut self, row: &BlockRow) -> bool {
        let Ok(chunks) = record_chunks(&self.store.connection, row.first, row.count) else {
            return false;
        };
        let before = self.faults.len();
        for (first, chunk) in chunks {
            for (number, line) in (first..).zip(chunk.split(|byte| *byte == b'\n')) {
                let Some(place) = number.checked_sub(row.first).filter(|place| *place < row.count) else {
                    continue;
                };
                if let Err(error) = Record::parse(line) {
                    let place = u32::try_from(place).unwrap_or(u32::MAX);
                    self.report_unparsable((row.height, place), number, &error.to_string());
                }
            }
        }
        self.faults.len() > before
    }

    /// Reports a record that fails to parse, with as much of its id as is known.
    pub(super) fn report_unparsable(&mut self, at: (u64, u32), number: u64, why: &str) {
        let begins = self
            .describe_id_prefix(number)
            .unwrap_or_else(|| "is not known".to_owned());
        self.report_record(at, None, &format!("it cannot be read: {why}; its id {begins}"));
    }

    /// Describes the id prefix under which the record is indexed.
    fn describe_id_prefix(&self, number: u64) -> Option<String> {
        let found = self.store.indexed_id_prefix(number).ok()?;
        found.map(|prefix| format!("begins with {prefix:016x}"))
    }
}
