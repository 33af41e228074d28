//! Tests `workspace::backup::daily`.

use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok, list_table, product_payload, sign};
use base::error::ErrorCode;
use ledger::DAY_MILLIS;
use serde_json::json;
use std::path::Path;
use workspace::backup::daily::{run_if_due, run_on_closing, status};
use workspace::backup::list_folder;
use workspace::backup::rotation::KEPT;

#[test]
fn closing_backs_up_only_after_a_change_and_keeps_one_such_backup() {
    let data = TestFolder::new();
    let target = TestFolder::new();
    let restored = TestFolder::new();
    let app = app_with_firm(&data);
    let workspace = app.workspace().unwrap();
    let chosen = call_ok(
        &app,
        json!({ "call": "set-daily-backup", "folder": target.0, "synchronised": true }),
    );
    assert_eq!(chosen["on_same_drive"], true);
    assert_eq!(chosen["synchronised"], true);
    let close_at = |hour: u8| {
        run_on_closing(&workspace, format!("2099-01-02T{hour}:00:00.000Z").parse().unwrap()).unwrap();
        let names = list_folder(&target.0).unwrap().into_iter().map(|(name, _)| name);
        (names.len(), names.max().unwrap())
    };
    assert_eq!(close_at(10), close_at(11));
    sign(&app, product_payload("P1"));
    assert_eq!(close_at(12).0, 3);
    call_ok(
        &app,
        json!({ "call": "save-draft", "id": null, "form": {}, "kind": "supply-chain.lot-made" }),
    );
    let (count, newest) = close_at(13);
    assert!(count == 3 && newest.contains("T13"), "{newest}");
    let other = restored.open();
    call_ok(
        &other,
        json!({ "call": "restore", "folder": target.0.join(newest), "passphrase": "correct horse" }),
    );
    assert_eq!(other.workspace().unwrap().height(), workspace.height());
}

#[test]
fn keeps_one_backup_a_day_for_two_weeks_and_reports_a_missing_folder() {
    let data = TestFolder::new();
    let target = TestFolder::new();
    let restored = TestFolder::new();
    let app = app_with_firm(&data);
    let workspace = app.workspace().unwrap();
    let choose = |folder: &Path| json!({ "call": "set-daily-backup", "folder": folder });
    assert_eq!(
        call_error_code(&app, choose(Path::new("backups"))),
        ErrorCode::KeysPathRelative.as_str()
    );
    let written = call_ok(&app, choose(&target.0))["written"].take();
    assert!(written.is_string());
    assert_eq!(call_ok(&app, json!({ "call": "about" }))["last_backup"], written);
    std::fs::create_dir(target.0.join("ledger-by-hand.sealroad-backup")).unwrap();
    sign(&app, product_payload("P1"));
    let day = |number: i64| workspace.clock.now().plus_millis(number * DAY_MILLIS);
    for number in (1..=15).chain([15]) {
        run_if_due(&workspace, day(number)).unwrap();
    }
    let mut names: Vec<String> = list_folder(&target.0).unwrap().into_iter().map(|one| one.0).collect();
    names.sort();
    assert_eq!(
        (names.len(), names[0].as_str()),
        (KEPT + 1, "ledger-by-hand.sealroad-backup")
    );
    assert!(names[1].contains(&day(2).to_string()[..10]), "{names:?}");
    let other = restored.open();
    call_ok(
        &other,
        json!({ "call": "restore", "folder": target.0.join(&names[KEPT]), "passphrase": "correct horse" }),
    );
    other.workspace().unwrap().node.wait_for_views();
    assert_eq!(list_table(&other, "products", "all")["total"], 1);

    std::fs::remove_dir_all(&target.0).unwrap();
    run_if_due(&workspace, day(16)).unwrap();
    assert!(status(&workspace).unwrap().failed.is_some() && !target.0.exists());
    std::fs::create_dir(&target.0).unwrap();
    run_if_due(&workspace, day(16)).unwrap();
    assert!(status(&workspace).unwrap().failed.is_none());
}
