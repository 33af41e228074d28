//! Halves our proposals after each block that was not decided in time, and lets them grow again.
//!
//! A round whose proposer is offline says nothing about size, so only rounds with a preproposal count.

use crate::chain::execute::Candidate;
use crate::chain::{MAX_BLOCK_BYTES, MAX_BLOCK_RECORDS};
use ledger::{Party, PublicKey, Record, Subject};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// Below this size, a block's fixed costs outweigh its records.
const MIN_RECORDS: usize = MAX_BLOCK_RECORDS / 16;
/// On overloaded machines rounds fail at any size, and smaller blocks would only add to the cost of each record.
const MIN_FIRST_ROUND_RECORDS: usize = MAX_BLOCK_RECORDS / 4;
/// The bytes of a block shrink with its records.
const BYTES_PER_RECORD: usize = MAX_BLOCK_BYTES / MAX_BLOCK_RECORDS;

/// The size of our next proposal. It is local: the others' blocks may have any size that the protocol allows.
pub struct BlockLimit {
    /// The limit in a height's first round.
    records: usize,
    /// The undecided heights, with each validator that has announced a block for them.
    announcers: BTreeSet<(u64, PublicKey)>,
}

impl BlockLimit {
    pub const fn new() -> Self {
        Self {
            records: MAX_BLOCK_RECORDS,
            announcers: BTreeSet::new(),
        }
    }

    pub fn note_preproposal(&mut self, height: u64, from: PublicKey) {
        self.announcers.insert((height, from));
    }

    fn announced_blocks(&self, height: u64) -> u32 {
        let count = self.announcers.iter().filter(|(of, _)| *of == height).count();
        u32::try_from(count).unwrap_or(u32::MAX)
    }

    fn halved(&self, times: u32) -> usize {
        self.records.checked_shr(times).unwrap_or(0).max(MIN_RECORDS)
    }

    /// Cuts a full block's candidates to the limit.
    pub fn truncate(&self, height: u64, round: u32, candidates: &mut Vec<Arc<Candidate>>) {
        let records = self.halved(self.announced_blocks(height).min(round));
        if records < MAX_BLOCK_RECORDS {
            let all: Vec<&Record> = candidates.iter().map(|candidate| &candidate.record).collect();
            let mut selected = select(&all, records).into_iter();
            candidates.retain(|_| selected.next() == Some(true));
        }
    }

    /// Notes the round in which a height was decided.
    pub fn on_decided(&mut self, height: u64, round: u32) {
        let failed = self.announced_blocks(height).saturating_sub(1).min(round);
        self.records = match failed {
            // Three good blocks undo a halving, so one faulty proposer in four cannot keep blocks small.
            0 => (self.records + self.records / 3).min(MAX_BLOCK_RECORDS),
            _ => self.halved(failed).max(MIN_FIRST_ROUND_RECORDS),
        };
        self.announcers.retain(|(of, _)| *of > height);
    }
}

/// The space that is left in a block, or in one party's share of it.
struct Space {
    records: usize,
    bytes: usize,
}

impl Space {
    const fn for_records(records: usize) -> Self {
        Self {
            records,
            bytes: records * BYTES_PER_RECORD,
        }
    }

    /// Takes a record's space, if there is enough.
    fn take(&mut self, record: &Record) -> bool {
        let fits = self.records > 0 && record.bytes().len() <= self.bytes;
        if fits {
            self.records -= 1;
            self.bytes -= record.bytes().len();
        }
        fits
    }
}

/// Whether a record's outcome may depend on records that write these subjects.
fn depends_on(record: &Record, written: &BTreeSet<&Subject>) -> bool {
    let author = [Subject::party(record.party()), Subject::member(record.party())];
    let own = record.subjects().iter().filter(|subject| !systems::is_sink(subject));
    own.chain(record.reads())
        .chain(&author)
        .any(|subject| written.contains(subject))
}

