//! The chain of a sole validator that was restored from a backup, and the records that it has lost.

use crate::error::Result;
use crate::store::Store;
use ledger::{Checkpoint, Record};
use systems::KindId;

/// Where a restored chain stands, and how much of ours it has.
#[derive(Clone, Debug)]
pub struct RestoredChain {
    pub(crate) checkpoint: Checkpoint,
    /// The highest of our headers that it has too.
    pub(crate) common_height: u64,
}

impl RestoredChain {
    /// The records of our later blocks, in the ledger's order.
    pub(crate) fn lost_records(&self, store: &Store) -> Result<Vec<Record>> {
        let from = store
            .read_block_row(self.common_height)?
            .map(|block| block.time.plus_millis(1));
        let (numbers, _) = store.positioned_between(from, None, None, 0, u32::MAX)?;
        let mut records = Vec::new();
        for number in numbers.into_iter().rev() {
            records.push(store.stored_record(number)?.record);
        }
        // Such a record opened the ledger to colleagues, which a main computer that answers has done again.
        records.retain(|record| record.kind().as_str() != KindId::ValidatorsProposed.text());
        Ok(records)
    }
}
