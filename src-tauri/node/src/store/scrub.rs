//! Removes deleted data from the bytes of a database.
//!
//! A plain `VACUUM` would build its copy in memory, because this build of SQLite has no temporary files. So the copy is
//! a file beside the database, under the same key, and is written back in one transaction.

use crate::error::{NodeError, Result};
use crate::{cipher, fs};
use rusqlite::backup::{Backup, StepResult};
use rusqlite::{Connection, OpenFlags};
use std::path::Path;

const COPY_EXTENSION: &str = "scrubbing";
const ALL_PAGES: i32 = -1;

/// Rewrites `file`, which `connection` has open, without its free space, and empties the write-ahead log, which holds
/// earlier versions of pages. The caller keeps other connections from writing meanwhile.
///
/// # Errors
/// [`NodeError::DiskFull`] without room for twice the file, or [`NodeError::Busy`] if a reader outlasts the
/// connection's busy timeout. No data is lost, and the call can be repeated.
pub fn scrub(connection: &mut Connection, file: &Path) -> Result<()> {
    remove_copy(file)?;
    let rewritten = rewrite(connection, &file.with_added_extension(COPY_EXTENSION));
    // Also after a failure, to give a full disk its room back.
    let removed = remove_copy(file);
    let emptied = empty_log(connection);
    rewritten.and(removed).and(emptied)
}

fn rewrite(connection: &mut Connection, copy: &Path) -> Result<()> {
    let created = fs::private().create_new(true).open(copy);
    drop(created.map_err(NodeError::io_at("write", copy))?);
    // Unless it is given another key, the cipher encrypts the copy as it does the database.
    connection.execute("VACUUM INTO CAST(?1 AS TEXT)", [copy.as_os_str().as_encoded_bytes()])?;
    let source = cipher::open_with_flags(copy, OpenFlags::SQLITE_OPEN_READ_ONLY)?;
    let step = Backup::new(&source, connection)?.step(ALL_PAGES)?;
    if step == StepResult::Done {
        Ok(())
    } else {
        Err(NodeError::Busy)
    }
}

fn empty_log(connection: &Connection) -> Result<()> {
    let is_blocked: bool = connection.query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |row| row.get(0))?;
    if is_blocked { Err(NodeError::Busy) } else { Ok(()) }
}

/// Removes the copy of a database, which a crash may have left.
pub fn remove_copy(file: &Path) -> Result<()> {
    for extension in [COPY_EXTENSION.to_owned(), format!("{COPY_EXTENSION}-journal")] {
        let path = file.with_added_extension(extension);
        fs::remove_file(&path).map_err(NodeError::io_at("remove", &path))?;
    }
    Ok(())
}
