//! Finds the subjects whose rows are out of date: because of a record, the outbox, the local store or the time.

use super::{ReadModel, SUBJECT, parse_subject, save};
use crate::error::Result;
use crate::inputs::Input;
use crate::store::Sql;
use crate::store::journal::JournalPosition;
use crate::store::local_store::LocalStore;
use crate::views::UNCONFIRMED_ROWS;
use ledger::{Hash, Record, Subject, Time};
use rusqlite::{Connection, params};
use std::collections::BTreeSet;
use systems::{HasSubjectType, SubjectType};

/// What the read model is to show.
pub struct ModelScope<'a> {
    /// Names all that every row depends on, such as the program and the firm. With another one all are derived anew.
    pub context: &'a str,
    /// The types of subjects that have rows.
    pub types: &'a [SubjectType],
    /// The unconfirmed records.
    pub outbox: &'a [Record],
    /// The current time.
    pub now: Time,
}

/// A subject that must be derived again.
#[derive(Clone)]
pub struct StaleSubject {
    pub(super) id: i64,
    /// Its name.
    pub subject: Subject,
}

struct Progress {
    context: String,
    last_row: i64,
    journal: JournalPosition,
    /// Whether rows were written, or the time has outdated any.
    is_behind: bool,
    outbox: BTreeSet<Hash>,
}

fn read_progress(views: &Connection, now: Time) -> Result<Progress> {
    let sql = "SELECT context, last_row, sequence, nonce, latest > ?1 OR EXISTS(SELECT 1 FROM rows WHERE id > last_row)
               OR EXISTS(SELECT 1 FROM rewritten) OR EXISTS(SELECT 1 FROM derived WHERE expires <= ?1) FROM model_progress";
    let (context, last_row, sequence, nonce, is_behind) =
        views.query_first(sql, [now.millis()], |row| row.try_into())?;
    let outbox = views.query_column("SELECT record FROM seen_outbox", [])?;
    Ok(Progress {
        context,
        last_row,
        journal: JournalPosition { sequence, nonce },
        is_behind,
        outbox: outbox.into_iter().map(Hash).collect(),
    })
}

impl ReadModel<'_> {
    /// Marks as stale what has changed since the last call. Calls of this and of [`Self::save`] must not overlap, nor
    /// may this one come between a calculation and its saving.
    pub fn collect_changes(self, scope: &ModelScope<'_>, local_store: &LocalStore) -> Result<()> {
        let known = self.0.read(|views| read_progress(views, scope.now))?;
        let (journal, written) = local_store.written_since(known.journal)?;
        let written = written.filter(|_| known.context == scope.context);
        let outbox: BTreeSet<Hash> = scope.outbox.iter().map(Record::id).collect();
        if !known.is_behind && outbox == known.outbox && written.as_ref().is_some_and(Vec::is_empty) {
            return Ok(());
        }
        self.0.write(|views| {
            let marker = Marker { views, scope };
            if let Some(written) = written {
                written.into_iter().try_for_each(|input| marker.readers_of(input))?;
                marker.rows_after(known.last_row)?;
                marker.outbox(&known.outbox, &outbox)?;
                marker.expired()?;
            } else {
                marker.everything()?;
                marker.outbox(&BTreeSet::new(), &outbox)?;
            }
            views.execute_cached("DELETE FROM rewritten", [])?;
            let sql = "UPDATE model_progress SET context = ?1, sequence = ?2, nonce = ?3, latest = ?4,
                       last_row = (SELECT coalesce(max(id), 0) FROM rows)";
            views.execute_cached(
                sql,
                params![scope.context, journal.sequence, journal.nonce, scope.now.millis()],
            )?;
            Ok(())
        })
    }

    /// Up to `limit` stale subjects of these types, from the first or following an earlier one.
    pub fn stale(self, types: &[SubjectType], after: Option<&StaleSubject>, limit: u32) -> Result<Vec<StaleSubject>> {
        let (after_type, after_id) = after.map_or(("", 0), |after| (after.subject.type_name(), after.id));
        let sql = format!(
            "SELECT id, {SUBJECT} FROM stale AS model
             WHERE type IN (SELECT value FROM json_each(?1) WHERE value >= ?2) AND (type > ?2 OR id > ?3)
             ORDER BY type, id LIMIT ?4"
        );
        self.0.read(|views| {
            views.query_all(&sql, params![json_list(types), after_type, after_id, limit], |row| {
                Ok(StaleSubject {
                    id: row.get(0)?,
                    subject: parse_subject(&row.get::<_, String>(1)?)?,
                })
            })
        })
    }

    /// The number of stale subjects of these types.
    pub fn backlog(self, types: &[SubjectType]) -> Result<u64> {
        let sql = "SELECT count(*) FROM stale WHERE type IN (SELECT value FROM json_each(?1))";
        self.0.read(|views| views.query_u64(sql, [json_list(types)]))
    }

    /// Deletes the rows of the stale subjects, which may hold what has been erased.
    pub fn remove_stale(self) -> Result<()> {
        self.0.write(|views| {
            let ids = views.query_column("SELECT id FROM stale JOIN derived USING(id)", [])?;
            ids.into_iter().try_for_each(|id| save::remove_rows(views, id))
        })
    }
}

/// A subject that no longer reads an input stays listed until that changes, which saves an index.
pub(super) fn mark_readers(views: &Connection, input: Input) -> Result<()> {
    // Most have none, and this query is the cheapest.
    if !views
        .prepare_cached("SELECT 1 FROM inputs WHERE input = ?1")?
        .exists([input.0])?
    {
        return Ok(());
    }
    let sql = "INSERT OR IGNORE INTO stale SELECT type, id FROM inputs CROSS JOIN derived USING(id) WHERE input = ?1";
    views.execute_cached(sql, [input.0])?;
    views.execute_cached("DELETE FROM inputs WHERE input = ?1", [input.0])?;
    Ok(())
}

