//! Tests imports: valid rows are signed, invalid ones reported, repeated files recognised, and batches atomic.

use super::clerk::completed_preview;
use super::file_types::preview_request;
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok};
use app::App;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use test_support::has_word;

pub fn preview(app: &App, name: &str, text: &[u8], kind: Option<&str>) -> Value {
    call_ok(
        app,
        json!({ "call": "import-preview", "name": name, "file": STANDARD.encode(text), "as": kind, "mapping": null }),
    )
}

/// The preview in the window.
pub fn look(app: &App, kind: &str, text: &str, answers: Value) -> Value {
    let options = json!({ "confirm": true, "answers": answers });
    call_ok(
        app,
        json!({ "call": "import-preview", "name": "a.csv", "file": STANDARD.encode(text), "as": kind,
            "mapping": null, "options": options }),
    )
}

/// Runs an import to completion, waking on each import event.
pub fn import(app: &App, preview: &Value, corrections: Value) -> Value {
    let (sender, events) = std::sync::mpsc::channel();
    app.subscribe(Box::new(move |event| {
        if event["event"] == "import" {
            sender.send(()).unwrap_or_default();
        }
    }));
    call_ok(
        app,
        json!({ "call": "import-start", "import": preview["import"], "mapping": null, "mended": corrections }),
    );
    loop {
        let progress = call_ok(app, json!({ "call": "import-progress", "import": preview["import"] }));
        if progress["state"] != "running" {
            assert_eq!(progress["report"]["tally"]["unread"], Value::Null, "{progress}");
            return progress;
        }
        events.recv().unwrap();
    }
}

const PRODUCTS_CSV: &str =
    "货号;名称;单位;EAN\n007;被套;件;9506000155227\n008;枕套;件;9506000155228\n;无号;件;\n009;床单;箱;\n007;重复;件;\n";

#[test]
fn valid_rows_are_signed_and_invalid_ones_reported() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let seen = preview(&app, "products.csv", PRODUCTS_CSV.as_bytes(), None);
    assert_eq!(seen["as"], "products");
    assert_eq!(
        (&seen["report"]["rows"], &seen["report"]["accepted"]),
        (&json!(5), &json!(1))
    );
    let faults: Vec<_> = seen["report"]["refused"]
        .as_array()
        .unwrap()
        .iter()
        .map(|one| {
            (
                one["row"].as_u64().unwrap(),
                one["field"].as_str().unwrap(),
                one["code"].as_str().unwrap(),
                one["value"].as_str().unwrap(),
            )
        })
        .collect();
    assert_eq!(
        faults,
        [
            (3, "gtin", "supply-chain.gtin", "9506000155228"),
            (4, "number", "import.missing", ""),
            (5, "unit", "import.unit-unknown", "箱"),
            (6, "number", "shared.already-exists", "007"),
        ]
    );
    assert!(
        seen["report"]["refused"]
            .as_array()
            .unwrap()
            .iter()
            .all(|one| !one["reason"].as_str().unwrap().is_empty())
    );
    let corrections = json!([{ "row": 5, "field": "unit", "value": "件" }]);
    let done = import(&app, &seen, corrections);
    assert_eq!(
        (&done["state"], &done["report"]["accepted"]),
        (&json!("done"), &json!(2))
    );
    let found = call_ok(&app, json!({ "call": "search", "text": "007", "limit": 5 }));
    assert_eq!(found["rows"][0]["number"], "007");
    let again = preview(&app, "other-name.csv", PRODUCTS_CSV.as_bytes(), None);
    assert!(again["report"]["already_imported"].is_string());
}

#[test]
fn damaged_and_empty_files_give_specific_errors() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let call = |bytes: &[u8], kind: &str| json!({ "call": "import-preview", "name": "x", "file": STANDARD.encode(bytes), "as": kind, "mapping": null });
    assert_eq!(call_error_code(&app, call(b"", "products")), "import.empty");
    assert_eq!(
        call_error_code(&app, call(b"PK\x03\x04not a zip", "products")),
        "import.damaged"
    );
    let bad = call_ok(&app, call(b"{\"type\":\"nothing\"}", "epcis"));
    assert_eq!(bad["report"]["accepted"], 0);
    let code = bad["report"]["refused"][0]["code"].as_str().unwrap();
    assert!(code.starts_with("import.epcis"), "{code}");
}

