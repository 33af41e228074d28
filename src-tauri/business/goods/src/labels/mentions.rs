//! Finds the rows of the firms, subjects and label addresses that a reply mentions.

use super::codes;
use base::error::Result;
use ledger::{Party, Subject};
use std::collections::{BTreeMap, BTreeSet};
use systems::view::Row;
use workspace::open_ledger::Workspace;
use workspace::query::names::row;

/// Rows for every subject, did:key and known Digital Link that occurs in `values`, keyed by its text.
pub fn mentioned_rows(workspace: &Workspace, values: &[serde_json::Value]) -> Result<BTreeMap<String, Row>> {
    let mut texts = BTreeSet::new();
    values.iter().for_each(|value| collect_identifiers(value, &mut texts));
    let mut names = BTreeMap::new();
    for text in texts {
        let subject = match text.parse::<Party>() {
            Ok(party) => Some(Subject::party(&party)),
            // Another system's link may refer to our goods.
            Err(_) if text.starts_with("http") => codes::resolve(workspace, &text)?.known.into_iter().next(),
            Err(_) => text.parse::<Subject>().ok(),
        };
        if let Some(subject) = subject {
            names.insert(text, row(workspace, &subject)?);
        }
    }
    Ok(names)
}

/// Collects the strings that could be a subject, a did:key or a URL: all of those have a colon and no space.
fn collect_identifiers(value: &serde_json::Value, texts: &mut BTreeSet<String>) {
    match value {
        serde_json::Value::String(text) if text.contains(':') && !text.contains(' ') => {
            texts.insert(text.clone());
        }
        serde_json::Value::Array(list) => list.iter().for_each(|one| collect_identifiers(one, texts)),
        serde_json::Value::Object(members) => members.values().for_each(|one| collect_identifiers(one, texts)),
        _ => {}
    }
}
