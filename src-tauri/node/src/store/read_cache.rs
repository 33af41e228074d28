//! Keeps the states and histories that a reader has parsed last. One page or derivation asks for each several times.

use super::{Sql, Store, StoredRecord};
use crate::error::Result;
use crate::inputs::{self, Input};
use ledger::{Hash, Record, Subject};
use lru::LruCache;
use systems::{Entry, KindId};

/// The stored size of the states that one reader keeps, and again of its histories. Parsed, they take a few times more.
const MAX_BYTES: usize = 512 * 1024;
/// What is counted for any value, such as the absence of a subject.
const MIN_VALUE_BYTES: usize = 256;
/// Among how many of the histories that were used last a record is looked for.
const SEARCHED_HISTORIES: usize = 4;

/// The values that were used last, each with its size.
#[derive(Debug)]
struct Recent<T> {
    values: LruCache<Subject, (T, usize)>,
    bytes: usize,
}

impl<T> Default for Recent<T> {
    fn default() -> Self {
        Self {
            values: LruCache::unbounded(),
            bytes: 0,
        }
    }
}

impl<T> Recent<T> {
    fn get(&mut self, subject: &Subject) -> Option<&T> {
        let (value, _) = self.values.get(subject)?;
        inputs::note(|| Input::subject(subject));
        Some(value)
    }

    fn add(&mut self, subject: &Subject, value: T, stored_bytes: usize) {
        let bytes = stored_bytes.max(MIN_VALUE_BYTES);
        let replaced = self.values.put(subject.clone(), (value, bytes));
        self.bytes += bytes;
        self.bytes -= replaced.map_or(0, |(_, bytes)| bytes);
        // The newest stays however large it is, since it costs most to read again.
        while self.bytes > MAX_BYTES && self.values.len() > 1 {
            self.bytes -= self.values.pop_lru().map_or(0, |(_, (_, bytes))| bytes);
        }
    }
}

/// What a connection has read since any other wrote to the file. It holds no private fields, so nothing to erase.
#[derive(Debug, Default)]
pub(super) struct ReadCache {
    data_version: u64,
    entries: Recent<Option<Entry>>,
    histories: Recent<Vec<StoredRecord>>,
    is_pinned: bool,
    /// Whether the version was compared since the connection was pinned, after which it sees no other.
    is_compared: bool,
}

impl ReadCache {
    /// Notes that a read transaction begins or ends.
    pub(super) const fn set_pinned(&mut self, is_pinned: bool) {
        self.is_pinned = is_pinned;
        self.is_compared = false;
    }
}

impl Store {
    /// Before reading, so that a write in between empties the cache again. SQLite does not count a connection's own
    /// writes, so only readers use the cache.
    fn empty_outdated_cache(&self) -> Result<()> {
        let mut cache = self.read_cache.borrow_mut();
        // Some failures end the transaction.
        if cache.is_compared && self.in_transaction() {
            return Ok(());
        }
        let data_version = self.connection.query_u64("PRAGMA data_version", [])?;
        if self.is_writer || cache.data_version != data_version {
            cache.data_version = data_version;
            cache.entries = Recent::default();
            cache.histories = Recent::default();
        }
        cache.is_compared = cache.is_pinned && !self.is_writer;
        Ok(())
    }

    /// The entry of a subject, which may be archived.
    pub(crate) fn cached_entry(&self, subject: &Subject) -> Result<Option<Entry>> {
        self.empty_outdated_cache()?;
        if let Some(entry) = self.read_cache.borrow_mut().entries.get(subject) {
            return Ok(entry.clone());
        }
        let found = self.with_archive(|| self.subject_with_state_len(subject))?;
        let (entry, bytes) = found.map(|(row, bytes)| (row.entry, bytes)).unzip();
        let bytes = bytes.flatten().unwrap_or(0);
        self.read_cache.borrow_mut().entries.add(subject, entry.clone(), bytes);
        Ok(entry)
    }