/// Marks subjects as stale.
struct Marker<'a> {
    views: &'a Connection,
    scope: &'a ModelScope<'a>,
}

impl Marker<'_> {
    fn everything(&self) -> Result<()> {
        let others = [
            "stale",
            "inputs",
            "unconfirmed",
            "seen_outbox",
            "targets",
            "relations",
            "sales_sums",
            "identifiers",
            "derived",
        ];
        for table in save::TABLES.into_iter().chain(others) {
            self.views.execute(&format!("DELETE FROM {table}"), [])?;
        }
        for row_type in self.scope.types {
            let sql = "INSERT OR IGNORE INTO stale SELECT type, id FROM rows WHERE type = ?1";
            self.views.execute_cached(sql, [row_type.name()])?;
        }
        Ok(())
    }

    fn readers_of(&self, input: Input) -> Result<()> {
        mark_readers(self.views, input)
    }

    fn subject(&self, subject: &Subject, id: impl FnOnce() -> Result<i64>) -> Result<()> {
        if self.scope.types.contains(&subject.subject_type()) {
            let sql = "INSERT OR IGNORE INTO stale VALUES(?1, ?2)";
            self.views.execute_cached(sql, params![subject.type_name(), id()?])?;
        }
        if matches!(subject.subject_type(), SubjectType::Party | SubjectType::Partner) {
            self.readers_of(Input::ANY_NAME)?;
        }
        self.readers_of(Input::subject(subject))
    }

    fn rows_after(&self, last_row: i64) -> Result<()> {
        let mut statement = self.views.prepare_cached(
            "SELECT id, subject FROM rows WHERE id > ?1 UNION ALL SELECT id, subject FROM rewritten CROSS JOIN rows USING(id)",
        )?;
        let has_unconfirmed: bool = self.views.query_value("SELECT EXISTS(SELECT 1 FROM unconfirmed)", [])?;
        let mut rows = statement.query([last_row])?;
        let mut has_changed = false;
        while let Some(row) = rows.next()? {
            let subject = parse_subject(&row.get::<_, String>(1)?)?;
            self.subject(&subject, || Ok(row.get(0)?))?;
            let sql = "SELECT id FROM unconfirmed WHERE subject = ?1";
            if has_unconfirmed && let Some(id) = self.views.query_optional(sql, [subject.as_str()])? {
                save::forget(self.views, &StaleSubject { id, subject })?;
            }
            has_changed = true;
        }
        if self.views.query_value(
            "SELECT EXISTS(SELECT 1 FROM rewritten WHERE id = ?1)",
            [UNCONFIRMED_ROWS],
        )? {
            self.readers_of(Input::ANY_NAME)?;
        }
        if has_changed {
            self.readers_of(Input::ANY_SUBJECT)?;
        }
        Ok(())
    }

    fn outbox(&self, before: &BTreeSet<Hash>, after: &BTreeSet<Hash>) -> Result<()> {
        let mut subjects = BTreeSet::new();
        for gone in before.difference(after) {
            let sql = "DELETE FROM seen_outbox WHERE record = ?1 RETURNING subjects";
            for line in self.views.query_value::<String>(sql, [gone.as_bytes()])?.lines() {
                subjects.insert(parse_subject(line)?);
            }
        }
        for record in self.scope.outbox.iter().filter(|record| !before.contains(&record.id())) {
            let lines = Vec::from_iter(record.subjects().iter().map(Subject::as_str)).join("\n");
            let sql = "INSERT INTO seen_outbox VALUES(?1, ?2)";
            self.views.execute_cached(sql, params![record.id().as_bytes(), lines])?;
            subjects.extend(record.subjects().iter().cloned());
        }
        if !subjects.is_empty() {
            self.readers_of(Input::ANY_SUBJECT)?;
        }
        subjects
            .iter()
            .try_for_each(|subject| self.subject(subject, || self.id_of(subject)))
    }

    fn id_of(&self, subject: &Subject) -> Result<i64> {
        let sql = "SELECT id FROM rows WHERE subject = ?1 UNION ALL SELECT id FROM unconfirmed WHERE subject = ?1";
        if let Some(id) = self.views.query_optional(sql, [subject.as_str()])? {
            return Ok(id);
        }
        let sql = "INSERT INTO unconfirmed VALUES(coalesce((SELECT min(id) FROM unconfirmed), 0) - 1, ?1)";
        self.views.execute_cached(sql, [subject.as_str()])?;
        Ok(self.views.last_insert_rowid())
    }

    fn expired(&self) -> Result<()> {
        let now = [self.scope.now.millis()];
        let sql = "INSERT OR IGNORE INTO stale SELECT type, id FROM derived WHERE expires <= ?1";
        self.views.execute_cached(sql, now)?;
        self.views
            .execute_cached("UPDATE derived SET expires = NULL WHERE expires <= ?1", now)?;
        // The clock was set back.
        if self.views.query_value("SELECT latest > ?1 FROM model_progress", now)? {
            let sql = "INSERT OR IGNORE INTO stale SELECT type, id FROM derived WHERE at > ?1";
            self.views.execute_cached(sql, now)?;
        }
        Ok(())
    }
}

/// The names of types, for `json_each`.
fn json_list(types: &[SubjectType]) -> String {
    serde_json::Value::from_iter(types.iter().copied().map(SubjectType::name)).to_string()
}
