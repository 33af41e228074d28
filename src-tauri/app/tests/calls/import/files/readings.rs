//! Tests the reading of a sheet's columns, its totals, and their confirmation.

use super::documents::{look, run, with_products};
use super::misread::change_reading;
use super::run::import;
use super::shops::{SHOPIFY, order};
use super::undo::undo;
use crate::testing::{TestFolder, call_error_code, call_ok};
use serde_json::{Value, json};
use workspace::local::import_history::{ANSWERS_NAMESPACE, READINGS_NAMESPACE};

const HEAD: &str = "Order No,Customer,Country,SKU,Qty,Unit price,Currency,Incoterm,Zorb";

fn sheet(order: &str) -> String {
    format!("{HEAD}\n{order},Weber,DE,007,10,2.5,EUR,FOB,spring\n")
}

fn new_columns(report: &Value) -> Vec<&str> {
    let columns = report["reading"]["columns"].as_array().unwrap().iter();
    let new = columns.filter(|column| column["is_new"] == true);
    new.map(|column| column["text"].as_str().unwrap()).collect()
}

fn totals(report: &Value, name: &str) -> Value {
    let all = report["reading"]["totals"].as_array().unwrap().iter();
    let named = all.filter(|total| total["name"] == name);
    named.map(|total| json!([total["value"], total["unit"]])).collect()
}

#[test]
fn columns_are_confirmed_once_and_only_by_a_person() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let report_of = |text: &str| look(&app, "orders", text, json!({}))["report"].take();
    let first = sheet("O-1") + "O-2,Weber,DE,007,4,3,USD,FOB,spring\nO-9,Weber,DE,007,many,3,USD,FOB,\n";
    let report = run(&app, "orders", &first, json!({}));
    assert_eq!(totals(&report, "total"), json!([["25", "EUR"], ["12", "USD"]]));
    assert_eq!(totals(&report, "quantity"), json!([["14", "H87"]]));
    let unread = &report["reading"]["columns"][8];
    assert_eq!(unread["meaning"], "ignore");
    assert_eq!(unread["samples"], json!(["spring"]));

    let held = run(&app, "orders", &sheet("O-3"), json!({ "confirmed_only": true }));
    assert_eq!(held["tally"], json!({ "waiting": 1 }));
    assert_eq!(held["reading"]["new"], 9);
    let confirming = json!({ "confirm": true, "answers": { "meaning:Zorb": "reference" } });
    look(&app, "orders", &sheet("O-4"), confirming.clone());
    assert_eq!(report_of(&sheet("O-4"))["reading"]["new"], 9);
    run(&app, "orders", &sheet("O-4"), confirming);
    let released = run(&app, "orders", &sheet("O-3"), json!({ "confirmed_only": true }));
    assert_eq!(released["tally"], json!({ "imported": 1 }));

    let wider = "Zorb,Quux,Order No,Customer,Country,SKU,Qty,Unit price,Currency,Incoterm\n\
        spring,blue,O-5,Weber,DE,007,1,2,EUR,FOB\n";
    let report = run(&app, "orders", wider, json!({ "confirm": true }));
    assert_eq!(new_columns(&report), ["Quux"]);
    assert_eq!(report["reading"]["columns"][0]["meaning"], "reference");
    let unrelated = report_of("Zorb,Auftrag,Kunde,Artikelnummer,Menge\nspring,O-6,Weber,007,1\n");
    assert_eq!(unrelated["reading"]["columns"][0]["meaning"], "ignore");

    let list = json!({ "call": "import-readings", "text": "zorb", "only_new": false, "offset": 0, "limit": 9,
        "language": "en" });
    let known = call_ok(&app, list);
    let mut listed = known["readings"].as_array().unwrap().iter();
    let id = &listed.find(|one| one["is_answer"] != true).unwrap()["reading"]["id"];
    let change =
        |meaning: &str| json!({ "call": "import-readings-confirm", "readings": [{ "id": id, "meaning": meaning }] });
    assert_eq!(call_error_code(&app, change("nonsense")), "import.bad-answer");
    call_ok(&app, change("ignore"));
    let report = report_of(&sheet("O-7"));
    assert_eq!(report["reading"]["columns"][8]["meaning"], "ignore");
    assert_eq!(report["reading"]["new"], 0);

    assert_eq!(report_of(wider)["reading"]["columns"][0]["meaning"], "ignore");

    // The imports of O-5 and O-4 are undone for that change, so their other confirmations stay.
    undo(&app, 5);
    undo(&app, 3);
    assert_eq!(report_of(&sheet("O-7"))["reading"]["new"], 0);
    let other = sheet("O-8").replace("Zorb", "Blip");
    run(&app, "orders", &other, json!({ "confirm": true }));
    undo(&app, 6);
    assert_eq!(new_columns(&report_of(&other)), ["Blip"]);
}