/// Marks the records of a block of at most `limit`. Half of it is shared equally among the parties, and the rest goes
/// to the earliest. No record overtakes one that it may depend on, since it would be refused.
fn select(records: &[&Record], limit: usize) -> Vec<bool> {
    let parties: BTreeSet<&Party> = records.iter().map(|record| record.party()).collect();
    let share = (limit / 2).div_ceil(parties.len().max(1));
    let mut shares: BTreeMap<&Party, Space> = parties
        .into_iter()
        .map(|party| (party, Space::for_records(share)))
        .collect();
    let mut shared = Space::for_records(limit / 2);
    let mut skipped_writes = BTreeSet::new();
    let mut selected = Vec::with_capacity(records.len());
    for record in records {
        let is_selected = shares.get_mut(record.party()).is_some_and(|own| own.take(record))
            && !depends_on(record, &skipped_writes)
            && shared.take(record);
        if !is_selected {
            // A party's records keep their order.
            shares.remove(record.party());
            skipped_writes.extend(record.subjects());
        }
        selected.push(is_selected);
    }
    let mut rest = Space::for_records(limit - limit / 2);
    rest.records += shared.records;
    rest.bytes += shared.bytes;
    for (record, is_selected) in records.iter().zip(&mut selected) {
        if !*is_selected && !rest.take(record) {
            break;
        }
        *is_selected = true;
    }
    selected
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::{Hash, RecordDraft, SecretKey, Time};

    /// A firm's record that writes the order with this number.
    fn record(firm: u8, order: &str) -> Record {
        let key = SecretKey::from_seed(&[firm; 32]);
        let buyer = Party::of(SecretKey::from_seed(&[9; 32]).public());
        let draft = RecordDraft {
            network: Hash::of(b"network"),
            kind: "test.sample.1".parse().unwrap(),
            party: Party::of(key.public()),
            subjects: vec![Subject::owned("order", &buyer, order).unwrap()],
            reads: Vec::new(),
            seen: BTreeMap::new(),
            refers: Vec::new(),
            claimed: Time::MIN,
            until: Time::MIN.plus_millis(1_000),
            nonce: [0; 16],
            body: serde_json::json!({}),
            commits: Vec::new(),
        };
        draft.sign(&key).unwrap()
    }

    #[test]
    fn only_independent_records_overtake_a_flood() {
        let flood = record(1, "A");
        // Firm 2 waits for the flood, and firm 3 for firm 2.
        let later = [
            record(2, "A"),
            record(2, "B"),
            record(3, "B"),
            record(4, "C"),
            record(4, "C"),
        ];
        let mut records = vec![&flood; 100];
        records.extend(&later);
        let selected = select(&records, 16);
        let positions: Vec<usize> = (0..records.len()).filter(|position| selected[*position]).collect();
        assert_eq!(positions, (0..14).chain([103, 104]).collect::<Vec<_>>());
        assert_eq!(select(&records, 105), [true; 105]);
    }

    #[test]
    fn only_announced_blocks_that_failed_lower_the_limit() {
        let mut limit = BlockLimit::new();
        // Announcers, the deciding round, and the limit afterwards.
        let heights = [
            (1, 3, 4_096),
            (3, 0, 4_096),
            (2, 1, 2_048),
            (1, 0, 2_730),
            (1, 0, 3_640),
            (1, 0, 4_096),
            (7, 1_000, 1_024),
        ];
        for (height, (announcers, round, expected)) in (1..).zip(heights) {
            for seed in 0..announcers {
                limit.note_preproposal(height, SecretKey::from_seed(&[seed; 32]).public());
            }
            limit.on_decided(height, round);
            assert_eq!(limit.records, expected, "height {height}");
        }
        assert_eq!([1, 2, 3].map(|failed| limit.halved(failed)), [512, 256, 256]);
        assert!(limit.announcers.is_empty());
    }
}
