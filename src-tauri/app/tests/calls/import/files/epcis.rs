//! Tests importing EPCIS events from other systems: each is stored whole and once, and survives an export and reimport
//! unchanged.

use super::run::{import, preview};
use crate::formats::epcis::{document_of, observation};
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok};
use app::App;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use systems::supply_chain::epcis::{event_hash, parse};

const MAX_DOCUMENT_BYTES: usize = 1 << 20;

fn json_files(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let mut files: Vec<PathBuf> = entries
        .filter(|path| path.extension().is_some_and(|ending| ending == "json"))
        .collect();
    files.sort();
    files
}

fn file_name(path: &Path) -> String {
    path.file_name().unwrap().to_string_lossy().into_owned()
}

/// The event hashes of a document.
fn event_hashes(document: &[u8]) -> Vec<String> {
    let document = parse(document, MAX_DOCUMENT_BYTES).unwrap();
    let hash = |event| event_hash(event, document.context());
    document.events().iter().map(hash).collect()
}

fn event_subject(app: &App, hash: &str) -> String {
    let us = call_ok(app, json!({ "call": "session" }))["party"]
        .as_str()
        .unwrap()
        .to_owned();
    let digest = hash.split([';', '?']).nth(1).unwrap();
    format!("event:{us}:{digest}")
}

fn export_epcis(app: &App, subject: &str) -> Vec<u8> {
    let reply = call_ok(
        app,
        json!({ "call": "export", "subject": subject, "record": null, "as": "epcis", "for": "full" }),
    );
    STANDARD.decode(reply["content"].as_str().unwrap()).unwrap()
}

/// Imports a document and returns the accepted count. Only duplicates may be refused.
fn import_epcis(app: &App, name: &str, document: &[u8]) -> u64 {
    let seen = preview(app, name, document, None);
    assert_eq!(seen["as"], "epcis", "{name}");
    let done = import(app, &seen, json!([]));
    let report = &done["report"];
    let known = report["refused"].as_array().unwrap();
    assert!(
        known.iter().all(|one| one["code"] == "shared.already-exists"),
        "{name}: {known:?}"
    );
    let accepted = report["accepted"].as_u64().unwrap();
    assert_eq!(
        accepted + known.len() as u64,
        report["rows"].as_u64().unwrap(),
        "{name}"
    );
    accepted
}

#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn corpus_documents_round_trip_with_same_hashes() {
    let corpus = std::env::var_os("SEALROAD_CORPUS").expect("SEALROAD_CORPUS is not set");
    let corpus = Path::new(&corpus).join("epcis/openepcis");
    let here = TestFolder::new();
    let there = TestFolder::new();
    let here = app_with_firm(&here);
    let there = app_with_firm(&there);
    let folders = ["Capture/Documents", "Capture/Events", "Query"];
    let valid: Vec<PathBuf> = folders
        .iter()
        .flat_map(|folder| json_files(&corpus.join(folder)))
        .collect();
    let mut imported = 0;
    let mut seen_hashes = BTreeSet::new();
    let mut records = 0;
    for path in &valid {
        let document = std::fs::read(path).unwrap();
        records += import_epcis(&here, &file_name(path), &document);
        for hash in event_hashes(&document) {
            if !seen_hashes.insert(hash.clone()) {
                continue;
            }
            let once = export_epcis(&here, &event_subject(&here, &hash));
            assert_eq!(event_hashes(&once), [hash.as_str()], "{}", path.display());
            assert_eq!(import_epcis(&there, "exported.json", &once), 1, "{}", path.display());
            let twice = export_epcis(&there, &event_subject(&there, &hash));
            assert_eq!(event_hashes(&twice), [hash.as_str()], "{}", path.display());
        }
        let again = preview(&here, "again.json", &document, None);
        assert!(again["report"]["already_imported"].is_string(), "{}", path.display());
        assert_eq!(again["report"]["accepted"], 0, "{}", path.display());
        imported += 1;
    }
    println!("documents imported {imported} of {}, {records} events", valid.len());
    // One error declaration withdraws an event of an earlier document.
    assert_eq!((imported, records), (52, seen_hashes.len() as u64 + 1));
}

