//! Keeps the sealed places and texts that were opened to this firm, so that rows, sorting and search show them.

use super::names;
use crate::error::Result;
use crate::store::{Sql, hash_prefix};
use ledger::{Hash, Subject};
use rusqlite::Connection;
use std::collections::BTreeSet;
use systems::sealed_texts::SealedText;

/// The text behind a token.
pub fn find(views: &Connection, token: &str) -> Result<Option<SealedText>> {
    let stored: Option<String> = views.query_optional("SELECT text FROM opened_texts WHERE token = ?1", [token])?;
    Ok(stored.and_then(|text| serde_json::from_str(&text).ok()))
}

/// Stores texts with their tokens. Returns the subjects whose rows show the token of a new one.
pub fn add(views: &Connection, texts: &[(String, SealedText)]) -> Result<BTreeSet<Subject>> {
    let mut stale = BTreeSet::new();
    for (token, text) in texts {
        let json = serde_json::json!(text).to_string();
        if views.execute_cached("INSERT OR IGNORE INTO opened_texts VALUES(?1, ?2)", [token, &json])? > 0 {
            stale.extend(names::rows_showing(views, shown_column(token))?);
        }
    }
    Ok(stale)
}

/// Removes texts. Returns the subjects whose rows show one of them.
pub fn remove(views: &Connection, tokens: &BTreeSet<String>) -> Result<BTreeSet<Subject>> {
    let mut stale = BTreeSet::new();
    for token in tokens {
        views.execute_cached("DELETE FROM opened_texts WHERE token = ?1", [token])?;
        stale.extend(names::rows_showing(views, shown_column(token))?);
    }
    Ok(stale)
}

/// What stands for a token in the table `shown`.
pub fn shown_column(token: &str) -> i64 {
    hash_prefix(&Hash::of(token.as_bytes()))
}
