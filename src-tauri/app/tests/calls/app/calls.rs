//! Tests first run, the sample company and its tour, drafts, signing and verification.

use crate::testing::{
    STEPS_TO_DELIVERY, TestFolder, app_with_firm, app_with_sample, call_error_code, call_ok, follow_tour, list_table,
    product_payload, test_profile,
};
use app::{App, Options};
use serde_json::{Value, json};
use std::collections::BTreeMap;

#[test]
fn first_run_set_up_lock_and_unlock() {
    let folder = TestFolder::new();
    let app = folder.open();
    assert_eq!(call_ok(&app, json!({ "call": "session" }))["stage"], "first-run");
    assert_eq!(call_error_code(&app, json!({ "call": "home" })), "first-run");
    let short = json!({ "call": "set-up", "profile": test_profile(), "passphrase": "short" });
    assert_eq!(call_error_code(&app, short), "passphrase-short");
    let session = call_ok(
        &app,
        json!({ "call": "set-up", "profile": test_profile(), "passphrase": "correct horse" }),
    );
    assert_eq!(session["stage"], "ready");
    assert_eq!(session["party_view"]["profile"]["name"]["en"], "Test firm");
    assert_eq!(session["height"], 1);
    assert_eq!(session["locked"], false);
    drop(app);
    let app = folder.open();
    let locked = call_ok(&app, json!({ "call": "session" }));
    assert_eq!((&locked["stage"], &locked["locked"]), (&json!("locked"), &json!(true)));
    assert_eq!(
        call_error_code(&app, json!({ "call": "unlock", "passphrase": "wrong horse!" })),
        "node.wrong-passphrase"
    );
    assert_eq!(
        call_ok(&app, json!({ "call": "unlock", "passphrase": "correct horse" }))["stage"],
        "ready"
    );
}

#[test]
fn two_starts_on_one_folder_give_a_clear_error() {
    let folder = TestFolder::new();
    let _first = folder.open();
    let second = App::open(Options {
        data: Some(folder.0.clone()),
    });
    assert_eq!(second.err().unwrap().code, "node.in-use");
}

#[test]
fn unknown_calls_and_unknown_members_are_refused() {
    let folder = TestFolder::new();
    let app = folder.open();
    assert_eq!(call_error_code(&app, json!({ "call": "nothing" })), "bad-call");
    assert_eq!(
        call_error_code(&app, json!({ "call": "session", "more": 1 })),
        "bad-call"
    );
}

#[test]
fn a_malformed_request_names_the_path_of_its_member() {
    let folder = TestFolder::new();
    let app = folder.open();
    let lot = json!({ "kind": "supply-chain.lot-made.1", "body": {
        "number": "批-1", "origin": "CN", "place": { "name": "宁波" },
        "product": "product:did:key:z6MkhaXgBZDvotDkL5257faiztiGiC2QtKLGpbnnEGta2doK:P",
        "quantity": { "value": 5, "scale": 0, "unit": "H87" },
        "at": { "time": "2026-03-02T01:00:00.000Z", "zone": "+08:00" },
    } });
    let request = json!({ "call": "review", "payloads": [product_payload("P"), lot], "attached": ["a", "b"] });
    let error_with = |path: &str, value: Option<Value>| {
        let mut request = request.clone();
        let pointer = format!("/{}", path.replace('.', "/"));
        let (parent, name) = pointer.rsplit_once('/').unwrap();
        match (request.pointer_mut(parent).unwrap(), value) {
            (Value::Array(items), Some(value)) => items[name.parse::<usize>().unwrap()] = value,
            (object, Some(value)) => object[name] = value,
            (object, None) => drop(object.as_object_mut().unwrap().remove(name)),
        }
        app.call(request).unwrap_err()
    };
    assert_ne!(app.call(request.clone()).unwrap_err()["code"], "bad-call");
    let faults = [
        ("more", Some(json!(1))),
        ("payloads", None),
        ("attached.1", Some(json!(7))),
        ("payloads.1.kind", Some(json!("nothing"))),
        ("payloads.1.body", None),
        ("payloads.1.body", Some(json!("text"))),
        ("payloads.1.body.more", Some(json!(1))),
        ("payloads.1.body.number", Some(json!({ "en": "L" }))),
        ("payloads.1.body.number", Some(json!(["L"]))),
        ("payloads.1.body.origin", Some(json!(true))),
        ("payloads.1.body.origin", None),
        ("payloads.1.body.product", Some(json!("灯"))),
        ("payloads.1.body.place", Some(json!(1))),
        ("payloads.1.body.at.time", Some(json!("yesterday"))),
        ("payloads.1.body.at.zone", None),
        ("payloads.1.body.at.zone", Some(json!(8))),
        ("payloads.1.body.quantity.value", Some(json!(12.5))),
        ("payloads.1.body.quantity.scale", Some(json!(-300))),
        ("payloads.1.body.quantity.unit", Some(json!("pieces"))),
    ];
    for (path, value) in faults {
        let error = error_with(path, value);
        assert_eq!(error["code"], "bad-call", "{path}: {error}");
        assert_eq!(error["field"], path, "{error}");
    }
    let error = error_with("payloads.1.body.at.zone", None);
    assert_eq!(
        error["values"]["what"],
        "`payloads.1.body.at.zone`: missing field `zone`"
    );
    // The path ends at an enum; `product.name` would name a member that no request has.
    let line = json!({ "product": { "new": { "number": "P" } } });
    let order = json!({ "call": "order-review", "input": { "lines": [line] } });
    assert_eq!(app.call(order).unwrap_err()["field"], "input.lines.0.product");
}

