//! Finds the records that may concern a light node. The first request that reaches a record indexes it for all.

use super::index::ReaderIndex;
use super::segment::{SEGMENT_RECORDS, Segment};
use super::terms::RecordFilter;
use crate::error::{Result, warn_on_error};
use crate::store::Store;
use std::ops::Range;

impl ReaderIndex {
    /// Those of the record `numbers` that may match, ascending. Records below `certified` are in certified blocks.
    pub fn candidates(
        &self,
        store: &Store,
        filter: &RecordFilter,
        numbers: &Range<u64>,
        certified: u64,
    ) -> Result<Vec<u64>> {
        let mut found = Vec::new();
        let mut next = numbers.start;
        while next < numbers.end {
            let first = next - next % SEGMENT_RECORDS;
            next = first + SEGMENT_RECORDS;
            let segment = if next <= certified {
                self.full_segment(store, first)?
            } else {
                self.build_segment(store, first, certified)?
            };
            found.extend(segment.candidates(filter));
        }
        found.retain(|number| numbers.contains(number));
        Ok(found)
    }

    /// The file only saves work here, so its failure does not fail the request.
    fn full_segment(&self, store: &Store, first: u64) -> Result<Segment> {
        let end = first + SEGMENT_RECORDS;
        let (block, _) = store.position_of(end - 1)?;
        match self.with_file(store, |file| Segment::load(&file.connection, first, &block.id)) {
            Ok(Some(stored)) => return Ok(stored),
            other => warn_on_error("read the terms of records", other),
        }
        let segment = self.build_segment(store, first, end)?;
        let saved = self.with_file(store, |file| segment.save(&file.connection, &block.id));
        warn_on_error("save the terms of records", saved);
        Ok(segment)
    }

    /// Holds no lock while it parses, so that a light node far behind delays no other.
    fn build_segment(&self, store: &Store, first: u64, end: u64) -> Result<Segment> {
        let mut segment = self.newest_segment.lock().clone();
        if segment.first != first {
            segment = Segment::empty(first);
        }
        segment.extend_to(store, end)?;
        let mut newest = self.newest_segment.lock();
        if newest.end < segment.end {
            newest.clone_from(&segment);
        }
        Ok(segment)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::to_sql_int;
    use ledger::light::page::PageRequest;
    use ledger::{Hash, Party, Record, RecordDraft, SecretKey, Subject, Time};

    fn record_by(seed: u8) -> Record {
        let key = SecretKey::from_seed(&[seed; 32]);
        let party = Party::of(key.public());
        let draft = RecordDraft {
            network: Hash::of(b"network"),
            kind: "test.sample.1".parse().unwrap(),
            party,
            subjects: vec![Subject::party(&party)],
            reads: Vec::new(),
            seen: std::collections::BTreeMap::new(),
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
    fn a_growing_ledger_is_read_once() {
        let folder = std::env::temp_dir().join(format!("sealroad-terms-{}", std::process::id()));
        std::fs::create_dir_all(&folder).unwrap();
        let store = Store::open(&folder).unwrap();
        let index = ReaderIndex::in_folder(&folder);
        let authors = [1, 2, 3].map(record_by);
        let filter = RecordFilter::of(&PageRequest {
            parties: vec![*authors[0].party()],
            ..PageRequest::default()
        });
        let mut stream = authors.iter().cycle().cloned();
        let mut first = 0;
        for (height, count) in (1..).zip([1_u64, 254, 1, 1, 600, 5]) {
            let records: Vec<Record> = stream.by_ref().take(count as usize).collect();
            store.insert_records(first, &records).unwrap();
            let sql =
                "INSERT INTO blocks(height, id, time, first, count, header) VALUES(?1, randomblob(32), 0, ?2, ?3, x'')";
            store
                .connection
                .execute(sql, [height, first, count].map(to_sql_int))
                .unwrap();
            // The second request saw the head before this block.
            for end in [first + count, first] {
                let found = index.candidates(&store, &filter, &(0..end), end).unwrap();
                assert_eq!(found, (0..end).step_by(3).collect::<Vec<_>>());
            }
            first += count;
        }
        store.connection.execute("DELETE FROM bodies", []).unwrap();
        let found = index.candidates(&store, &filter, &(4..first), first).unwrap();
        assert_eq!(found, (6..first).step_by(3).collect::<Vec<_>>());
        drop((index, store));
        std::fs::remove_dir_all(&folder).unwrap();
    }
}
