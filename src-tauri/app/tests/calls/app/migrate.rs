//! Tests migrating products and lots from a solo ledger to an alliance.

use crate::testing::{
    POLL_INTERVAL, TestFolder, app_with_firm, call_error_code, call_ok, product_payload, test_profile,
};
use app::{App, Options};
use ledger::Subject;
use membership::alliance::connect::NodeOptions;
use membership::alliance::setup;
use node::{DataFolder, KeyLock, LocalStore};
use serde_json::{Value, json};

/// Signs a record that must be valid.
fn sign_record(app: &App, kind: &str, body: &Value) {
    let payload = json!({ "kind": kind, "body": body });
    let review = call_ok(app, json!({ "call": "review", "payloads": [payload] }));
    assert_eq!(review["problems"], json!([]), "{payload}");
    call_ok(
        app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
}

fn own_subject(app: &App, kind: &str, number: &str) -> String {
    let party = call_ok(app, json!({ "call": "session" }))["party"]
        .as_str()
        .unwrap()
        .parse()
        .unwrap();
    Subject::owned(kind, &party, number).unwrap().to_string()
}

fn pieces(count: i64) -> Value {
    json!({ "value": count, "scale": 0, "unit": "H87" })
}

fn event_time() -> Value {
    json!({ "time": "2026-01-05T08:00:00.000Z", "zone": "+08:00" })
}

fn make_lot(app: &App, number: &str, of: &str, count: i64) {
    let body = json!({
        "number": number, "product": own_subject(app, "product", of), "quantity": pieces(count), "net_grams": count * 7,
        "place": { "name": "Changchun", "country": "CN" }, "at": event_time(), "origin": "CN",
    });
    sign_record(app, "supply-chain.lot-made.1", &body);
}

/// Fills a solo ledger and returns its anchor. Of L-1's 100 pieces, 40 became 20 of L-2 and one was serialised; P-3 is
/// recalled, and L-3 is a lot of it.
fn fill_solo_ledger(folder: &TestFolder) -> Value {
    let app = app_with_firm(folder);
    for number in ["P-1", "P-2", "P-3"] {
        let product = product_payload(number);
        sign_record(&app, product["kind"].as_str().unwrap(), &product["body"]);
    }
    make_lot(&app, "L-1", "P-1", 100);
    make_lot(&app, "L-3", "P-3", 5);
    make_lot(&app, "L-4", "P-1", 7);
    let place = json!({ "name": "Changchun" });
    let processed = json!({
        "inputs": [{ "lot": own_subject(&app, "lot", "L-1"), "quantity": pieces(40) }],
        "outputs": [{ "number": "L-2", "product": own_subject(&app, "product", "P-2"), "quantity": pieces(20) }],
        "place": place, "at": event_time(),
    });
    sign_record(&app, "supply-chain.processed.1", &processed);
    let single = json!({
        "serial": "1", "product": own_subject(&app, "product", "P-1"), "lot": own_subject(&app, "lot", "L-1"), "place": place, "at": event_time(),
    });
    sign_record(&app, "supply-chain.serial-made.1", &single);
    let recall = json!({
        "about": [own_subject(&app, "product", "P-3")], "hazard": "serious", "reason": { "en": "Dye" }, "instruction": { "en": "Stop" },
    });
    sign_record(&app, "supply-chain.recalled.1", &recall);
    call_ok(
        &app,
        json!({ "call": "export", "subject": null, "record": null, "as": "anchor" }),
    )["content"]
        .clone()
}

/// An alliance of which we are the first validator.
fn found_alliance(folder: &TestFolder) -> App {
    let lock = KeyLock::Passphrase("correct horse".to_owned());
    let own = DataFolder::open(&folder.0).unwrap();
    let descriptor = setup::create_validator(&own, &lock, "First", "127.0.0.1:1").unwrap();
    let invitation = setup::create_network("Rail lane", vec![descriptor]).unwrap();
    let local_store = LocalStore::open(&own).unwrap();
    let profile = serde_json::from_value(test_profile()).unwrap();
    setup::join(&own, &local_store, &lock, &invitation, setup::JoinAs::New(&profile)).unwrap();
    drop((own, local_store));
    let node_options = NodeOptions {
        port: Some(0),
        ..Default::default()
    };
    let options = Options {
        data: Some(folder.0.clone()),
    };
    let app = App::open_with(options, node_options).unwrap();
    call_ok(&app, json!({ "call": "unlock", "passphrase": "correct horse" }));
    while call_ok(&app, json!({ "call": "session" }))["party_view"].is_null() {
        std::thread::sleep(POLL_INTERVAL);
    }
    app
}

/// Waits until the outbox is empty.
fn wait_for_empty_outbox(app: &App) {
    while call_ok(app, json!({ "call": "session" }))["unsent"] != 0 {
        std::thread::sleep(POLL_INTERVAL);
    }
}

fn line_states(page: &Value) -> Vec<(&str, &str)> {
    let lines = page["lines"].as_array().unwrap().iter();
    lines
        .map(|line| (line["row"]["number"].as_str().unwrap(), line["state"].as_str().unwrap()))
        .collect()
}

#[test]
fn solo_goods_migrate_once_with_their_evidence() {
    let old = TestFolder::new();
    let new = TestFolder::new();
    let anchor = fill_solo_ledger(&old);
    let app = found_alliance(&new);
    let preview = json!({ "call": "bring-look", "folder": old.0, "passphrase": "correct horse" });
    let page = call_ok(&app, preview.clone());
    let expected = [
        ("L-1", "ready"),
        ("L-2", "ready"),
        ("L-3", "recalled"),
        ("L-4", "ready"),
        ("P-1", "ready"),
        ("P-2", "ready"),
        ("P-3", "recalled"),
    ];
    assert_eq!(line_states(&page), expected);
    assert_eq!(page["lines"][1]["along"], json!(["P-1", "P-2", "L-1"]));
    let migrate = |subjects: &Value| {
        let done = call_ok(
            &app,
            json!({ "call": "bring", "folder": old.0, "passphrase": "correct horse", "subjects": subjects }),
        );
        assert_eq!(done["refused"], json!([]));
        wait_for_empty_outbox(&app);
        done["records"].clone()
    };
    // Two products, the lot it was made of, the processing, and three records for the serial number of the item.
    assert_eq!(migrate(&json!([page["lines"][1]["row"]["subject"]])), 7);
    // Already migrated records are skipped, as when resuming after an interruption.
    assert_eq!(migrate(&json!([])), 1);
    assert_eq!(migrate(&json!([])), 0);
    assert_eq!(
        line_states(&call_ok(&app, preview))[..2],
        [("L-1", "here"), ("L-2", "here")]
    );

    let lot = call_ok(
        &app,
        json!({ "call": "open", "subject": own_subject(&app, "lot", "L-1") }),
    );
    assert_eq!(lot["view"]["made"], pieces(99));
    assert_eq!(lot["row"]["quantity"], pieces(59));
    let entry = &lot["timeline"][0];
    let body = &entry["payload"]["body"];
    assert_eq!(body["net_grams"], 693);
    let file = call_ok(
        &app,
        json!({ "call": "export", "subject": null, "record": entry["id"], "as": "first-evidence", "for": "full" }),
    );
    let verdict = call_ok(
        &app,
        json!({ "call": "verify", "file": file["content"], "anchor": anchor, "not_before": null }),
    );
    assert_eq!(verdict["report"]["verdict"], "accepted", "{verdict}");
    let product = json!({ "call": "export", "subject": null, "record": body["brought"]["record"], "as": "vc" });
    assert_eq!(call_error_code(&app, product), "unknown-record");
}

#[test]
fn migrates_only_from_solo_ledger_to_alliance() {
    let old = TestFolder::new();
    let new = TestFolder::new();
    let app = app_with_firm(&old);
    let preview = |folder: &TestFolder| json!({ "call": "bring-look", "folder": folder.0 });
    assert_eq!(call_error_code(&app, preview(&new)), "not-in-an-alliance");
    let joined = found_alliance(&new);
    assert_eq!(call_error_code(&joined, preview(&old)), "node.in-use");
    assert_eq!(call_error_code(&joined, preview(&new)), "bring-not-alone");
    let nowhere = json!({ "call": "bring-look", "folder": "/nowhere" });
    assert_eq!(call_error_code(&joined, nowhere), "node.no-ledger");
    assert!(!std::path::Path::new("/nowhere").exists());
}

#[test]
fn lots_are_migrated_as_they_were_corrected_and_counted() {
    let old = TestFolder::new();
    let new = TestFolder::new();
    let app = app_with_firm(&old);
    let sign = |call: Value| {
        let review = call_ok(&app, call)["review"].take();
        call_ok(&app, json!({ "call": "sign", "review": review, "draft": null }))
    };
    let lot = |number: &str| own_subject(&app, "lot", number);
    sign(json!({ "call": "review", "payloads": [product_payload("P-1")] }));
    make_lot(&app, "L-1", "P-1", 100);
    let processed = json!({
        "inputs": [{ "lot": lot("L-1"), "quantity": pieces(40) }],
        "outputs": [{ "number": "TYPO", "product": own_subject(&app, "product", "P-1"), "quantity": pieces(20) }],
        "place": { "name": "Changchun" }, "at": event_time(),
    });
    sign_record(&app, "supply-chain.processed.1", &processed);
    sign(json!({ "call": "review-lot-correction", "lot": lot("TYPO"), "details": { "number": "L-2" } }));
    for (number, counted) in [("L-1", 55), ("TYPO", 23)] {
        sign(json!({ "call": "review-lot-correction", "lot": lot(number), "details": { "origin": "VN" } }));
        let lines = json!([{ "lot": lot(number), "quantity": pieces(counted) }]);
        sign(json!({ "call": "review-stock-entry", "reason": "count", "lines": lines }));
    }
    drop(app);
    let app = found_alliance(&new);
    let done = call_ok(
        &app,
        json!({ "call": "bring", "folder": old.0, "passphrase": "correct horse", "subjects": [] }),
    );
    assert_eq!(done["refused"], json!([]));
    let state = |number: &str| {
        let lot = own_subject(&app, "lot", number).parse().unwrap();
        json!(app.workspace().unwrap().pending().state(&lot).unwrap().as_deref())
    };
    for (number, left) in [("L-1", 55), ("TYPO", 20), ("L-2-S1", 3)] {
        assert_eq!(
            json!([state(number)["left"], state(number)["origin"]]),
            json!([left * 1_000_000, "VN"])
        );
    }
    assert_eq!(state("L-2-S1")["found_with"], own_subject(&app, "lot", "TYPO"));
    let page = call_ok(
        &app,
        json!({ "call": "open", "subject": own_subject(&app, "lot", "TYPO") }),
    );
    assert_eq!(page["row"]["number"], "L-2");
}
