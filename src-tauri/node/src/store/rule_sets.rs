//! Reads the rule set of a stored block, and maintains the format number that keeps older programs from opening a
//! ledger they cannot validate.

use super::{CHANGES_SCHEMA, LEDGER_FILE, LEDGER_SCHEMA_VERSION, Sql, Store, schema_version, to_sql_int};
use crate::error::{NodeError, Result};
use ledger::Hash;
use serde::Deserialize;
use systems::RuleSet;

/// The database format of a full node's ledger under a rule set. A program that lacks the set would append blocks under
/// its own, and rejecting a newer format is the one check that every released program makes.
pub(super) const fn format_for_rule_set(set: RuleSet) -> i64 {
    match set {
        RuleSet::One => LEDGER_SCHEMA_VERSION,
        RuleSet::Two => 7,
        RuleSet::Three => 8,
        RuleSet::Four => 9,
        RuleSet::Five => 10,
        RuleSet::Six => 11,
    }
}

#[derive(Deserialize)]
struct HeaderRules {
    rules: Hash,
}

impl Store {
    /// The rule set of the block at a height, or `None` if there is no such block. Pre-release headers name sets that
    /// no program has and count as set 1. A light node that meets a newer set halts, and validates its outbox under the
    /// newest set it has.
    pub(crate) fn rule_set_at(&self, height: u64) -> Result<Option<RuleSet>> {
        let sql = "SELECT header FROM blocks WHERE height = ?1";
        let header: Option<Vec<u8>> = self.connection.query_optional(sql, [to_sql_int(height)])?;
        let Some(header) = header else { return Ok(None) };
        let named: HeaderRules = serde_json::from_slice(&header)
            .map_err(|error| NodeError::damaged(LEDGER_FILE, format!("the header of block {height}: {error}")))?;
        let unknown = if self.light { RuleSet::NEWEST } else { RuleSet::One };
        Ok(Some(RuleSet::from_hash(&named.rules).unwrap_or(unknown)))
    }

    /// Raises the format with the first block of a set, within that block's transaction.
    pub(crate) fn require_rule_set(&self, set: RuleSet) -> Result<()> {
        if set >= RuleSet::Six && !self.has_changes_table()? {
            self.connection.execute_batch(CHANGES_SCHEMA)?;
        }
        Ok(self
            .connection
            .pragma_update(None, "user_version", format_for_rule_set(set))?)
    }

    /// Whether the ledger has format 11 or a later one, which append changes and may compress states.
    pub(crate) fn has_changes_table(&self) -> Result<bool> {
        if !self.light && !self.has_seen_changes_table.get() {
            let format: i64 = self.connection.query_value("PRAGMA user_version", [])?;
            self.has_seen_changes_table
                .set(format >= format_for_rule_set(RuleSet::Six));
        }
        Ok(self.has_seen_changes_table.get())
    }

    /// Whether every program that opens this format reads compressed chunks.
    pub(super) fn allows_compression(&self) -> Result<bool> {
        Ok(!self.light && schema_version(&self.connection)? >= format_for_rule_set(RuleSet::Three))
    }

    /// Whether the format is the one that the newest block demands.
    pub(crate) fn format_fits_rules(&self) -> Result<bool> {
        let newest = self.newest_block(false)?.filter(|_| !self.light);
        let set = self.rule_set_at(newest.map_or(0, |block| block.height))?;
        Ok(schema_version(&self.connection)? == format_for_rule_set(set.unwrap_or(RuleSet::One)))
    }
}
