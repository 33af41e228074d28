//! What the app folded out of the records of a subject and goes on with at the next start, as it wants to have it.

use super::{FILE, Views};
use crate::error::NodeError;
use crate::store::open_writer;
use ledger::Subject;
use rusqlite::{OptionalExtension, params};

impl Views {
    /// What was kept of a subject by the same `code`.
    pub fn folded(&self, subject: &Subject, code: &str) -> Result<Option<Vec<u8>>, NodeError> {
        self.read(|views| {
            let mut statement = views.prepare_cached("SELECT body FROM folded WHERE subject = ?1 AND code = ?2")?;
            let found = statement.query_row(params![subject.as_str(), code], |row| row.get(0));
            Ok(found.optional()?)
        })
    }

    /// Keeps it instead of what was kept before.
    pub fn keep_folded(&self, subject: &Subject, code: &str, body: &[u8]) -> Result<(), NodeError> {
        open_writer(&self.folder.join(FILE))?.execute(
            "INSERT OR REPLACE INTO folded VALUES(?1, ?2, ?3)",
            params![subject.as_str(), code, body],
        )?;
        Ok(())
    }
}