#[test]
#[ignore = "needs SEALROAD_CORPUS"]
fn invalid_documents_are_refused_with_json_pointer() {
    let corpus = std::env::var_os("SEALROAD_CORPUS").expect("SEALROAD_CORPUS is not set");
    let corpus = Path::new(&corpus).join("epcis/openepcis");
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let folders = ["Capture/Invalid", "Query/Invalid"];
    let invalid: Vec<PathBuf> = folders
        .iter()
        .flat_map(|folder| json_files(&corpus.join(folder)))
        .collect();
    let mut count = 0;
    for path in &invalid {
        let seen = preview(&app, &file_name(path), &std::fs::read(path).unwrap(), Some("epcis"));
        let report = &seen["report"];
        let faults = report["refused"].as_array().unwrap();
        let placed = |fault: &Value| {
            fault["code"].as_str().unwrap().starts_with("import.epcis")
                && fault["field"].as_str().unwrap().starts_with('/')
        };
        assert!(
            !faults.is_empty() && faults.iter().all(placed),
            "{}: {report}",
            path.display()
        );
        assert_eq!(report["accepted"], 0, "{}", path.display());
        count += 1;
    }
    println!("invalid refused {count} of {}", invalid.len());
    assert_eq!(count, 17);
}

/// An EPCIS document with one event that has an extension field with a decimal value.
fn sample_document() -> String {
    json!({
        "@context": ["https://ref.gs1.org/standards/epcis/2.0.0/epcis-context.jsonld", { "x": "https://x.example/" }],
        "type": "EPCISDocument", "schemaVersion": "2.0", "creationDate": "2026-01-06T00:00:00Z",
        "epcisBody": { "eventList": [{
            "type": "ObjectEvent", "action": "OBSERVE", "eventTime": "2026-01-05T12:00:00+08:00",
            "eventTimeZoneOffset": "+08:00", "x:humidity": 40.50, "bizStep": "inspecting", "disposition": "in_progress",
            "readPoint": { "id": "https://id.gs1.org/414/4012345000054" },
            "bizTransactionList": [{ "type": "po", "bizTransaction": "urn:epcglobal:cbv:bt:4012345000009:1" }],
            "epcList": ["https://id.gs1.org/01/04012345111118/21/9"],
        }] },
    })
    .to_string()
}

