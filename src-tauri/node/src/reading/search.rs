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
            let segment = match next <= certified {
                true => self.full_segment(store, first)?,
                false => self.build_segment(store, first, certified)?,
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
