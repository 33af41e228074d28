//! The terms of consecutive records, as one row of the table `segments`.

use super::terms::{RecordFilter, terms_of};
use crate::error::{NodeError, Result};
use crate::store::{LEDGER_FILE, Sql, Store, to_sql_int};
use ledger::Hash;
use rusqlite::{Connection, params};

/// Records in a full segment, so that an offset is one byte.
pub const SEGMENT_RECORDS: u64 = 256;

/// The terms of the records with the numbers `first..end`.
#[derive(Clone, Default)]
pub struct Segment {
    pub first: u64,
    pub end: u64,
    /// Each is a term, followed by its record's offset from `first`.
    postings: Vec<[u8; 5]>,
}

impl Segment {
    pub const fn empty(first: u64) -> Self {
        Self {
            first,
            end: first,
            postings: Vec::new(),
        }
    }

    /// Indexes the records below `end` that it lacks.
    pub fn extend_to(&mut self, store: &Store, end: u64) -> Result<()> {
        if self.end >= end {
            return Ok(());
        }
        let start = self.end;
        store.for_each_line(start, end - start, |number, line| {
            let [offset, ..] = (number - self.first).to_le_bytes();
            let terms = terms_of(line).into_iter();
            self.postings.extend(terms.map(|[a, b, c, d]| [a, b, c, d, offset]));
            self.end += 1;
        })?;
        if self.end == end {
            Ok(())
        } else {
            Err(NodeError::damaged(
                LEDGER_FILE,
                format!("the records from number {start} on"),
            ))
        }
    }

    /// The ascending numbers of the records that may match.
    pub fn candidates(&self, filter: &RecordFilter) -> Vec<u64> {
        let mut numbers = Vec::new();
        for [term @ .., offset] in &self.postings {
            if filter.has_term(*term) {
                numbers.push(self.first + u64::from(*offset));
            }
        }
        numbers.dedup();
        numbers
    }

    /// Reads a full segment. `block` holds its last record; a row with another block is of a replaced ledger.
    pub fn load(connection: &Connection, first: u64, block: &Hash) -> Result<Option<Self>> {
        let sql = "SELECT postings FROM segments WHERE first = ?1 AND block = ?2";
        let stored: Option<Vec<u8>> = connection.query_optional(sql, params![to_sql_int(first), block.as_bytes()])?;
        Ok(stored.map(|bytes| Self {
            first,
            end: first + SEGMENT_RECORDS,
            postings: bytes.as_chunks::<5>().0.to_vec(),
        }))
    }

    /// Writes a full segment whose last record is in `block`.
    pub fn save(&self, connection: &Connection, block: &Hash) -> Result<()> {
        let row = params![to_sql_int(self.first), block.as_bytes(), self.postings.as_flattened()];
        connection.execute_cached("INSERT OR REPLACE INTO segments VALUES(?1, ?2, ?3)", row)?;
        Ok(())
    }
}
