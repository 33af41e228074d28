//! End-to-end test of the trade that `sealroad story` runs. It checks the effects of each record, verifies the settled
//! contract's evidence with three verifiers, and rebuilds a validator's derived data from its records.

use crate::{VerifyCase, verify_in_python, verify_in_rust, verify_in_typescript, without_checks};
use ledger::Hash;
use node::{DataFolder, Node, SystemClock};
use rusqlite::{Connection, types};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::{Command, Output};
use std::sync::Arc;
use test_support::TempFolder;

/// Record kinds that must occur in this order; others may occur in between.
const EXPECTED_STEPS: [&str; 33] = [
    "supply-chain.processed",
    "marketplace.certified",
    "marketplace.listed",
    "credit.inquired",
    "credit.answered",
    "marketplace.ordered",
    "marketplace.accepted",
    "contracts.offered",
    "contracts.accepted",
    "contracts.met",
    "logistics.packed",
    "logistics.departed",
    "customs.filed",
    "customs.amended",
    "customs.decided",
    "customs.supplied",
    "customs.decided",
    "logistics.arrived",
    "contracts.claimed",
    "contracts.disputed",
    "logistics.corrected",
    "contracts.settlement-offered",
    "contracts.settlement-accepted",
    "marketplace.invoiced",
    "credit.finance-accepted",
    "credit.finance-drawn",
    "marketplace.paid",
    "marketplace.payment-confirmed",
    "marketplace.return-asked",
    "marketplace.return-closed",
    "marketplace.reviewed",
    "supply-chain.recalled",
    "marketplace.certificate-revoked",
];

/// Queries for all data derived from the records, without row numbers that only reflect insertion order.
const DERIVED_QUERIES: [(&str, &str); 10] = [
    (
        "ledger.db",
        "SELECT name, key, count, turn, changed, frontier, state FROM subjects ORDER BY name",
    ),
    (
        "ledger.db",
        "SELECT name, place, record FROM touches JOIN subjects ON number = subject ORDER BY name, place",
    ),
    ("ledger.db", "SELECT number, hash FROM history ORDER BY number"),
    (
        "views.db",
        "SELECT subject, type, number, name, status, place, at, due, expected, exceptions, single, owner, other, shipment, quantity, code, row
           FROM rows ORDER BY subject",
    ),
    ("views.db", "SELECT party, subject FROM parts JOIN rows USING (id) ORDER BY party, subject"),
    ("views.db", "SELECT type, sum(length(replace(lines, char(10), ''))) FROM texts GROUP BY type"),
    ("views.db", "SELECT mark, subject FROM marks ORDER BY mark, subject"),
    (
        "views.db",
        "SELECT derived, source FROM sources ORDER BY derived, source",
    ),
    (
        "views.db",
        "SELECT subject, origin, chapter FROM offers JOIN rows USING (id) ORDER BY subject",
    ),
    (
        "views.db",
        "SELECT subject, evidence, about, since, until FROM backed JOIN rows ON id = offer ORDER BY subject, evidence, about",
    ),
];

/// Deletes all derived tables. `subjects` comes last, so that the count of changed rows is not zero.
const DELETE_DERIVED_SQL: &str =
    "DELETE FROM keys; DELETE FROM recent_keys; DELETE FROM records; DELETE FROM recent_records; DELETE FROM sets;
    DELETE FROM history; DELETE FROM tree; DELETE FROM touches; DELETE FROM subjects;";

fn run_cli(arguments: &[&str]) -> Output {
    let mut program = Command::new(env!("CARGO_BIN_EXE_sealroad-terminal"));
    program.args(arguments).output().unwrap()
}

#[test]
fn full_trade_runs_verifies_and_rebuilds_from_records() {
    let folder = TempFolder::new("trade");
    let output = run_cli(&["story", "--json", "--out", folder.path().to_str().unwrap()]);
    let story: Value = serde_json::from_slice(&output.stdout)
        .unwrap_or_else(|error| panic!("{error}: {}", String::from_utf8_lossy(&output.stderr)));
    assert_steps(&story);
    let rest = [&story["checks"], &story["apart"], &story["mended"], &story["deposit"]];
    assert_eq!(
        (output.status.code(), &story["good"]),
        (Some(0), &json!(true)),
        "{rest:#?}"
    );
    assert_evidence_verifies(folder.path());
    assert_rebuilds_from_records(&folder.path().join("validator-1"));
}

/// The subjects that a step's record changed.
fn effects_of(step: &Value) -> &Vec<Value> {
    step["moved"].as_array().unwrap()
}

/// Asserts that all steps ran, that one arrival scan affects five systems, and that each record has its required
/// effects.
fn assert_steps(story: &Value) {
    let steps = story["steps"].as_array().unwrap();
    let wrong: Vec<&Value> = steps.iter().filter(|step| step["unmoved"] != json!([])).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
    let mut later = steps.iter();
    let missing = EXPECTED_STEPS
        .iter()
        .find(|kind| !later.any(|step| step["step"] == **kind));
    assert_eq!(missing, None, "step is missing or out of order");

    let newest = |kind: &str| steps.iter().rfind(|step| step["step"] == kind).unwrap();
    let arrived = effects_of(newest("logistics.arrived")).iter();
    let arrived: BTreeSet<&str> = arrived.map(|moved| moved["type"].as_str().unwrap()).collect();
    for system in ["shipment", "order", "contract", "filing", "credit"] {
        assert!(arrived.contains(system), "{system}: {arrived:?}");
    }
    let contradicting: Vec<&Value> = steps.iter().filter(|step| step["contradictions"].is_array()).collect();
    assert_eq!(contradicting.len(), 1, "{contradicting:#?}");
    assert_eq!(contradicting[0]["step"], "customs.filed");
    // The buyer's payment reached the lender, which repays the loan.
    let mut paid = effects_of(newest("marketplace.payment-confirmed")).iter();
    let loan = paid.find(|moved| moved["type"] == "finance").unwrap();
    assert_eq!(loan["after"]["stage"], "repaid", "{loan:#}");
    assert_eq!(story["checks"]["owed"][0], 100, "{:#}", story["checks"]);
}

