//! Lets a reader use the records that the writer has just committed, instead of reading and hashing them again.

use super::Store;
use ledger::Record;
use std::sync::Arc;

/// The records of a committed block.
#[derive(Clone, Debug)]
pub struct ParsedBlock {
    /// The number of the first.
    pub first: u64,
    pub records: Arc<Vec<Record>>,
}

impl Store {
    /// Runs reads that take the records of these blocks from memory.
    pub(crate) fn with_parsed_blocks<T>(&self, blocks: Vec<ParsedBlock>, read: impl FnOnce() -> T) -> T {
        let before = self.parsed_blocks.replace(blocks);
        let result = read();
        self.parsed_blocks.replace(before);
        result
    }

    pub(super) fn parsed_record(&self, number: u64) -> Option<Record> {
        self.parsed_blocks.borrow().iter().find_map(|block| {
            let index = usize::try_from(number.checked_sub(block.first)?).ok()?;
            block.records.get(index).cloned()
        })
    }
}