#[test]
fn draft_is_saved_reviewed_signed_and_removed() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let draft = call_ok(
        &app,
        json!({ "call": "save-draft", "id": null, "form": { "number": "P" }, "kind": "supply-chain.product-defined" }),
    );
    assert_eq!(call_ok(&app, json!({ "call": "drafts" })).as_array().unwrap().len(), 1);
    let bad = json!({ "kind": "supply-chain.product-defined.1", "body": { "number": "", "name": { "en": "Thing" }, "unit": "H87" } });
    let checked = call_ok(&app, json!({ "call": "check", "payload": bad }));
    assert_eq!(checked["problems"][0]["field"], "number");
    let review = call_ok(
        &app,
        json!({ "call": "review", "payloads": [product_payload("P-1"), product_payload("P-2")] }),
    );
    assert_eq!(review["problems"], json!([]));
    assert!(
        review["records"][0]["text"]
            .as_str()
            .unwrap()
            .contains("\"number\":\"P-1\"")
    );
    let sign = json!({ "call": "sign", "review": review["review"], "draft": draft["id"] });
    let signed = call_ok(&app, sign.clone());
    assert_eq!(signed["records"][1][1], "confirmed");
    assert_eq!(call_error_code(&app, sign), "review-gone");
    assert_eq!(call_ok(&app, json!({ "call": "drafts" })), json!([]));
    let record = call_ok(&app, json!({ "call": "record", "id": signed["records"][0][0] }));
    let steps: Vec<_> = record["proof"]
        .as_array()
        .unwrap()
        .iter()
        .map(|step| (step["code"].as_str().unwrap(), step["passed"] == true))
        .collect();
    assert_eq!(
        steps,
        [
            ("signature", true),
            ("mandate", true),
            ("inclusion", true),
            ("quorum", true),
            ("completeness", true)
        ]
    );
    // The second of the same number breaks a rule, and nothing is signed.
    let again = call_ok(&app, json!({ "call": "review", "payloads": [product_payload("P-1")] }));
    assert_eq!(again["problems"][0]["code"], "shared.already-exists");
    assert_eq!(
        call_error_code(
            &app,
            json!({ "call": "sign", "review": again["review"], "draft": null })
        ),
        "shared.already-exists"
    );
}

#[test]
fn the_sample_fills_every_table() {
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    for (name, least) in [
        ("products", 3),
        ("lots", 12),
        ("items", 20),
        ("shipments", 4),
        ("parties", 6),
    ] {
        let total = list_table(&app, name, "all")["total"].as_u64().unwrap();
        assert!(total >= least, "{name}: {total}");
    }
    assert_eq!(list_table(&app, "lots", "recalled")["total"], 1);
    let home = call_ok(&app, json!({ "call": "home" }));
    assert_eq!(home["thread"]["code"], "thread.arrive");
    let watched: Vec<_> = home["watch"]
        .as_array()
        .unwrap()
        .iter()
        .map(|entry| entry["code"].as_str().unwrap())
        .collect();
    assert!(watched.contains(&"recall") && watched.contains(&"late"), "{watched:?}");
    assert_eq!(home["waiting"][0]["code"], "offer-unanswered");
    assert_eq!(
        call_error_code(&app, json!({ "call": "load-sample" })),
        "already-founded"
    );
}

