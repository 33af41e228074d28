//! Turns the values of sealed details and publications into fields to merge, and merged fields into records.

use base::error::Result;
use ledger::Subject;
use serde_json::{Value, json};
use systems::Payload;
use workspace::open_ledger::Workspace;
use workspace::records::compose::PrivateValues;
use workspace::records::details::{self, Change, MergeRules, parse_merged};
use workspace::records::merge::rows;
use workspace::records::shape::Shape;

/// The fields after a version with this value. `before` are those of the version before it.
pub(super) fn to_fields(name: &str, rules: &MergeRules, value: Value, before: &Value) -> Value {
    let Shape::Register(list) = rules.shape else {
        return (rules.to_fields)(value);
    };
    let mut register = rows(&before[name]).to_vec();
    match register.iter_mut().find(|row| list.key_of(row) == list.key_of(&value)) {
        Some(row) if row["revision"].as_u64() > value["revision"].as_u64() => {}
        Some(row) => *row = value,
        None => register.push(value),
    }
    json!({ name: register })
}

/// Whether merged fields fit together.
pub(super) fn is_consistent(
    workspace: &Workspace,
    rules: &MergeRules,
    about: &Subject,
    fields: &Value,
) -> Result<bool> {
    (rules.is_consistent)(workspace, about, &(rules.to_value)(fields.clone()))
}

/// The records that replace the `current` fields by the `wanted` ones. `ours` is the last edit that they stand for.
pub(super) fn changes(
    workspace: &Workspace,
    name: &str,
    rules: &MergeRules,
    ours: &Payload,
    current: &Value,
    wanted: &Value,
) -> Result<Vec<Change>> {
    let value = (rules.to_value)(wanted.clone());
    let about: Subject = parse_merged(&ours.body()["about"])?;
    if let Some(changes) = rules.changes {
        return changes(workspace, &about, &value);
    }
    let mut payload = ours.clone();
    match &mut payload {
        Payload::Published(published) => {
            published.value = value;
            return Ok(vec![(payload, PrivateValues::new())]);
        }
        // The shipment may have gained a party while we were offline.
        Payload::LogisticsAnnotated(annotation) => {
            *annotation = details::annotation(workspace, &about, annotation.shared_with.is_some())?;
        }
        _ => {}
    }
    let values: Vec<Value> = match rules.shape {
        Shape::Register(_) => {
            let changed = rows(&wanted[name])
                .iter()
                .filter(|row| !rows(&current[name]).contains(row));
            changed.cloned().map(with_next_revision).collect()
        }
        // An empty list merges to null, which would not parse.
        _ if wanted.is_null() => Vec::new(),
        _ => vec![value],
    };
    let change = |value: Value| (payload.clone(), PrivateValues::from([(name.to_owned(), value)]));
    Ok(values.into_iter().map(change).collect())
}

fn with_next_revision(mut row: Value) -> Value {
    if let Some(revision) = row["revision"].as_u64() {
        row["revision"] = revision.saturating_add(1).into();
    }
    row
}
