//! Compares what commands and calls say of a release's data with what that release said.

use super::{extract_fixtures, open_workspace, read_json, run};
use serde_json::{Value, json};
use test_support::TempFolder;

/// The replies of these calls depend on neither the day nor the computer.
const STORED_DATA_CALLS: &[&str] = &[
    "bank-accounts",
    "blocks",
    "documents",
    "drafts",
    "letterhead",
    "notes",
    "parcel-events",
    "parcel-goods",
    "parties",
    "pinned",
    "price-lists",
    "records",
    "serials",
    "shipped",
];

/// The paths at which `new` lacks a member of `old` or has another value.
fn lost_values(old: &Value, new: Option<&Value>, path: &str) -> Vec<String> {
    match (old, new) {
        (Value::Object(old), Some(Value::Object(new))) => {
            // Nobody has stated the country of a placeholder.
            let is_placeholder = old.get("name") == Some(&json!(systems::parties::records::placeholder_name()));
            let stated = old.iter().filter(|(name, _)| !is_placeholder || *name != "country");
            let member = |(name, old)| lost_values(old, new.get(name), &format!("{path}.{name}"));
            stated.flat_map(member).collect()
        }
        (Value::Array(old), Some(Value::Array(new))) if old.len() == new.len() => {
            let entry = |(old, new)| lost_values(old, Some(new), &format!("{path}[]"));
            old.iter().zip(new).flat_map(entry).collect()
        }
        _ if new == Some(old) => Vec::new(),
        _ => vec![format!("{path}: {old} is now {new:?}")],
    }
}

#[test]
fn comparison_allows_only_additions() {
    let old = json!({ "a": [{ "b": 1 }] });
    let count = |new: Value| lost_values(&old, Some(&new), "").len();
    assert_eq!(count(json!({ "a": [{ "b": 1, "c": 2 }], "d": 3 })), 0);
    assert_eq!(count(json!({ "a": [{ "b": 2 }] })), 1);
    assert_eq!(count(json!({ "a": [{ "c": 1 }] })), 1);
}

#[test]
fn ledger_roots_and_evidence_verdicts_are_unchanged() {
    assert_commands_repeat(&extract_fixtures("released-commands"), 16);
}

/// Compares the roots and verdicts among the `count` commands of a fixture's `commands.json`.
pub fn assert_commands_repeat(scratch: &TempFolder, count: usize) {
    let commands = read_json(scratch, "commands.json");
    assert_eq!(commands.as_array().unwrap().len(), count);
    for command in commands.as_array().unwrap() {
        let line = command["arguments"].as_str().unwrap();
        // An import reads a new file, and no stored data.
        if line.starts_with("import ") {
            continue;
        }
        let output = run(scratch, line);
        assert_eq!(command["exit"], output.status.code().unwrap(), "{line}: {output:?}");
        let new: Value = serde_json::from_slice(&output.stdout).unwrap();
        for name in ["height", "root", "verdict", "first_failed", "as_of", "not_proved"] {
            assert_eq!(command["output"].get(name), new.get(name), "{line}: {name}");
        }
    }
}

#[test]
fn stored_values_are_unchanged() {
    assert_calls_repeat(&extract_fixtures("released-calls"), 23);
}

/// Makes the `count` calls of a fixture's `calls.json`. Each that still exists must answer, and one that shows stored
/// data must give the same values.
pub fn assert_calls_repeat(scratch: &TempFolder, count: usize) {
    let calls = read_json(scratch, "calls.json");
    assert_eq!(calls.as_array().unwrap().len(), count);
    for calls in calls
        .as_array()
        .unwrap()
        .chunk_by(|one, next| one["folder"] == next["folder"])
    {
        let app = open_workspace(scratch, calls[0]["folder"].as_str().unwrap_or("firm"));
        for call in calls {
            let request = &call["request"];
            let reply = app.call(request.clone());
            if STORED_DATA_CALLS.iter().any(|name| request["call"] == *name) {
                let lost = lost_values(&call["reply"], Some(&reply.unwrap()), &request.to_string());
                assert_eq!(lost, [""; 0]);
            } else if let Err(error) = reply {
                assert_eq!(error["code"], "bad-call", "{request}: {error}");
            }
        }
    }
}
