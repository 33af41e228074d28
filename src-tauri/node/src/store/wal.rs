//! Maintains the files of write-ahead logs, which SQLite keeps at their peak size while a database is open.

use crate::error::{NodeError, Result};
use rusqlite::Connection;
use std::fs::{File, OpenOptions};
use std::io::{BufRead as _, BufReader, Write as _};
use std::path::Path;
use std::time::Duration;

/// A log up to this size stays, since overwriting a file is quicker than growing it.
const KEPT_BYTES: u64 = 4 << 20;
/// What SQLite keeps of a log on a node that is never idle. It is above what full blocks write between checkpoints.
pub const KEPT_UNDER_LOAD_BYTES: i64 = 512 << 20;
/// How much of a log is in memory while it is rewritten.
const REWRITE_BUFFER_BYTES: usize = 1 << 20;

/// Rewrites and syncs a log, because after a failed sync the OS treats unwritten pages as written.
pub(super) fn resync(log: &Path) -> Result<()> {
    let Ok(source) = File::open(log) else { return Ok(()) };
    rewrite(source, log).map_err(NodeError::io_at("save", log))
}

/// Not with `io::copy`, which may leave the work to a file system that skips it.
fn rewrite(source: File, log: &Path) -> std::io::Result<()> {
    let mut source = BufReader::with_capacity(REWRITE_BUFFER_BYTES, source);
    let mut target = OpenOptions::new().write(true).open(log)?;
    loop {
        let bytes = source.fill_buf()?;
        let count = bytes.len();
        if count == 0 {
            return crate::fs::sync(&target);
        }
        target.write_all(bytes)?;
        source.consume(count);
    }
}

/// Whether the log of this database is worth truncating.
pub fn is_large(database: &Path) -> bool {
    let mut log = database.as_os_str().to_owned();
    log.push("-wal");
    std::fs::metadata(log).is_ok_and(|file| file.len() > KEPT_BYTES)
}

/// Checkpoints and truncates a large log, unless a reader needs it, and frees the pages that were cached for its writes.
///
/// Only the database's writer may call this, since the checkpoint holds the write lock.
pub fn shrink(writer: &Connection) -> Result<()> {
    if !writer.is_autocommit() || !writer.path().map(Path::new).is_some_and(is_large) {
        return Ok(());
    }
    let timeout_ms: u32 = writer.pragma_query_value(None, "busy_timeout", |row| row.get(0))?;
    writer.busy_timeout(Duration::ZERO)?;
    let outcome = writer.query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |_| Ok(()));
    writer.busy_timeout(Duration::from_millis(timeout_ms.into()))?;
    writer.execute_batch("PRAGMA shrink_memory")?;
    Ok(outcome?)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::{Sql, open_database, open_reader};

    #[test]
    fn a_log_of_several_buffers_is_rewritten_unchanged() {
        let name = format!("sealroad-wal-{}", hex::encode(crate::random::<8>().unwrap()));
        let folder = std::env::temp_dir().join(name);
        std::fs::create_dir_all(&folder).unwrap();
        let log = folder.join("test.db-wal");
        resync(&log).unwrap();
        assert!(!log.exists());

        let bytes = b"a frame".repeat(REWRITE_BUFFER_BYTES / 3);
        std::fs::write(&log, &bytes).unwrap();
        resync(&log).unwrap();
        assert!(std::fs::read(&log).unwrap() == bytes);
        crate::fs::remove_folder(&folder).unwrap();
    }

    #[test]
    fn a_large_log_is_truncated_once_no_reader_needs_it() {
        let name = format!("sealroad-wal-{}", hex::encode(crate::random::<8>().unwrap()));
        let folder = std::env::temp_dir().join(name);
        std::fs::create_dir_all(&folder).unwrap();
        let path = folder.join("test.db");
        let writer = open_database(&path, "test", 1, &["CREATE TABLE t(bytes BLOB)"]).unwrap();
        let reader = open_reader(&path, "test", 1).unwrap();
        let count_rows = || reader.query_u64("SELECT count(*) FROM t", []).unwrap();
        reader.execute_batch("BEGIN").unwrap();
        assert_eq!(count_rows(), 0);
        writer.execute("INSERT INTO t VALUES(zeroblob(5000000))", []).unwrap();

        shrink(&writer).unwrap();
        assert!(is_large(&path));
        assert_eq!(count_rows(), 0);

        reader.execute_batch("COMMIT").unwrap();
        shrink(&writer).unwrap();
        assert_eq!(std::fs::metadata(folder.join("test.db-wal")).unwrap().len(), 0);
        assert_eq!(count_rows(), 1);
        assert_eq!(writer.query_u64("PRAGMA busy_timeout", []).unwrap(), 5_000);
        drop((reader, writer));
        crate::fs::remove_folder(&folder).unwrap();
    }
}
