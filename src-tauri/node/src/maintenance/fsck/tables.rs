//! Checks that the views (`views.db`) agree with the ledger.

use super::side_files::has_no_schema;
use super::{Checker, SubjectHistory, describe_fault};
use crate::error::{NodeError, Result, warn_on_error};
use crate::store::{LEDGER_FILE, Sql, Store, from_sql_int, open_reader};
use crate::views;
use crate::views::stored_row::{self, ROW_COLUMNS};
use ledger::Subject;
use rusqlite::{Connection, OptionalExtension};
use serde_json::Value;
use std::cell::Cell;
use std::path::Path;
use std::sync::Arc;
use systems::marketplace::state::OrderStage;
use systems::view::Row;
use systems::view::Stage;
use systems::{Payload, State};
use systems::{RowStatus, SubjectType};

const VIEWS_FILE: &str = "views.db";
/// Marker file that makes the next start rebuild the views (see `views`).
const REBUILD_MARKER: &str = "views.damaged";
const REBUILD_ADVICE: &str = "the tables are made anew when Sealroad is next started";
/// Members of a row that come from records and other rows, not from its subject's state.
const AGGREGATED_MEMBERS: [&str; 8] = [
    "hs",
    "shipment",
    "recalled_lots",
    "discrepancy",
    "bill_of_lading",
    "reference",
    "generated_number",
    "transport",
];

/// Opens a snapshot of the views. They are derived data: missing ones, or ones due for a rebuild, are not a fault.
pub(super) fn open_views(folder: &Path) -> Option<Result<Connection>> {
    let file = folder.join(VIEWS_FILE);
    let is_built = file.exists() && !folder.join(REBUILD_MARKER).exists() && !has_no_schema(&file);
    is_built.then(|| {
        let views = open_reader(&file, VIEWS_FILE, 1)?;
        views.execute_batch("BEGIN")?;
        // The first read decides what a transaction sees.
        views.query_u64("SELECT count(*) FROM progress", [])?;
        Ok(views)
    })
}

impl Checker {
    /// Compares each row with its subject, up to the height that the views have reached, one row at a time.
    pub(super) fn check_views(&mut self, folder: &Path, views: Result<Connection>) -> Result<()> {
        let subjects = std::mem::take(&mut self.subjects);
        let compared = views.and_then(|views| self.find_mismatch(&views, &subjects));
        self.subjects = subjects;
        let description = match compared {
            Ok(None) => return Ok(()),
            Ok(Some(description)) => description,
            Err(error @ NodeError::Damaged { file: LEDGER_FILE, .. }) => {
                let description = describe_fault(folder, error)?;
                self.report_ledger(description);
                return Ok(());
            }
            Err(error) => describe_fault(folder, error)?,
        };
        // If the marker cannot be written, the next check reports the fault again.
        warn_on_error(
            "mark the views for rebuilding",
            std::fs::write(folder.join(REBUILD_MARKER), b""),
        );
        self.report_fault(VIEWS_FILE, None, None, format!("{description}: {REBUILD_ADVICE}"));
        Ok(())
    }

    /// Describes a difference between the views and the ledger, if any.
    fn find_mismatch(
        &self,
        views: &Connection,
        subjects: &std::collections::HashMap<Subject, SubjectHistory>,
    ) -> Result<Option<String>> {
        let progress = views.query_row("SELECT height, code FROM progress", [], |row| {
            Ok((row.get::<_, i64>(0)?, row.get::<_, String>(1)?))
        });
        // A crash may have preceded the first progress row, and views built by other code are rebuilt anyway.
        let Some((view_height, by)) = progress.optional()? else {
            return Ok(None);
        };
        if by != views::code_hash() {
            return Ok(None);
        }
        let pages: String = views.query_row("PRAGMA integrity_check(1)", [], |row| row.get(0))?;
        if pages != "ok" {
            return Ok(Some(pages));
        }
        let view_height = from_sql_int(view_height);
        let mut wrong = 0_u64;
        let mut first = None;
        let mut expected = 0_u64;
        for (subject, written) in subjects.iter().filter(|(_, written)| written.changed <= view_height) {
            expected += 1;
            if !row_matches(views, &self.store, subject, written)? {
                wrong += 1;
                first.get_or_insert(subject);
            }
        }
        if let Some(first) = first {
            return Ok(Some(format!(
                "{wrong} rows do not say what the ledger says, one of them {first}"
            )));
        }
        let rows: i64 = views.query_value("SELECT count(*) FROM rows", [])?;
        let known = subjects.len();
        let count_is_wrong = from_sql_int(rows) < expected
            || (usize::try_from(rows).is_ok_and(|rows| rows > known) && view_height <= self.blocks.count());
        Ok(count_is_wrong.then(|| format!("{rows} rows for {known} subjects")))
    }
}