#[test]
fn the_statuses_of_orders_are_counted_and_can_be_changed() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let sheet = "Order No,Customer,SKU,Qty,Unit price,Currency,Status\nA,Weber,007,1,1,EUR,Closed\n\
        B,Weber,007,1,2,EUR,Closed\nC,Weber,007,1,4,EUR,Void\nD,Weber,007,1,8,EUR,Open\n";
    let report_with = |mut answers: Value| {
        answers["delivered-invoiced:all"] = json!("yes");
        look(&app, "orders", sheet, json!({ "answers": answers }))["report"].take()
    };
    let report = report_with(json!({}));
    let statuses = report["reading"]["statuses"].as_array().unwrap().iter();
    let counts: Value = statuses.map(|status| json!([status["text"], status["rows"]])).collect();
    assert_eq!(counts, json!([["Void", 1], ["Closed", 2], ["Open", 1]]));
    assert_eq!(totals(&report, "total"), json!([["11", "EUR"]]));
    assert_eq!(
        report_with(json!({ "order-status:closed": "canceld" }))["tally"]["waiting"],
        2
    );
    let changed = report_with(json!({ "order-status:closed": "cancelled" }));
    assert_eq!(totals(&changed, "total"), json!([["8", "EUR"]]));
}

#[test]
fn a_stale_preview_or_list_leaves_a_colleagues_change() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    run(&app, "orders", &sheet("O-1"), json!({ "confirm": true }));
    let stale = look(&app, "orders", &sheet("O-2"), json!({ "confirm": true }));
    let id = format!(
        "meaning:zorb@{}",
        stale["report"]["reading"]["layout"].as_str().unwrap()
    );
    let confirm = |meaning: &str| {
        let choice = json!({ "id": id, "meaning": meaning, "shown": "ignore" });
        json!({ "call": "import-readings-confirm", "readings": [choice] })
    };
    call_ok(&app, confirm("reference"));
    import(&app, &stale, json!([]));
    assert_eq!(call_error_code(&app, confirm("ignore")), "import.reading-changed");
    let next = look(&app, "orders", &sheet("O-3"), json!({}));
    assert_eq!(next["report"]["reading"]["columns"][8]["meaning"], "reference");
    call_ok(&app, confirm("reference"));
}

#[test]
fn a_remembered_answer_is_changed_in_place_and_its_import_is_offered() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let sheet = "Order No,Customer,Country,SKU,Qty,Unit,Unit price,Currency\nA,Weber,DE,007,2,zorb,120,EUR\n";
    let report = run(&app, "orders", sheet, json!({ "answers": { "unit:zorb": "10 pcs" } }));
    assert_eq!(totals(&report, "quantity"), json!([["20", "H87"]]));
    change_reading(&app, "zorb", "12 pcs");
    let offered = call_ok(&app, json!({ "call": "import-misread", "offset": 0, "limit": 9 }));
    assert_eq!(offered["imports"][0]["id"], 2);
    undo(&app, 2);
    let quantity = || {
        totals(
            &look(&app, "orders", &sheet.replace("\nA,", "\nB,"), json!({}))["report"],
            "quantity",
        )
    };
    assert_eq!(quantity(), json!([["24", "H87"]]));

    let of_release = json!({ "topic": "unit", "value": "zorb", "column": "Unit", "answer": "5 pcs", "file": "a.csv" });
    let workspace = app.workspace().unwrap();
    workspace
        .local_store
        .put(ANSWERS_NAMESPACE, "unit:zorb", &of_release)
        .unwrap();
    change_reading(&app, "zorb", "6 pcs");
    assert_eq!(quantity(), json!([["12", "H87"]]));
}

#[test]
fn a_shops_export_is_confirmed_once_and_stores_nothing_of_its_buyers() {
    let folder = TestFolder::new();
    let app = with_products(&folder);
    let first = SHOPIFY.replace("10.00,007", "10.00,X-9").replace("L-2", "Y-8");
    let options = json!({ "confirm": true, "answers": { "shop-product:x-9": "007", "shop-product:y-8": "L-2" } });
    let report = run(&app, "orders", &first, options);
    assert_eq!(new_columns(&report).len(), 22);
    let mut statuses = report["reading"]["statuses"].as_array().unwrap().iter();
    let pending = statuses.find(|status| status["text"] == "pending").unwrap();
    assert_eq!(json!([pending["meaning"], pending["rows"]]), json!(["unpaid", 1]));
    let workspace = app.workspace().unwrap();
    for namespace in [READINGS_NAMESPACE, ANSWERS_NAMESPACE] {
        for (_, stored, _) in workspace.local_store.list_as::<Value>(namespace).unwrap() {
            assert!(!stored.to_string().contains("Roth"), "{stored}");
        }
    }

    change_reading(&app, "pending", "paid");
    change_reading(&app, "x-9", "L-2");
    let offered = call_ok(&app, json!({ "call": "import-misread", "offset": 0, "limit": 9 }));
    assert_eq!(offered["imports"][0]["id"], 2);
    undo(&app, 2);
    let second = run(
        &app,
        "orders",
        &first.replace('#', "#1"),
        json!({ "confirmed_only": true }),
    );
    assert_eq!(second["reading"]["new"], 0);
    let sale = order(&app, "#12").sale;
    assert!(sale.is_paid);
    assert!(sale.lines[0].product.as_ref().unwrap().as_str().ends_with(":L-2"));
    assert_eq!(second["refused"], json!([]));
}