/// Needs no corpus: uses an event with an extension field and a decimal value.
#[test]
fn event_is_stored_once_and_shown_in_full() {
    let document = sample_document();
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    assert_eq!(import_epcis(&app, "one.json", document.as_bytes()), 1);
    let hash = event_hashes(document.as_bytes()).remove(0);
    let subject = event_subject(&app, &hash);
    let detail = call_ok(&app, json!({ "call": "open", "subject": subject }));
    assert_eq!(
        (&detail["view"]["type"], &detail["view"]["event_hash"]),
        (&json!("event"), &json!(hash))
    );
    assert_eq!(
        detail["view"]["epcs"],
        json!(["https://id.gs1.org/01/04012345111118/21/9"])
    );
    assert_eq!(
        (&detail["row"]["type"], &detail["actions"]),
        (&json!("event"), &json!([]))
    );
    assert_eq!(
        detail["timeline"][0]["payload"]["kind"],
        "supply-chain.event-captured.1"
    );
    let view = &detail["view"];
    assert_eq!(
        json!([
            view["action"],
            view["biz_step"],
            view["disposition"],
            view["read_point"]
        ]),
        json!([
            "OBSERVE",
            "inspecting",
            "in_progress",
            "https://id.gs1.org/414/4012345000054"
        ])
    );
    assert_eq!(view["documents"][0]["kind"], "po");
    assert_eq!(view["extensions"], r#"{"https://x.example/humidity":"40.5"}"#);
    assert_eq!(
        (&detail["source"]["name"], &detail["source"]["hash"]),
        (
            &json!("one.json"),
            &json!(ledger::Hash::of(document.as_bytes()).to_string())
        )
    );
    let found = call_ok(&app, json!({ "call": "search", "text": "ObjectEvent", "limit": 5 }));
    assert_eq!(found["rows"][0]["subject"], subject);
    // In another document it is the same event.
    let other = document.replace("2026-01-06", "2026-01-07");
    let seen = preview(&app, "other.json", other.as_bytes(), None);
    assert_eq!(seen["report"]["refused"][0]["code"], "shared.already-exists");
    assert_eq!(seen["report"]["already_imported"], Value::Null);
    let nothing =
        json!({ "call": "export", "subject": subject.replace("event:", "lot:"), "as": "epcis", "for": "full" });
    assert_eq!(call_error_code(&app, nothing), "export-no-events");
}

#[test]
fn a_repeat_and_a_retraction_find_their_event_far_back_in_the_document() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let declaration = r#""errorDeclaration":{"declarationTime":"2024-01-06T00:00:00Z"},"action""#;
    let mut events: Vec<String> = (0..1_000).map(observation).collect();
    events.push(observation(0));
    events.push(observation(1).replace(r#""action""#, declaration));
    let seen = preview(&app, "long.json", document_of(&events.join(",")).as_bytes(), None);
    for report in [&seen["report"], &import(&app, &seen, json!([]))["report"]] {
        assert_eq!(report["accepted"], 1_001);
        assert_eq!(report["refused"].as_array().unwrap().len(), 1);
        assert_eq!(report["refused"][0]["row"], 1_001);
        assert_eq!(report["refused"][0]["code"], "shared.already-exists");
    }
}

#[test]
fn a_document_that_names_too_many_lots_and_products_is_refused() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let classes = Vec::from_iter((0..=50_000).map(|number| json!({ "epcClass": format!("urn:y:{number}") })));
    let quantities = format!(r#""quantityList":{},"action""#, json!(classes));
    let document = document_of(&observation(0).replace(r#""action""#, &quantities));
    let seen = preview(&app, "many.json", document.as_bytes(), None);
    assert_eq!(seen["report"]["accepted"], 0);
    assert_eq!(seen["report"]["refused"][0]["code"], "import.epcis.too-many-goods");
}

#[test]
fn event_links_to_our_goods_that_it_names() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let document = sample_document();
    assert_eq!(import_epcis(&app, "one.json", document.as_bytes()), 1);
    let subject = event_subject(&app, &event_hashes(document.as_bytes())[0]);
    let detail = call_ok(&app, json!({ "call": "open", "subject": subject }));
    // No subject has this code yet; once our item does, the event links to it.
    let link = "https://id.gs1.org/01/04012345111118/21/9";
    assert!(detail["names"].get(link).is_none());
    let place = json!({ "name": "Mill" });
    let at = json!({ "time": "2026-01-05T00:00:00.000Z", "zone": "+08:00" });
    let us = call_ok(&app, json!({ "call": "session" }))["party"].clone();
    let own = |kind: &str, number: &str| format!("{kind}:{}:{number}", us.as_str().unwrap());
    let product = own("product", "P");
    let lot = own("lot", "L");
    let ours = json!([
        { "kind": "supply-chain.product-defined.1", "body": { "number": "P", "name": { "en": "Thing" }, "unit": "H87", "gtin": "4012345111118" } },
        { "kind": "supply-chain.lot-made.1", "body": { "number": "L", "product": product, "quantity": { "value": 1, "scale": 0, "unit": "H87" }, "place": place, "at": at, "origin": "CN" } },
        { "kind": "supply-chain.serial-made.1", "body": { "serial": "9", "product": product, "gtin": "4012345111118", "lot": lot, "place": place, "at": at } },
    ]);
    let review = call_ok(&app, json!({ "call": "review", "payloads": ours }));
    assert_eq!(review["problems"], json!([]));
    call_ok(
        &app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
    let detail = call_ok(&app, json!({ "call": "open", "subject": subject }));
    assert_eq!(detail["names"][link]["type"], "item");
}
