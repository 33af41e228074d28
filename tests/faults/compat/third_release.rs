//! Tests that what the third release stored and printed still opens, and that its partner files still work.

use super::stored_values::{assert_calls_repeat, assert_commands_repeat};
use super::upgrade::{force_rebuild, rule_set_history};
use super::{assert_runs, confirm_clock, extract, open_workspace, read_json, read_text, run_json};
use app::App;
use serde_json::{Value, json};
use systems::RuleSet;
use test_support::TempFolder;

pub const ARCHIVE: &str = "c9197422.zip";

/// The id of one of the open firm's own subjects.
pub fn own(app: &App, subject_type: &str, number: &str) -> String {
    let session = app.call(json!({ "call": "session" })).unwrap();
    format!("{subject_type}:{}:{number}", session["party"].as_str().unwrap())
}

/// Repeats the stored calls of one name on a folder or its copy. A member of each reply must be as it was.
#[track_caller]
pub fn assert_same(scratch: &TempFolder, app: &App, folder: &str, name: &str, pointer: &str) {
    let mut calls: Vec<Value> = serde_json::from_value(read_json(scratch, "calls.json")).unwrap();
    calls.retain(|call| call["folder"] == folder && call["request"]["call"] == name);
    assert!(!calls.is_empty(), "{folder} has no call {name}");
    for call in calls {
        let stored = call["reply"].pointer(pointer).unwrap();
        let reply = app.call(call["request"].clone()).unwrap();
        assert_eq!(reply.pointer(pointer), Some(stored), "{folder}: {name}{pointer}");
    }
}

#[test]
fn roots_and_verdicts_are_unchanged() {
    let scratch = extract(ARCHIVE, "third-commands");
    assert_commands_repeat(&scratch, 26);
}

#[test]
fn stored_values_are_unchanged() {
    assert_calls_repeat(&extract(ARCHIVE, "third-calls"), 94);
}

#[test]
fn solo_ledgers_replay_to_their_roots_and_go_on_under_the_newest_rules() {
    let scratch = extract(ARCHIVE, "third-solo");
    assert_runs(&scratch, "restore backup --nothing-later --data restored");
    std::fs::write(scratch.join("more.csv"), "SKU,Name,Unit\nCORD,Cord,pcs\n").unwrap();
    for folder in ["restored", "typed", "by-file", "supplier", "renumbered", "shop"] {
        let root = run_json(&scratch, &format!("fsck --json --data {folder}"))["root"].take();
        assert_eq!(force_rebuild(&scratch, folder), root, "{folder}");
        confirm_clock(&scratch, folder);
        assert_runs(&scratch, &format!("import more.csv --as products --data {folder}"));
        assert_eq!(
            rule_set_history(&scratch.join(folder)),
            [RuleSet::Three, RuleSet::NEWEST]
        );
        assert_runs(&scratch, &format!("fsck --data {folder}"));
    }
}

#[test]
fn labels_are_printed_as_before() {
    let scratch = extract(ARCHIVE, "third-labels");
    for (index, lot) in ["L1", "L2", "B1", "2026/11"].iter().enumerate() {
        assert_runs(
            &scratch,
            &format!("labels {lot} --hidden-code --out again.csv --data firm"),
        );
        let printed = read_text(&scratch, &format!("labels-{index}.csv"));
        assert_eq!(read_text(&scratch, "again.csv"), printed);
    }
}

#[test]
fn alliance_replays_to_its_root_and_stays_on_set_3() {
    let scratch = extract(ARCHIVE, "third-alliance");
    let root = read_json(&scratch, "commands.json")[1]["output"]["root"].take();
    assert_eq!(force_rebuild(&scratch, "lane/validator-1"), root);
    for folder in [
        "lane/validator-1",
        "member",
        "buyer",
        "seller",
        "moved",
        "moved-supplier",
    ] {
        let page = open_workspace(&scratch, folder)
            .call(json!({ "call": "network" }))
            .unwrap();
        assert_eq!(page["rules"]["current"], 3, "{folder}");
        assert_runs(&scratch, &format!("fsck --data {folder}"));
    }
}

#[test]
fn suppliers_invoices_keep_their_payments() {
    let scratch = extract(ARCHIVE, "third-invoices");
    for folder in ["typed", "by-file"] {
        let app = open_workspace(&scratch, folder);
        for pointer in ["/open", "/rows/0/postings", "/rows/0/is_marked_paid"] {
            assert_same(&scratch, &app, folder, "supplier-invoices", pointer);
        }
    }
}

#[test]
fn protected_shop_and_its_encrypted_backup_keep_parcels_and_page_addresses() {
    let scratch = extract(ARCHIVE, "third-shop");
    assert_runs(&scratch, "restore shop-backup --nothing-later --data restored");
    for folder in ["shop", "restored"] {
        let parcels = run_json(&scratch, &format!("parcels list --json --data {folder}")).to_string();
        assert!(
            parcels.contains("Anna Weber") && parcels.contains("YT2700000000000017"),
            "{parcels}"
        );
        let app = open_workspace(&scratch, folder);
        assert_same(&scratch, &app, "shop", "parcel-page", "/url");
        assert_same(&scratch, &app, "shop", "stock-on-hand", "/totals");
    }
}

#[test]
fn moved_firm_and_its_backup_keep_the_archived_deal() {
    let scratch = extract(ARCHIVE, "third-moved");
    assert_runs(&scratch, "restore moved-backup --data restored");
    for folder in ["moved", "restored"] {
        let app = open_workspace(&scratch, folder);
        let page = app
            .call(json!({ "call": "open", "subject": own(&app, "shipment", "DONE") }))
            .unwrap();
        assert_eq!(page["view"]["stage"], "delivered");
        assert_same(&scratch, &app, "moved", "order-sheet", "/total");
    }
}
