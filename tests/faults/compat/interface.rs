//! Tests that the commands, flags, exit codes and JSON of the first release still hold. Only additions are allowed.

use super::{extract_fixtures, open_workspace, read_json, run};
use serde_json::{Value, json};
use std::mem::discriminant;
use test_support::TempFolder;

/// The replies of these calls depend on neither the day nor the computer, so their values are compared too.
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
    "status-log",
];

/// Optional members that a correction has left empty. LATER was invoiced and then packed, so its holder is certain.
const CORRECTED_MEMBERS: &[&str] = &[r#":LATER"]}}.possible_holders"#];

/// The paths at which `new` lacks a member of `old` or has another type; with `exact`, also another value.
fn breaking_changes(old: &Value, new: Option<&Value>, exact: bool, path: &str) -> Vec<String> {
    let same = match (old, new) {
        (_, None) => CORRECTED_MEMBERS.iter().any(|member| path.ends_with(member)),
        (Value::Object(old), Some(Value::Object(new))) => {
            let member = |(name, old)| breaking_changes(old, new.get(name), exact, &format!("{path}.{name}"));
            return old.iter().flat_map(member).collect();
        }
        (Value::Array(old), Some(Value::Array(new))) if !exact || old.len() == new.len() => {
            // Without `exact` a list may differ in length or order, but its entries retain their members.
            let compared = old.iter().zip(new).take(if exact { usize::MAX } else { 1 });
            let entry = |(old, new)| breaking_changes(old, Some(new), exact, &format!("{path}[]"));
            return compared.flat_map(entry).collect();
        }
        (_, Some(new)) if exact => old == new,
        (_, Some(new)) => old.is_null() || new.is_null() || discriminant(old) == discriminant(new),
    };
    Vec::from_iter((!same).then(|| format!("{path}: {old} is now {new:?}")))
}

#[test]
fn comparison_allows_only_additions() {
    let old = json!({ "a": [{ "b": 1 }] });
    let count = |new: Value, exact| breaking_changes(&old, Some(&new), exact, "").len();
    assert_eq!(count(json!({ "a": [{ "b": 1, "c": 2 }], "d": 3 }), true), 0);
    assert_eq!(count(json!({ "a": [{ "b": 2 }] }), false), 0);
    assert_eq!(count(json!({ "a": [{ "b": 2 }] }), true), 1);
    assert_eq!(count(json!({ "a": [{ "b": "1" }] }), false), 1);
    assert_eq!(count(json!({ "a": [{ "c": 1 }] }), false), 1);
}

#[test]
fn every_command_keeps_its_flags() {
    assert_flags_remain(&extract_fixtures("released-flags"), 56);
}

/// Checks the `count` commands of a fixture's `flags.json`.
pub fn assert_flags_remain(scratch: &TempFolder, count: usize) {
    let commands = read_json(scratch, "flags.json");
    assert_eq!(commands.as_object().unwrap().len(), count);
    for (command, flags) in commands.as_object().unwrap() {
        let output = run(scratch, &format!("{command} -h"));
        assert!(output.status.success(), "{command}: {output:?}");
        let help = String::from_utf8(output.stdout).unwrap();
        for flag in flags.as_array().unwrap() {
            // An optional value follows its flag in brackets.
            let mut words = help.split(|c: char| c.is_whitespace() || c == '[');
            assert!(words.any(|word| flag == word), "{command} {flag}");
        }
    }
}

#[test]
fn ledger_roots_and_evidence_verdicts_are_unchanged() {
    assert_commands_repeat(&extract_fixtures("released-commands"), 16);
}

/// Runs the `count` commands of a fixture's `commands.json` and compares their results with the stored ones.
pub fn assert_commands_repeat(scratch: &TempFolder, count: usize) {
    let commands = read_json(scratch, "commands.json");
    assert_eq!(commands.as_array().unwrap().len(), count);
    for command in commands.as_array().unwrap() {
        let line = command["arguments"].as_str().unwrap();
        let output = run(scratch, line);
        assert_eq!(command["exit"], output.status.code().unwrap(), "{line}: {output:?}");
        let new: Value = serde_json::from_slice(&output.stdout).unwrap();
        let old = &command["output"];
        assert_eq!(breaking_changes(old, Some(&new), false, line), [""; 0]);
        for name in ["height", "root", "verdict", "first_failed", "as_of", "not_proved"] {
            assert_eq!(old.get(name), new.get(name), "{line}: {name}");
        }
    }
}

#[test]
fn call_replies_keep_their_members() {
    assert_calls_repeat(&extract_fixtures("released-calls"), 23);
}

/// Makes the `count` calls of a fixture's `calls.json` and compares their replies with the stored ones.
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
            let new = app.call(request.clone()).unwrap();
            let stored = STORED_DATA_CALLS.iter().any(|name| request["call"] == *name);
            assert_eq!(
                breaking_changes(&call["reply"], Some(&new), stored, &request.to_string()),
                [""; 0]
            );
        }
    }
}
