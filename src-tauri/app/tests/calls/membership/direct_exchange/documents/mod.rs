//! Tests documents attached to a handover and transferred between two desktops.

mod faulty_source;

use super::{
    HANDOVER_ACCEPTED, HANDOVER_OFFERED, LaneFixture, PASSPHRASE, open_unlocked, pending_of_kind,
    wait_for_exchange_page, wait_until, wait_until_confirmed,
};
use crate::testing::{TestFolder, call_error_code, call_ok, product_payload, recovery_phrase};
use app::App;
use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use serde_json::{Value, json};
use test_support::has_word;

/// Test content in which no two chunks are equal.
pub(super) fn test_content(size: usize) -> Vec<u8> {
    (0..size).map(|at| (at / 251 + at % 251) as u8).collect()
}

pub(super) fn attach(app: &App, name: &str, content: &[u8]) -> Value {
    call_ok(
        app,
        json!({ "call": "document-attach", "name": name, "media_type": "application/pdf", "file": STANDARD.encode(content) }),
    )
}

fn review_with(app: &App, payload: &Value, attached: &[&Value]) -> Value {
    let ids: Vec<&Value> = attached.iter().map(|one| &one["id"]).collect();
    call_ok(app, json!({ "call": "review", "payloads": [payload], "attached": ids }))
}