/// Whether a subject's row matches the ledger, now or when the row was written.
fn row_matches(views: &Connection, store: &Store, subject: &Subject, written: &SubjectHistory) -> Result<bool> {
    let Some(stored) = store.subject(subject)? else {
        return Ok(true); // reported by the state check
    };
    // Also reported by the state check.
    if stored.entry.changed != written.changed {
        return Ok(true);
    }
    let Some(last) = written.records.last() else {
        return Ok(true);
    };
    let last = store.stored_record(*last)?.record;
    let later = Cell::new(false);
    let lookup = |other: &Subject| -> Option<Arc<State>> {
        let entry = store.subject(other).ok()??.entry;
        // A row is written with its subject and is not updated when a firm it names is renamed.
        later.set(later.get() || entry.changed > written.changed);
        views::names::named_state(views, other, entry.state).ok()
    };
    let mut expected = views::names::named_row(views, subject, &stored.entry, &last, &lookup)?;
    // A listing's state holds only the id of the record with its picture and list price.
    if let State::Listing(listing) = &*stored.entry.state
        && let Some(number) = store.record_number(&listing.page)?
    {
        let page = store.stored_record(number)?.record;
        views::complete_row(&mut expected, Payload::parse(page.kind(), page.body_json()).ok());
    }
    let found = views
        .query_first(
            &format!("SELECT {ROW_COLUMNS}, type, number, name, status, at, due, code FROM rows WHERE subject = ?1"),
            [subject.as_str()],
            |row| {
                let columns: Result<Vec<String>, _> = (2..9).map(|column| row.get(column)).collect();
                Ok((stored_row::read(row), columns?))
            },
        )
        .optional()?;
    let Some((Ok(row), columns)) = found else {
        return Ok(false);
    };
    // Inherited recalls depend on other rows, and exceptions that outlast a delivery depend on records.
    if row.recalled && matches!(row.r#type, SubjectType::Lot | SubjectType::Item | SubjectType::Shipment) {
        expected.inherit_recall();
    }
    // Whether an order is delivered depends on what its shipments hold.
    if row.r#type == SubjectType::Order
        && row.has_status(RowStatus::Delivered)
        && expected.has_status(OrderStage::Agreed)
    {
        expected.set_status(RowStatus::Delivered);
        expected.due = None;
    }
    if expected.has_status(Stage::Delivered) {
        expected.exceptions = row.exceptions;
    }
    let sorted_by = [
        row.r#type.name().to_owned(),
        row.number.clone(),
        row.name.texts().collect::<Vec<_>>().join(" "),
        row.status.name().to_owned(),
        row.at.clone(),
        row.due.clone().unwrap_or_default(),
        row.code.clone().unwrap_or_default(),
    ];
    Ok(columns == sorted_by && (later.get() || comparable_row(&row) == comparable_row(&expected)))
}

/// A row without the members that the views aggregate themselves.
fn comparable_row(row: &Row) -> Option<Value> {
    let mut row = serde_json::to_value(row).ok()?;
    for member in AGGREGATED_MEMBERS {
        row.as_object_mut()?.remove(member);
    }
    Some(row)
}
