//! Tests that the third release's purchases keep their stock, and that a recall finds the lots it suffixed or replaced.

use super::third_release::{ARCHIVE, assert_same, own};
use super::{assert_runs, confirm_clock, extract, open_workspace, read_text};
use app::App;
use serde_json::{Value, json};
use test_support::{TempFolder, poll};

/// Opens a folder, whose first answer must be the stock that the release showed.
fn open_with_same_stock(scratch: &TempFolder, folder: &str) -> App {
    let app = open_workspace(scratch, folder);
    assert_same(scratch, &app, folder, "stock-on-hand", "/totals");
    app
}

/// The pieces that each customer holds, by its name.
fn customers(app: &App, scope: &Value) -> Value {
    let impact = app.call(json!({ "call": "recall-impact", "scope": scope })).unwrap();
    let mut found = json!({});
    let holders = impact["holders"].as_array().unwrap();
    for holder in holders.iter().filter(|holder| holder["role"] == "customer") {
        found[holder["name"]["en"].as_str().unwrap()] = holder["totals"][0]["quantity"]["value"].clone();
    }
    found
}

fn lot_scope(app: &App, number: &str) -> Value {
    json!({ "subjects": [own(app, "lot", number)] })
}

/// The shipments whose receipts Home lists.
fn listed_receipts(app: &App) -> Vec<Value> {
    let home = app.call(json!({ "call": "home" })).unwrap();
    let columns = ["now", "waiting", "watch"].map(|column| home[column].as_array().unwrap());
    let entries = columns.into_iter().flatten();
    let receipts = entries.filter(|entry| entry["code"].as_str().unwrap().starts_with("receipt-"));
    receipts.map(|entry| entry["values"]["shipment"].clone()).collect()
}

#[test]
fn short_receipts_keep_their_stock_and_home_lists_the_differences() {
    let scratch = extract(ARCHIVE, "old-receipts");
    for (folder, expected) in [
        ("typed", vec![]),
        ("by-file", vec!["IN-2026-0001"]),
        ("buyer", vec!["S-1"]),
        ("moved", vec!["IN-2026-0001"]),
    ] {
        let app = open_with_same_stock(&scratch, folder);
        poll(|| {
            let listed = listed_receipts(&app);
            (listed == expected)
                .then_some(())
                .ok_or_else(|| format!("{folder}: {listed:?}"))
        });
    }
}

#[test]
fn recall_of_either_delivery_finds_the_customers_of_both() {
    let scratch = extract(ARCHIVE, "suffixed-lots");
    for folder in ["by-file", "moved"] {
        let app = open_with_same_stock(&scratch, folder);
        for number in ["YT", "YT/2"] {
            let found = customers(&app, &lot_scope(&app, number));
            assert_eq!(found, json!({ "Albers": 20, "Clausen": 30 }), "{folder}: {number}");
        }
    }
}

#[test]
fn members_goods_are_in_a_recall_before_the_keys_are_unlocked() {
    let scratch = extract(ARCHIVE, "locked-buyer");
    let data = Some(scratch.join("buyer"));
    let app = App::open(app::Options { data }).unwrap();
    assert_same(&scratch, &app, "buyer", "recall-impact", "/holders/2/totals/0/quantity");
}

/// Nothing says whether the release added the suffix or a person typed it.
#[test]
fn recall_of_a_typed_lot_asks_about_its_other_delivery() {
    let scratch = extract(ARCHIVE, "typed-lots");
    let app = open_with_same_stock(&scratch, "typed");
    for (number, other) in [("YT", "YT/2"), ("YT/2", "YT")] {
        let impact = app
            .call(json!({ "call": "recall-impact", "scope": lot_scope(&app, number) }))
            .unwrap();
        let question = json!({ "code": "possibly-same-lot", "number": other, "subject": own(&app, "lot", other) });
        assert_eq!(impact["gaps"], json!([question]));
    }
    let both = json!({ "subjects": [own(&app, "lot", "YT"), own(&app, "lot", "YT/2")] });
    assert_eq!(customers(&app, &both), json!({ "Albers": 20, "Clausen": 30 }));
}

#[test]
fn suppliers_files_add_no_goods_again_and_its_recall_finds_both_customers() {
    let scratch = extract(ARCHIVE, "old-files");
    confirm_clock(&scratch, "by-file");
    for file in ["S-2", "recall"] {
        assert_runs(
            &scratch,
            &format!("import by-file-{file}.json --as evidence --data by-file"),
        );
    }
    let app = open_workspace(&scratch, "by-file");
    assert_same(&scratch, &app, "by-file", "stock-on-hand", "/total");
    let notice = app.call(json!({ "call": "recall-cases" })).unwrap()[0]["id"].take();
    let case = app.call(json!({ "call": "recall-case", "id": notice })).unwrap();
    assert_eq!(customers(&app, &case["scope"]), json!({ "Albers": 20, "Clausen": 30 }));
}

#[test]
fn replaced_lot_is_recalled_by_either_number_and_its_old_label_warns() {
    let scratch = extract(ARCHIVE, "replaced-lot");
    confirm_clock(&scratch, "renumbered");
    assert_runs(
        &scratch,
        "recall RIGHT --risk fire --contact recall.example --data renumbered",
    );
    let app = open_workspace(&scratch, "renumbered");
    for number in ["RIGHT", "WRONG"] {
        assert_eq!(
            customers(&app, &lot_scope(&app, number)),
            json!({ "Albers": 20 }),
            "{number}"
        );
    }
    let labels = read_text(&scratch, "labels-wrong.csv");
    let address = labels.split(',').find(|cell| cell.starts_with("https://")).unwrap();
    let verdict = app.call(json!({ "call": "verify-code", "code": address })).unwrap();
    assert_eq!(verdict["label"]["state"], "recalled", "{verdict}");
}
