//! Scans a full node's blocks for the subjects that may concern a light node.

use crate::error::Result;
use crate::reading::Gate;
use crate::store::Store;
use ledger::light::page::{Hints, PageRequest, TOUCHED};
use ledger::{Party, Record, Subject};
use std::collections::{BTreeSet, HashSet};

/// Maximum blocks scanned per response.
const MAX_SCANNED_BLOCKS: u64 = 256;
/// Maximum records scanned per response.
const MAX_SCANNED_RECORDS: u64 = 16_384;
/// A response ends with the block in which the reader's records without a readable subject reach this number.
const MAX_LOOSE_RECORDS: usize = 256;

/// What one block holds for the requester.
#[derive(Default)]
struct ScannedBlock {
    is_empty: bool,
    subjects: BTreeSet<Subject>,
    /// The reader's own records, by number.
    own: Vec<(u64, Record)>,
}

/// The blocks that follow a request's `from`, scanned.
pub struct Scan<'a> {
    request: &'a PageRequest,
    from: u64,
    blocks: Vec<ScannedBlock>,
}

impl<'a> Scan<'a> {
    /// Scans the blocks above `from` up to `head`, or until they hold more than a response can name.
    pub fn run(
        store: &Store,
        request: &'a PageRequest,
        (from, head): (u64, u64),
        reader: Option<Party>,
    ) -> Result<Self> {
        let parties: Vec<String> = request.parties.iter().map(ToString::to_string).collect();
        let keys = parse_key_prefixes(&request.keys);
        let from = from.min(head);
        let (mut blocks, mut all, mut records) = (Vec::new(), BTreeSet::new(), 0);
        for height in from + 1..=head.min(from + MAX_SCANNED_BLOCKS) {
            let row = store.read_block_row(height)?.filter(|row| row.count > 0);
            let mut block = ScannedBlock {
                is_empty: row.is_none(),
                ..ScannedBlock::default()
            };
            if let Some(row) = row {
                records += row.count;
                store.for_each_line(row.first, row.count, |number, line| {
                    if let Some(record) = relevant_record(line, &parties, &keys) {
                        block.subjects.extend(record.subjects().iter().cloned());
                        block
                            .own
                            .extend((reader == Some(*record.party())).then_some((number, record)));
                    }
                })?;
            }
            let unsent = |subject: &&Subject| height > from + 1 || request.after.as_ref() < Some(*subject);
            all.extend(block.subjects.iter().filter(unsent).cloned());
            blocks.push(block);
            if all.len() > TOUCHED || records >= MAX_SCANNED_RECORDS {
                break;
            }
        }
        Ok(Self { request, from, blocks })
    }

    /// Keeps only what the reader may read whole, and adds the subjects in which it gained a stake. Returns the numbers
    /// of its own records that it can learn of through no subject, such as an inspection of another firm's lot.
    pub fn restrict(&mut self, store: &Store, gate: &Gate<'_>) -> Result<Vec<u64>> {
        let (mut loose, mut kept) = (Vec::new(), 0);
        for (height, block) in (self.from + 1..).zip(&mut self.blocks) {
            if loose.len() >= MAX_LOOSE_RECORDS {
                break;
            }
            kept += 1;
            if block.is_empty {
                continue;
            }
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
            block.subjects.extend(gate.gained_at(height)?);
        }
        self.blocks.truncate(kept);
        Ok(loose)
    }

    /// The hints. A block whose subjects do not fit in the rest of the response is left for the next request; one that
    /// exceeds a whole response is sent in ordered parts.
    pub fn into_hints(self, store: &Store) -> Result<Hints> {
        let mut touched = BTreeSet::new();
        if self.request.governing {
            touched.extend(store.governance_subjects(u32::try_from(TOUCHED).unwrap_or(u32::MAX))?);
        }
        let mut until = self.from;
        for ScannedBlock {
            subjects: mut found, ..
        } in self.blocks
        {
            let sent_until = self.request.after.as_ref().filter(|_| until == self.from);
            found.retain(|subject| !touched.contains(subject) && sent_until < Some(subject));
            if touched.len() + found.len() > TOUCHED {
                if until == self.from && touched.is_empty() {
                    touched.extend(found.into_iter().take(TOUCHED));
                }
                break;
            }
            touched.extend(found);
            until += 1;
        }
        Ok(Hints {
            offers: Vec::new(),
            touched: touched.into_iter().collect(),
            until,
        })
    }
}

/// The record, if it names one of the parties, governs the network, or writes a watched subject.
fn relevant_record(line: &[u8], parties: &[String], keys: &HashSet<[u8; 4]>) -> Option<Record> {
    let text = std::str::from_utf8(line).ok()?;
    let named = parties.iter().any(|party| text.contains(party.as_str())) || text.contains("\"alliance:");
    if !named && keys.is_empty() {
        return None;
    }
    let record = Record::parse(line).ok()?;
    let watched = |subject: &Subject| {
        let [a, b, c, d, ..] = *subject.index_key().as_bytes();
        keys.contains(&[a, b, c, d])
    };
    (named || record.subjects().iter().any(watched)).then_some(record)
}

fn parse_key_prefixes(text: &str) -> HashSet<[u8; 4]> {
    let bytes = hex::decode(text).unwrap_or_default();
    bytes.as_chunks::<4>().0.iter().copied().collect()
}
