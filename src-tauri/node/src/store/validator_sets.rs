//! Persists the validator sets decided after genesis.

use super::{LEDGER_FILE, Sql, Store, from_sql_int, to_sql_int};
use crate::error::{NodeError, Result};
use ledger::{SetChange, ValidatorSet};
use rusqlite::params;

fn parse(bytes: &[u8]) -> Result<ValidatorSet> {
    serde_json::from_slice(bytes).map_err(|error| NodeError::damaged(LEDGER_FILE, format!("a validator set: {error}")))
}

impl Store {
    /// The validator set that certifies a height, or `None` if it is the genesis set.
    pub(crate) fn validators_at(&self, height: u64) -> Result<Option<ValidatorSet>> {
        let bytes: Option<Vec<u8>> = self.connection.query_optional(
            "SELECT validators FROM sets WHERE height <= ?1 ORDER BY height DESC LIMIT 1",
            [to_sql_int(height)],
        )?;
        bytes.map(|bytes| parse(&bytes)).transpose()
    }

    /// Counts the validator sets decided after genesis.
    pub(crate) fn count_validator_sets(&self) -> Result<u64> {
        self.connection.query_u64("SELECT count(*) FROM sets", [])
    }

    /// The first heights of the newest `limit` validator sets decided after genesis.
    pub(crate) fn newest_set_heights(&self, limit: u32) -> Result<Vec<u64>> {
        let sql = "SELECT height FROM sets ORDER BY height DESC LIMIT ?1";
        self.connection
            .query_all(sql, params![limit], |row| Ok(from_sql_int(row.get(0)?)))
    }

    /// Stores the validator set that takes effect at `height`.
    pub(crate) fn save_validators(&self, height: u64, set: &ValidatorSet) -> Result<()> {
        self.connection.execute_cached(
            "INSERT INTO sets VALUES(?1, ?2)",
            params![to_sql_int(height), set.to_bytes()],
        )?;
        Ok(())
    }

    /// Up to `limit` validator set changes in blocks above `from` and below `to`, oldest first.
    pub(crate) fn set_changes(&self, from: u64, to: u64, limit: u32) -> Result<Vec<SetChange>> {
        self.connection.query_all(
            "SELECT height, validators FROM sets WHERE height > ?1 AND height <= ?2 ORDER BY height LIMIT ?3",
            params![to_sql_int(from + 1), to_sql_int(to), limit],
            |row| {
                let height: i64 = row.get(0)?;
                let bytes: Vec<u8> = row.get(1)?;
                let height = from_sql_int(height) - 1;
                let missing = || {
                    NodeError::damaged(
                        LEDGER_FILE,
                        format!("block {height}, which changes the validators, is missing"),
                    )
                };
                let block = self.block(height)?.ok_or_else(missing)?;
                Ok(SetChange {
                    commit: block.certificate.ok_or_else(missing)?,
                    header: block.header,
                    validators: parse(&bytes)?,
                })
            },
        )
    }
}