    /// Up to `limit` records of a subject, which may be archived, from position `from`. Only a whole history is kept.
    pub(crate) fn cached_history(&self, subject: &Subject, from: u64, limit: u32) -> Result<Vec<StoredRecord>> {
        self.empty_outdated_cache()?;
        if let Some(all) = self.read_cache.borrow_mut().histories.get(subject) {
            let start = usize::try_from(from).unwrap_or(usize::MAX);
            return Ok(all.iter().skip(start).take(limit as usize).cloned().collect());
        }
        let read = || self.stored_records(&self.history_numbers(subject, from, limit)?);
        let records = self.with_archive(|| self.pinned(read))?;
        if from == 0 && records.len() < limit as usize {
            let bytes = records.iter().map(|stored| stored.record.bytes().len()).sum();
            let mut cache = self.read_cache.borrow_mut();
            cache.histories.add(subject, records.clone(), bytes);
        }
        Ok(records)
    }

    /// A confirmed record of a history that was just used. Its private fields are read next, and checked against it.
    pub(crate) fn cached_record(&self, id: &Hash) -> Result<Option<Record>> {
        self.empty_outdated_cache()?;
        let cache = self.read_cache.borrow();
        let histories = cache.histories.values.iter().take(SEARCHED_HISTORIES);
        let mut records = histories
            .flat_map(|(_, (history, _))| history)
            .map(|stored| &stored.record);
        Ok(records.find(|record| record.id() == *id).cloned())
    }

    /// A subject's records of these kinds from position `from`. Unless its history is kept, the others are not parsed.
    pub(crate) fn history_of_kinds(&self, subject: &Subject, kinds: &[KindId], from: u64) -> Result<Vec<StoredRecord>> {
        let is_wanted = |stored: &StoredRecord| kinds.iter().any(|kind| kind.text() == stored.record.kind().as_str());
        self.empty_outdated_cache()?;
        if let Some(all) = self.read_cache.borrow_mut().histories.get(subject) {
            let later = all.iter().skip(usize::try_from(from).unwrap_or(usize::MAX));
            return Ok(later.filter(|stored| is_wanted(stored)).cloned().collect());
        }
        let numbers = self.history_numbers(subject, from, u32::MAX)?;
        let mut found = self.stored_records(&self.numbers_naming_kinds(&numbers, kinds)?)?;
        found.retain(is_wanted);
        Ok(found)
    }

    fn history_numbers(&self, subject: &Subject, from: u64, limit: u32) -> Result<Vec<u64>> {
        // Without the state, so that the records can be read if that is damaged.
        let archived = self.archived_number(subject)?;
        match archived.or(self.subject_number(&subject.index_key())?) {
            Some(number) => self.record_numbers(number, from, limit),
            None => Ok(Vec::new()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lot(number: usize) -> Subject {
        let owner = ledger::Party::of(ledger::SecretKey::from_seed(&[7; 32]).public());
        Subject::owned("lot", &owner, &number.to_string()).unwrap()
    }

    #[test]
    fn the_least_recently_used_values_make_room() {
        let mut recent = Recent::default();
        for number in 0..4 {
            recent.add(&lot(number), number, MAX_BYTES / 4);
        }
        assert_eq!(recent.get(&lot(0)), Some(&0));
        recent.add(&lot(4), 4, MAX_BYTES / 2);
        let kept = Vec::from_iter((0..5).filter(|number| recent.get(&lot(*number)).is_some()));
        assert_eq!(kept, [0, 3, 4]);
    }

    #[test]
    fn a_calculation_depends_on_what_it_takes_from_the_cache() {
        let mut recent = Recent::default();
        recent.add(&lot(1), (), 0);
        let inputs = inputs::record_inputs(|| assert!(recent.get(&lot(1)).is_some()));
        assert_eq!(inputs, [Input::subject(&lot(1))].into());
    }
}
