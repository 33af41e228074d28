//! Scans a full node's blocks for the subjects that may concern a light node.

use crate::error::{NodeError, Result};
use crate::reading::{Gate, ReaderIndex, RecordFilter};
use crate::store::{LEDGER_FILE, NEARBY_RECORDS, Store};
use ledger::light::page::{Hints, PageRequest, TOUCHED};
use ledger::{Party, Record, Subject};
use std::collections::{BTreeMap, BTreeSet};
use systems::access;

/// A response ends with the block in which the scanned records reach this number.
const MAX_SCANNED_RECORDS: u64 = 16_384;
/// A response ends with the block in which the reader's records without a readable subject reach this number.
const MAX_LOOSE_RECORDS: usize = 256;

/// What one block holds for the requester.
#[derive(Default)]
struct ScannedBlock {
    subjects: BTreeSet<Subject>,
    /// The reader's own records, by number.
    own: Vec<(u64, Record)>,
    /// The other records that make or end an offer of custody, by number.
    handovers: Vec<(u64, Record)>,
}

impl ScannedBlock {
    /// Reads the candidates of one block, and keeps those that match.
    fn read(store: &Store, candidates: &[u64], filter: &RecordFilter, reader: Option<Party>) -> Result<Self> {
        let mut block = Self::default();
        for nearby in candidates.chunk_by(|one, next| next.abs_diff(*one) < NEARBY_RECORDS) {
            let first = nearby[0];
            let count = nearby[nearby.len() - 1].saturating_sub(first) + 1;
            store.for_each_line(first, count, |number, line| {
                if nearby.binary_search(&number).is_ok()
                    && let Ok(record) = Record::parse(line)
                    && filter.matches(&record)
                {
                    block.subjects.extend(record.subjects().iter().cloned());
                    if reader == Some(*record.party()) {
                        block.own.push((number, record));
                    } else if access::handover_of(&record).is_some() {
                        block.handovers.push((number, record));
                    }
                }
            })?;
        }
        Ok(block)
    }
}

/// The blocks that follow a request's `from`, scanned.
pub struct Scan<'a> {
    request: &'a PageRequest,
    from: u64,
    /// The last height scanned.
    until: u64,
    /// The blocks that may hold something, by height.
    blocks: BTreeMap<u64, ScannedBlock>,
}

impl<'a> Scan<'a> {
    /// Scans the blocks above `from` up to `head`, or until they hold more than a response can name.
    pub fn run(
        store: &Store,
        index: &ReaderIndex,
        request: &'a PageRequest,
        (from, head): (u64, u64),
        reader: Option<Party>,
    ) -> Result<Self> {
        let from = from.min(head);
        let certified = records_up_to(store, head)?;
        let mut numbers = records_up_to(store, from)?..certified;
        let mut until = head;
        if numbers.start + MAX_SCANNED_RECORDS <= certified {
            let (last, _) = store.position_of(numbers.start + MAX_SCANNED_RECORDS - 1)?;
            numbers.end = last.first + last.count;
            until = last.height;
        }
        let filter = RecordFilter::of(request);
        let candidates = index.candidates(store, &filter, &numbers, certified)?;
        let mut unread = candidates.as_slice();
        let mut blocks = BTreeMap::new();
        let mut all = BTreeSet::new();
        while let Some(next) = unread.first() {
            let (row, _) = store.position_of(*next)?;
            let count = unread
                .iter()
                .take_while(|number| **number < row.first + row.count)
                .count();
            let block = ScannedBlock::read(store, &unread[..count], &filter, reader)?;
            unread = &unread[count..];
            let unsent = |subject: &&Subject| row.height > from + 1 || request.after.as_ref() < Some(*subject);
            all.extend(block.subjects.iter().filter(unsent).cloned());
            blocks.insert(row.height, block);
            if all.len() > TOUCHED {
                until = row.height;
                break;
            }
        }
        Ok(Self {
            request,
            from,
            until,
            blocks,
        })
    }

    /// Keeps only what the reader may read whole, and adds the subjects in which it gained a stake. Returns the numbers
    /// of the records that it may hold and can learn of through no subject: its own, such as an inspection of another
    /// firm's lot, and those of an offer of custody to it that has ended.
    pub fn restrict(&mut self, store: &Store, gate: &Gate<'_>) -> Result<Vec<u64>> {
        for height in gate.heights_of_gains(self.from, self.until)? {
            self.blocks.entry(height).or_default();
        }
        let mut loose = Vec::new();
        for (&height, block) in &mut self.blocks {
            block.subjects = gate.whole_among(&block.subjects)?.into_iter().collect();
            for (number, record) in &block.own {
                let is_loose = !record.subjects().iter().any(|subject| block.subjects.contains(subject));
                loose.extend(is_loose.then_some(*number));
                // Confirming a statement ends the right to read the goods, but the statement may still be in the
                // reader's outbox.
                if is_loose && record.kind().as_str() == "supply-chain.confirmed.1" {
                    for statement in record.refers() {
                        loose.extend(store.record_number(statement)?);
                    }
                }
            }
            for (number, record) in &block.handovers {
                let is_loose = !record.subjects().iter().any(|subject| block.subjects.contains(subject));
                if is_loose && gate.is_about_offer_to_reader(record)? {
                    loose.push(*number);
                }
            }
            block.subjects.extend(gate.gained_at(height)?);
            if loose.len() >= MAX_LOOSE_RECORDS {
                self.until = height;
                break;
            }
        }
        self.blocks.retain(|height, _| *height <= self.until);
        Ok(loose)
    }

    /// The hints. A block whose subjects do not fit in the rest of the response is left for the next request; one that
    /// exceeds a whole response is sent in ordered parts.
    pub fn into_hints(self, store: &Store) -> Result<Hints> {
        let mut touched = BTreeSet::new();
        if self.request.governing {
            touched.extend(store.governance_subjects(u32::try_from(TOUCHED).unwrap_or(u32::MAX))?);
        }
        let mut until = self.until;
        for (height, block) in self.blocks {
            let mut found = block.subjects;
            let is_first = height == self.from + 1;
            let sent_until = self.request.after.as_ref().filter(|_| is_first);
            found.retain(|subject| !touched.contains(subject) && sent_until < Some(subject));
            if touched.len() + found.len() > TOUCHED {
                until = height - 1;
                if is_first && touched.is_empty() {
                    touched.extend(found.into_iter().take(TOUCHED));
                }
                break;
            }
            touched.extend(found);
        }
        Ok(Hints {
            offers: Vec::new(),
            touched: touched.into_iter().collect(),
            until,
        })
    }
}

/// The number of records in the blocks up to a height.
fn records_up_to(store: &Store, height: u64) -> Result<u64> {
    match store.read_block_row(height)? {
        Some(row) => Ok(row.first + row.count),
        None if height == 0 => Ok(0),
        None => Err(NodeError::damaged(LEDGER_FILE, format!("block {height} is missing"))),
    }
}
