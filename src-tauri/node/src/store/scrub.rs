//! Removes deleted data from the bytes of a database.

use crate::error::{NodeError, Result};
use rusqlite::Connection;

/// Rewrites the file without its free space, and empties the write-ahead log, which holds earlier versions of pages.
///
/// # Errors
/// [`NodeError::Busy`] if a reader outlasts the connection's busy timeout, so that the log is not empty.
pub fn scrub(connection: &Connection) -> Result<()> {
    connection.execute_batch("VACUUM")?;
    let is_blocked: bool = connection.query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |row| row.get(0))?;
    if is_blocked { Err(NodeError::Busy) } else { Ok(()) }
}
