//! Measures what the tables of a database take on disk.

use crate::error::Result;
use crate::store::Sql;
use rusqlite::OpenFlags;
use std::path::Path;

/// The bytes of the pages of each table and index that has more than one page.
///
/// # Errors
/// If the file cannot be read.
pub fn table_bytes(file: &Path) -> Result<Vec<(String, i64)>> {
    let database = crate::cipher::open_with_flags(file, OpenFlags::SQLITE_OPEN_READ_ONLY)?;
    let sql = "SELECT name, sum(pgsize) FROM dbstat GROUP BY name HAVING count(*) > 1";
    database.query_all(sql, [], |row| Ok(row.try_into()?))
}
