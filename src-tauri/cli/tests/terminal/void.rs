//! Tests `sealroad void` on an imported invoice.

use super::{sealroad, set_up, stdout_json};
use serde_json::{Value, json};
use test_support::TempFolder;

#[test]
fn void_shows_what_follows_and_counts_once() {
    let folder = TempFolder::new("void");
    let data = folder.path_of("data");
    let file = folder.path_of("sheet.csv");
    let sheet =
        "Invoice No,Customer,Invoice date,Due date,Currency,Amount\nR-7,Nova,2026-01-05,2026-02-05,USD,1200.50\n";
    std::fs::write(&file, sheet).unwrap();
    let run = |arguments: &[&str]| sealroad(&[arguments, &["--data", &data]].concat());
    set_up(&data);
    let imported = run(&["import", &file, "--as", "invoices"]);
    assert!(imported.status.success(), "{imported:?}");
    let history = || -> Value {
        let app = app::App::open(app::Options {
            data: Some(data.clone().into()),
        })
        .unwrap();
        app.unlock_for_reading(super::PASSPHRASE).unwrap();
        let session = app.call(json!({ "call": "session" })).unwrap();
        let invoice = format!("invoice:{}:R-7", session["party"].as_str().unwrap());
        app.call(json!({ "call": "open", "subject": invoice })).unwrap()["timeline"].take()
    };
    let record = history()[0]["id"].as_str().unwrap().to_owned();
    let void = |more: &[&str]| run(&[&["void", &record, "--reason"], more].concat());

    assert_eq!(void(&[" "]).status.code(), Some(2));
    let planned = String::from_utf8(void(&["twice", "--dry-run"]).stdout).unwrap();
    assert!(planned.contains("R-7") && !planned.contains('{'), "{planned}");
    assert!(history()[0]["voided_by"].is_null());

    let report = stdout_json(&void(&["twice", "--json"]));
    assert_eq!(report["status"], "confirmed");
    let after = history();
    assert_eq!(after[0]["voided_by"], report["records"][0]);
    assert_eq!(after[1]["private"]["note"], "twice");
    let again = void(&["twice"]);
    assert_eq!(again.status.code(), Some(2));
    assert!(String::from_utf8(again.stderr).unwrap().contains("voided already"));
}
