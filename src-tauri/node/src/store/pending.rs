//! Persists the outbox: records signed on this node that are not confirmed yet.

use super::{LEDGER, Store};
use crate::error::NodeError;
use ledger::{Hash, Record};
use rusqlite::params;

impl Store {
    pub(crate) fn save_pending(&self, record: &Record) -> Result<(), NodeError> {
        self.connection
            .prepare_cached("INSERT OR IGNORE INTO pending(id, record) VALUES(?1, ?2)")?
            .execute(params![record.id().as_bytes(), record.bytes()])?;
        Ok(())
    }

    /// The outbox records in signing order.
    pub(crate) fn pending(&self) -> Result<Vec<Record>, NodeError> {
        let mut statement = self
            .connection
            .prepare_cached("SELECT record FROM pending ORDER BY place")?;
        let rows = statement.query_map([], |row| row.get::<_, Vec<u8>>(0))?;
        rows.map(|row| Record::parse(&row?).map_err(|error| NodeError::damaged(LEDGER, format!("outbox: {error}"))))
            .collect()
    }

    /// The number of outbox records.
    pub(crate) fn pending_count(&self) -> Result<u64, NodeError> {
        let mut statement = self.connection.prepare_cached("SELECT count(*) FROM pending")?;
        Ok(super::unsigned(statement.query_row([], |row| row.get(0))?))
    }

    /// Looks a record up in the given outbox records, then among the confirmed ones.
    pub(crate) fn find_record(&self, waiting: &[Record], id: &Hash) -> Result<Option<Record>, NodeError> {
        if let Some(record) = waiting.iter().find(|record| record.id() == *id) {
            return Ok(Some(record.clone()));
        }
        let number = self.record_number(id)?;
        number.map(|number| Ok(self.stored_record(number)?.record)).transpose()
    }

    /// Whether a record waits in the outbox.
    pub(crate) fn is_pending(&self, id: &Hash) -> Result<bool, NodeError> {
        Ok(self
            .connection
            .prepare_cached("SELECT EXISTS(SELECT 1 FROM pending WHERE id = ?1)")?
            .query_row([id.as_bytes()], |row| row.get(0))?)
    }

    /// Whether a record is confirmed or waits in the outbox.
    pub(crate) fn has_record(&self, id: &Hash) -> Result<bool, NodeError> {
        Ok(self.record_number(id)?.is_some() || self.is_pending(id)?)
    }

    /// The outbox ids, each with its record if that can be parsed.
    pub(crate) fn pending_ids(&self) -> Result<Vec<(Hash, Option<Record>)>, NodeError> {
        let mut statement = self
            .connection
            .prepare_cached("SELECT id, record FROM pending ORDER BY place")?;
        let rows = statement.query_map([], |row| Ok((super::hash_column(row, 0)?, row.get::<_, Vec<u8>>(1)?)))?;
        rows.map(|row| {
            let (id, bytes) = row?;
            Ok((id, Record::parse(&bytes).ok()))
        })
        .collect()
    }

    /// Removes records from the outbox; unknown ids are ignored.
    pub(crate) fn remove_pending(&self, ids: impl Iterator<Item = Hash>) -> Result<(), NodeError> {
        let any = "SELECT EXISTS(SELECT 1 FROM pending)";
        self.delete_by_ids(any, "DELETE FROM pending WHERE id = ?1", ids)
    }

    /// Removes committed records from the outbox and from the rejected list: a record rejected locally may still be
    /// committed by others, and then needs no attention.
    pub(crate) fn clear_committed(&self, ids: impl Iterator<Item = Hash> + Clone) -> Result<(), NodeError> {
        self.remove_pending(ids.clone())?;
        let any = "SELECT EXISTS(SELECT 1 FROM aside)";
        self.delete_by_ids(any, "DELETE FROM aside WHERE id = ?1", ids)
    }

    fn delete_by_ids(&self, any: &str, delete: &str, ids: impl Iterator<Item = Hash>) -> Result<(), NodeError> {
        let any: bool = self.connection.prepare_cached(any)?.query_row([], |row| row.get(0))?;
        if any {
            let mut delete = self.connection.prepare_cached(delete)?;
            for id in ids {
                delete.execute([id.as_bytes()])?;
            }
        }
        Ok(())
    }
}