#[test]
fn every_row_opens_and_traces() {
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    for name in ["products", "lots", "items", "shipments", "parties"] {
        for row in list_table(&app, name, "all")["rows"].as_array().unwrap() {
            let detail = call_ok(&app, json!({ "call": "open", "subject": row["subject"] }));
            assert_eq!(detail["row"]["subject"], row["subject"]);
            assert!(!detail["timeline"].as_array().unwrap().is_empty());
        }
    }
    let lot = list_table(&app, "lots", "all")["rows"]
        .as_array()
        .unwrap()
        .iter()
        .find(|row| row["number"] == "DC-1101")
        .unwrap()["subject"]
        .clone();
    let trace = call_ok(&app, json!({ "call": "trace", "subject": lot }));
    let steps: Vec<i64> = trace["nodes"]
        .as_array()
        .unwrap()
        .iter()
        .map(|node| node["step"].as_i64().unwrap())
        .collect();
    assert!(
        steps.contains(&-2) && steps.contains(&0) && steps.contains(&1),
        "{steps:?}"
    );
}

#[test]
fn search_finds_text_codes_and_scanned_labels() {
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    let item = &list_table(&app, "items", "all")["rows"][0];
    let code = item["code"].as_str().unwrap();
    let parts: Vec<&str> = code.split('/').collect();
    for (text, read_as) in [
        (
            format!("https://example.com/01/{}/21/{}", parts[1], parts[3]),
            "digital-link",
        ),
        (format!("(01){}(21){}", parts[1], parts[3]), "digital-link"),
        (format!("]C101{}21{}", parts[1], parts[3]), "digital-link"),
    ] {
        let found = call_ok(&app, json!({ "call": "search", "text": text, "limit": 10 }));
        assert_eq!(
            (found["read_as"].as_str().unwrap(), &found["exact"]),
            (read_as, &item["subject"]),
            "{text}"
        );
        let verdict = call_ok(&app, json!({ "call": "verify-code", "code": text }));
        assert_eq!(verdict["report"]["verdict"], "accepted");
    }
    let printed = format!(
        "sealroad:{}?network=00aa11bb22cc33dd",
        item["subject"].as_str().unwrap()
    );
    let found = call_ok(&app, json!({ "call": "search", "text": printed, "limit": 10 }));
    assert_eq!(found["exact"], item["subject"]);
    let gtin = call_ok(&app, json!({ "call": "search", "text": parts[1], "limit": 10 }));
    assert_eq!(gtin["read_as"], "gtin");
    assert!(gtin["exact"].as_str().unwrap().starts_with("product:"));
    let by_text = call_ok(&app, json!({ "call": "search", "text": "被套", "limit": 10 }));
    assert!(!by_text["rows"].as_array().unwrap().is_empty());
}

#[test]
fn a_label_on_a_package_leads_to_its_shipment() {
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    app.workspace().unwrap().node.wait_for_views();
    let shipments = list_table(&app, "shipments", "all");
    let marked = shipments["rows"].as_array().unwrap().iter().find_map(|row| {
        let shipment = call_ok(&app, json!({ "call": "open", "subject": row["subject"] }));
        let mark = shipment["view"]["packages"][0]["mark"].as_str()?.to_owned();
        Some((row["subject"].clone(), mark))
    });
    let (shipment, mark) = marked.unwrap();
    let found = |app: &App| {
        for label in ["", "00", "(00)", "]C100"].map(|before| format!("{before}{mark}")) {
            let found = call_ok(app, json!({ "call": "search", "text": label, "limit": 2 }));
            assert_eq!(
                (&found["read_as"], &found["exact"]),
                (&json!("sscc"), &shipment),
                "{label}"
            );
        }
    };
    found(&app);
    // Views rebuilt from the ledger find it too.
    drop(app);
    std::fs::remove_file(folder.0.join("sample/views.db")).unwrap();
    let app = folder.open();
    app.workspace().unwrap().node.wait_for_views();
    found(&app);
}

