//! The mempool: records that wait for a block. It is bounded in total and per party, so that no party can fill it
//! alone, and selects records fairly.

use ledger::{Hash, Party};
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, VecDeque};

/// The queue is compacted when its gaps outnumber its records by this many.
const MAX_EXCESS_GAPS: usize = 8_192;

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
    id: Hash,
    party: Party,
    bytes: usize,
    item: T,
}

/// An amount of records.
#[derive(Clone, Copy, Debug, Default)]
struct Usage {
    records: usize,
    bytes: usize,
}

impl Usage {
    const fn with_record(self, bytes: usize) -> Self {
        Self {
            records: self.records + 1,
            bytes: self.bytes + bytes,
        }
    }

    const fn is_within(self, limit: Self) -> bool {
        self.records <= limit.records && self.bytes <= limit.bytes
    }
}

/// Pending records in order of arrival.
#[derive(Debug)]
pub struct Mempool<T> {
    limits: MempoolLimits,
    /// A record that is removed before an older one leaves a gap.
    queue: VecDeque<Option<PendingEntry<T>>>,
    /// The sequence number of the front of the queue.
    first_sequence: u64,
    sequence_by_id: BTreeMap<Hash, u64>,
    parties: BTreeMap<Party, Usage>,
    bytes: usize,
}

impl<T> Mempool<T> {
    /// Creates an empty mempool.
    #[must_use]
    pub const fn new(limits: MempoolLimits) -> Self {
        Self {
            limits,
            queue: VecDeque::new(),
            first_sequence: 0,
            sequence_by_id: BTreeMap::new(),
            parties: BTreeMap::new(),
            bytes: 0,
        }
    }

    /// Adds a record of `bytes` bytes. Returns false if it is already present: resubmitting is not an error.
    ///
    /// # Errors
    /// See [`MempoolError`].
    pub fn add(&mut self, id: Hash, party: Party, bytes: usize, item: T) -> Result<bool, MempoolError> {
        let Entry::Vacant(vacant) = self.sequence_by_id.entry(id) else {
            return Ok(false);
        };
        if self.bytes + bytes > self.limits.bytes {
            return Err(MempoolError::Full);
        }
        let usage = self.parties.entry(party).or_default();
        if usage.bytes + bytes > self.limits.party_bytes {
            if usage.records == 0 {
                self.parties.remove(&party);
            }
            return Err(MempoolError::PartyFull);
        }
        *usage = usage.with_record(bytes);
        self.bytes += bytes;
        vacant.insert(self.first_sequence + self.queue.len() as u64);
        self.queue.push_back(Some(PendingEntry { id, party, bytes, item }));
        Ok(true)
    }

    /// Selects the next block's records in order of arrival, up to `records` and `bytes`, without removing them. Every
    /// party first gets an equal share of both limits, and at least one record; the rest goes to the earliest arrivals.
    #[must_use]
    pub fn select(&self, records: usize, bytes: usize) -> Vec<&T> {
        if self.len() <= records && self.bytes <= bytes {
            return self.iter().collect();
        }
        let limit = Usage { records, bytes };
        let parties = self.parties.len().max(1);
        let share = Usage {
            records: records / parties,
            bytes: bytes / parties,
        };
        let mut total = Usage::default();
        let mut reserve = |bytes: usize| {
            let fits = total.with_record(bytes).is_within(limit);
            if fits {
                total = total.with_record(bytes);
            }
            fits
        };
        let mut passed = BTreeMap::<Party, Usage>::new();
        let mut reserved = Vec::with_capacity(self.len());
        for entry in self.entries() {
            let usage = passed.entry(entry.party).or_default();
            *usage = usage.with_record(entry.bytes);
            let is_in_share = usage.records == 1 || usage.is_within(share);
            reserved.push(is_in_share && reserve(entry.bytes));
        }
        self.entries()
            .zip(reserved)
            .filter(|(entry, is_reserved)| *is_reserved || reserve(entry.bytes))
            .map(|(entry, _)| &entry.item)
            .collect()
    }

    fn entries(&self) -> impl Iterator<Item = &PendingEntry<T>> {
        self.queue.iter().flatten()
    }

    fn position(&self, sequence: u64) -> Option<usize> {
        usize::try_from(sequence - self.first_sequence).ok()
    }

    /// Returns a pending record.
    #[must_use]
    pub fn get(&self, id: &Hash) -> Option<&T> {
        let position = self.position(*self.sequence_by_id.get(id)?)?;
        self.queue.get(position)?.as_ref().map(|entry| &entry.item)
    }

    /// Like [`Mempool::get`], but mutable.
    pub fn get_mut(&mut self, id: &Hash) -> Option<&mut T> {
        let position = self.position(*self.sequence_by_id.get(id)?)?;
        self.queue.get_mut(position)?.as_mut().map(|entry| &mut entry.item)
    }

    /// Removes a record that is in a block or never will be.
    pub fn remove(&mut self, id: &Hash) -> Option<T> {
        let sequence = self.sequence_by_id.remove(id)?;
        let position = self.position(sequence)?;
        let entry = self.queue.get_mut(position)?.take()?;
        self.bytes -= entry.bytes;
        if let Some(usage) = self.parties.get_mut(&entry.party) {
            usage.bytes -= entry.bytes;
            usage.records -= 1;
            if usage.records == 0 {
                self.parties.remove(&entry.party);
            }
        }
        self.close_gaps();
        Some(entry.item)
    }

    /// Drops the gaps at the front, and all others once a record that stays has let them pile up.
    fn close_gaps(&mut self) {
        while self.queue.front().is_some_and(Option::is_none) {
            self.queue.pop_front();
            self.first_sequence += 1;
        }
        if self.queue.len() > 2 * self.len() + MAX_EXCESS_GAPS {
            self.queue.retain(Option::is_some);
            let ids = self.entries().map(|entry| entry.id);
            self.sequence_by_id = ids.zip(self.first_sequence..).collect();
        }
    }

    /// The number of pending records.
    #[must_use]
    pub fn len(&self) -> usize {
        self.sequence_by_id.len()
    }

    /// Whether the mempool is empty.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.sequence_by_id.is_empty()
    }

    /// The total bytes of pending records.
    #[must_use]
    pub const fn bytes(&self) -> usize {
        self.bytes
    }

    /// Iterates over the pending records in order of arrival.
    pub fn iter(&self) -> impl Iterator<Item = &T> {
        self.entries().map(|entry| &entry.item)
    }
}

#[cfg(test)]
#[path = "mempool_tests.rs"]
mod tests;
