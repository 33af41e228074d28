//! Persists subjects: the state of each, and the list of records that wrote it.

use super::archive::is_archived;
use super::compression::{Decompressed, decompress};
use super::sql::insert_rows;
use super::{LEDGER_FILE, Sql, Store, from_sql_int, to_sql_int};
use crate::error::{NodeError, Result};
use crate::inputs::{self, Input};
use ledger::history::Frontier;
use ledger::{Hash, IndexValue, Subject};
use rusqlite::types::FromSql;
use rusqlite::{OptionalExtension, params};
use std::borrow::Cow;
use std::sync::Arc;
use systems::{Entry, State};

/// A subject as stored.
#[derive(Clone, Debug)]
pub struct SubjectRow {
    /// Local sequence number; not part of any proof.
    pub number: u64,
    /// State, count, turn, changed.
    pub entry: Entry,
    /// The right edge of the Merkle tree over its RecordIds.
    pub frontier: Frontier,
}

impl SubjectRow {
    /// A row for a new subject with no records yet; `state` is the result of its creating record.
    pub fn new(number: u64, state: Arc<State>) -> Self {
        Self {
            number,
            entry: Entry {
                state,
                count: 0,
                turn: 0,
                changed: 0,
            },
            frontier: Frontier::default(),
        }
    }

    /// The value under the subject in the index, given the hash of its canonical state.
    pub fn index_value(&self, state: Hash) -> IndexValue {
        IndexValue {
            changed: self.entry.changed,
            count: self.entry.count,
            records: self.frontier.root(),
            state,
            turn: self.entry.turn,
        }
    }
}

/// Says that a record has written a subject, both by their numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Touch {
    pub subject: u64,
    /// The record's position in the subject's history, from 0.
    pub place: u64,
    pub record: u64,
}

impl Store {
    /// The sequence number of the subject with this index key.
    pub(crate) fn subject_number(&self, key: &Hash) -> Result<Option<u64>> {
        inputs::note(|| Input::hashed(key));
        self.keys.refresh(&self.connection)?;
        let mut key_of = self
            .connection
            .prepare_cached("SELECT key = ?2 FROM subjects WHERE number = ?1")?;
        for number in self.keys.candidate_numbers(&self.connection, key)? {
            let same = key_of.query_row(params![to_sql_int(number), key.as_bytes()], |row| row.get(0));
            if same.optional()?.unwrap_or(false) {
                return Ok(Some(number));
            }
        }
        Ok(None)
    }

    /// The number of [`Self::subject`], without parsing its state.
    pub(crate) fn row_number(&self, subject: &Subject) -> Result<Option<u64>> {
        match self.shown_archive().zip(self.archived_number(subject)?) {
            Some((archive, number)) => Ok(Some(archive.subject(self, number)?.number)),
            None => self.subject_number(&subject.index_key()),
        }
    }

    pub(crate) fn subject(&self, subject: &Subject) -> Result<Option<SubjectRow>> {
        Ok(self.subject_with_state_len(subject)?.map(|(row, _)| row))
    }

    /// Like [`Self::subject`], with the length of the stored state unless it is archived.
    pub(crate) fn subject_with_state_len(&self, subject: &Subject) -> Result<Option<(SubjectRow, Option<usize>)>> {
        if let Some((archive, number)) = self.shown_archive().zip(self.archived_number(subject)?) {
            return archive.subject(self, number).map(|row| Some((row, None)));
        }
        if self.keys.is_current() {
            self.read_subject(subject)
        } else {
            self.pinned(|| self.read_subject(subject))
        }
    }

    fn read_subject(&self, subject: &Subject) -> Result<Option<(SubjectRow, Option<usize>)>> {
        let Some(number) = self.subject_number(&subject.index_key())? else {
            return Ok(None);
        };
        let subjects = self.current("subjects")?;
        let sql = format!("SELECT number, count, turn, changed, frontier, state FROM {subjects} WHERE number = ?1");
        let mut statement = self.connection.prepare_cached(&sql)?;
        let mut rows = statement.query([to_sql_int(number)])?;
        let Some(row) = rows.next()? else { return Ok(None) };
        let damaged = |part: &str| NodeError::damaged(LEDGER_FILE, format!("{part} of subject {subject}"));
        let frontier: Vec<u8> = row.get(4)?;
        let state = decompress(row.get_ref(5)?.as_blob().map_err(|_| damaged("state"))?);
        let found = SubjectRow {
            number: from_sql_int(row.get(0)?),
            entry: Entry {
                state: Arc::new(State::parse(&state).map_err(|_| damaged("state"))?),
                count: from_sql_int(row.get(1)?),
                turn: from_sql_int(row.get(2)?),
                changed: from_sql_int(row.get(3)?),
            },
            frontier: Frontier::from_bytes(&frontier).ok_or_else(|| damaged("frontier"))?,
        };
        Ok(Some((found, Some(state.len()))))
    }

    /// A column of the row of the subject with an index key.
    fn subject_column<T: FromSql>(&self, column: &'static str, key: &Hash) -> Result<Option<T>> {
        let Some(number) = self.subject_number(key)? else {
            return Ok(None);
        };
        let sql = format!("SELECT {column} FROM {} WHERE number = ?1", self.current("subjects")?);
        Ok(self.connection.query_optional(&sql, [to_sql_int(number)])?)
    }

