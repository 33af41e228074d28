//! Picks records of certain kinds without parsing the others.

use super::archive::is_archived;
use super::{LEDGER_FILE, Store};
use crate::error::{NodeError, Result};
use memchr::memmem::Finder;
use systems::KindId;

/// Records fewer than this many apart are read in one pass, since they probably share a chunk.
const NEARBY_RECORDS: u64 = 64;

impl Store {
    /// Those of the records whose bytes name one of the kinds, which a record of another kind can do too. Most records
    /// of a lot take from it, and need no parsing.
    pub(crate) fn numbers_naming_kinds(&self, numbers: &[u64], kinds: &[KindId]) -> Result<Vec<u64>> {
        let member = Finder::new(br#""kind":""#);
        let is_wanted = |line: &[u8]| {
            let mut values = member.find_iter(line).map(|at| &line[at + member.needle().len()..]);
            values.any(|value| kinds.iter().any(|kind| value.starts_with(kind.text().as_bytes())))
        };
        let (archived, numbers) = numbers.split_at(numbers.partition_point(|number| is_archived(*number)));
        let mut found = Vec::new();
        let mut seen = 0;
        if let Some(archive) = self.shown_archive() {
            for number in archived {
                found.extend(is_wanted(&archive.record_bytes(*number)?).then_some(*number));
            }
        }
        for near in numbers.chunk_by(|one, next| one < next && next - one < NEARBY_RECORDS) {
            let first = near[0];
            let last = near[near.len() - 1];
            self.for_each_line(first, last - first + 1, |number, line| {
                if near.binary_search(&number).is_ok() {
                    seen += 1;
                    found.extend(is_wanted(line).then_some(number));
                }
            })?;
        }
        if seen == numbers.len() {
            Ok(found)
        } else {
            Err(NodeError::damaged(LEDGER_FILE, "a record is missing"))
        }
    }
}
