//! Keeps the sealed places and texts that were opened to this firm, so that rows, sorting and search show them.

use crate::error::Result;
use crate::store::{Sql, hash_prefix};
use ledger::Hash;
use rusqlite::Connection;
use systems::sealed_texts::SealedText;

/// The text behind a token.
pub fn find(views: &Connection, token: &str) -> Result<Option<SealedText>> {
    let stored: Option<String> = views.query_optional("SELECT text FROM opened_texts WHERE token = ?1", [token])?;
    Ok(stored.and_then(|text| serde_json::from_str(&text).ok()))
}

/// Stores a text; false if it was known.
pub fn insert(views: &Connection, token: &str, text: &SealedText) -> Result<bool> {
    let json = serde_json::json!(text).to_string();
    Ok(views.execute_cached("INSERT OR IGNORE INTO opened_texts VALUES(?1, ?2)", [token, &json])? > 0)
}

/// What stands for a token in the table `shown`.
pub fn shown_column(token: &str) -> i64 {
    hash_prefix(&Hash::of(token.as_bytes()))
}
