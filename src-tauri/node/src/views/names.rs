//! Lays the sealed names that were opened to this firm over the rows, so that tables, sorting and search show them.

use super::opened_texts;
use crate::error::Result;
use crate::store::{Sql, hash_prefix};
use ledger::{Record, Subject};
use rusqlite::Connection;
use serde::{Deserialize, Serialize};
use std::sync::Arc;
use systems::parties::sealed::{has_sealed_name, is_sealed_partner, with_name};
use systems::sealed_texts;
use systems::shared::goods::LocalText;
use systems::view::Row;
use systems::{Entry, Lookup, State};

/// What rows show of a party or partner whose name is sealed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpenedName {
    pub name: LocalText,
    /// The owner's number for a partner whose subject has a random id.
    pub number: Option<String>,
    /// Whether an import generated that number.
    pub generated_number: bool,
}

/// The opened name of a subject.
pub fn opened_name(views: &Connection, subject: &Subject) -> Result<Option<OpenedName>> {
    let text: Option<String> =
        views.query_optional("SELECT name FROM opened WHERE subject = ?1", [subject.as_str()])?;
    Ok(text.and_then(|text| serde_json::from_str(&text).ok()))
}

/// A state with its opened name, if its own is sealed.
pub fn named_state(views: &Connection, subject: &Subject, state: Arc<State>) -> Result<Arc<State>> {
    if !has_sealed_name(&state) {
        return Ok(state);
    }
    Ok(match opened_name(views, subject)? {
        Some(opened) => Arc::new(with_name(&state, opened.name)),
        None => state,
    })
}

/// The row of a subject, with its own opened name, number and places.
pub fn named_row(
    views: &Connection,
    subject: &Subject,
    entry: &Entry,
    last: &Record,
    lookup: &Lookup<'_>,
) -> Result<Row> {
    let state = named_state(views, subject, Arc::clone(&entry.state))?;
    let entry = Entry {
        state: sealed_texts::open_state(state, |token| opened_texts::find(views, token))?,
        ..*entry
    };
    let mut row = systems::view::row(subject, &entry, last, lookup);
    if matches!(*entry.state, State::Partner(_)) {
        let opened = opened_name(views, subject)?.and_then(|opened| Some((opened.number?, opened.generated_number)));
        let generated = opened.as_ref().map(|(_, generated)| *generated);
        row.generated_number = generated.unwrap_or(is_sealed_partner(subject)).then_some(true);
        if let Some((number, _)) = opened {
            row.number = number;
        }
    }
    Ok(row)
}

/// Stores or removes an opened name; false if nothing changes.
pub fn set_name(views: &Connection, subject: &Subject, name: Option<&OpenedName>) -> Result<bool> {
    if opened_name(views, subject)?.as_ref() == name {
        return Ok(false);
    }
    match name.map(|name| serde_json::json!(name).to_string()) {
        Some(text) => views.execute_cached("REPLACE INTO opened VALUES(?1, ?2)", [subject.as_str(), text.as_str()])?,
        None => views.execute_cached("DELETE FROM opened WHERE subject = ?1", [subject.as_str()])?,
    };
    Ok(true)
}

/// The column `firm` of the table `shown`.
pub fn firm_column(firm: &Subject) -> i64 {
    hash_prefix(&firm.index_key())
}

/// The subjects whose rows show a sealed name or text, by its column. A collision of prefixes only adds rows to be rewritten.
pub fn rows_showing(views: &Connection, column: i64) -> Result<Vec<Subject>> {
    let sql = "SELECT subject FROM shown JOIN rows USING(id) WHERE firm = ?1";
    let found: Vec<String> = views.query_column(sql, [column])?;
    Ok(found.iter().filter_map(|subject| subject.parse().ok()).collect())
}
