//! Keeps the recently used states parsed, within a number of bytes. The capacity grows only while states have to be
//! read again, so a node with little open business stays small.

use crate::store::SubjectRow;
use ledger::{Hash, Subject};
use lru::LruCache;

/// The capacity at first, and always on a light node.
const INITIAL_BYTES: usize = 12 << 20;
/// The highest capacity on a firm's own ledger.
pub const SOLO_LIMIT_BYTES: usize = 24 << 20;
/// The highest capacity on a validator of an alliance. An open trade counts for about 15 KB.
pub const VALIDATOR_LIMIT_BYTES: usize = 256 << 20;
/// The memory of a subject besides its state's members: name, frontier, hashes and the cache's own entry.
const OVERHEAD_BYTES: usize = 700;
/// A miss adds room for this many states of its size, so that most of a growing working set is never read.
const GROWTH_PER_MISS: usize = 8;

/// A subject with what is known of its encoding.
#[derive(Clone, Debug)]
pub struct CachedSubject {
    pub row: SubjectRow,
    /// The length of its canonical state, which estimates the memory of the parsed one.
    pub state_len: usize,
    /// Its key in the index, once it has been written.
    pub key: Option<Hash>,
    /// The hash of its state, if this process has encoded that state.
    pub state_hash: Option<Hash>,
}

impl CachedSubject {
    pub const fn new(row: SubjectRow, state_len: usize) -> Self {
        Self {
            row,
            state_len,
            key: None,
            state_hash: None,
        }
    }

    const fn size(&self) -> usize {
        self.state_len + OVERHEAD_BYTES
    }
}

/// Evicts the least recently used subjects.
#[derive(Debug)]
pub struct StateCache {
    subjects: LruCache<Subject, CachedSubject>,
    used_bytes: usize,
    capacity_bytes: usize,
    limit_bytes: usize,
    /// Until then a miss does not show that the cache is too small.
    has_overflowed: bool,
}

impl StateCache {
    pub fn new() -> Self {
        Self {
            subjects: LruCache::unbounded(),
            used_bytes: 0,
            capacity_bytes: INITIAL_BYTES,
            limit_bytes: INITIAL_BYTES,
            has_overflowed: false,
        }
    }

    /// Sets how far the capacity may grow.
    pub fn set_limit(&mut self, bytes: usize) {
        self.limit_bytes = bytes;
        self.capacity_bytes = self.capacity_bytes.min(bytes);
    }

    /// The cached subject, or else the one that `load` finds, which may exceed the capacity until the next call.
    pub fn get_or_load<E>(
        &mut self,
        subject: &Subject,
        load: impl FnOnce() -> Result<Option<CachedSubject>, E>,
    ) -> Result<Option<&CachedSubject>, E> {
        self.trim();
        // `Err(None)` means that the subject does not exist.
        let found = self.subjects.try_get_or_insert_ref(subject, || {
            let Some(loaded) = load().map_err(Some)? else {
                return Err(None::<E>);
            };
            self.used_bytes += loaded.size();
            if self.has_overflowed {
                let grown = self.capacity_bytes + GROWTH_PER_MISS * loaded.size();
                self.capacity_bytes = grown.min(self.limit_bytes);
            }
            Ok(loaded)
        });
        found.map(Some).or_else(|error| error.map_or(Ok(None), Err))
    }

    /// Halves the capacity, but not below the initial one.
    pub fn halve(&mut self) {
        self.capacity_bytes = (self.capacity_bytes / 2).max(INITIAL_BYTES).min(self.limit_bytes);
        self.trim();
    }

    pub fn insert(&mut self, subject: Subject, cached: CachedSubject) {
        self.used_bytes += cached.size();
        if let Some(replaced) = self.subjects.put(subject, cached) {
            self.used_bytes -= replaced.size();
        }
        self.trim();
    }

    pub fn remove(&mut self, subject: &Subject) {
        if let Some(removed) = self.subjects.pop(subject) {
            self.used_bytes -= removed.size();
        }
    }

    fn trim(&mut self) {
        while self.used_bytes > self.capacity_bytes
            && let Some((_, evicted)) = self.subjects.pop_lru()
        {
            self.used_bytes -= evicted.size();
            self.has_overflowed = true;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::Arc;
    use systems::State;

    const MIB: usize = 1 << 20;

    fn subject(number: u64) -> Subject {
        format!("container:{number}").parse().unwrap()
    }

    fn sized(number: u64, bytes: usize) -> CachedSubject {
        let state = State::parse(br#"{"form":"member.1","links":[],"standing":"authority","votes":[]}"#).unwrap();
        CachedSubject::new(SubjectRow::new(number, Arc::new(state)), bytes - OVERHEAD_BYTES)
    }

    /// Reads subjects of one MiB each, and returns how many had to be loaded.
    fn misses(cache: &mut StateCache, numbers: std::ops::Range<u64>) -> usize {
        let mut count = 0;
        for number in numbers {
            let found = cache.get_or_load(&subject(number), || {
                count += 1;
                Ok::<_, ()>(Some(sized(number, MIB)))
            });
            assert_eq!(found.unwrap().unwrap().row.number, number);
        }
        count
    }

    #[test]
    fn writes_alone_evict_the_oldest_and_do_not_grow_it() {
        let mut cache = StateCache::new();
        cache.set_limit(VALIDATOR_LIMIT_BYTES);
        for number in 0..100 {
            cache.insert(subject(number), sized(number, MIB));
        }
        assert_eq!(misses(&mut cache, 88..100), 0);
        cache.insert(subject(99), sized(99, 4 * MIB));
        assert_eq!(cache.subjects.len(), 9);
        cache.remove(&subject(99));
        assert_eq!(cache.used_bytes, 8 * MIB);
        assert_eq!(cache.capacity_bytes, INITIAL_BYTES);
    }

    #[test]
    fn halving_keeps_the_newest_states() {
        let mut cache = StateCache::new();
        cache.set_limit(64 * MIB);
        misses(&mut cache, 0..100);
        for kept in [32, 16, 12, 12] {
            cache.halve();
            assert_eq!(cache.used_bytes, kept * MIB);
        }
        assert_eq!(misses(&mut cache, 88..100), 0);
    }

    #[test]
    fn grows_to_the_working_set_within_its_limit() {
        for (limit, lasting_misses) in [(VALIDATOR_LIMIT_BYTES, 0), (SOLO_LIMIT_BYTES, 100)] {
            let mut cache = StateCache::new();
            cache.set_limit(limit);
            assert_eq!(misses(&mut cache, 0..100), 100);
            misses(&mut cache, 0..100);
            assert_eq!(misses(&mut cache, 0..100), lasting_misses);
            assert!(cache.used_bytes <= limit + MIB);
        }
    }
}
