//! Tests the mailbox between desktops that accept no connection and have swapped no cards. This file has the trade that
//! the tests play.

mod consent;
mod devices;
mod kills;
mod validators;

use crate::testing::network::{Machine, TestNetwork};
use crate::testing::trade::{pieces, place};
use crate::testing::{POLL_INTERVAL, TestFolder};
use base::convert::encode_base64;
use ledger::DAY_MILLIS;
use serde_json::{Value, json};
use std::path::Path;
use std::time::Instant;

/// Amounts that occur nowhere else.
const PRICE: i64 = 731_944_671;
const AMOUNT: i64 = 592_817_364;
const PICTURE: &[u8] = b"\xFF\xD8\xFF\xE0 a duvet";

fn prices(price: i64) -> Value {
    json!({ "prices": { "currency": "EUR", "freight": 0, "lines": [price] } })
}

fn amount(amount: i64) -> Value {
    json!({ "amount": { "amount": amount, "currency": "EUR" } })
}

fn days_from_now(days: i64) -> String {
    node::Clock::now(&node::SystemClock)
        .plus_millis(days * DAY_MILLIS)
        .to_string()
}

#[track_caller]
fn wait_for(what: &str, mut is_done: impl FnMut() -> bool) {
    let started = Instant::now();
    while !is_done() {
        assert!(started.elapsed() < test_support::TIMEOUT, "{what}");
        std::thread::park_timeout(10 * POLL_INTERVAL);
    }
}

/// Joins as an exporter and lists a product with a picture, whose hash is returned.
fn join_and_list(network: &TestNetwork) -> (Machine, Value) {
    let seller = network.join("Jilin Textiles", "CN", "exporter");
    let product = json!({ "number": "P-1", "name": { "en": "Duvet" }, "unit": "H87" });
    seller.sign("supply-chain.product-defined.1", product, json!({}));
    let hash = seller.call(json!({ "call": "picture-keep", "file": encode_base64(PICTURE) }))["hash"].clone();
    let pictures = json!([{ "hash": hash, "shows": { "en": "From the front" } }]);
    let page = json!({ "origin": "CN", "materials": [], "pictures": pictures, "identifiers": {}, "claims": [] });
    let listed = json!({ "product": seller.subject("product", "P-1"), "page": page });
    seller.sign("marketplace.listed.1", listed, json!({}));
    seller.wait_until_sent();
    (seller, hash)
}

fn order_body(seller: &Machine, number: &str) -> Value {
    json!({ "number": number, "seller": seller.party,
        "lines": [{ "product": seller.subject("product", "P-1"), "quantity": pieces(20) }],
        "delivery": { "incoterm": "DAP", "place": place("Duisburg", "DEDUI"), "by": days_from_now(30) } })
}

/// Signs an order and returns its record id.
fn order(buyer: &Machine, seller: &Machine, number: &str, price: i64) -> String {
    buyer.sign("marketplace.ordered.1", order_body(seller, number), prices(price))
}

/// Accepts the order `O-1`, once its price can be read.
fn accept(seller: &Machine, buyer: &Machine, offer: &str) {
    let order = buyer.subject("order", "O-1");
    let entry = wait_until_read(seller, &order, offer, &prices(PRICE));
    let accepted = json!({ "order": order, "offer": offer, "prices": entry["committed"]["prices"] });
    seller.sign("marketplace.accepted.1", accepted, json!({}));
}

/// Invoices the order `O-1` and returns the invoice and its record id.
fn invoice(seller: &Machine, buyer: &Machine, number: &str, sum: i64) -> (String, String) {
    let body = json!({ "number": number, "order": buyer.subject("order", "O-1"), "due": days_from_now(15) });
    let record = seller.sign("marketplace.invoiced.1", body, amount(sum));
    (seller.subject("invoice", number), record)
}

