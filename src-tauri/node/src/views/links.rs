//! Indexes the partners that are linked to a member.

use super::VIEWS_FILE;
use crate::error::{NodeError, Result};
use crate::store::Sql;
use ledger::{Party, Subject};
use rusqlite::{Connection, params};

pub fn save(views: &Connection, id: i64, member: Option<Party>) -> Result<()> {
    match member {
        Some(member) => views.execute_cached("REPLACE INTO linked VALUES(?1, ?2)", params![id, member.to_string()])?,
        None => views.execute_cached("DELETE FROM linked WHERE id = ?1", [id])?,
    };
    Ok(())
}

pub fn partners(views: &Connection, member: Option<&Party>) -> Result<Vec<Subject>> {
    let sql = "SELECT subject FROM linked CROSS JOIN rows USING(id)
               WHERE (?1 IS NULL OR member = ?1) AND id NOT IN hidden ORDER BY at, id";
    views.query_all(sql, [member.map(Party::to_string)], |row| {
        let subject = row.get::<_, String>(0)?.parse::<Subject>();
        subject.map_err(|_| NodeError::damaged(VIEWS_FILE, "a subject is malformed"))
    })
}