    /// The height at which the subject with an index key last changed.
    pub(crate) fn changed_at(&self, key: &Hash) -> Result<Option<u64>> {
        Ok(self.subject_column::<i64>("changed", key)?.map(from_sql_int))
    }

    pub(crate) fn newest_subject_number(&self) -> Result<u64> {
        self.connection
            .query_u64("SELECT coalesce(max(number), 0) FROM subjects", [])
    }

    /// Saves subjects in place, each with its index key and its state unless the stored one stays. Those numbered above
    /// `newest` are known to be new; the others may already have a row.
    pub(crate) fn save_subjects<'a>(
        &self,
        newest: u64,
        subjects: impl IntoIterator<Item = (&'a Subject, &'a SubjectRow, Hash, Option<Cow<'a, [u8]>>)>,
    ) -> Result<()> {
        let mut update = self.connection.prepare_cached(
            "UPDATE subjects SET count = ?2, turn = ?3, changed = ?4, frontier = ?5, state = coalesce(?6, state)
             WHERE number = ?1",
        )?;
        let mut insert = self
            .connection
            .prepare_cached("INSERT INTO subjects VALUES(?1, ?7, ?8, ?2, ?3, ?4, ?5, ?6)")?;
        let mut created = Vec::new();
        for (subject, row, key, state) in subjects {
            let state = state.as_deref();
            let number = to_sql_int(row.number);
            let frontier = row.frontier.to_bytes();
            let Entry {
                count, turn, changed, ..
            } = row.entry;
            let count = to_sql_int(count);
            let turn = to_sql_int(turn);
            let changed = to_sql_int(changed);
            if row.number <= newest && update.execute(params![number, count, turn, changed, frontier, state])? > 0 {
                continue;
            }
            if state.is_none() {
                return Err(NodeError::damaged(LEDGER_FILE, format!("subject {subject} is missing")));
            }
            let name = subject.as_str();
            insert.execute(params![
                number,
                count,
                turn,
                changed,
                frontier,
                state,
                key.as_bytes(),
                name
            ])?;
            created.push((key, row.number));
        }
        Ok(self.keys.add(&self.connection, &created)?)
    }

    /// Saves touches in place. Sorted ones share pages.
    pub(crate) fn save_touches(&self, touches: &[Touch]) -> Result<()> {
        let row = |touch: &Touch| [touch.subject, touch.place, touch.record].map(to_sql_int);
        let rows = Vec::from_iter(touches.iter().map(row));
        Ok(insert_rows(&self.connection, "touches", &rows)?)
    }

    /// Sequence numbers of a subject's records, oldest first.
    pub(crate) fn record_numbers(&self, subject: u64, from: u64, limit: u32) -> Result<Vec<u64>> {
        if let Some(archive) = self.shown_archive().filter(|_| is_archived(subject)) {
            return archive.record_numbers(self, subject, from, limit);
        }
        let touches = self.current("touches")?;
        // Only if `place` is selected does SQLite merge both parts of the view in order, instead of sorting them.
        self.connection.query_all(
            &format!("SELECT record, place FROM {touches} WHERE subject = ?1 AND place >= ?2 ORDER BY place LIMIT ?3"),
            params![to_sql_int(subject), to_sql_int(from), limit],
            |row| Ok(from_sql_int(row.get(0)?)),
        )
    }

    /// All sequence numbers of a subject's records in position order; empty unless the positions are exactly 0, 1, 2 …
    pub(crate) fn contiguous_record_numbers(&self, subject: u64) -> Result<Vec<u64>> {
        let touches = self.current("touches")?;
        let sql = format!("SELECT place, record FROM {touches} WHERE subject = ?1 ORDER BY place");
        let rows: Vec<(i64, i64)> = self
            .connection
            .query_all(&sql, [to_sql_int(subject)], |row| Ok((row.get(0)?, row.get(1)?)))?;
        let in_order = (0..).zip(&rows).all(|(place, (found, _))| place == *found);
        Ok(if in_order {
            rows.into_iter().map(|(_, record)| from_sql_int(record)).collect()
        } else {
            Vec::new()
        })
    }

    /// Visits the name and the canonical state of every subject, and of those in the archive if it is shown.
    pub(crate) fn for_each_state(&self, mut visit: impl FnMut(&str, &[u8])) -> Result<()> {
        let archived = self
            .shown_archive()
            .map(|archive| (&archive.connection, "subjects".to_owned()));
        for (file, subjects) in archived
            .into_iter()
            .chain([(&self.connection, self.current("subjects")?)])
        {
            file.query_all(&format!("SELECT name, state FROM {subjects}"), [], |row| {
                let (name, Decompressed(state)): (String, _) = row.try_into()?;
                visit(&name, &state);
                Ok(())
            })?;
        }
        Ok(())
    }

    /// The name stored with a subject's key.
    pub(crate) fn subject_name(&self, subject: &Subject) -> Result<Option<String>> {
        self.subject_column("name", &subject.index_key())
    }

    /// The canonical bytes of a subject's state, without parsing them.
    pub(crate) fn state_bytes(&self, subject: &Subject) -> Result<Option<Vec<u8>>> {
        let state: Option<Decompressed> = self.subject_column("state", &subject.index_key())?;
        Ok(state.map(|state| state.0))
    }
}

/// A changed subject: its key, its state's canonical bytes, and the hash of its value in the index.
pub struct HashedSubject {
    pub key: Hash,
    /// `None` if the stored ones stay.
    pub state: Option<Vec<u8>>,
    pub value: Hash,
}