#[test]
fn private_columns_become_commitments_with_stored_openings() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let text = "Shipment No.,Consignor,Consignee,From,To,Mode,Weight\nS-1,Maker,Shop,India,Germany,Rail,12.5\n";
    let seen = preview(&app, "s.csv", text.as_bytes(), Some("shipments"));
    assert_eq!(seen["report"]["refused"], json!([]));
    let done = import(&app, &seen, json!([]));
    assert_eq!(done["report"]["accepted"], 1);
    let records = call_ok(
        &app,
        json!({ "call": "records", "from": null, "to": null, "height": null, "offset": 0, "limit": 50 }),
    );
    let planned = records["records"]
        .as_array()
        .unwrap()
        .iter()
        .find(|one| one["payload"]["kind"] == "logistics.shipment-planned.1")
        .unwrap();
    let record = call_ok(&app, json!({ "call": "record", "id": planned["id"] }));
    assert!(record["text"].as_str().unwrap().contains("\"name\":\"weight\""));
    assert!(!has_word(record["text"].as_str().unwrap(), "12.5"));
    let exported = call_ok(
        &app,
        json!({ "call": "export", "subject": null, "record": planned["id"], "as": "evidence", "for": "full" }),
    );
    let verdict = call_ok(
        &app,
        json!({ "call": "verify", "file": exported["content"], "anchor": null, "not_before": null }),
    );
    assert_eq!(verdict["report"]["verdict"], "accepted");
    let evidence = STANDARD.decode(exported["content"].as_str().unwrap()).unwrap();
    assert!(String::from_utf8(evidence).unwrap().contains("\"12.5\""));
}

/// The expected numbers come from an independent count of the real spreadsheet.
#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn real_spreadsheet_imports_with_expected_warnings() {
    let corpus = std::env::var_os("SEALROAD_CORPUS").expect("SEALROAD_CORPUS is not set");
    let bytes = std::fs::read(std::path::Path::new(&corpus).join("shipments/scms-first-500.csv")).unwrap();
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let seen = completed_preview(&app, preview_request(&bytes, &json!({ "as": "shipments" })));
    let done = import(&app, &seen, json!([]));
    let report = &done["report"];
    assert_eq!(
        (&report["rows"], &report["accepted"], &report["refused"]),
        (&json!(500), &json!(500), &json!([]))
    );
    let count = |field: &str, code: &str| {
        report["doubtful"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|one| one["field"] == field && one["code"] == code)
            .count()
    };
    assert_eq!(count("weight", "import.not-a-number"), 215);
    assert_eq!(count("freight", "import.not-a-number"), 226);
    let dates = report["doubtful"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|one| one["value"] == "Date Not Captured");
    assert_eq!(dates.count(), 130);
    let raw = report["doubtful"]
        .as_array()
        .unwrap()
        .iter()
        .find(|one| one["field"] == "weight")
        .unwrap();
    assert!(!raw["value"].as_str().unwrap().is_empty());
}

#[test]
fn cancelled_import_leaves_only_whole_reported_batches() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let rows: String = (0..1000).map(|i| format!("A-{i},Cover {i},pcs\n")).collect();
    let seen = preview(
        &app,
        "many.csv",
        format!("SKU,Name,Unit\n{rows}").as_bytes(),
        Some("products"),
    );
    assert_eq!(seen["report"]["accepted"], 1000);
    // Cancel after the first batch has been reported.
    let (sender, events) = std::sync::mpsc::channel();
    app.subscribe(Box::new(move |event| {
        if event["event"] == "import" {
            sender.send(()).unwrap_or_default();
        }
    }));
    call_ok(
        &app,
        json!({ "call": "import-start", "import": seen["import"], "mapping": null, "mended": [] }),
    );
    events.recv().unwrap();
    let progress = call_ok(&app, json!({ "call": "import-cancel", "import": seen["import"] }));
    let accepted = progress["report"]["accepted"].as_u64().unwrap();
    assert!(progress["state"] == "cancelled" || accepted == 1000, "{progress}");
    assert_eq!(accepted % 200, 0);
    let records = call_ok(
        &app,
        json!({ "call": "records", "from": null, "to": null, "height": null, "offset": 0, "limit": 1 }),
    );
    assert_eq!(records["total"], accepted + 1);
    // The file is not marked as imported, so importing it again continues with the rest.
    let again = preview(
        &app,
        "many.csv",
        format!("SKU,Name,Unit\n{rows}").as_bytes(),
        Some("products"),
    );
    assert_eq!(again["report"]["accepted"], 1000 - accepted);
    assert_eq!(
        again["report"]["already_imported"].is_null(),
        progress["state"] == "cancelled"
    );
}

/// Row, field and code of each problem.
fn row_problems(list: &Value) -> Vec<(u64, &str, &str)> {
    let list = list.as_array().unwrap().iter();
    list.map(|one| {
        let text = |name: &str| one[name].as_str().unwrap();
        (one["row"].as_u64().unwrap(), text("field"), text("code"))
    })
    .collect()
}

const INVALID_CSV: &str = "SKU,Name,Unit,Net weight (kg),EAN,HS\n0002,Becher,Stk,abc,4006381333932,12\n,,xx,0.0005,,\n";

