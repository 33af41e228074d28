//! Splits a private value that is too large for one field into several, and joins them again (protocol section 19).

use super::compose::PrivateValues;
use base::error::{ErrorCode, Result};
use serde_json::{Value, json};

/// A field holds 64 KiB with its readers.
const PIECE_BYTES: usize = 60_000;
/// A record has at most 32 private fields.
const MAX_PIECES: usize = 20;
/// The only member of a field whose value is in pieces: their number.
const COUNT_MEMBER: &str = "$pieces";
const PIECE_INFIX: &str = ".piece.";

/// Whether a field is a piece of another.
pub fn is_piece(name: &str) -> bool {
    name.contains(PIECE_INFIX)
}

/// The field that a piece belongs to; any other name itself.
pub fn field_of(name: &str) -> &str {
    name.split(PIECE_INFIX).next().unwrap_or(name)
}

/// Replaces each large object or list by the pieces of its JSON text.
pub fn split(fields: &PrivateValues) -> Result<PrivateValues> {
    let mut split = PrivateValues::new();
    for (name, value) in fields {
        let text = (!value.is_string()).then(|| value.to_string());
        let Some(text) = text.filter(|text| text.len() > PIECE_BYTES) else {
            split.insert(name.clone(), value.clone());
            continue;
        };
        let pieces = cut(&text);
        if pieces.len() > MAX_PIECES {
            return Err(ErrorCode::PrivateTooLong.at(name));
        }
        split.insert(name.clone(), json!({ COUNT_MEMBER: pieces.len() }));
        for (number, piece) in (1..).zip(pieces) {
            split.insert(format!("{name}{PIECE_INFIX}{number}"), json!(piece));
        }
    }
    Ok(split)
}

fn cut(text: &str) -> Vec<&str> {
    let mut pieces = Vec::new();
    let mut start = 0;
    let mut bytes = 0;
    for (at, character) in text.char_indices() {
        if bytes >= PIECE_BYTES {
            pieces.push(&text[start..at]);
            (start, bytes) = (at, 0);
        }
        // As a JSON string, a piece escapes these once more.
        bytes += character.len_utf8() + usize::from(matches!(character, '"' | '\\'));
    }
    pieces.push(&text[start..]);
    pieces
}

/// Undoes [`split`]. A value of which a piece is missing is left out.
pub fn join(fields: PrivateValues) -> PrivateValues {
    let (pieces, fields): (PrivateValues, PrivateValues) = fields.into_iter().partition(|(name, _)| is_piece(name));
    let joined = |(name, value): (String, Value)| {
        let Some(count) = value.get(COUNT_MEMBER).and_then(Value::as_u64) else {
            return Some((name, value));
        };
        let piece = |number| pieces.get(&format!("{name}{PIECE_INFIX}{number}"))?.as_str();
        let text: String = (1..=count).map(piece).collect::<Option<_>>()?;
        Some((name, serde_json::from_str(&text).ok()?))
    };
    fields.into_iter().filter_map(joined).collect()
}
