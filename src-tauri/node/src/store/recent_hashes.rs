//! The in-memory copy of a hash index's recent entries. Between two merges entries are only appended, so readers can
//! share one copy, each ignoring the entries that its snapshot does not have yet.

use parking_lot::{Mutex, RwLock};
use std::collections::{BTreeSet, HashMap};
use std::sync::{Arc, Weak};

/// The entries with numbers in `[first, next)`.
#[derive(Debug, Default)]
pub(super) struct RecentHashes {
    pub(super) first: i64,
    pub(super) next: i64,
    /// Prefixes are unordered, so a hash map is fastest.
    numbers: HashMap<i64, i64, lru::DefaultHasher>,
    /// Entries whose prefix collides with another's.
    collisions: BTreeSet<(i64, i64)>,
}

impl RecentHashes {
    pub(super) fn add(&mut self, prefix: i64, number: i64) {
        if *self.numbers.entry(prefix).or_insert(number) != number {
            self.collisions.insert((prefix, number));
        }
        self.next = number.saturating_add(1);
    }

    pub(super) fn numbers(&self, prefix: i64) -> impl Iterator<Item = i64> {
        let first = self.numbers.get(&prefix);
        let others = self.collisions.range((prefix, i64::MIN)..=(prefix, i64::MAX));
        // Collisions are consulted only after a hit.
        let others = first.map(|_| others.map(|(_, number)| number)).into_iter().flatten();
        first.into_iter().chain(others).copied()
    }
}

/// The copies that some connections use. A copy is freed when the last of them has moved on.
#[derive(Clone, Debug, Default)]
pub(super) struct Copies(Arc<Mutex<Vec<Weak<RwLock<RecentHashes>>>>>);

impl Copies {
    /// The copy that begins at this number; an empty one if no connection has it.
    pub(super) fn starting_at(&self, first: i64) -> Arc<RwLock<RecentHashes>> {
        let mut copies = self.0.lock();
        copies.retain(|copy| copy.strong_count() > 0);
        let known = copies
            .iter()
            .filter_map(Weak::upgrade)
            .find(|copy| copy.read().first == first);
        known.unwrap_or_else(|| {
            let copy = Arc::new(RwLock::new(RecentHashes {
                first,
                next: first,
                ..RecentHashes::default()
            }));
            copies.push(Arc::downgrade(&copy));
            copy
        })
    }
}

/// What the read connections of one open ledger share. A writer shares nothing, since it may roll entries back.
#[derive(Clone, Debug, Default)]
pub(crate) struct SharedHashes {
    pub(super) ids: Copies,
    pub(super) keys: Copies,
    pub(super) outbox: super::pending::ParsedOutbox,
}