#[test]
fn all_invalid_cells_are_reported_also_after_correction() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let seen = preview(&app, "bad.csv", INVALID_CSV.as_bytes(), None);
    let report = &seen["report"];
    assert_eq!((&report["rows"], &report["accepted"]), (&json!(2), &json!(0)));
    assert_eq!(
        row_problems(&report["refused"]),
        [
            (2, "gtin", "supply-chain.gtin"),
            (3, "number", "import.missing"),
            (3, "name", "import.missing"),
            (3, "unit", "import.unit-unknown"),
        ]
    );
    let left_out = [
        (2, "net_kg", "import.not-a-number"),
        (3, "net_kg", "import.not-whole-grams"),
    ];
    assert_eq!(
        row_problems(&report["doubtful"]),
        [left_out[0], (2, "hs", "import.hs-form"), left_out[1]]
    );
    let correction = |field: &str, value: &str| json!({ "row": 2, "field": field, "value": value });
    // An invalid correction by the user refuses the row instead of being omitted.
    let again = json!([
        correction("gtin", "4006381333931"),
        correction("hs", ""),
        correction("net_kg", "xyz")
    ]);
    let report = import(&app, &seen, again)["report"].clone();
    assert_eq!(report["accepted"], 0);
    assert_eq!(
        row_problems(&report["refused"])[0],
        (2, "net_kg", "import.not-a-number")
    );
    // A corrected row is parsed again from all its cells.
    let corrections = json!([correction("gtin", "4006381333931"), correction("hs", "")]);
    let report = import(&app, &seen, corrections)["report"].clone();
    assert_eq!(report["accepted"], 1);
    assert_eq!(row_problems(&report["doubtful"]), left_out);
    let unknown = json!({ "call": "import-start", "import": seen["import"], "mapping": null, "mended": [correction("legs.0", "x")] });
    assert_eq!(call_error_code(&app, unknown), "import.no-such-field");
}

#[test]
fn dropped_values_are_reported_as_warnings() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let text = "SKU,Name,Name (en),Unit,Net kg,Net g,EAN\n1,Cup,Mug,pcs,1,1000,4006381333931\n2,Pot,,pcs,1,900,\n3,Pan,,pcs,1,,,stray\n";
    let seen = completed_preview(&app, preview_request(text.as_bytes(), &json!({})));
    assert_eq!(seen["report"]["accepted"], 3);
    assert_eq!(
        row_problems(&seen["report"]["doubtful"]),
        [
            (2, "name", "import.name-twice"),
            (3, "net_g", "import.mass-differs"),
            (4, "", "import.no-header"),
        ]
    );
    let twice =
        json!({ "columns": { "SKU": "number", "Name": "name", "Name (en)": "name", "Unit": "unit" }, "defaults": {} });
    let call =
        json!({ "call": "import-preview", "name": "x", "file": STANDARD.encode(text), "as": null, "mapping": twice });
    assert_eq!(call_error_code(&app, call), "import.field-twice");
}

#[test]
fn missing_cell_message_uses_users_language() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    for (language, expected) in [
        ("en", "Number is missing."),
        ("zh", "缺少编号。"),
        ("de", "Nummer fehlt."),
    ] {
        let mut settings = call_ok(&app, json!({ "call": "settings" }));
        settings["language"] = json!(language);
        call_ok(&app, json!({ "call": "change-settings", "settings": settings }));
        let seen = preview(&app, "p.csv", b"SKU,Name,Unit\n,Cup,pcs\n", None);
        assert_eq!(seen["report"]["refused"][0]["reason"], expected);
    }
}

#[test]
fn file_of_another_kind_is_identified() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let call = |bytes: &[u8], kind: Option<&str>| json!({ "call": "import-preview", "name": "x", "file": STANDARD.encode(bytes), "as": kind, "mapping": null });
    let shipments = b"Shipment No.,Consignor,Consignee,From,To\nS-1,A,B,C,D\n";
    let own = |subject: Value, form: &str| {
        let exported = call_ok(
            &app,
            json!({ "call": "export", "subject": subject, "record": null, "as": form, "for": "full" }),
        );
        STANDARD.decode(exported["content"].as_str().unwrap()).unwrap()
    };
    let us = call_ok(&app, json!({ "call": "session" }))["party"]
        .as_str()
        .unwrap()
        .to_owned();
    let evidence = own(json!(format!("party:{us}:self")), "evidence");
    let anchor = own(Value::Null, "anchor");
    let cases: [(&[u8], Option<&str>, &str); 13] = [
        (b"", Some("epcis"), "import.blank"),
        (b"\xef\xbb\xbf \r\n", Some("epcis"), "import.blank"),
        (b"Internal Server Error", Some("epcis"), "import.not-epcis"),
        (PRODUCTS_CSV.as_bytes(), Some("epcis"), "import.is-table"),
        (PRODUCTS_CSV.as_bytes(), Some("shipments"), "import.is-products"),
        (shipments, Some("products"), "import.is-shipments"),
        (b"{\"type\":\"EPCISDocument\"}", Some("products"), "import.is-events"),
        (&evidence, None, "import.is-evidence"),
        (&evidence, Some("products"), "import.is-evidence"),
        (&anchor, Some("epcis"), "import.is-anchor"),
        (b"<Invoice/>", None, "import.is-xml"),
        (b"\x89PNG\r\n\x1a\n\0\0", None, "import.kind"),
        (b"%PDF-1.7", Some("products"), "import.kind"),
    ];
    for (bytes, kind, code) in cases {
        assert_eq!(call_error_code(&app, call(bytes, kind)), code, "{kind:?}");
    }
    assert_eq!(call_ok(&app, call(shipments, None))["as"], "shipments");
}
