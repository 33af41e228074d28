//! Checks the stored history tree against the blocks, hash by hash.

use super::Checker;
use crate::error::Result;
use crate::store::{Sql, Store, to_sql_int};
use ledger::Header;
use ledger::history::{self, HashReader, StoreError, StoredHash, stored_hash_index};

struct StoredHashes<'a>(&'a Store);

impl StoredHashes<'_> {
    fn hash(&self, number: u64) -> rusqlite::Result<[u8; 32]> {
        self.0
            .connection
            .query_value("SELECT hash FROM history WHERE number = ?1", [to_sql_int(number)])
    }
}

impl HashReader for StoredHashes<'_> {
    fn read_hashes(&self, numbers: &[u64]) -> Result<Vec<StoredHash>, StoreError> {
        let read = numbers.iter().map(|number| self.hash(*number).map(StoredHash));
        read.collect::<Result<_, _>>().map_err(|_| StoreError::IndexesNotInTree)
    }
}

impl Checker {
    /// Every stored hash must match the blocks, and there must be no others.
    pub(super) fn check_history(&mut self, head: &Header) -> Result<()> {
        let mut count = 0;
        for height in 1..=head.height {
            let Some(block) = self.store.read_block_row(height)? else {
                continue;
            };
            let first = stored_hash_index(0, height - 1);
            let is_valid =
                history::stored_hashes(height - 1, &block.id, &StoredHashes(&self.store)).is_ok_and(|hashes| {
                    count += hashes.len();
                    let mut stored = (first..).map(|number| StoredHashes(&self.store).hash(number).ok());
                    hashes
                        .iter()
                        .all(|hash| stored.next().flatten().as_ref() == Some(hash.as_bytes()))
                });
            if !is_valid {
                let description = "what the history tree keeps of it is damaged";
                self.report_block(height, description);
                // All later hashes depend on this one.
                return Ok(());
            }
        }
        let stored: i64 = self.store.connection.query_value("SELECT count(*) FROM history", [])?;
        if i64::try_from(count) != Ok(stored) || self.store.history_root(head.height)? != self.blocks.root() {
            self.report_ledger("the stored history tree is damaged");
        }
        Ok(())
    }
}
