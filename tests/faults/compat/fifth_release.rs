//! Tests that what the fifth release stored still opens whole.

use super::fourth_release::serve_website;
use super::stored_values::{assert_calls_repeat, assert_commands_repeat};
use super::third_release::assert_same;
use super::upgrade::{force_rebuild, rule_set_history};
use super::{assert_runs, confirm_clock, extract, open_workspace, read_json, run_json};
use systems::RuleSet;

const ARCHIVE: &str = "70a205e07.zip";

#[test]
fn roots_and_verdicts_are_unchanged() {
    assert_commands_repeat(&extract(ARCHIVE, "fifth-commands"), 35);
}

#[test]
fn stored_values_are_unchanged() {
    let scratch = extract(ARCHIVE, "fifth-calls");
    let _store = serve_website(&scratch);
    assert_calls_repeat(&scratch, 148);
}

#[test]
fn solo_ledgers_replay_to_their_roots_and_go_on_under_the_newest_rules() {
    let scratch = extract(ARCHIVE, "fifth-solo");
    assert_runs(&scratch, "restore backup --nothing-later --data restored");
    assert_runs(&scratch, "restore shop-backup --nothing-later --data restored-shop");
    std::fs::write(scratch.join("more.csv"), "SKU,Name,Unit\nCORD,Cord,pcs\n").unwrap();
    let sets = [RuleSet::Five, RuleSet::NEWEST];
    for folder in ["restored", "restored-shop", "by-file", "kit", "imported", "readable"] {
        let root = run_json(&scratch, &format!("fsck --json --data {folder}"))["root"].take();
        assert_eq!(force_rebuild(&scratch, folder), root, "{folder}");
        confirm_clock(&scratch, folder);
        assert_runs(&scratch, &format!("import more.csv --as products --data {folder}"));
        assert_eq!(rule_set_history(&scratch.join(folder)), sets, "{folder}");
        assert_runs(&scratch, &format!("fsck --data {folder}"));
    }
}

#[test]
fn alliance_replays_to_its_root_and_keeps_its_credit_reports() {
    let scratch = extract(ARCHIVE, "fifth-alliance");
    let root = read_json(&scratch, "commands.json")[1]["output"]["root"].take();
    assert_eq!(force_rebuild(&scratch, "lane/validator-1"), root);
    for folder in ["creditor", "debtor"] {
        let app = open_workspace(&scratch, folder);
        for pointer in ["/answer", "/report"] {
            assert_same(&scratch, &app, folder, "credit", pointer);
        }
    }
}

#[test]
fn names_and_streets_that_were_never_sealed_stay_readable() {
    let scratch = extract(ARCHIVE, "fifth-readable");
    for folder in ["readable", "readable-member"] {
        let app = open_workspace(&scratch, folder);
        for pointer in ["/row/name", "/row/place", "/timeline/0/payload"] {
            assert_same(&scratch, &app, folder, "open", pointer);
        }
    }
}
