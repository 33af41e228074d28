//! Persists a block's records before the vote for it is sent, so that committing need not write them again.

use super::Chain;
use crate::error::Result;
use ledger::{Hash, Header, Record};

impl Chain {
    /// Writes the records of a block being voted for ahead of its commit. Returns false if another block's records are
    /// staged or a transaction is open.
    pub fn stage_records(&self, block: &Hash, records: &[Record]) -> Result<bool> {
        if self.store.in_transaction() {
            return Ok(false);
        }
        if let Some(staged) = self.store.staged_block()? {
            return Ok(staged == *block);
        }
        self.store.begin()?;
        if let Err(error) = self.store.insert_staged(block, self.next_record, records) {
            self.store.roll_back()?;
            return Err(error);
        }
        self.store.commit()?;
        Ok(true)
    }

    /// The staged records of this block, if any.
    pub fn staged_records(&self, header: &Header) -> Result<Option<Vec<Record>>> {
        if self.store.staged_block()? != Some(header.id()) {
            return Ok(None);
        }
        let records = self.store.records_from(self.next_record, header.records_count)?;
        Ok(Some(records))
    }
}
