//! Tests that what the second release stored and printed still opens and verifies.

use super::stored_values::{assert_calls_repeat, assert_commands_repeat};
use super::upgrade::{force_rebuild, rule_set_history};
use super::{assert_runs, confirm_clock, extract, open_workspace, read_json, read_text, run_json};
use serde_json::{Value, json};
use systems::RuleSet;

const ARCHIVE: &str = "5fc36cd6.zip";

#[test]
fn roots_and_verdicts_are_unchanged() {
    let scratch = extract(ARCHIVE, "commands");
    assert_commands_repeat(&scratch, 12);
}

#[test]
fn stored_values_are_unchanged() {
    assert_calls_repeat(&extract(ARCHIVE, "calls"), 57);
}

#[test]
fn folder_and_backup_keep_money_files_and_labels_under_the_newest_rules() {
    let scratch = extract(ARCHIVE, "firm");
    let root = read_json(&scratch, "commands.json")[0]["output"]["root"].clone();
    assert_runs(&scratch, "restore backup --nothing-later --data restored");
    for folder in ["firm", "restored"] {
        let run_here = |line: &str| assert_runs(&scratch, &format!("{line} --data {folder}"));
        assert_eq!(force_rebuild(&scratch, folder), root, "{folder}");
        std::fs::write(scratch.join("more.csv"), "SKU,Name,Unit\nCORD,Cord,pcs\n").unwrap();
        confirm_clock(&scratch, folder);
        run_here("import more.csv --as products");
        assert_eq!(rule_set_history(&scratch.join(folder)), [RuleSet::Two, RuleSet::NEWEST]);
        run_here("fsck");

        run_here("export --table invoices --out invoices.csv");
        let invoices = read_text(&scratch, "invoices.csv");
        assert!(invoices.contains("37.02") && invoices.contains("27.02"), "{invoices}");

        let listed = run_json(&scratch, &format!("documents list --json --data {folder}"));
        let [record, place] = ["record", "place"].map(|name| listed["documents"][1][name].as_str().unwrap());
        run_here(&format!("documents save {record} {place} --out {folder}.txt"));
        assert_eq!(read_text(&scratch, &format!("{folder}.txt")), "test report");

        for (index, lot) in ["L1", "L2", "B1", "2026/11"].iter().enumerate() {
            run_here(&format!("labels {lot} --hidden-code --out again.csv"));
            let printed = read_text(&scratch, &format!("labels-{index}.csv"));
            assert_eq!(read_text(&scratch, "again.csv"), printed);
        }
    }
}

#[test]
fn alliance_stays_on_its_rules() {
    let scratch = extract(ARCHIVE, "alliance");
    for folder in ["lane/validator-1", "member"] {
        let page = open_workspace(&scratch, folder)
            .call(json!({ "call": "network" }))
            .unwrap();
        assert_eq!(page["rules"]["current"], 2, "{page}");
        assert_runs(&scratch, &format!("fsck --data {folder}"));
    }
    assert_eq!(rule_set_history(&scratch.join("lane/validator-1")), [RuleSet::Two]);
}

#[test]
fn credit_proof_holds_on_the_day_it_was_made() {
    let scratch = extract(ARCHIVE, "proof");
    let anchor = ledger::Anchor::parse(read_text(&scratch, "lane/anchor.json").as_bytes()).unwrap();
    let proof = read_text(&scratch, "proof.json");
    let then = "2026-12-28T18:00:00.000Z".parse().unwrap();
    for (verifier, refusal) in [("Bank", Value::Null), ("Other", json!("verifier"))] {
        let terms = serde_json::from_value(json!({ "verifier": verifier, "at_least": 200 })).unwrap();
        let checked = finance::credit_proof::check(proof.as_bytes(), (&anchor, &[]), &terms, then).unwrap();
        assert_eq!(json!(checked)["refusal"], refusal);
    }
}
