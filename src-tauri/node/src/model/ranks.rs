//! Reads relations by rank, at a cost that does not depend on how many subjects share a target or a rank.

use super::ReadModel;
use crate::error::Result;
use crate::store::Sql;
use rusqlite::params;

impl ReadModel<'_> {
    /// The targets of a role, sorted, each with its lowest rank.
    pub fn lowest_ranks(self, role: &str) -> Result<Vec<(String, i64)>> {
        let sql = "SELECT target, (SELECT min(rank) FROM relations WHERE relations.key = targets.key) FROM targets
                   WHERE role = ?1 ORDER BY target";
        self.0
            .read(|views| views.query_all(sql, [role], |row| Ok(row.try_into()?)))
    }

    /// The data of one relation for each of the `limit` lowest ranks of a target.
    pub fn data_per_rank(self, role: &str, target: &str, limit: u32) -> Result<Vec<String>> {
        let sql = "WITH RECURSIVE ranks(wanted, found) AS (
                     SELECT key, (SELECT min(rank) FROM relations WHERE relations.key = targets.key) FROM targets
                     WHERE role = ?1 AND target = ?2
                     UNION ALL SELECT wanted, (SELECT min(rank) FROM relations WHERE key = wanted AND rank > found)
                     FROM ranks WHERE found IS NOT NULL LIMIT ?3)
                   SELECT (SELECT data FROM relations WHERE key = wanted AND rank = found ORDER BY id LIMIT 1)
                   FROM ranks WHERE found IS NOT NULL ORDER BY found";
        self.0
            .read(|views| views.query_column(sql, params![role, target, limit]))
    }
}
