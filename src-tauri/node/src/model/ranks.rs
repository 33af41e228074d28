//! Reads relations by rank, at a cost that does not depend on how many subjects share a target.

use super::ReadModel;
use crate::error::Result;
use crate::store::Sql;

impl ReadModel<'_> {
    /// The targets of a role, sorted, each with its lowest rank.
    pub fn lowest_ranks(self, role: &str) -> Result<Vec<(String, i64)>> {
        let sql = "SELECT target, (SELECT min(rank) FROM relations WHERE relations.key = targets.key) FROM targets
                   WHERE role = ?1 ORDER BY target";
        self.0
            .read(|views| views.query_all(sql, [role], |row| Ok(row.try_into()?)))
    }
}
