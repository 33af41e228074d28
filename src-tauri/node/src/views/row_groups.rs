//! Keeps a bitmap of the rows that have the same type, status and flags, so that chips are counted 64 rows at a time.
//! Rows whose chips depend on the time or the reader must be read one by one, and are in no bitmap.

use super::chips::CONDITIONAL;
use super::id_set::IdSet;
use crate::error::Result;
use crate::store::Sql;
use rusqlite::{Connection, params};

/// What the rows of a group have in common.
#[derive(Clone, Copy)]
pub struct GroupKey<'a> {
    pub row_type: &'a str,
    pub status: &'a str,
    pub flags: u32,
}

impl GroupKey<'_> {
    const fn has_bitmap(self) -> bool {
        self.flags & CONDITIONAL == 0
    }

    /// Adds a row to this group.
    pub fn add(self, views: &Connection, id: i64) -> Result<()> {
        if self.has_bitmap() {
            let sql = "INSERT INTO row_groups VALUES(?1, ?2, ?3, ?4 / 64, 1 << (?4 % 64))
                       ON CONFLICT DO UPDATE SET bits = bits | excluded.bits";
            views.execute_cached(sql, params![self.row_type, self.status, self.flags, id])?;
        }
        Ok(())
    }

    /// The rows of this group, if it has a bitmap.
    pub fn members(self, views: &Connection) -> Result<Option<IdSet>> {
        if !self.has_bitmap() {
            return Ok(None);
        }
        let sql = "SELECT word, bits FROM row_groups WHERE type = ?1 AND status = ?2 AND flags = ?3";
        let mut members = IdSet::default();
        let mut statement = views.prepare_cached(sql)?;
        let mut rows = statement.query(params![self.row_type, self.status, self.flags])?;
        while let Some(row) = rows.next()? {
            members.insert_word(row.get(0)?, row.get::<_, i64>(1)?.cast_unsigned());
        }
        Ok(Some(members))
    }
}

/// Takes a row out of its group; call it before the row changes.
pub fn remove(views: &Connection, id: i64) -> Result<()> {
    let sql = "UPDATE row_groups SET bits = bits & ~(1 << (?1 % 64))
               WHERE (type, status, flags, word) = (SELECT type, status, flags, id / 64 FROM rows WHERE id = ?1)";
    views.execute_cached(sql, [id])?;
    Ok(())
}
