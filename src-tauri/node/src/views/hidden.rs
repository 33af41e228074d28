//! Leaves rows out of all tables, searches and the read model, on a ledger that several firms open in turn. A row is
//! still found by its subject.

use super::id_set::IdSet;
use super::writer::note_rewritten;
use super::{VIEWS_FILE, Views};
use crate::error::{NodeError, Result};
use crate::store::Sql;
use ledger::Subject;
use rusqlite::Connection;

/// The ids of the hidden rows; on a firm's own ledger there are none.
pub fn ids(views: &Connection) -> Result<IdSet> {
    IdSet::query(views, "SELECT id FROM hidden", [])
}

/// Whether the row of a subject is hidden.
pub fn contains(views: &Connection, subject: &str) -> Result<bool> {
    let sql = "SELECT EXISTS(SELECT 1 FROM rows WHERE subject = ?1 AND id IN hidden)";
    Ok(views.query_value(sql, [subject])?)
}

impl Views {
    /// Hides exactly those rows whose subjects pass a test.
    pub fn hide_rows(&self, mut is_hidden: impl FnMut(&Subject) -> Result<bool>) -> Result<()> {
        let rows: Vec<(i64, String, bool)> = self.read(|views| {
            views.query_all("SELECT id, subject, id IN hidden FROM rows", [], |row| {
                Ok(row.try_into()?)
            })
        })?;
        let mut changed = Vec::new();
        for (id, subject, was_hidden) in rows {
            let subject = subject.parse::<Subject>();
            let subject = subject.map_err(|_| NodeError::damaged(VIEWS_FILE, "a subject is malformed"))?;
            if is_hidden(&subject)? != was_hidden {
                changed.push((id, was_hidden));
            }
        }
        if changed.is_empty() {
            return Ok(());
        }
        self.write(|views| {
            for (id, was_hidden) in changed {
                let sql = if was_hidden {
                    "DELETE FROM hidden WHERE id = ?1"
                } else {
                    "INSERT OR IGNORE INTO hidden VALUES(?1)"
                };
                views.execute_cached(sql, [id])?;
                note_rewritten(views, id)?;
            }
            Ok(())
        })
    }
}
