//! Builds the entries of the home page, for all systems.

use super::home_types::{Home, HomeEntry};
use crate::reads::is_unreadable;
use base::error::Result;
use std::collections::BTreeMap;
use systems::shared::goods::LocalText;
use systems::view::Row;

pub fn home_entry(code: &str, row: Option<Row>, time: Option<String>, values: &[(&str, String)]) -> HomeEntry {
    HomeEntry {
        code: code.to_owned(),
        subject: row.as_ref().map(|row| row.subject.clone()),
        row,
        draft: None,
        time,
        values: values
            .iter()
            .map(|(name, value)| ((*name).to_owned(), value.clone()))
            .collect(),
        names: BTreeMap::new(),
        further: None,
    }
}

/// Like [`home_entry`], with the name of a party.
pub fn entry_with_party(code: &str, row: &Row, time: Option<String>, party: LocalText) -> HomeEntry {
    let mut line = home_entry(code, Some(row.clone()), time, &[]);
    line.names.insert("party".to_owned(), party);
    line
}

/// Passes on what was read for a row, or for a whole section. If a stored value cannot be read, Home says so and goes on.
pub fn read_or_mark<T>(read: Result<T>, row: Option<&Row>, home: &mut Home) -> Result<Option<T>> {
    match read {
        Err(error) if is_unreadable(&error) => {
            mark_unreadable(row, home);
            Ok(None)
        }
        read => read.map(Some),
    }
}

/// Says once that a row cannot be read; without one, that entries may be missing.
pub fn mark_unreadable(row: Option<&Row>, home: &mut Home) {
    let code = if row.is_some() { "unreadable" } else { "incomplete" };
    let entry = home_entry(code, row.cloned(), None, &[]);
    if !home
        .watch
        .iter()
        .any(|known| known.code == code && known.subject == entry.subject)
    {
        home.watch.push(entry);
    }
}
