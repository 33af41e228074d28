//! Names the member of a JSON value that could not be read.
//!
//! A serde error is only text, so the path travels at its start: `` `payloads.0.body.at.zone`: invalid type … ``.
//! It is worked out after a failure, which costs sound input no time and compiles no type's reader a second time.

use serde::de::Error as _;
use serde_json::{Error, Value};
use serde_path_to_error::Segment;
use std::fmt::Display;

/// The error of a member, as an error of the object or array that holds it.
#[must_use]
pub fn within(member: &dyn Display, error: &Error) -> Error {
    let message = without_position(error);
    match message.strip_prefix('`') {
        Some(rest) => Error::custom(format!("`{member}.{rest}")),
        None => Error::custom(format!("`{member}`: {message}")),
    }
}

/// The error of a struct's reader, with the path of a member that the struct itself misses or does not know.
#[must_use]
pub fn of_struct(error: Error) -> Error {
    let message = error.to_string();
    let name = ["missing field `", "unknown field `"]
        .into_iter()
        .find_map(|start| message.strip_prefix(start)?.split('`').next());
    match name {
        Some(name) => within(&name, &error),
        None => error,
    }
}

/// The path at the start of an error, such as `payloads.0.body.at.zone`.
#[must_use]
pub fn of(error: &Error) -> Option<String> {
    let message = error.to_string();
    Some(message.strip_prefix('`')?.split_once("`: ")?.0.to_owned())
}

/// Replaces the position in an error by the member's path. `read` failed with it on `text`, which is on one line.
pub(crate) fn locate(error: &Error, text: &str, read: &dyn Fn(&str) -> Option<Error>) -> Error {
    let message = without_position(error);
    // The position may be just before or after the fault. The shortest text that fails alike ends with it.
    let fails_alike = |start: &str| read(start).is_some_and(|other| without_position(&other) == message);
    let start = (0..=text.len().min(error.column() + 1))
        .rev()
        .filter_map(|end| text.get(..end))
        .take_while(|start| fails_alike(start))
        .last()
        .unwrap_or_default();
    // Leave that last value unfinished, so that reading any JSON fails inside it.
    let unfinished = if start.ends_with(|last: char| last.is_ascii_digit()) {
        format!("{start}e")
    } else {
        let is_end = |last: char| last != '{' && last != '[';
        start.strip_suffix(is_end).unwrap_or(start).to_owned()
    };
    let cut = serde_path_to_error::deserialize::<_, Value>(&mut serde_json::Deserializer::from_str(&unfinished)).err();
    let segments = cut.iter().flat_map(|cut| cut.path().iter().rev());
    segments.fold(of_struct(Error::custom(&message)), |error, segment| match segment {
        Segment::Seq { index } => within(index, &error),
        Segment::Map { key } => within(key, &error),
        _ => error,
    })
}

fn without_position(error: &Error) -> String {
    let position = format!(" at line {} column {}", error.line(), error.column());
    error.to_string().trim_end_matches(&position).to_owned()
}
