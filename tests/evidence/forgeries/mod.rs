//! Tests forged variants of a fresh demo's evidence. All three verifiers must refuse each one at the check that
//! docs/protocol.md, section 10, specifies.

mod cases;
mod fixtures;

use serde_json::{Value, json};

use crate::{VerifyCase, verify_in_python, verify_in_rust, verify_in_typescript, without_checks};
use fixtures::EvidenceFixtures;

/// Builder of a forged evidence file, with the check that must fail first.
struct Forgery {
    name: &'static str,
    first_failed: &'static str,
    file: Value,
}

impl Forgery {
    fn new(name: &'static str, first_failed: &'static str, file: &Value) -> Self {
        Self {
            name,
            first_failed,
            file: file.clone(),
        }
    }

    /// Replaces the value at a JSON pointer.
    fn set(mut self, pointer: &str, value: impl Into<Value>) -> Self {
        *self.file.pointer_mut(pointer).unwrap() = value.into();
        self
    }

    /// Retains the matching entries of an array. Panics if none is removed.
    fn retain(mut self, array: &str, predicate: impl Fn(&Value) -> bool) -> Self {
        let entries = self.file[array].as_array_mut().unwrap();
        let before = entries.len();
        entries.retain(|entry| predicate(entry));
        assert!(entries.len() < before, "{}: nothing taken from {array}", self.name);
        self
    }

    /// Removes the matching records, and the blocks that become empty.
    fn without_records(self, is_removed: impl Fn(&Value) -> bool) -> Self {
        self.retain("records", |item| !is_removed(item)).without_empty_blocks()
    }

    fn without_empty_blocks(mut self) -> Self {
        let heights: Vec<Value> = array_of(&self.file, "records")
            .iter()
            .map(|item| item["height"].clone())
            .collect();
        let blocks = self.file["blocks"].as_array_mut().unwrap();
        blocks.retain(|block| heights.contains(&block["header"]["height"]));
        self
    }

    /// Merges in the entries of another file's array, deduplicated and sorted.
    fn merge(mut self, array: &str, other: &Value, order: impl Fn(&Value) -> (u64, u64, String)) -> Self {
        let entries = self.file[array].as_array_mut().unwrap();
        let before = entries.len();
        for entry in array_of(other, array) {
            if !entries.iter().any(|existing| order(existing) == order(entry)) {
                entries.push(entry.clone());
            }
        }
        assert!(entries.len() > before, "{}: nothing joined to {array}", self.name);
        entries.sort_by_key(order);
        self
    }
}

fn array_of<'a>(file: &'a Value, array: &str) -> &'a Vec<Value> {
    file[array].as_array().unwrap()
}

/// Index of the first matching entry.
fn index_of(file: &Value, array: &str, predicate: impl Fn(&Value) -> bool) -> usize {
    array_of(file, array).iter().position(predicate).unwrap()
}

fn writes_subject(item: &Value, subject: &str) -> bool {
    item["record"]["subjects"].as_array().unwrap().contains(&json!(subject))
}

fn is_kind(item: &Value, kind: &str) -> bool {
    item["record"]["kind"] == kind
}

#[test]
fn three_verifiers_refuse_each_forgery_at_same_check() {
    let fixtures = EvidenceFixtures::build();
    let honest = serde_json::to_vec(&fixtures.good).unwrap();
    let anchor = fixtures.demo.anchor.as_slice();
    let found = verify_in_rust(&honest, Some(anchor), None);
    assert_eq!(found["verdict"], "accepted", "the file they start from: {found}");
    let mut forgeries = cases::recall_forgeries(&fixtures);
    forgeries.extend(cases::record_forgeries(&fixtures));
    forgeries.extend(cases::inclusion_forgeries(&fixtures));
    forgeries.extend(cases::head_forgeries(&fixtures));
    forgeries.extend(cases::network_forgeries(&fixtures));
    forgeries.extend(cases::mandate_forgeries(&fixtures));
    forgeries.extend(cases::closure_forgeries(&fixtures));
    forgeries.extend(cases::state_forgeries(&fixtures));
    forgeries.extend(cases::encoding_forgeries(&fixtures));
    let files: Vec<Vec<u8>> = forgeries
        .iter()
        .map(|forgery| serde_json::to_vec(&forgery.file).unwrap())
        .collect();
    let cases: Vec<VerifyCase> = files
        .iter()
        .enumerate()
        .map(|(number, file)| VerifyCase {
            file: fixtures.demo.write_file(&format!("lie-{number}.json"), file),
            anchor: Some(fixtures.anchor().to_path_buf()),
            not_before: None,
        })
        .collect();
    let typescript_reports = verify_in_typescript(&cases);
    let python_reports = verify_in_python(&cases);
    assert_eq!(
        (typescript_reports.len(), python_reports.len()),
        (forgeries.len(), forgeries.len())
    );
    let mut failures = Vec::new();
    for (number, (forgery, file)) in forgeries.iter().zip(&files).enumerate() {
        let rust_result = verify_in_rust(file, Some(anchor), None);
        let expected = json!(["refused", forgery.first_failed]);
        let reports = [&rust_result, &typescript_reports[number], &python_reports[number]];
        if reports
            .iter()
            .any(|reports| json!([reports["verdict"], reports["first_failed"]]) != expected)
            || rust_result != typescript_reports[number]
        {
            failures.push(format!("{}: asked {expected}, said {reports:?}", forgery.name));
        }
    }
    assert!(failures.is_empty(), "{} lies:\n{}", failures.len(), failures.join("\n"));
    assert!(forgeries.len() >= 30, "only {} forgeries", forgeries.len());
    println!(
        "{} lies about the demo refused, by Rust, TypeScript and Python for the same reason",
        forgeries.len()
    );
}

#[test]
fn older_evidence_is_accepted_unless_minimum_height_is_set() {
    let fixtures = EvidenceFixtures::build();
    let then = &fixtures.older["head"];
    let now = &fixtures.good["head"];
    let heights = [then, now].map(|head| head["height"].as_u64().unwrap());
    assert!(heights[0] + 2 < heights[1], "{heights:?}");
    let case = |not_before| VerifyCase {
        file: fixtures.demo.evidence_file(),
        anchor: Some(fixtures.anchor().to_path_buf()),
        not_before,
    };
    let cases = [case(None), case(Some(heights[0])), case(Some(heights[1]))];
    let verify_case =
        |case: &VerifyCase| verify_in_rust(&fixtures.demo.evidence, Some(&fixtures.demo.anchor), case.not_before);
    let rust_result: Vec<Value> = cases.iter().map(verify_case).collect();
    for accepted in &rust_result[..2] {
        assert_eq!(accepted["verdict"], "accepted");
        assert_eq!(
            accepted["as_of"],
            json!({"height": then["height"], "time": then["time"]})
        );
    }
    assert_eq!(rust_result[2]["verdict"], "refused");
    assert_eq!(rust_result[2]["first_failed"], "freshness");
    assert_eq!(verify_in_typescript(&cases), rust_result);
    assert_eq!(verify_in_python(&cases), without_checks(&rust_result));
}
