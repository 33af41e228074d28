//! Stores the state of direct exchange: peers' copies of pending records, conflicting records and rejected records.

use super::{LEDGER, Store, hash_column};
use crate::error::NodeError;
use ledger::{Hash, PublicKey, Record, Time};
use rusqlite::{OptionalExtension, Row, params};

/// Another firm's record that conflicts with one in the outbox.
#[derive(Clone, Debug)]
pub struct ConflictingRecord {
    /// The peer's record.
    pub record: Record,
    /// The node that sent it.
    pub node: PublicKey,
    /// The id of our conflicting record.
    pub against: Hash,
    /// Whether the user has chosen our record.
    pub dismissed: bool,
    /// When it arrived.
    pub at: Time,
}

/// A record that was signed here and can never be confirmed.
#[derive(Clone, Debug)]
pub struct RejectedRecord {
    /// The record.
    pub record: Record,
    /// The violated rule, as a JSON object: `rule`, `field`, `values`.
    pub violation: Vec<u8>,
    /// When it was rejected.
    pub at: Time,
}

fn parse_record(bytes: &[u8], what: &str) -> Result<Record, NodeError> {
    Record::parse(bytes).map_err(|error| NodeError::damaged(LEDGER, format!("{what}: {error}")))
}

fn parse_node_key(bytes: [u8; 32]) -> Result<PublicKey, NodeError> {
    PublicKey::from_bytes(bytes).map_err(|error| NodeError::damaged(LEDGER, format!("key of a node: {error}")))
}

fn time_column(row: &Row<'_>, column: usize) -> rusqlite::Result<Time> {
    Ok(Time::from_millis(row.get(column)?).unwrap_or(Time::MIN))
}

impl Store {
    /// Records that a peer has stored this record.
    pub(crate) fn save_peer_copy(&self, id: &Hash, node: &PublicKey, at: Time) -> Result<(), NodeError> {
        self.connection
            .prepare_cached("INSERT OR IGNORE INTO held VALUES(?1, ?2, ?3)")?
            .execute(params![id.as_bytes(), node.as_bytes(), at.millis()])?;
        Ok(())
    }

    /// Which peers have stored which outbox records, and since when.
    pub(crate) fn peer_copies(&self) -> Result<Vec<(Hash, PublicKey, Time)>, NodeError> {
        let mut statement = self
            .connection
            .prepare_cached("SELECT id, node, at FROM held ORDER BY id, node")?;
        let rows = statement.query_map([], |row| {
            Ok((hash_column(row, 0)?, row.get::<_, [u8; 32]>(1)?, time_column(row, 2)?))
        })?;
        rows.map(|row| {
            let (id, node, at) = row?;
            Ok((id, parse_node_key(node)?, at))
        })
        .collect()
    }

    /// Forgets which outbox records a peer has stored.
    pub(crate) fn delete_peer_copies(&self, node: &PublicKey) -> Result<(), NodeError> {
        self.connection
            .prepare_cached("DELETE FROM held WHERE node = ?1")?
            .execute([node.as_bytes()])?;
        Ok(())
    }

    /// Deletes the peer copies and conflicts of records that are no longer pending.
    pub(crate) fn prune_exchange_state(&self) -> Result<(), NodeError> {
        for statement in [
            "DELETE FROM held WHERE id NOT IN (SELECT id FROM pending)",
            "DELETE FROM rivals WHERE against NOT IN (SELECT id FROM pending)",
        ] {
            self.connection.prepare_cached(statement)?.execute([])?;
        }
        Ok(())
    }

    pub(crate) fn save_conflict(
        &self,
        record: &Record,
        node: &PublicKey,
        against: &Hash,
        at: Time,
    ) -> Result<(), NodeError> {
        self.connection
            .prepare_cached("INSERT OR IGNORE INTO rivals VALUES(?1, ?2, ?3, ?4, 0, ?5)")?
            .execute(params![
                record.id().as_bytes(),
                record.bytes(),
                node.as_bytes(),
                against.as_bytes(),
                at.millis()
            ])?;
        Ok(())
    }

    /// The records that conflict with the outbox, oldest first.
    pub(crate) fn conflicting_records(&self) -> Result<Vec<ConflictingRecord>, NodeError> {
        let mut statement = self
            .connection
            .prepare_cached("SELECT record, node, against, kept, at FROM rivals ORDER BY at, id")?;
        let rows = statement.query_map([], |row| {
            Ok((
                row.get::<_, Vec<u8>>(0)?,
                row.get::<_, [u8; 32]>(1)?,
                hash_column(row, 2)?,
                row.get::<_, bool>(3)?,
                time_column(row, 4)?,
            ))
        })?;
        rows.map(|row| {
            let (record, node, against, dismissed, at) = row?;
            Ok(ConflictingRecord {
                record: parse_record(&record, "a record that was handed over")?,
                node: parse_node_key(node)?,
                against,
                dismissed,
                at,
            })
        })
        .collect()
    }

    /// Records that the user has chosen our record over this one.
    pub(crate) fn dismiss_conflict(&self, conflict_id: &Hash) -> Result<(), NodeError> {
        self.connection
            .prepare_cached("UPDATE rivals SET kept = 1 WHERE id = ?1")?
            .execute([conflict_id.as_bytes()])?;
        Ok(())
    }

    pub(crate) fn delete_conflict(&self, conflict_id: &Hash) -> Result<(), NodeError> {
        self.connection
            .prepare_cached("DELETE FROM rivals WHERE id = ?1")?
            .execute([conflict_id.as_bytes()])?;
        Ok(())
    }

    /// Moves a record from the outbox to the rejected records, within the caller's transaction.
    pub(crate) fn save_rejected(&self, record: &Record, why: &[u8], at: Time) -> Result<(), NodeError> {
        self.connection
            .prepare_cached("INSERT OR IGNORE INTO aside VALUES(?1, ?2, ?3, ?4)")?
            .execute(params![record.id().as_bytes(), record.bytes(), why, at.millis()])?;
        self.remove_pending(std::iter::once(record.id()))
    }

    /// The rejected records, oldest first.
    pub(crate) fn rejected_records(&self) -> Result<Vec<RejectedRecord>, NodeError> {
        let mut statement = self
            .connection
            .prepare_cached("SELECT record, why, at FROM aside ORDER BY at, id")?;
        let rows = statement.query_map([], |row| {
            Ok((
                row.get::<_, Vec<u8>>(0)?,
                row.get::<_, Vec<u8>>(1)?,
                time_column(row, 2)?,
            ))
        })?;
        rows.map(|row| {
            let (record, why, at) = row?;
            Ok(RejectedRecord {
                record: parse_record(&record, "a record that was set aside")?,
                violation: why,
                at,
            })
        })
        .collect()
    }

    /// Deletes a rejected record after the user's review. Returns false if there is none.
    pub(crate) fn delete_rejected(&self, id: &Hash) -> Result<bool, NodeError> {
        let deleted = self
            .connection
            .prepare_cached("DELETE FROM aside WHERE id = ?1 RETURNING 1")?
            .query_row([id.as_bytes()], |_| Ok(()))
            .optional()?;
        Ok(deleted.is_some())
    }
}
