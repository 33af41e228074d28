//! Stores the state of direct exchange: peers' copies of pending records, conflicting records and rejected records.

use super::{LEDGER_FILE, Sql, Store, hash_column};
use crate::error::{NodeError, Result};
use ledger::{Hash, PublicKey, Record, Time};
use rusqlite::{OptionalExtension, Row, params};
use serde_json::{Map, Value};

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
    pub record: Record,
    /// The violated rule, as a JSON object: `rule`, `field`, `values`; and `place`, its former place in the outbox.
    pub violation: Vec<u8>,
    /// When it was rejected.
    pub at: Time,
}

impl RejectedRecord {
    /// The reason of a record that a restore has lost, and a partner has returned.
    pub const RETURNED: &'static str = "node.returned";

    fn stored_member(&self, name: &str) -> Option<Value> {
        serde_json::from_slice::<Map<String, Value>>(&self.violation)
            .ok()?
            .remove(name)
    }

    /// Whether it was rejected by the rule with this code.
    #[must_use]
    pub fn violates(&self, rule: &str) -> bool {
        self.stored_member("rule").is_some_and(|stored| stored == rule)
    }

    /// Records that were signed together have the same claimed time. Earlier versions stored no place.
    fn signing_order(&self) -> (Time, Option<i64>) {
        (
            self.record.claimed(),
            self.stored_member("place").and_then(|place| place.as_i64()),
        )
    }
}

/// Adds a record's place in the outbox to its violation, which repairs and earlier versions carry along unread.
fn with_place(violation: &[u8], place: i64) -> Option<Vec<u8>> {
    let mut members: Map<String, Value> = serde_json::from_slice(violation).ok()?;
    members.insert("place".to_owned(), place.into());
    serde_json::to_vec(&members).ok()
}

fn parse_record(bytes: &[u8], what: &str) -> Result<Record> {
    Record::parse(bytes).map_err(|error| NodeError::damaged(LEDGER_FILE, format!("{what}: {error}")))
}

fn parse_node_key(bytes: [u8; 32]) -> Result<PublicKey> {
    PublicKey::from_bytes(bytes).map_err(|error| NodeError::damaged(LEDGER_FILE, format!("key of a node: {error}")))
}

fn time_column(row: &Row<'_>, column: usize) -> rusqlite::Result<Time> {
    Ok(Time::from_millis(row.get(column)?).unwrap_or(Time::MIN))
}

impl Store {
    /// Records that a peer has stored this record.
    pub(crate) fn save_peer_copy(&self, id: &Hash, node: &PublicKey, at: Time) -> Result<()> {
        self.connection.execute_cached(
            "INSERT OR IGNORE INTO held VALUES(?1, ?2, ?3)",
            params![id.as_bytes(), node.as_bytes(), at.millis()],
        )?;
        Ok(())
    }

    /// Which peers have stored which outbox records, and since when.
    pub(crate) fn peer_copies(&self) -> Result<Vec<(Hash, PublicKey, Time)>> {
        self.connection
            .query_all("SELECT id, node, at FROM held ORDER BY id, node", [], |row| {
                let id = hash_column(row, 0)?;
                let node: [u8; 32] = row.get(1)?;
                let at = time_column(row, 2)?;
                Ok((id, parse_node_key(node)?, at))
            })
    }

    /// Forgets which outbox records a peer has stored.
    pub(crate) fn delete_peer_copies(&self, node: &PublicKey) -> Result<()> {
        self.connection
            .execute_cached("DELETE FROM held WHERE node = ?1", [node.as_bytes()])?;
        Ok(())
    }

    /// Deletes the peer copies and conflicts of records that are no longer pending.
    pub(crate) fn prune_exchange_state(&self) -> Result<()> {
        for statement in [
            "DELETE FROM held WHERE id NOT IN (SELECT id FROM pending)",
            "DELETE FROM rivals WHERE against NOT IN (SELECT id FROM pending)",
        ] {
            self.connection.execute_cached(statement, [])?;
        }
        Ok(())
    }

