//! Writes what a block has changed of its subjects: in place, or appended to the table `changes`.
//!
//! In real trade each record of a block advances another open trade. In place, nearly every one of its subjects would
//! then cost a page of its own, written twice. Appended changes fill few pages, and a later merge writes each subject
//! once for many blocks.

use super::compression::compress;
use super::subjects::Touch;
use super::{HashedSubject, Sql, Store, SubjectRow, to_sql_int};
use crate::error::Result;
use ledger::Subject;
use rusqlite::params;
use std::borrow::Cow;
use systems::{HasSubjectType, SubjectType};

/// The states of a block with so many subjects are compressed. Those of daily work stay text, like its records.
const COMPRESSED_BLOCK_SUBJECTS: usize = 256;

/// When a block's changes are appended.
#[derive(Clone, Copy, Debug)]
pub struct AppendLimits {
    /// Appending begins with a block that rewrites so many stored subjects.
    pub rewritten_subjects: usize,
    /// It ends with a merge once there are so many changes. The more there are, the larger is the part of their index
    /// that each block rewrites.
    pub changes: u64,
}

impl Default for AppendLimits {
    fn default() -> Self {
        Self {
            rewritten_subjects: 1_024,
            changes: 262_144,
        }
    }
}

/// A subject as a block leaves it.
pub type Changed<'a> = (&'a Subject, &'a SubjectRow, &'a HashedSubject);

/// Offers are listed by an index on `subjects`, so their rows there must be current.
fn is_offer(subject: &Subject) -> bool {
    matches!(
        subject.subject_type(),
        SubjectType::Certificate | SubjectType::Listing | SubjectType::Product
    )
}

impl Store {
    /// Saves a block's subjects and touches, both sorted by subject number, within the caller's transaction. Subjects
    /// numbered above `newest` are new.
    pub(crate) fn save_changes(
        &self,
        newest: u64,
        subjects: &[Changed<'_>],
        touches: &[Touch],
        limits: AppendLimits,
    ) -> Result<()> {
        let is_new_format = self.has_changes_table()?;
        let compresses = is_new_format && subjects.len() >= COMPRESSED_BLOCK_SUBJECTS;
        let rewritten = subjects.partition_point(|(_, row, _)| row.number <= newest);
        // Once a subject may have appended changes, a later one in place would be hidden by them.
        let appends = is_new_format && (rewritten >= limits.rewritten_subjects || self.count_changes()? > 0);
        let mut in_place = Vec::new();
        let mut touches_in_place = Vec::new();
        let by_subject = touches.chunk_by(|one, next| one.subject == next.subject);
        for ((subject, row, hashed), touches) in subjects.iter().copied().zip(by_subject) {
            let is_appended = appends && row.number <= newest && !is_offer(subject);
            let state = hashed.state.as_deref();
            let state = state.map(|state| {
                if compresses {
                    compress(state)
                } else {
                    Cow::Borrowed(state)
                }
            });
            if is_appended {
                self.append_change(row, state.as_deref(), touches)?;
            } else {
                in_place.push((subject, row, hashed.key, state));
                touches_in_place.extend_from_slice(touches);
            }
        }
        self.save_touches(&touches_in_place)?;
        self.save_subjects(newest, in_place)?;
        if appends && self.count_changes()? >= limits.changes {
            self.merge_changes()?;
        }
        Ok(())
    }

    fn append_change(&self, row: &SubjectRow, state: Option<&[u8]>, touches: &[Touch]) -> Result<()> {
        let sql = "INSERT INTO changes VALUES(NULL, ?1, ?2, ?3, ?7 IS NOT NULL, ?4, ?5, ?6, ?7)";
        let mut insert = self.connection.prepare_cached(sql)?;
        for touch in touches {
            let last = Some(row).filter(|row| touch.place + 1 == row.entry.count);
            insert.execute(params![
                to_sql_int(touch.subject),
                to_sql_int(touch.place),
                to_sql_int(touch.record),
                last.map(|row| to_sql_int(row.entry.turn)),
                last.map(|row| to_sql_int(row.entry.changed)),
                last.map(|row| row.frontier.to_bytes()),
                last.and(state),
            ])?;
        }
        Ok(())
    }

    /// The number of changes that wait to be merged.
    pub(crate) fn count_changes(&self) -> Result<u64> {
        if !self.has_changes_table()? {
            return Ok(0);
        }
        self.connection
            .query_u64("SELECT coalesce(max(number), 0) FROM changes", [])
    }

    /// Moves the appended changes to their places, within the caller's transaction.
    pub(crate) fn merge_changes(&self) -> Result<()> {
        if self.count_changes()? == 0 {
            return Ok(());
        }
        // OR FAIL avoids the statement journal, which would hold a copy of each changed page in memory.
        Ok(self.connection.execute_batch(
            "UPDATE OR FAIL subjects SET (count, turn, changed, frontier, state) =
               (SELECT count, turn, changed, frontier, state FROM current_subjects WHERE number = subjects.number)
             WHERE number IN (SELECT subject FROM changes);
             INSERT OR FAIL INTO touches SELECT subject, place, record FROM changes ORDER BY subject, place;
             DELETE FROM changes",
        )?)
    }

    /// The name under which `subjects` or `touches` is read with its appended changes.
    pub(super) fn current(&self, table: &str) -> Result<String> {
        let prefix = if self.has_changes_table()? { "current_" } else { "" };
        Ok(format!("{prefix}{table}"))
    }
}