#[test]
fn tour_reaches_delivery_and_evidence_verifies() {
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    let expected = || {
        let shipments = list_table(&app, "shipments", "all");
        let mut rows = shipments["rows"].as_array().unwrap().iter();
        rows.find(|row| row["number"] == "JL-0117").unwrap()["expected"].clone()
    };
    assert!(expected().is_string());
    let steps = follow_tour(&app, STEPS_TO_DELIVERY);
    assert_eq!(
        steps,
        ["thread.arrive", "thread.offer", "thread.accept", "thread.deliver"]
    );
    app.workspace().unwrap().node.wait_for_views();
    assert_eq!(expected(), Value::Null, "a delivered shipment has no ETA");
    let item = list_table(&app, "items", "all")["rows"][0]["subject"].clone();
    let file = call_ok(
        &app,
        json!({ "call": "export", "subject": item, "record": null, "as": "evidence", "for": "full" }),
    );
    let anchor = call_ok(
        &app,
        json!({ "call": "export", "subject": null, "record": null, "as": "anchor" }),
    );
    let verify = |app: &App, anchor: &Value| {
        call_ok(
            app,
            json!({ "call": "verify", "file": file["content"], "anchor": anchor, "not_before": null }),
        )
    };
    let verdict = verify(&app, &Value::Null);
    assert_eq!(verdict["report"]["verdict"], "accepted");
    assert_timeline_matches_ledger(&app, &verdict);
    call_ok(&app, json!({ "call": "leave-sample" }));
    assert_eq!(call_ok(&app, json!({ "call": "session" }))["stage"], "first-run");
    assert_eq!(verify(&app, &Value::Null)["report"]["verdict"], "consistent");
    assert_eq!(verify(&app, &anchor["content"])["report"]["verdict"], "accepted");
    call_ok(&app, json!({ "call": "pin-network", "anchor": anchor["content"] }));
    assert_eq!(verify(&app, &Value::Null)["report"]["verdict"], "accepted");
}

/// Asserts that the evidence's timeline equals the ledger's, including confirmations, representation and corrections.
fn assert_timeline_matches_ledger(app: &App, verdict: &Value) {
    let mut ledger_lines = BTreeMap::new();
    for name in ["lots", "items", "shipments"] {
        for row in list_table(app, name, "all")["rows"].as_array().unwrap() {
            let detail = call_ok(app, json!({ "call": "open", "subject": row["subject"] }));
            for line in detail["timeline"].as_array().unwrap() {
                ledger_lines.insert(line["id"].as_str().unwrap().to_owned(), line.clone());
            }
        }
    }
    let lines = verdict["timeline"].as_array().unwrap();
    for line in lines {
        let ours = &ledger_lines[line["id"].as_str().unwrap()];
        assert_eq!(line, ours);
    }
    for kind in ["logistics.handover-offered.1", "logistics.handover-accepted.1"] {
        let sides: Vec<_> = lines.iter().filter(|line| line["payload"]["kind"] == kind).collect();
        assert!(sides.iter().any(|line| line["sources"] == 2), "{kind}: {sides:?}");
    }
}

#[test]
fn reopened_sample_retains_all_data() {
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    let height = call_ok(&app, json!({ "call": "session" }))["height"].clone();
    drop(app);
    let app = folder.open();
    let session = call_ok(&app, json!({ "call": "session" }));
    assert_eq!((&session["stage"], &session["height"]), (&json!("ready"), &height));
    let review = call_ok(&app, json!({ "call": "review", "payloads": [product_payload("NEW")] }));
    call_ok(
        &app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
    assert_eq!(call_ok(&app, json!({ "call": "fsck" }))["clean"], true);
    let backup = call_ok(&app, json!({ "call": "backup" }));
    assert!(backup["size"].as_u64().unwrap() > 0);
    assert!(call_ok(&app, json!({ "call": "about" }))["last_backup"].is_string());
    assert!(
        call_ok(&app, json!({ "call": "blocks", "below": null, "limit": 5 }))["blocks"]
            .as_array()
            .unwrap()
            .len()
            == 5
    );
    let records = call_ok(
        &app,
        json!({ "call": "records", "from": "2026-01-01T00:00:00+08:00", "to": null, "height": null, "offset": 0, "limit": 500 }),
    );
    assert!(records["total"].as_u64().unwrap() > 70);
}

#[test]
fn exports_are_read_back_by_their_own_readers() {
    use base64::Engine as _;
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    let item = list_table(&app, "items", "all")["rows"][0]["subject"].clone();
    let bytes = |kind: &str| {
        let exported = call_ok(
            &app,
            json!({ "call": "export", "subject": item, "record": null, "as": kind, "for": "full" }),
        );
        base64::engine::general_purpose::STANDARD
            .decode(exported["content"].as_str().unwrap())
            .unwrap()
    };
    let document = systems::supply_chain::epcis::parse(&bytes("epcis"), 1 << 24).unwrap();
    assert!(document.events().len() > 5);
    let credential: Value = serde_json::from_slice(&bytes("vc")).unwrap();
    assert_eq!(credential["proof"]["cryptosuite"], "eddsa-jcs-2022");
    assert_eq!(credential["proof"]["@context"], credential["@context"]);
}