/// Offers the buyer a shipment with a document attached.
fn hand_over(seller: &Machine, buyer: &Machine, content: &[u8]) {
    let at = json!({ "time": days_from_now(-1), "zone": "+08:00" });
    let from = place("Shanghai", "CNSHA");
    let shipment = seller.subject("shipment", "S-1");
    let to = json!({ "party": buyer.party });
    let made = json!({ "product": seller.subject("product", "P-1"), "number": "L-1", "quantity": pieces(20),
        "place": from, "at": at, "origin": "CN" });
    seller.sign("supply-chain.lot-made.1", made, json!({}));
    let planned = json!({ "number": "S-1", "consignor": { "party": seller.party }, "consignee": to,
        "legs": [{ "from": from, "to": place("Duisburg", "DEDUI"), "mode": "rail" }] });
    seller.sign("logistics.shipment-planned.1", planned, json!({}));
    let contents = json!([{ "subject": seller.subject("lot", "L-1"), "quantity": pieces(20) }]);
    let packed = json!({ "shipment": shipment, "place": from, "at": at,
        "packages": [{ "mark": "1", "kind": "CT", "contents": contents }] });
    seller.sign("logistics.packed.1", packed, json!({}));
    let file = encode_base64(content);
    let attach = json!({ "call": "document-attach", "name": "cmr.pdf", "media_type": "application/pdf", "file": file });
    let offer = json!({ "kind": "logistics.handover-offered.1",
        "body": { "shipment": shipment, "to": to, "place": from, "at": at, "packages": 1 } });
    let review = json!({ "call": "review", "payloads": [offer], "attached": [seller.call(attach)["id"]] });
    let review = seller.wait_until(&review, "the offer", |review| review["problems"] == json!([]));
    seller.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
}

/// Content of more than one chunk, no two of them equal.
fn document() -> Vec<u8> {
    (0..900_000_usize).map(|at| (at / 251 + at % 251) as u8).collect()
}

/// Waits until the one document is downloaded, and returns its content.
#[track_caller]
fn wait_for_document(machine: &Machine) -> Vec<u8> {
    let is_here = |page: &Value| page["documents"][0]["standing"] == "here";
    let line = machine.wait_until(&json!({ "call": "documents" }), "the document", is_here)["documents"][0].clone();
    let folder = TestFolder::new();
    std::fs::create_dir_all(&folder.0).unwrap();
    let save = json!({ "call": "document-save", "record": line["record"], "place": line["place"], "to": folder.0 });
    std::fs::read(machine.call(save)["path"].as_str().unwrap()).unwrap()
}

/// Waits until a subject's page shows these private fields of a record, and returns its entry.
#[track_caller]
fn wait_until_read(machine: &Machine, subject: &str, record: &str, private: &Value) -> Value {
    let find = |page: &Value| {
        let mut entries = page["timeline"].as_array().into_iter().flatten();
        entries
            .find(|entry| entry["id"] == record && entry["private"] == *private)
            .cloned()
    };
    let open = json!({ "call": "open", "subject": subject });
    find(&machine.wait_until(&open, "the private fields", |page| find(page).is_some())).unwrap()
}

#[test]
fn a_repair_fetches_from_the_mailbox_what_no_backup_has() {
    let network = TestNetwork::new(1);
    let (mut seller, _) = join_and_list(&network);
    let buyer = network.join("Rheinbett", "DE", "buyer");
    let offer = order(&buyer, &seller, "O-1", PRICE);
    let subject = buyer.subject("order", "O-1");
    wait_until_read(&seller, &subject, &offer, &prices(PRICE));
    seller.stop();
    node::fs::remove_folder(&seller.folder.0.join(node::BACKUP_FOLDER)).unwrap();
    let offline = seller.folder.open();
    let store = workspace::call::Host::local_store(&offline);
    let changed = store.get("openings", &offer).unwrap().unwrap().to_string();
    let changed = changed.replace(&PRICE.to_string(), "1").parse().unwrap();
    store.put("openings", &offer, &changed).unwrap();
    assert_eq!(offline.call(json!({ "call": "repair" })).unwrap()["losses"]["count"], 1);
    drop(offline);
    seller.start();
    wait_until_read(&seller, &subject, &offer, &prices(PRICE));
    assert_eq!(seller.call(json!({ "call": "fsck" }))["clean"], true);
}

/// Whether this many validators have everything that a machine has to send.
fn is_complete(machine: &Machine, count: usize) -> bool {
    let page = machine.call(json!({ "call": "mailbox" }));
    let lines = page["validators"].as_array().unwrap().iter();
    lines.filter(|line| line["complete"] == true).count() >= count
}

/// Whether a validator has confirmed a record.
fn is_confirmed(validator: &Machine, record: &str) -> bool {
    let workspace = validator.app().workspace().unwrap();
    workspace.node.record(&record.parse().unwrap()).unwrap().is_some()
}

/// Whether any file in a folder contains a text.
fn holds(folder: &Path, text: &str) -> bool {
    let mut paths = std::fs::read_dir(folder).unwrap().flatten().map(|entry| entry.path());
    paths.any(|path| {
        if path.is_dir() {
            holds(&path, text)
        } else {
            crate::testing::unlocked_content(&path).contains(text)
        }
    })
}

/// Home's entry with this code, among the actions required.
fn home_entry(home: &Value, code: &str) -> Option<Value> {
    let mut entries = home["now"].as_array().into_iter().flatten();
    entries.find(|entry| entry["code"] == code).cloned()
}
