//! Finds subjects by what they refer to: orders by buyer, filings by MRN, tasks by their place on Home.

use super::{ReadModel, SUBJECT, parse_subject};
use crate::error::Result;
use crate::store::compression::{Decompressed, compress_text};
use crate::store::{Sql, to_sql_int};
use ledger::Subject;
use rusqlite::{Connection, params};
use std::collections::BTreeMap;

/// Lists a subject under a role and target.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Relation {
    /// What the target is to the subject.
    pub role: &'static str,
    /// A subject, number or code.
    pub target: String,
    /// The subjects of a target are listed from the lowest rank.
    pub rank: i64,
    /// What a reader needs without loading the subject.
    pub data: Option<String>,
}

/// A subject that has a [`Relation`].
#[derive(Clone, Debug)]
pub struct Related {
    /// Its name.
    pub subject: Subject,
    /// See [`Relation::rank`].
    pub rank: i64,
    /// See [`Relation::data`].
    pub data: Option<String>,
}

/// Some of the subjects of a target.
#[derive(Clone, Debug)]
pub struct RelatedPage {
    /// In the order of their ranks.
    pub rows: Vec<Related>,
    /// How many there are in all.
    pub total: u32,
}

/// Adds the relations of several subjects, by their ids. They go in the order of their targets, so that each target
/// and each page of its index is written once.
pub(super) fn insert(views: &Connection, subjects: &[(i64, &[Relation])]) -> Result<()> {
    let mut by_target = BTreeMap::<_, Vec<_>>::new();
    for (id, relations) in subjects {
        for (position, relation) in (0_u32..).zip(*relations) {
            let related = by_target.entry((relation.role, &relation.target)).or_default();
            related.push((relation.rank, *id, position, relation.data.as_deref()));
        }
    }
    let mut insert = views.prepare_cached("INSERT OR FAIL INTO relations VALUES(?1, ?2, ?3, ?4, ?5)")?;
    for ((role, target), related) in by_target {
        let key = add_to_target(views, role, target, to_sql_int(related.len() as u64))?;
        for (rank, id, position, data) in related {
            insert.execute(params![key, rank, id, position, data.map(compress_text)])?;
        }
    }
    Ok(())
}

/// Counts further relations of a target, which is added if it is new. Returns its key.
fn add_to_target(views: &Connection, role: &str, target: &str, count: i64) -> Result<i64> {
    let sql = "INSERT OR IGNORE INTO targets VALUES(NULL, ?1, ?2, ?3)";
    if views.execute_cached(sql, params![role, target, count])? > 0 {
        return Ok(views.last_insert_rowid());
    }
    let key = views.query_value(
        "SELECT key FROM targets WHERE role = ?1 AND target = ?2",
        [role, target],
    )?;
    views.execute_cached("UPDATE targets SET total = total + ?2 WHERE key = ?1", [key, count])?;
    Ok(key)
}

pub(super) fn remove(views: &Connection, id: i64) -> Result<()> {
    for key in views.query_column::<i64>("DELETE FROM relations WHERE id = ?1 RETURNING key", [id])? {
        views.execute_cached("UPDATE targets SET total = total - 1 WHERE key = ?1", [key])?;
        views.execute_cached("DELETE FROM targets WHERE key = ?1 AND total = 0", [key])?;
    }
    Ok(())
}

impl ReadModel<'_> {
    /// A page of the subjects of a target.
    pub fn related(self, role: &str, target: &str, offset: u32, limit: u32) -> Result<RelatedPage> {
        let sql = format!(
            "SELECT {SUBJECT}, rank, data FROM relations AS model
             WHERE key = (SELECT key FROM targets WHERE role = ?1 AND target = ?2)
             ORDER BY rank, id, position LIMIT ?3 OFFSET ?4"
        );
        self.0.read(|views| {
            let _snapshot = views.unchecked_transaction()?;
            let rows = views.query_all(&sql, params![role, target, limit, offset], |row| {
                Ok(Related {
                    subject: parse_subject(&row.get::<_, String>(0)?)?,
                    rank: row.get(1)?,
                    data: row.get::<_, Option<Decompressed>>(2)?.map(Decompressed::into_text),
                })
            })?;
            let sql = "SELECT coalesce(sum(total), 0) FROM targets WHERE role = ?1 AND target = ?2";
            let total = views.query_value(sql, [role, target])?;
            Ok(RelatedPage { rows, total })
        })
    }

    /// The targets of a role that start with `prefix`, sorted, each with the number of its relations.
    pub fn targets(self, role: &str, prefix: &str) -> Result<Vec<(String, u32)>> {
        let sql = "SELECT target, total FROM targets WHERE role = ?1 AND target BETWEEN ?2 AND ?2 || char(1114111)
                   ORDER BY target";
        self.0
            .read(|views| views.query_all(sql, [role, prefix], |row| Ok(row.try_into()?)))
    }

    /// How many relations of a target have a rank below `rank`.
    pub fn count_below(self, role: &str, target: &str, rank: i64) -> Result<u32> {
        let sql = "SELECT count(*) FROM targets CROSS JOIN relations USING(key) WHERE role = ?1 AND target = ?2 AND rank < ?3";
        self.0
            .read(|views| Ok(views.query_value(sql, params![role, target, rank])?))
    }
}
