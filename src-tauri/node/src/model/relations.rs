//! Finds subjects by what they refer to: orders by buyer, filings by MRN, tasks by their place on Home.

use super::{ReadModel, SUBJECT, parse_subject};
use crate::error::Result;
use crate::store::Sql;
use ledger::Subject;
use rusqlite::{Connection, params};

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

pub(super) fn insert(views: &Connection, id: i64, relations: &[Relation]) -> Result<()> {
    for (position, relation) in (0_u32..).zip(relations) {
        let Relation {
            role,
            target,
            rank,
            data,
        } = relation;
        let sql =
            "INSERT INTO targets VALUES(NULL, ?1, ?2, 1) ON CONFLICT(role, target) DO UPDATE SET total = total + 1";
        views.execute_cached(sql, params![role, target])?;
        let sql =
            "INSERT INTO relations VALUES((SELECT key FROM targets WHERE role = ?1 AND target = ?2), ?3, ?4, ?5, ?6)";
        views.execute_cached(sql, params![role, target, rank, id, position, data])?;
    }
    Ok(())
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
                    data: row.get(2)?,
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