/// Asserts that three verifiers accept the settled contract's evidence and refuse it with an altered penalty.
fn assert_evidence_verifies(folder: &Path) {
    let [path, anchor_path] = ["evidence.json", "anchor.json"].map(|name| folder.join(name));
    let [honest, anchor] = [&path, &anchor_path].map(|path| fs::read(path).unwrap());
    let good: Value = serde_json::from_slice(&honest).unwrap();
    let place =
        |array: &str, predicate: &dyn Fn(&Value) -> bool| good[array].as_array().unwrap().iter().position(predicate);
    let contract = place("subjects", &|entry| entry["subject"] == good["about"]).unwrap();
    let settled = place("records", &|entry| {
        entry["record"]["kind"] == "contracts.settlement-offered.1"
    });
    let met = format!("/subjects/{contract}/state/terms/0/met");
    let share = format!("/records/{}/record/body/share", settled.unwrap());
    let changed = |penalty: &str| {
        let mut forged = good.clone();
        assert_eq!(forged.pointer(penalty), Some(&json!(100)), "{penalty}");
        *forged.pointer_mut(penalty).unwrap() = json!(50);
        serde_json::to_vec(&forged).unwrap()
    };
    let files = [honest, changed(&met), changed(&share)];
    let cases: Vec<VerifyCase> = files
        .iter()
        .enumerate()
        .map(|(number, bytes)| {
            let file = folder.join(format!("told-{number}.json"));
            fs::write(&file, bytes).unwrap();
            VerifyCase {
                file,
                anchor: Some(anchor_path.clone()),
                not_before: None,
            }
        })
        .collect();
    let rust_reports: Vec<Value> = files
        .iter()
        .map(|file| verify_in_rust(file, Some(&anchor), None))
        .collect();
    let verdicts: Vec<[&Value; 2]> = rust_reports
        .iter()
        .map(|one| [&one["verdict"], &one["first_failed"]])
        .collect();
    assert_eq!(
        json!(verdicts),
        json!([["accepted", null], ["refused", "state"], ["refused", "signature"]])
    );
    assert_eq!(verify_in_typescript(&cases), rust_reports);
    assert_eq!(verify_in_python(&cases), without_checks(&rust_reports));

    let [path, anchor] = [&path, &anchor_path].map(|path| path.to_str().unwrap());
    let output = run_cli(&["verify", path, "--anchor", anchor, "--lang", "en"]);
    let output = String::from_utf8(output.stdout).unwrap();
    assert!(output.contains("2 × 0.5% = 1%"), "{output}");
}

/// Hashes the result of each derived-data query, once the views are ready.
fn hash_derived_data(ledger: &Path) -> [Hash; DERIVED_QUERIES.len()] {
    let node = Node::open(&DataFolder::open(ledger).unwrap(), None, Arc::new(SystemClock)).unwrap();
    node.wait_for_views();
    node.stop();
    DERIVED_QUERIES.map(|(file, sql)| {
        let database = Connection::open(ledger.join(file)).unwrap();
        let mut statement = database.prepare(sql).unwrap();
        let columns = statement.column_count();
        let rows = statement.query_map([], |row| {
            let row: rusqlite::Result<Vec<types::Value>> = (0..columns).map(|column| row.get(column)).collect();
            row
        });
        let rows: Vec<Vec<types::Value>> = rows.unwrap().map(Result::unwrap).collect();
        assert!(!rows.is_empty(), "{sql}");
        Hash::of(format!("{rows:?}").as_bytes())
    })
}

/// Asserts that fsck detects an altered state and view row, and that repair rebuilds all derived data identically.
fn assert_rebuilds_from_records(ledger: &Path) {
    let before = hash_derived_data(ledger);
    let change = |file: &str, sql: &str| {
        let database = Connection::open(ledger.join(file)).unwrap();
        database.execute_batch(sql).unwrap();
        assert!(database.changes() > 0, "{sql}");
    };
    change(
        "ledger.db",
        r#"UPDATE subjects SET state = CAST(replace(CAST(state AS TEXT), '"met":100', '"met":90') AS BLOB) WHERE name LIKE 'contract:%'"#,
    );
    change("views.db", "UPDATE rows SET name = 'Cower' WHERE type = 'product'");
    let found = node::fsck(ledger).unwrap().faults;
    let files: BTreeSet<&str> = found.iter().map(|fault| fault.file).collect();
    assert_eq!(files, BTreeSet::from(["ledger.db", "views.db"]), "{found:?}");

    change("ledger.db", DELETE_DERIVED_SQL);
    let repaired = node::repair(&DataFolder::open(ledger).unwrap(), false, &mut |_, _| {}).unwrap();
    assert!(repaired.rebuilt && repaired.after.clean, "{repaired:?}");
    assert!(repaired.blocks_by_peer.is_empty(), "the others have gone");
    assert!(!ledger.join("views.db").exists());
    assert_eq!(hash_derived_data(ledger), before);
}
