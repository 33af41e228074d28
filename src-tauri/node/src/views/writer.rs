//! The connection through which all but the indexer write to the views.

use super::{VIEWS_FILE, Views};
use crate::error::{NodeError, Result};
use crate::store::{BULK_CACHE_KIB, Sql, open_writer, wal};
use ledger::Hash;
use parking_lot::MutexGuard;
use rusqlite::{Connection, TransactionBehavior};
use std::time::Duration;

/// How long to wait for other connections to finish.
pub(super) const BUSY_TIMEOUT: Duration = Duration::from_secs(30);

/// Stands for the rows of the outbox, which have no lasting ids.
pub const UNCONFIRMED_ROWS: i64 = 0;

/// Tells the read model that a row has changed. It finds new rows by their ids.
pub(super) fn note_rewritten(views: &Connection, id: i64) -> Result<()> {
    let sql = "INSERT OR IGNORE INTO rewritten SELECT ?1 FROM model_progress WHERE ?1 <= last_row";
    views.execute_cached(sql, [id])?;
    Ok(())
}

/// Whoever holds it may write.
#[derive(Default)]
pub(super) struct Writer {
    pub connection: Option<Connection>,
    /// The outbox whose rows are in the connection's open transaction.
    pub applied_outbox: Option<Hash>,
}

impl Writer {
    pub fn undo_outbox(&mut self) {
        let is_applied = self.applied_outbox.take().is_some();
        // Closing the connection rolls back too.
        self.connection
            .take_if(|views| is_applied && views.execute_batch("ROLLBACK").is_err());
    }
}

impl Views {
    /// Excludes other writers.
    pub(super) fn lock_for_writing(&self) -> MutexGuard<'_, Writer> {
        let mut writer = self.writer.lock();
        writer.undo_outbox();
        writer
    }

    /// Lends the connection. It is closed after an error, and once the node has stopped.
    pub(super) fn with_connection<T>(
        &self,
        writer: &mut Writer,
        run: impl FnOnce(&mut Connection) -> Result<T>,
    ) -> Result<T> {
        let open = || -> Result<Connection> {
            let views = open_writer(&self.folder.join(VIEWS_FILE))?;
            views.busy_timeout(BUSY_TIMEOUT)?;
            views.set_prepared_statement_cache_capacity(128);
            views.pragma_update(None, "cache_size", -BULK_CACHE_KIB)?;
            views.pragma_update(None, "temp_store", "MEMORY")?;
            Ok(views)
        };
        let applied_outbox = writer.applied_outbox.take();
        let mut views = writer.connection.take().map_or_else(open, Ok)?;
        let result = run(&mut views);
        match &result {
            Ok(_) if !self.progress().stopped => {
                (writer.connection, writer.applied_outbox) = (Some(views), applied_outbox)
            }
            Err(NodeError::Damaged { .. } | NodeError::Database(_)) => self.mark_damaged(),
            _ => {}
        }
        result
    }

    /// Writes in one transaction.
    pub fn write<T>(&self, change: impl FnOnce(&Connection) -> Result<T>) -> Result<T> {
        self.with_connection(&mut self.lock_for_writing(), |views| {
            let transaction = views.transaction_with_behavior(TransactionBehavior::Immediate)?;
            let result = change(&transaction)?;
            transaction.commit()?;
            Ok(result)
        })
    }

    /// Truncates the write-ahead log if it is large.
    pub fn shrink_log(&self) -> Result<()> {
        // Taking the lock discards the rows of the outbox.
        if !wal::is_large(&self.folder.join(VIEWS_FILE)) {
            return Ok(());
        }
        self.with_connection(&mut self.lock_for_writing(), |views| wal::shrink(views))
    }
}