    pub(crate) fn save_conflict(&self, record: &Record, node: &PublicKey, against: &Hash, at: Time) -> Result<()> {
        self.connection.execute_cached(
            "INSERT OR IGNORE INTO rivals VALUES(?1, ?2, ?3, ?4, 0, ?5)",
            params![
                record.id().as_bytes(),
                record.bytes(),
                node.as_bytes(),
                against.as_bytes(),
                at.millis()
            ],
        )?;
        Ok(())
    }

    /// The records that conflict with the outbox, oldest first.
    pub(crate) fn conflicting_records(&self) -> Result<Vec<ConflictingRecord>> {
        self.connection.query_all(
            "SELECT record, node, against, kept, at FROM rivals ORDER BY at, id",
            [],
            |row| {
                let record: Vec<u8> = row.get(0)?;
                let node: [u8; 32] = row.get(1)?;
                let against = hash_column(row, 2)?;
                let dismissed: bool = row.get(3)?;
                let at = time_column(row, 4)?;
                Ok(ConflictingRecord {
                    record: parse_record(&record, "a record that was handed over")?,
                    node: parse_node_key(node)?,
                    against,
                    dismissed,
                    at,
                })
            },
        )
    }

    /// Records that the user has chosen our record over this one.
    pub(crate) fn dismiss_conflict(&self, conflict_id: &Hash) -> Result<()> {
        self.connection
            .execute_cached("UPDATE rivals SET kept = 1 WHERE id = ?1", [conflict_id.as_bytes()])?;
        Ok(())
    }

    pub(crate) fn delete_conflict(&self, conflict_id: &Hash) -> Result<()> {
        self.connection
            .execute_cached("DELETE FROM rivals WHERE id = ?1", [conflict_id.as_bytes()])?;
        Ok(())
    }

    /// Moves a record from the outbox to the rejected records, within the caller's transaction.
    pub(crate) fn save_rejected(&self, record: &Record, why: &[u8], at: Time) -> Result<()> {
        let place: Option<i64> = self
            .connection
            .query_optional("SELECT place FROM pending WHERE id = ?1", [record.id().as_bytes()])?;
        self.save_rejected_at(record, why, place, at)
    }

    pub(crate) fn save_rejected_at(&self, record: &Record, why: &[u8], place: Option<i64>, at: Time) -> Result<()> {
        let placed = place.and_then(|place| with_place(why, place));
        let why = placed.as_deref().unwrap_or(why);
        self.connection.execute_cached(
            "INSERT OR IGNORE INTO aside VALUES(?1, ?2, ?3, ?4)",
            params![record.id().as_bytes(), record.bytes(), why, at.millis()],
        )?;
        self.remove_pending(std::iter::once(record.id()))
    }

    /// The rejected records in signing order.
    pub(crate) fn rejected_records(&self) -> Result<Vec<RejectedRecord>> {
        let mut rejected =
            self.connection
                .query_all("SELECT record, why, at FROM aside ORDER BY at, id", [], |row| {
                    let record: Vec<u8> = row.get(0)?;
                    let why: Vec<u8> = row.get(1)?;
                    let at = time_column(row, 2)?;
                    Ok(RejectedRecord {
                        record: parse_record(&record, "a record that was set aside")?,
                        violation: why,
                        at,
                    })
                })?;
        rejected.sort_by_cached_key(RejectedRecord::signing_order);
        Ok(rejected)
    }

    pub(crate) fn rejected_count(&self) -> Result<u32> {
        Ok(self.connection.query_value("SELECT count(*) FROM aside", [])?)
    }

    /// Deletes a rejected record after the user's review. Returns false if there is none.
    pub(crate) fn delete_rejected(&self, id: &Hash) -> Result<bool> {
        let deleted = self
            .connection
            .query_first("DELETE FROM aside WHERE id = ?1 RETURNING 1", [id.as_bytes()], |_| {
                Ok(())
            })
            .optional()?;
        Ok(deleted.is_some())
    }
}
