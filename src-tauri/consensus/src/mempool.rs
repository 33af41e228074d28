//! The mempool: records that wait for a block. It is bounded in total and per party, so that no party can fill it
//! alone, and selects records fairly.

use ledger::{Hash, Party};
use std::collections::{BTreeMap, BTreeSet};

/// Size limits of the mempool.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MempoolLimits {
    /// Maximum bytes of all records.
    pub bytes: usize,
    /// Maximum bytes of one party's records.
    pub party_bytes: usize,
}

impl Default for MempoolLimits {
    /// 64 MiB hold six seconds of ten thousand records of 1 KB; one party has a quarter of it at most.
    fn default() -> Self {
        Self {
            bytes: 64 << 20,
            party_bytes: 16 << 20,
        }
    }
}

/// Why the mempool cannot accept a record now. The record itself may be valid and can be resubmitted, here or
/// elsewhere.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum MempoolError {
    /// The total limit is reached.
    #[error("too many records wait for a block")]
    Full,
    /// This party's limit is reached.
    #[error("too many records of this party wait for a block")]
    PartyFull,
}

#[derive(Debug)]
struct PendingEntry<T> {
    party: Party,
    bytes: usize,
    item: T,
}

#[derive(Debug, Default)]
struct PartyUsage {
    bytes: usize,
    /// Sequence numbers of the party's records, in order of arrival.
    sequences: BTreeSet<u64>,
}

/// Pending records in order of arrival.
#[derive(Debug)]
pub struct Mempool<T> {
    limits: MempoolLimits,
    entries: BTreeMap<u64, PendingEntry<T>>,
    sequence_by_id: BTreeMap<Hash, u64>,
    parties: BTreeMap<Party, PartyUsage>,
    bytes: usize,
    next_sequence: u64,
}

impl<T> Mempool<T> {
    /// Creates an empty mempool.
    #[must_use]
    pub const fn new(limits: MempoolLimits) -> Self {
        Self {
            limits,
            entries: BTreeMap::new(),
            sequence_by_id: BTreeMap::new(),
            parties: BTreeMap::new(),
            bytes: 0,
            next_sequence: 0,
        }
    }

    /// Adds a record of `bytes` bytes. Returns false if it is already present: resubmitting is not an error.
    ///
    /// # Errors
    /// See [`MempoolError`].
    pub fn add(&mut self, id: Hash, party: Party, bytes: usize, item: T) -> Result<bool, MempoolError> {
        if self.sequence_by_id.contains_key(&id) {
            return Ok(false);
        }
        if self.bytes + bytes > self.limits.bytes {
            return Err(MempoolError::Full);
        }
        let usage = self.parties.entry(party).or_default();
        if usage.bytes + bytes > self.limits.party_bytes {
            if usage.sequences.is_empty() {
                self.parties.remove(&party);
            }
            return Err(MempoolError::PartyFull);
        }
        let sequence = self.next_sequence;
        self.next_sequence += 1;
        usage.bytes += bytes;
        usage.sequences.insert(sequence);
        self.bytes += bytes;
        self.sequence_by_id.insert(id, sequence);
        self.entries.insert(sequence, PendingEntry { party, bytes, item });
        Ok(true)
    }

    /// Selects the next block's records in order of arrival, up to `records` and `bytes`, without removing them. Every
    /// party first gets an equal share of both limits, and at least one record; the rest goes to the earliest arrivals.
    #[must_use]
    pub fn select(&self, records: usize, bytes: usize) -> Vec<&T> {
        let parties = self.parties.len().max(1);
        let (record_share, byte_share) = ((records / parties).max(1), bytes / parties);
        let fair = self.parties.values().flat_map(|party| {
            let (mut count, mut size) = (0, 0);
            party.sequences.iter().take_while(move |sequence| {
                count += 1;
                size += self.entries.get(sequence).map_or(0, |entry| entry.bytes);
                count == 1 || count <= record_share && size <= byte_share
            })
        });
        let mut chosen = BTreeSet::new();
        let mut size = 0;
        for sequence in fair.chain(self.entries.keys()) {
            if chosen.len() >= records {
                break;
            }
            let Some(entry) = self.entries.get(sequence) else {
                continue;
            };
            if size + entry.bytes > bytes || !chosen.insert(*sequence) {
                continue;
            }
            size += entry.bytes;
        }
        let waiting = chosen.iter().filter_map(|sequence| self.entries.get(sequence));
        waiting.map(|entry| &entry.item).collect()
    }

    /// Returns a pending record.
    #[must_use]
    pub fn get(&self, id: &Hash) -> Option<&T> {
        self.sequence_by_id
            .get(id)
            .and_then(|sequence| self.entries.get(sequence))
            .map(|entry| &entry.item)
    }

    /// Like [`Mempool::get`], but mutable.
    pub fn get_mut(&mut self, id: &Hash) -> Option<&mut T> {
        let waiting = self.entries.get_mut(self.sequence_by_id.get(id)?)?;
        Some(&mut waiting.item)
    }

    /// Removes a record that is in a block or never will be.
    pub fn remove(&mut self, id: &Hash) -> Option<T> {
        let sequence = self.sequence_by_id.remove(id)?;
        let entry = self.entries.remove(&sequence)?;
        self.bytes -= entry.bytes;
        if let Some(usage) = self.parties.get_mut(&entry.party) {
            usage.bytes -= entry.bytes;
            usage.sequences.remove(&sequence);
            if usage.sequences.is_empty() {
                self.parties.remove(&entry.party);
            }
        }
        Some(entry.item)
    }

    /// The number of pending records.
    #[must_use]
    pub fn len(&self) -> usize {
        self.entries.len()
    }

    /// Whether the mempool is empty.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// The total bytes of pending records.
    #[must_use]
    pub const fn bytes(&self) -> usize {
        self.bytes
    }

    /// Iterates over the pending records in order of arrival.
    pub fn iter(&self) -> impl Iterator<Item = &T> {
        self.entries.values().map(|entry| &entry.item)
    }
}

#[cfg(test)]
#[path = "mempool_tests.rs"]
mod tests;
