//! Stores opaque snapshots of the app's folds over a subject's records, so that it can resume them after a restart.

use super::{VIEWS_FILE, Views};
use crate::error::Result;
use crate::store::{Sql, open_writer};
use ledger::Subject;
use rusqlite::params;

impl Views {
    /// The snapshot of a subject, if it was saved by the same `code` version.
    pub fn snapshot(&self, subject: &Subject, code: &str) -> Result<Option<Vec<u8>>> {
        self.read_unindexed(|views| {
            Ok(views.query_optional(
                "SELECT body FROM folded WHERE subject = ?1 AND code = ?2",
                params![subject.as_str(), code],
            )?)
        })
    }

    /// Saves a snapshot, replacing the previous one.
    pub fn save_snapshot(&self, subject: &Subject, code: &str, body: &[u8]) -> Result<()> {
        let _writing = self.writer.try_lock().map(|mut writer| {
            writer.undo_outbox();
            writer
        });
        open_writer(&self.folder.join(VIEWS_FILE))?.execute(
            "INSERT OR REPLACE INTO folded VALUES(?1, ?2, ?3)",
            params![subject.as_str(), code, body],
        )?;
        Ok(())
    }
}