/// Reviews and signs a record with attachments and returns its id.
pub(super) fn sign_with_attachments(app: &App, payload: &Value, attached: &[&Value]) -> String {
    let review = review_with(app, payload, attached);
    assert_eq!(review["problems"], json!([]));
    assert_eq!(
        review["records"][0]["documents"].as_array().unwrap().len(),
        attached.len()
    );
    let signed = call_ok(
        app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
    signed["records"][0][0].as_str().unwrap().to_owned()
}

pub(super) fn offer_payload(lane: &LaneFixture, shipment: &str) -> Value {
    json!({ "kind": HANDOVER_OFFERED, "body": {
        "shipment": shipment, "to": { "party": LaneFixture::party(&lane.carrier) }, "place": { "name": "Shanghai", "locode": "CNSHA" },
        "at": { "time": "2026-11-02T08:00:00.000Z", "zone": "+08:00" }, "packages": 1 } })
}

fn acceptance_payload(shipment: &str, offer: &str) -> Value {
    json!({ "kind": HANDOVER_ACCEPTED, "body": { "shipment": shipment, "offer": offer,
        "at": { "time": "2026-11-02T09:00:00.000Z", "zone": "+08:00" }, "packages": 1 } })
}

/// Waits until a document's entry in the document list satisfies the predicate, and returns it.
pub(super) fn wait_for_document(app: &App, name: &str, what: &str, predicate: impl Fn(&Value) -> bool) -> Value {
    let is = |line: &&Value| line["name"] == name && predicate(line);
    let page = wait_until(app, &json!({ "call": "documents" }), what, |page| {
        page["documents"]
            .as_array()
            .is_some_and(|lines| lines.iter().any(|line| is(&line)))
    });
    page["documents"].as_array().unwrap().iter().find(is).unwrap().clone()
}

pub(super) fn is_downloaded(line: &Value) -> bool {
    line["standing"] == "here"
}

/// Saves a document into a temporary folder and returns the file's content.
pub(super) fn saved_content(app: &App, line: &Value) -> Vec<u8> {
    let folder = TestFolder::new();
    std::fs::create_dir_all(&folder.0).unwrap();
    let exported = call_ok(
        app,
        json!({ "call": "document-save", "record": line["record"], "place": line["place"], "to": folder.0 }),
    );
    assert_eq!(exported["content"], "", "the reply carries no content");
    assert_eq!(exported["name"], line["name"]);
    std::fs::read(exported["path"].as_str().unwrap()).unwrap()
}

fn blob_path(line: &Value, app: &App) -> std::path::PathBuf {
    let firm = app.workspace().unwrap();
    let record = line["record"].as_str().unwrap().parse().unwrap();
    let hash = firm.attachments().unwrap().for_record(&record)[0]
        .document
        .hash
        .to_string();
    firm.path.join("documents").join(&hash[..2]).join(&hash)
}

#[test]
fn document_reaches_its_reader_unchanged() {
    let mut lane = LaneFixture::new();
    lane.exchange_cards();
    lane.stop_validator();
    let (packing, photo) = (test_content(3_300_000), test_content(70_000));
    let shipment = lane.create_shipment("D-1");
    let attached = [
        attach(&lane.seller, "packing list 装箱单.pdf", &packing),
        attach(&lane.seller, "seal.jpg", &photo),
    ];
    let review = review_with(
        &lane.seller,
        &offer_payload(&lane, &shipment),
        &[&attached[0], &attached[1]],
    );
    let shown = &review["records"][0];
    assert_eq!(shown["documents"][0]["readers"][0]["en"], "Hafen Spedition");
    // The signed, public text reveals that there are two documents but nothing about them.
    let text = shown["text"].as_str().unwrap();
    assert!(
        text.contains(r#""name":"document.1""#) && text.contains(r#""name":"document.2""#),
        "{text}"
    );
    assert!(!text.contains("packing") && !has_word(text, "jpg"), "{text}");
    let offer = sign_with_attachments(
        &lane.seller,
        &offer_payload(&lane, &shipment),
        &[&attached[0], &attached[1]],
    );
    let got = wait_for_document(&lane.carrier, "packing list 装箱单.pdf", "it comes", is_downloaded);
    assert_eq!((&got["have"], &got["size"]), (&got["of"], &json!(3_300_000)));
    assert_eq!(
        (&got["mine"], &got["author"]["en"]),
        (&json!(false), &json!("Jilin Textiles"))
    );
    assert_eq!(saved_content(&lane.carrier, &got), packing);
    let second = wait_for_document(&lane.carrier, "seal.jpg", "it comes", is_downloaded);
    assert_eq!(saved_content(&lane.carrier, &second), photo);
    // The sender can read it too and sees that it was fetched.
    let sent = wait_for_document(&lane.seller, "packing list 装箱单.pdf", "its sender knows", |line| {
        line["fetched_by"][0]["en"] == "Hafen Spedition"
    });
    assert_eq!(saved_content(&lane.seller, &sent), packing);
    // It is encrypted at rest on both sides.
    for app in [&lane.seller, &lane.carrier] {
        let stored = std::fs::read(blob_path(&got, app)).unwrap();
        assert!(!stored.windows(64).any(|window| window == &packing[..64]));
    }
    let page = wait_for_exchange_page(&lane.carrier, "the offer is there", |page| {
        !pending_of_kind(page, HANDOVER_OFFERED).is_empty()
    });
    assert_eq!(
        pending_of_kind(&page, HANDOVER_OFFERED)[0]["documents"]
            .as_array()
            .unwrap()
            .len(),
        2
    );
    // The acceptance has a document too, which waits until its author's desktop is reachable.
    let receipt = test_content(5_000);
    let staged = attach(&lane.carrier, "receipt.pdf", &receipt);
    let answer = sign_with_attachments(&lane.carrier, &acceptance_payload(&shipment, &offer), &[&staged]);
    wait_for_document(&lane.seller, "receipt.pdf", "no way there", |line| {
        line["failed"]["code"] == "documents.no-way"
    });
    let card = call_ok(&lane.carrier, json!({ "call": "desk-listen", "port": 0 }))["card"].clone();
    call_ok(&lane.seller, json!({ "call": "desk-meet", "card": card }));
    let got = wait_for_document(&lane.seller, "receipt.pdf", "it comes", is_downloaded);
    assert_eq!(saved_content(&lane.seller, &got), receipt);
    lane.start_validator();
    for app in [&lane.seller, &lane.carrier] {
        wait_until_confirmed(app, &answer);
        let record = call_ok(app, json!({ "call": "record", "id": offer }));
        assert_eq!(record["documents"].as_array().unwrap().len(), 2, "{record:#}");
    }
}

#[test]
fn document_of_immediately_confirmed_record_is_delivered() {
    let lane = LaneFixture::new();
    lane.exchange_cards();
    let shipment = lane.create_shipment("D-2");
    let bytes = test_content(200_000);
    let attached = attach(&lane.seller, "cmr.pdf", &bytes);
    let offer = sign_with_attachments(&lane.seller, &offer_payload(&lane, &shipment), &[&attached]);
    wait_until_confirmed(&lane.seller, &offer);
    let got = wait_for_document(&lane.carrier, "cmr.pdf", "it comes", is_downloaded);
    assert_eq!(saved_content(&lane.carrier, &got), bytes);
    // The record's evidence names the document; the content stays with its readers.
    let carrier = lane.carrier.workspace().unwrap().party();
    let exported = call_ok(
        &lane.carrier,
        json!({ "call": "export", "record": offer, "as": "evidence", "for": carrier }),
    );
    let verdict = call_ok(
        &lane.carrier,
        json!({ "call": "verify", "file": exported["content"], "anchor": null, "not_before": null }),
    );
    assert_eq!(verdict["report"]["verdict"], "accepted", "{verdict:#}");
    let text = String::from_utf8(STANDARD.decode(exported["content"].as_str().unwrap()).unwrap()).unwrap();
    assert!(text.contains("cmr.pdf"));
    // It is made for the carrier, since in full it would hold the seller's lot.
    assert!(!text.contains("supply-chain.lot-made"));
    let full = json!({ "call": "export", "record": offer, "as": "evidence", "for": "full" });
    assert_eq!(call_error_code(&lane.carrier, full), "node.withheld");
    // Signing released the form's staged attachment.
    let gone = json!({ "call": "review", "payloads": [offer_payload(&lane, &shipment)], "attached": [attached["id"]] });
    assert_eq!(call_error_code(&lane.seller, gone), "documents.gone");
}

/// A copy of a contact card with one member removed.
pub(super) fn card_without(card: &Value, member: &str) -> String {
    let coded = card.as_str().unwrap().strip_prefix("sealroad-desk:").unwrap();
    let mut card: Value = serde_json::from_slice(&URL_SAFE_NO_PAD.decode(coded).unwrap()).unwrap();
    assert!(card.as_object_mut().unwrap().remove(member).is_some(), "{card}");
    format!("sealroad-desk:{}", URL_SAFE_NO_PAD.encode(card.to_string()))
}

#[test]
fn invalid_attachments_give_specific_errors() {
    let lane = LaneFixture::new();
    let shipment = lane.create_shipment("D-3");
    let attach_as =
        |name: &str, file: &str| json!({ "call": "document-attach", "name": name, "media_type": "", "file": file });
    assert_eq!(call_error_code(&lane.seller, attach_as("a.pdf", "")), "documents.empty");
    assert_eq!(
        call_error_code(&lane.seller, attach_as("a.pdf", "no base64")),
        "not-base64"
    );
    let large = STANDARD.encode(vec![7; (47 << 20) + 1]);
    assert_eq!(
        call_error_code(&lane.seller, attach_as("a.pdf", &large)),
        "documents.too-large"
    );
    let staged = call_ok(&lane.seller, attach_as("C:\\slip?.pdf", "AAAA"));
    assert_eq!(
        (&staged["name"], &staged["media_type"]),
        (&json!("C__slip_.pdf"), &json!("application/octet-stream"))
    );
    let review = |payload: Value, ids: Value| json!({ "call": "review", "payloads": [payload], "attached": ids });
    let offer = || offer_payload(&lane, &shipment);
    let attached = json!([staged["id"]]);
    assert_eq!(
        call_error_code(&lane.seller, review(product_payload("X"), attached.clone())),
        "documents.one-sided"
    );
    assert_eq!(
        call_error_code(&lane.seller, review(offer(), json!(vec!["0"; 9]))),
        "documents.too-many"
    );
    // The mailbox needs neither a card nor a reading key on it.
    call_ok(&lane.seller, review(offer(), attached.clone()));
    let card = call_ok(&lane.carrier, json!({ "call": "desks" }))["card"].clone();
    let page = call_ok(
        &lane.seller,
        json!({ "call": "desk-meet", "card": card_without(&card, "reading") }),
    );
    assert_eq!(page["desks"][0]["reads"], false);
    call_ok(&lane.seller, review(offer(), attached.clone()));
    let page = call_ok(&lane.seller, json!({ "call": "desk-meet", "card": card }));
    assert_eq!(page["desks"][0]["reads"], true);
    assert_eq!(
        call_error_code(&lane.seller, review(offer(), json!(["unknown"]))),
        "documents.gone"
    );
    call_ok(&lane.seller, review(offer(), attached.clone()));
    call_ok(&lane.seller, json!({ "call": "document-detach", "id": staged["id"] }));
    assert_eq!(
        call_error_code(&lane.seller, review(offer(), attached)),
        "documents.gone"
    );
    let save = json!({ "call": "document-save", "record": "00".repeat(32), "place": "document.1", "to": null });
    assert_eq!(call_error_code(&lane.seller, save), "documents.unknown");
}

#[test]
fn unsigned_forms_and_reviews_leave_no_blobs() {
    let mut lane = LaneFixture::new();
    lane.exchange_cards();
    let shipment = lane.create_shipment("D-4");
    let documents = |app: &App| {
        app.workspace()
            .unwrap()
            .attachments()
            .unwrap()
            .documents()
            .list()
            .unwrap()
            .len()
    };
    let drafted = attach(&lane.seller, "drafted.pdf", &test_content(900));
    let left = attach(&lane.seller, "left.pdf", &test_content(800));
    let draft = call_ok(
        &lane.seller,
        json!({ "call": "save-draft", "id": null, "form": { "attached": [drafted] }, "kind": "logistics.handover-offered" }),
    );
    review_with(&lane.seller, &offer_payload(&lane, &shipment), &[&drafted, &left]);
    assert_eq!(documents(&lane.seller), 4);
    let gone = review_with(&lane.seller, &offer_payload(&lane, &shipment), &[&drafted, &left]);
    review_with(&lane.seller, &offer_payload(&lane, &shipment), &[&drafted, &left]);
    assert_eq!(documents(&lane.seller), 4, "a new review replaces the previous one");
    let sign = json!({ "call": "sign", "review": gone["review"], "draft": null });
    assert_eq!(call_error_code(&lane.seller, sign), "review-gone");
    let [folder, _] = &lane.folders;
    drop(std::mem::replace(&mut lane.seller, TestFolder::new().open()));
    lane.seller = open_unlocked(folder);
    assert_eq!(documents(&lane.seller), 1, "what the draft holds");
    sign_with_attachments(&lane.seller, &offer_payload(&lane, &shipment), &[&drafted]);
    assert_eq!(documents(&lane.seller), 1, "what the record names");
    call_ok(&lane.seller, json!({ "call": "discard-draft", "id": draft["id"] }));
    let other = attach(&lane.seller, "other.pdf", &test_content(700));
    let draft = call_ok(
        &lane.seller,
        json!({ "call": "save-draft", "id": null, "form": { "attached": [other] }, "kind": "logistics.handover-offered" }),
    );
    assert_eq!(documents(&lane.seller), 2);
    call_ok(&lane.seller, json!({ "call": "discard-draft", "id": draft["id"] }));
    assert_eq!(documents(&lane.seller), 1);
}

#[test]
fn save_never_overwrites_and_refuses_missing_document() {
    let mut lane = LaneFixture::new();
    // Its mailbox would replace the missing file.
    lane.stop_validator();
    let page = call_ok(&lane.carrier, json!({ "call": "desks" }));
    call_ok(&lane.seller, json!({ "call": "desk-meet", "card": page["card"] }));
    let shipment = lane.create_shipment("D-5");
    let attached = attach(&lane.seller, "weights.xlsx", &test_content(400));
    sign_with_attachments(&lane.seller, &offer_payload(&lane, &shipment), &[&attached]);
    let line = wait_for_document(&lane.seller, "weights.xlsx", "it is ours", is_downloaded);
    let folder = TestFolder::new();
    std::fs::create_dir_all(&folder.0).unwrap();
    let save =
        |to: Value| json!({ "call": "document-save", "record": line["record"], "place": line["place"], "to": to });
    let names: Vec<Value> = (0..3)
        .map(|_| call_ok(&lane.seller, save(json!(folder.0)))["name"].clone())
        .collect();
    assert_eq!(names, ["weights.xlsx", "weights (2).xlsx", "weights (3).xlsx"]);
    let taken = folder.0.join("weights.xlsx");
    assert_eq!(call_error_code(&lane.seller, save(json!(taken))), "keys.file-exists");
    assert_eq!(
        call_error_code(&lane.seller, save(json!("weights.xlsx"))),
        "keys.path-relative"
    );
    let nowhere = folder.0.join("none").join("weights.xlsx");
    assert_eq!(call_error_code(&lane.seller, save(json!(nowhere))), "file-not-found");
    // A corrupted file and a missing file each give their own error.
    let path = blob_path(&line, &lane.seller);
    let mut bytes = std::fs::read(&path).unwrap();
    bytes[40] ^= 1;
    std::fs::write(&path, &bytes).unwrap();
    assert_eq!(call_error_code(&lane.seller, save(json!(folder.0))), "node.damaged");
    std::fs::remove_file(&path).unwrap();
    assert_eq!(
        call_error_code(&lane.seller, save(json!(folder.0))),
        "documents.not-here"
    );
}

/// Documents disclosed after a backup was made are disclosed again after its restore.
#[test]
fn restored_peer_receives_documents_sent_since_backup() {
    let mut lane = LaneFixture::new();
    lane.exchange_cards();
    let first = attach(&lane.seller, "before.pdf", &test_content(2_000));
    let shipment = lane.create_shipment("D-30");
    sign_with_attachments(&lane.seller, &offer_payload(&lane, &shipment), &[&first]);
    wait_for_document(&lane.carrier, "before.pdf", "it comes", is_downloaded);
    let backup = call_ok(&lane.carrier, json!({ "call": "backup" }))["path"].clone();
    let second = attach(&lane.seller, "after.pdf", &test_content(3_000));
    let shipment = lane.create_shipment("D-31");
    sign_with_attachments(&lane.seller, &offer_payload(&lane, &shipment), &[&second]);
    wait_for_document(&lane.carrier, "after.pdf", "it comes", is_downloaded);
    wait_for_document(&lane.seller, "after.pdf", "its sender knows", |line| {
        !line["fetched_by"].as_array().unwrap().is_empty()
    });
    let folder = TestFolder::new();
    lane.carrier = folder.open();
    call_ok(
        &lane.carrier,
        json!({ "call": "restore", "folder": backup, "passphrase": PASSPHRASE }),
    );
    let got = wait_for_document(&lane.carrier, "after.pdf", "it comes again", is_downloaded);
    assert_eq!(saved_content(&lane.carrier, &got), test_content(3_000));
    drop(std::mem::replace(&mut lane.carrier, TestFolder::new().open()));
}

#[test]
fn recovery_kit_restores_reading_key() {
    let mut lane = LaneFixture::new();
    lane.exchange_cards();
    let shipment = lane.create_shipment("D-12");
    let bytes = test_content(30_000);
    let attached = attach(&lane.seller, "invoice.pdf", &bytes);
    let offer = sign_with_attachments(&lane.seller, &offer_payload(&lane, &shipment), &[&attached]);
    let got = wait_for_document(&lane.carrier, "invoice.pdf", "it comes", is_downloaded);
    wait_until_confirmed(&lane.carrier, &offer);
    let printer = TestFolder::new();
    std::fs::create_dir_all(&printer.0).unwrap();
    let exported = call_ok(
        &lane.carrier,
        json!({ "call": "kit-make", "to": printer.0, "language": "en" }),
    );
    let page = std::fs::read_to_string(exported["file"]["path"].as_str().unwrap()).unwrap();
    call_ok(
        &lane.carrier,
        json!({ "call": "kit-try", "words": recovery_phrase(&page) }),
    );
    let named = json!({ "kind": "parties.recovery-named.1", "body": { "key": exported["key"] } });
    let named = super::sign(&lane.carrier, &[named]).remove(0);
    wait_until_confirmed(&lane.carrier, &named);
    // The backup contains it too, still encrypted.
    let backup = call_ok(&lane.carrier, json!({ "call": "backup" }))["path"].clone();
    let copied = blob_path(&got, &lane.carrier);
    let copied = copied.strip_prefix(&lane.folders[1].0).unwrap();
    assert!(std::path::Path::new(backup.as_str().unwrap()).join(copied).exists());
    // The passphrase is lost.
    let [_, folder] = &lane.folders;
    drop(std::mem::replace(&mut lane.carrier, TestFolder::new().open()));
    lane.carrier = folder.open();
    let got = wait_for_document(&lane.carrier, "invoice.pdf", "it is listed", is_downloaded);
    let save = json!({ "call": "document-save", "record": got["record"], "place": got["place"], "to": printer.0 });
    assert_eq!(call_error_code(&lane.carrier, save), "locked");
    let recover = json!({ "call": "recover", "words": recovery_phrase(&page), "reason": "passphrase lost", "suspected_since": null,
        "passphrase": "quite another one" });
    call_ok(&lane.carrier, recover);
    assert_eq!(saved_content(&lane.carrier, &got), bytes);
}

#[test]
fn older_kit_gains_reading_key_when_checked_again() {
    let lane = LaneFixture::new();
    let printer = TestFolder::new();
    std::fs::create_dir_all(&printer.0).unwrap();
    let exported = call_ok(
        &lane.carrier,
        json!({ "call": "kit-make", "to": printer.0, "language": "en" }),
    );
    let firm = lane.carrier.workspace().unwrap();
    let key = exported["key"].as_str().unwrap();
    let stored_reading_key = || {
        firm.local_store
            .get("recovery-keys", key)
            .unwrap()?
            .get("reading")
            .cloned()
    };
    firm.local_store.delete("recovery-keys", key).unwrap();
    let page = std::fs::read_to_string(exported["file"]["path"].as_str().unwrap()).unwrap();
    call_ok(
        &lane.carrier,
        json!({ "call": "kit-try", "words": recovery_phrase(&page) }),
    );
    assert!(stored_reading_key().is_some());
}
