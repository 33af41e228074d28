//! Persists the outbox: records signed on this node that are not confirmed yet.

use super::{LEDGER_FILE, Sql, Store};
use crate::error::{NodeError, Result};
use crate::inputs::{self, Input};
use ledger::{Hash, Record};
use parking_lot::Mutex;
use rusqlite::params;
use std::sync::Arc;

/// The outbox as it was last read, by place. A record is reused only for the same bytes, so this is never stale.
pub(super) type ParsedOutbox = Arc<Mutex<Vec<(i64, Record)>>>;

impl Store {
    pub(crate) fn save_pending(&self, record: &Record) -> Result<()> {
        self.connection.execute_cached(
            "INSERT OR IGNORE INTO pending(id, record) VALUES(?1, ?2)",
            params![record.id().as_bytes(), record.bytes()],
        )?;
        Ok(())
    }

    /// The outbox records in signing order.
    pub(crate) fn pending_records(&self) -> Result<Vec<Record>> {
        let mut parsed = self.parsed_outbox.lock();
        let sql = "SELECT place, record FROM pending ORDER BY place";
        let rows = self.connection.query_all(sql, [], |row| {
            let place: i64 = row.get(0)?;
            let bytes: Vec<u8> = row.get(1)?;
            let known = parsed
                .binary_search_by_key(&place, |(place, _)| *place)
                .ok()
                .map(|at| &parsed[at].1);
            let record = match known {
                Some(known) if known.bytes() == bytes.as_slice() => known.clone(),
                _ => Record::parse(&bytes)
                    .map_err(|error| NodeError::damaged(LEDGER_FILE, format!("outbox: {error}")))?,
            };
            Ok((place, record))
        })?;
        *parsed = rows;
        Ok(parsed.iter().map(|(_, record)| record.clone()).collect())
    }

    /// The number of outbox records.
    pub(crate) fn pending_count(&self) -> Result<u64> {
        self.connection.query_u64("SELECT count(*) FROM pending", [])
    }

    /// Looks a record up in the given outbox records, then among the confirmed ones.
    pub(crate) fn find_record(&self, waiting: &[Record], id: &Hash) -> Result<Option<Record>> {
        if let Some(record) = waiting.iter().find(|record| record.id() == *id) {
            return Ok(Some(record.clone()));
        }
        let number = self.record_number(id)?;
        number.map(|number| Ok(self.stored_record(number)?.record)).transpose()
    }

    /// A confirmed or pending record, also while it is being confirmed.
    pub(crate) fn known_record(&self, id: &Hash) -> Result<Option<Record>> {
        if let Some(archive) = self.shown_archive()
            && let Some(number) = archive.record_number(id)?
        {
            return Ok(Some(self.stored_record(number)?.record));
        }
        self.pinned(|| {
            self.ids.refresh(&self.connection)?;
            for number in self.ids.candidate_numbers(&self.connection, id)? {
                if let Some(record) = self.records_from(number, 1)?.pop().filter(|record| record.id() == *id) {
                    return Ok(Some(record));
                }
            }
            let pending = self.unconfirmed_record("SELECT record FROM pending WHERE id = ?1", id)?;
            let subject = pending.as_ref().and_then(|record| record.subjects().first());
            inputs::note(|| subject.map_or(Input::ANY_SUBJECT, Input::subject));
            Ok(pending)
        })
    }

    pub(crate) fn rejected_by_id(&self, id: &Hash) -> Result<Option<Record>> {
        self.unconfirmed_record("SELECT record FROM aside WHERE id = ?1", id)
    }

    fn unconfirmed_record(&self, sql: &str, id: &Hash) -> Result<Option<Record>> {
        let bytes: Option<Vec<u8>> = self.connection.query_optional(sql, [id.as_bytes()])?;
        let parsed = bytes.map(|bytes| Record::parse(&bytes)).transpose();
        parsed.map_err(|error| NodeError::damaged(LEDGER_FILE, format!("outbox: {error}")))
    }

    /// Whether a record waits in the outbox.
    pub(crate) fn is_pending(&self, id: &Hash) -> Result<bool> {
        Ok(self
            .connection
            .query_value("SELECT EXISTS(SELECT 1 FROM pending WHERE id = ?1)", [id.as_bytes()])?)
    }

    /// Whether a record is confirmed or waits in the outbox.
    pub(crate) fn has_record(&self, id: &Hash) -> Result<bool> {
        Ok(self.record_number(id)?.is_some() || self.is_pending(id)?)
    }

    /// The outbox ids, each with its record if that can be parsed.
    pub(crate) fn pending_ids(&self) -> Result<Vec<(Hash, Option<Record>)>> {
        self.connection
            .query_all("SELECT id, record FROM pending ORDER BY place", [], |row| {
                let id = super::hash_column(row, 0)?;
                let bytes: Vec<u8> = row.get(1)?;
                Ok((id, Record::parse(&bytes).ok()))
            })
    }

    /// Removes records from the outbox; unknown ids are ignored.
    pub(crate) fn remove_pending(&self, ids: impl Iterator<Item = Hash>) -> Result<()> {
        let any = "SELECT EXISTS(SELECT 1 FROM pending)";
        self.delete_by_ids(any, "DELETE FROM pending WHERE id = ?1", ids)
    }

    /// Removes committed records from the outbox and from the rejected list: a record rejected locally may still be
    /// committed by others, and then needs no attention.
    pub(crate) fn clear_committed(&self, ids: impl Iterator<Item = Hash> + Clone) -> Result<()> {
        self.remove_pending(ids.clone())?;
        let any = "SELECT EXISTS(SELECT 1 FROM aside)";
        self.delete_by_ids(any, "DELETE FROM aside WHERE id = ?1", ids)
    }

    fn delete_by_ids(&self, any: &str, delete: &str, ids: impl Iterator<Item = Hash>) -> Result<()> {
        let any: bool = self.connection.query_value(any, [])?;
        if any {
            let mut delete = self.connection.prepare_cached(delete)?;
            for id in ids {
                delete.execute([id.as_bytes()])?;
            }
        }
        Ok(())
    }
}
