//! Tests the data behind list screens: filter chips, localised names and places.

use crate::testing::{STEPS_TO_DELIVERY, TestFolder, app_with_sample, call_ok, follow_tour, list_table};
use app::App;
use goods::verify;
use ledger::{Evidence, State};
use serde_json::{Value, json};
use systems::supply_chain::records::Hazard;

/// Returns the row numbers under a filter chip and asserts that the chip's count matches.
fn numbers_under_chip(app: &App, name: &str, chip: &str) -> Vec<String> {
    let page = list_table(app, name, chip);
    let rows = page["rows"].as_array().unwrap();
    assert_eq!(page["chips"][chip], rows.len(), "{chip}");
    assert_eq!(page["total"], rows.len(), "{chip}");
    let number = |row: &Value| row["number"].as_str().unwrap().to_owned();
    rows.iter().map(number).collect()
}

#[test]
fn shipment_chip_counts_match_their_rows() {
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    assert_eq!(numbers_under_chip(&app, "shipments", "exception"), ["JL-0117"]);
    assert_eq!(numbers_under_chip(&app, "shipments", "late"), ["JL-0117"]);
    let row = list_table(&app, "shipments", "late")["rows"][0].clone();
    assert_eq!(row["exceptions"], 1);
    assert!(row["expected"].as_str().unwrap() > row["due"].as_str().unwrap());
    let session = call_ok(&app, json!({ "call": "session" }));
    let rail = session["shoes"].as_array().unwrap().iter();
    let mut rail = rail.filter(|identity| identity["profile"]["roles"] == json!(["carrier"]));
    call_ok(
        &app,
        json!({ "call": "step-into", "party": rail.next().unwrap()["party"] }),
    );
    let detail = call_ok(&app, json!({ "call": "open", "subject": row["subject"] }));
    let exception = &detail["view"]["exceptions"][0]["record"];
    let resolved = json!({ "kind": "logistics.exception-resolved.1", "body": { "shipment": row["subject"], "exception": exception, "note": "over" } });
    let review = call_ok(&app, json!({ "call": "review", "payloads": [resolved] }));
    assert_eq!(review["problems"], json!([]));
    call_ok(
        &app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
    assert!(numbers_under_chip(&app, "shipments", "exception").is_empty());
}

/// Returns the rows of a table that match a predicate.
fn rows_matching(app: &App, name: &str, predicate: impl Fn(&Value) -> bool) -> Vec<Value> {
    let page = list_table(app, name, "all");
    page["rows"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|row| predicate(row))
        .cloned()
        .collect()
}

/// Returns the tables whose rows depend on records of other subjects.
fn cross_subject_tables(app: &App) -> Vec<Value> {
    ["items", "lots", "shipments"]
        .map(|name| list_table(app, name, "all"))
        .to_vec()
}

#[test]
fn delivered_goods_show_destination_and_no_exceptions() {
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    let shipment = |app: &App| rows_matching(app, "shipments", |row| row["number"] == "JL-0117").remove(0);
    let carried = |app: &App| {
        let subject = shipment(app)["subject"].clone();
        ["items", "lots"]
            .map(|name| rows_matching(app, name, |row| row["shipment"] == subject))
            .concat()
    };
    let on_the_way = carried(&app);
    assert!(on_the_way.iter().any(|row| row["type"] == "item"), "{on_the_way:?}");
    assert!(
        on_the_way.iter().all(|row| row["place"]["zh"] == "马拉舍维奇"),
        "{on_the_way:?}"
    );
    follow_tour(&app, STEPS_TO_DELIVERY);
    let delivered = carried(&app);
    assert_eq!(delivered.len(), on_the_way.len());
    assert!(
        delivered.iter().all(|row| row["place"]["zh"] == "杜伊斯堡"),
        "{delivered:?}"
    );
    // The detail page shows the same row as the table.
    let opened = call_ok(&app, json!({ "call": "open", "subject": delivered[0]["subject"] }));
    assert_eq!(opened["row"], delivered[0]);
    // The exception was never resolved, but no longer counts after delivery.
    assert!(
        numbers_under_chip(&app, "shipments", "exception").is_empty()
            && numbers_under_chip(&app, "shipments", "late").is_empty()
    );
    assert_eq!(
        (&shipment(&app)["status"], &shipment(&app)["exceptions"]),
        (&json!("delivered"), &json!(0))
    );
    let before = cross_subject_tables(&app);
    let reader = call_ok(&app, json!({ "call": "session" }))["party"].clone();
    drop(app);
    std::fs::remove_file(folder.0.join("sample/views.db")).unwrap();
    let app = folder.open();
    app.workspace().unwrap().node.wait_for_views();
    call_ok(&app, json!({ "call": "step-into", "party": reader }));
    assert_eq!(cross_subject_tables(&app), before);
}

#[test]
fn recall_keeps_other_chips_and_flags_the_shipment() {
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    let recalled = rows_matching(&app, "shipments", |row| row["recalled"] == true);
    let numbers: Vec<_> = recalled.iter().map(|row| row["number"].clone()).collect();
    assert_eq!(numbers, ["JL-0093"]);
    let single = numbers_under_chip(&app, "lots", "single-sourced");
    let lot = rows_matching(&app, "lots", |row| row["status"] == "single-sourced").remove(0);
    let owner = lot["subject"]
        .as_str()
        .unwrap()
        .split(':')
        .skip(1)
        .take(3)
        .collect::<Vec<_>>()
        .join(":");
    call_ok(&app, json!({ "call": "step-into", "party": owner }));
    let recall = json!({ "kind": "supply-chain.recalled.1", "body": {
        "about": [lot["subject"]], "hazard": "serious", "reason": { "en": "r" }, "instruction": { "en": "i" } } });
    let review = call_ok(&app, json!({ "call": "review", "payloads": [recall] }));
    assert_eq!(review["problems"], json!([]));
    call_ok(
        &app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
    assert_eq!(numbers_under_chip(&app, "lots", "single-sourced"), single);
    // Three lots are made from the recalled one.
    let recalled =
        ["own-recall", "inherited-recall", "recalled"].map(|chip| numbers_under_chip(&app, "lots", chip).len());
    assert_eq!(recalled, [2, 3, 5]);
}

#[test]
fn recall_survives_unknown_form_and_missing_record() {
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    let lot = list_table(&app, "lots", "recalled")["rows"][0]["subject"].clone();
    let subject = lot.as_str().unwrap().parse().unwrap();
    let file = app.workspace().unwrap().node.evidence(&subject, Vec::new()).unwrap();
    let mut evidence = Evidence::parse(&file).unwrap();
    let first_recall = |evidence: &Evidence| {
        let (recall, goods) = verify::open_recalls(evidence).remove(0);
        assert_eq!(json!(goods), json!([lot]));
        (recall.hazard, recall.reason.en.is_some())
    };
    for (_, state) in evidence.subjects.iter_mut().filter_map(|shown| shown.present.as_mut()) {
        let mut later = state.value().clone();
        later["form"] = json!("goods.9");
        *state = State::from_value(&later).unwrap();
    }
    assert_eq!(first_recall(&evidence), (Hazard::Serious, true));
    evidence.records.clear();
    assert_eq!(first_recall(&evidence), (Hazard::Serious, false));
}

#[test]
fn party_and_place_names_are_localised() {
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    let route = list_table(&app, "shipments", "late")["rows"][0].clone();
    assert_eq!(
        route["name"],
        json!({ "en": "Changchun → Duisburg", "zh": "长春 → 杜伊斯堡", "de": "Changchun → Duisburg" })
    );
    assert_eq!(route["place"]["zh"], "马拉舍维奇");
    assert!(route["owner"]["zh"].as_str().unwrap().starts_with("吉林"));
    // Search matches the text of records too, not only the names of the location code.
    for text in ["杜伊斯堡", "Intermodal"] {
        let found = call_ok(&app, json!({ "call": "search", "text": text, "limit": 10 }));
        let rows = found["rows"].as_array().unwrap();
        assert!(rows.iter().any(|row| row["number"] == "JL-0117"), "{text}");
    }
    let home = call_ok(&app, json!({ "call": "home" }));
    for entry in [&home["thread"], &home["waiting"][0]] {
        assert!(
            entry["names"]["party"]["zh"].is_string() && entry["names"]["party"]["de"].is_string(),
            "{entry}"
        );
    }
    let parties = list_table(&app, "parties", "all");
    for row in parties["rows"].as_array().unwrap() {
        assert_ne!(row["number"], "self");
        assert!(row["country"].is_string(), "{row}");
    }
    let network = call_ok(&app, json!({ "call": "session" }))["network"]["name"].clone();
    for word in ["示例公司", "Musterfirma", "invented", "虚构", "erfunden"] {
        assert!(network.as_str().unwrap().contains(word), "{network}");
    }
}
