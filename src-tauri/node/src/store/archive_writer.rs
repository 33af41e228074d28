//! Writes `archive.db`.

use super::archive::{ArchivedRecord, advance};
use super::spool::EntrySpool;
use crate::error::{NodeError, Result};
use crate::folder::rename_durably;
use crate::folder_move::ARCHIVE_FILE;
use crate::store::{Sql, StoredRecord, to_sql_int};
use ledger::{Genesis, Record, Subject};
use rusqlite::{Connection, params};
use std::collections::HashMap;
use std::path::{Path, PathBuf};
use systems::{Entry, HasSubjectType, SubjectType};

/// The archive while it is written.
pub const ARCHIVE_DRAFT_FILE: &str = "archive.part";
const PAGE_CACHE_KIB: i64 = 16_384;

/// Puts an archive into a folder whose node is closed. It counts only after [`Self::finish`].
pub struct ArchiveWriter {
    folder: PathBuf,
    file: Connection,
    records: i64,
    /// The numbers of the subjects that finished deals write.
    subjects: HashMap<Subject, i64>,
}

impl ArchiveWriter {
    /// Starts an empty archive.
    ///
    /// # Errors
    /// If it cannot be written.
    pub fn create(folder: &Path) -> Result<Self> {
        let draft = folder.join(ARCHIVE_DRAFT_FILE);
        crate::fs::remove_file(&draft).map_err(NodeError::io_at("remove", &draft))?;
        let file = crate::cipher::open_connection(&draft)?;
        crate::fs::restrict_to_owner(&draft);
        crate::store::flush_drive_cache(&file)?;
        // Smaller pages would hold one record each.
        file.pragma_update(None, "page_size", 16_384)?;
        file.pragma_update(None, "cache_size", -PAGE_CACHE_KIB)?;
        file.pragma_update(None, "journal_mode", "MEMORY")?;
        file.execute_batch("BEGIN")?;
        file.execute_batch(include_str!("archive.sql"))?;
        Ok(Self {
            folder: folder.to_path_buf(),
            file,
            records: 0,
            subjects: HashMap::new(),
        })
    }

    /// Appends the next copy.
    ///
    /// # Errors
    /// If it cannot be written.
    pub fn append(&mut self, ArchivedRecord { record, deal }: &ArchivedRecord) -> Result<()> {
        self.file.execute_cached(
            "INSERT INTO records VALUES(?1, ?2, ?3, ?4)",
            params![self.records, record.id().0, deal, record.bytes()],
        )?;
        self.records += 1;
        if *deal == 0 {
            return Ok(());
        }
        // The credit file stays the alliance's: copies earn nothing.
        let written = record.subjects().iter().filter(|subject| !systems::is_sink(subject));
        for subject in written.clone() {
            let next = to_sql_int(self.subjects.len() as u64);
            self.subjects.entry(subject.clone()).or_insert(next);
        }
        let products = record.reads().iter().filter(|read| read.is_a(SubjectType::Product));
        for subject in written.filter(|subject| subject.owner().is_some()).chain(products) {
            self.file.execute_cached(
                "INSERT OR IGNORE INTO deals VALUES(?1, ?2)",
                params![subject.as_str(), deal],
            )?;
        }
        Ok(())
    }

    /// Puts the archive in place. `origin` is the confirmed copy of the firm's registration.
    ///
    /// # Errors
    /// If it cannot be written.
    pub fn finish(self, genesis: &Genesis, origin: &StoredRecord) -> Result<()> {
        let block = params![
            genesis.network().0,
            to_sql_int(origin.height),
            origin.witnessed.millis()
        ];
        self.file.execute("INSERT INTO origin VALUES(?1, ?2, ?3)", block)?;
        let entries = self.replay(genesis, origin.height)?;
        self.write_subjects(entries)?;
        self.file.execute_batch("COMMIT")?;
        drop(self.file);
        rename_durably(&self.folder.join(ARCHIVE_DRAFT_FILE), &self.folder.join(ARCHIVE_FILE))
    }

    /// Fills `touches`. This is a second pass, because a lot is made before any deal shows that it is needed.
    fn replay(&self, genesis: &Genesis, height: u64) -> Result<EntrySpool> {
        let mut entries = EntrySpool::new()?;
        for number in 0..self.records {
            let body: Vec<u8> = self
                .file
                .query_value("SELECT body FROM records WHERE number = ?1", [number])?;
            let record = Record::parse(&body).map_err(|error| NodeError::damaged(ARCHIVE_DRAFT_FILE, error))?;
            let block = (height, record.until().plus_millis(1));
            for subject in record.subjects() {
                let Some(id) = self.subjects.get(subject) else {
                    continue;
                };
                let before = entries.get(subject)?;
                let place = before.as_ref().map_or(0, |entry| to_sql_int(entry.count));
                self.file
                    .execute_cached("INSERT INTO touches VALUES(?1, ?2, ?3)", [*id, place, number])?;
                entries.put(subject, advance(before.as_ref(), subject, &record, block, genesis)?)?;
            }
        }
        Ok(entries)
    }

    fn write_subjects(&self, mut entries: EntrySpool) -> Result<()> {
        let mut subjects = Vec::from_iter(&self.subjects);
        subjects.sort_unstable_by_key(|(_, id)| **id);
        for (subject, id) in subjects {
            let Some(Entry { state, count, turn, .. }) = entries.get(subject)? else {
                continue;
            };
            let row = params![
                id,
                subject.as_str(),
                to_sql_int(count),
                to_sql_int(turn),
                state.to_canonical()
            ];
            self.file
                .execute_cached("INSERT INTO subjects VALUES(?1, ?2, ?3, ?4, ?5)", row)?;
        }
        Ok(())
    }
}
