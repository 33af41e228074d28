//! Tests that only the two sides of an order can read its private prices and notes.

use super::byzantine_peer::{ByzantinePeer, register_byzantine_peer};
use super::{LaneFixture, PASSPHRASE, sign, wait_until, wait_until_confirmed};
use crate::testing::{TestFolder, app_with_sample, call_ok, list_table, product_payload};
use app::App;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use ledger::{Opening, Party, Subject};
use serde_json::{Value, json};
use std::path::Path;
use workspace::local::contacts::ContactCard;
use workspace::records::compose::{Composer, PrivateValues, Signer, commit_private_fields, record_openings};
use workspace::records::submit;

/// A price and a note that occur nowhere else.
const PRICE: &str = "731944671";
const NOTE: &str = "No capacity before the third of May.";

fn private_prices() -> Value {
    json!({ "prices": { "currency": "EUR", "freight": 5_000, "lines": [PRICE.parse::<i64>().unwrap()] } })
}

fn private_note() -> Value {
    json!({ "note": NOTE })
}

/// Reviews and signs a record with private fields for one other firm, and returns its id.
fn sign_private(app: &App, payload: &Value, private: &Value) -> String {
    let check = json!({ "call": "check", "payload": payload, "private": private });
    assert_eq!(call_ok(app, check)["problems"], json!([]));
    let review = json!({ "call": "review", "payloads": [payload], "private": [private] });
    let review = call_ok(app, review);
    let shown = &review["records"][0];
    assert_eq!(
        (&review["problems"], &shown["private"]["fields"]),
        (&json!([]), private)
    );
    assert_eq!(shown["private"]["readers"].as_array().unwrap().len(), 1, "{shown:#}");
    let text = shown["text"].as_str().unwrap();
    assert!(!text.contains(PRICE) && !text.contains(NOTE), "{text}");
    let sign = json!({ "call": "sign", "review": review["review"], "draft": null });
    call_ok(app, sign)["records"][0][0].as_str().unwrap().to_owned()
}

fn order_payload(number: &str, product: &Value, seller: &str) -> Value {
    json!({ "kind": "marketplace.ordered.1", "body": { "number": number, "seller": seller,
        "lines": [{ "product": product, "quantity": { "value": 20, "unit": "H87", "scale": 0 } }],
        "delivery": { "incoterm": "DAP", "place": { "name": "Duisburg", "locode": "DEDUI" }, "by": "2027-01-20T23:59:59.000Z" } } })
}

/// The seller orders from the carrier, reversing their roles. Returns the order and the record id.
fn place_order(lane: &LaneFixture, number: &str) -> (String, String) {
    let us = LaneFixture::party(&lane.seller).parse().unwrap();
    let own = |kind: &str| Subject::owned(kind, &us, number).unwrap().to_string();
    sign(&lane.seller, &[product_payload(number)]);
    let ordered = order_payload(number, &json!(own("product")), &LaneFixture::party(&lane.carrier));
    (own("order"), sign_private(&lane.seller, &ordered, &private_prices()))
}

fn decline_payload(order: &str) -> Value {
    json!({ "kind": "marketplace.declined.1", "body": { "order": order } })
}

/// Waits until `app` reads these private fields of a record.
fn wait_until_readable(app: &App, record: &str, private: &Value) {
    // Poll the list: a record's own page requests a proof from the validators and would hit their rate limit.
    let call = json!({ "call": "records", "from": null, "to": null, "height": null, "offset": 0, "limit": 100 });
    wait_until(app, &call, "private fields are open", |page| {
        let mut records = page["records"].as_array().into_iter().flatten();
        records.any(|entry| entry["id"] == record && &entry["private"] == private)
    });
}

/// Whether any file in a folder contains a text.
fn folder_contains(folder: &Path, text: &str) -> bool {
    let entries = std::fs::read_dir(folder).unwrap().flatten();
    let mut paths = entries.map(|entry| entry.path());
    paths.any(|path| {
        if path.is_dir() {
            folder_contains(&path, text)
        } else {
            crate::testing::unlocked_content(&path).contains(text)
        }
    })
}

/// An exchange message that contains only these openings.
fn openings_message(openings: &[Opening]) -> String {
    let message = json!({ "evidence": [], "form": "sealroad-exchange.1", "have": [], "not_kept": [], "openings": openings,
        "records": [], "wanted": [] });
    message.to_string()
}

#[test]
fn only_both_sides_can_read_price() {
    let lane = LaneFixture::new();
    lane.exchange_cards();
    let (order, record) = place_order(&lane, "O-1");
    for app in [&lane.seller, &lane.carrier] {
        wait_until_readable(app, &record, &private_prices());
    }
    // The reverse direction, from a desktop that does not listen.
    let answer = sign_private(&lane.carrier, &decline_payload(&order), &private_note());
    wait_until_readable(&lane.seller, &answer, &private_note());
    wait_until_confirmed(&lane.seller, &answer);
    let operator = lane.operator.as_ref().unwrap();
    let call = json!({ "call": "record", "id": answer });
    let seen = wait_until(operator, &call, "the validator has it", |record| {
        record["entry"].is_object()
    });
    assert_eq!(
        (&seen["entry"]["private"], &seen["entry"]["private_closed"]),
        (&Value::Null, &json!(["note"]))
    );
    let [seller, carrier] = &lane.folders;
    for (folder, knows) in [(seller, true), (carrier, true), (&lane.validator, false)] {
        for text in [PRICE, NOTE] {
            assert_eq!(
                folder_contains(&folder.0, text),
                knows,
                "{text} in {}",
                folder.0.display()
            );
        }
    }
    // The peer gets no openings as a third firm's desktop, and both as the carrier's.
    let other = ByzantinePeer::new(&lane);
    register_byzantine_peer(&lane, &LaneFixture::party(operator));
    assert_eq!(other.send_raw(openings_message(&[])).unwrap()["openings"], Value::Null);
    register_byzantine_peer(&lane, &LaneFixture::party(&lane.carrier));
    let reply = other.send_raw(openings_message(&[])).unwrap();
    assert_eq!(reply["openings"].as_array().unwrap().len(), 2, "{reply:#}");
}

#[test]
fn accepts_only_committed_openings_addressed_to_us() {
    let lane = LaneFixture::new();
    lane.exchange_cards();
    let (order, record) = place_order(&lane, "O-2");
    wait_until_readable(&lane.carrier, &record, &private_prices());
    // Build a carrier record whose private fields its own desktop has not stored.
    let firm = lane.carrier.workspace().unwrap();
    let us: Party = firm.party();
    let them: Party = LaneFixture::party(&lane.seller).parse().unwrap();
    let fields = PrivateValues::from([
        (
            "note".to_owned(),
            json!({ "readers": [us.min(them), us.max(them)], "value": NOTE }),
        ),
        ("other".to_owned(), json!({ "readers": [us], "value": 1 })),
        ("plain".to_owned(), json!(1)),
    ]);
    let identity = firm.identity();
    let payload = serde_json::from_value(decline_payload(&order)).unwrap();
    let mut draft = Composer::new(&firm).draft(&identity.party, &payload).unwrap();
    let salted = commit_private_fields(&mut draft, fields).unwrap();
    let answer = Signer::new(&firm, &identity).sign(draft).unwrap();
    let id = answer.id().to_string();
    let [note, other, plain] = <[Opening; 3]>::try_from(record_openings(answer.id(), salted)).unwrap();
    submit::submit_with_timeout(&firm, vec![answer]).unwrap();
    wait_until_confirmed(&lane.seller, &record);
    let call = json!({ "call": "record", "id": id });
    wait_until(&lane.seller, &call, "the seller has it", |record| {
        record["entry"].is_object()
    });
    let votes = lane
        .seller
        .workspace()
        .unwrap()
        .node
        .history(&Subject::member(&them), 0, 1)
        .unwrap();
    let of = |record: ledger::Hash| Opening { record, ..note.clone() };
    let shown = [
        Opening {
            value: json!({ "readers": [us.min(them), us.max(them)], "value": "All is well." }),
            ..note.clone()
        },
        other,
        plain,
        of(votes[0].record.id()),
        // Openings of our own records may be returned to us, but only genuine ones.
        of(record.parse().unwrap()),
        note.clone(),
    ];
    let peer = ByzantinePeer::new(&lane);
    register_byzantine_peer(&lane, &LaneFixture::party(&lane.carrier));
    let reply = peer.send_raw(openings_message(&shown)).unwrap();
    let reply = reply["opened"].as_array().unwrap().iter();
    let rules: Vec<Option<&str>> = reply.map(|one| one["rule"].as_str()).collect();
    let expected = [
        Some("documents.not-committed"),
        Some("documents.not-for-us"),
        Some("documents.bad-opening"),
        Some("documents.not-theirs"),
        Some("documents.not-committed"),
        None,
    ];
    assert_eq!(rules, expected);
    wait_until_readable(&lane.seller, &id, &json!({ "note": NOTE }));
}

/// After a restore, the peer discloses again both its own newer fields and ours.
#[test]
fn restored_peer_regains_private_fields_of_both_sides() {
    let mut lane = LaneFixture::new();
    lane.exchange_cards();
    let backup = call_ok(&lane.carrier, json!({ "call": "backup" }))["path"].clone();
    let (order, record) = place_order(&lane, "O-3");
    wait_until_readable(&lane.carrier, &record, &private_prices());
    let answer = sign_private(&lane.carrier, &decline_payload(&order), &private_note());
    wait_until_readable(&lane.seller, &answer, &private_note());
    wait_until_confirmed(&lane.carrier, &answer);
    let folder = TestFolder::new();
    lane.carrier = folder.open();
    call_ok(
        &lane.carrier,
        json!({ "call": "restore", "folder": backup, "passphrase": PASSPHRASE }),
    );
    wait_until_readable(&lane.carrier, &record, &private_prices());
    wait_until_readable(&lane.carrier, &answer, &private_note());
    drop(std::mem::replace(&mut lane.carrier, TestFolder::new().open()));
}

/// The author's disk dies before any validator has seen its order.
#[test]
fn contact_stores_the_price_of_a_record_that_it_submits() {
    let mut lane = LaneFixture::new();
    lane.exchange_cards();
    let backup = call_ok(&lane.seller, json!({ "call": "backup" }))["path"].clone();
    let is_stored = |page: &Value| page["validators"][0]["complete"] == true;
    wait_until(
        &lane.seller,
        &json!({ "call": "mailbox" }),
        "its device is known",
        is_stored,
    );
    lane.stop_validator();
    let (_, record) = place_order(&lane, "O-4");
    wait_until(
        &lane.carrier,
        &json!({ "call": "desks" }),
        "the price is handed over",
        |page| {
            let mut waiting = page["waiting"].as_array().into_iter().flatten();
            waiting.any(|line| line["private"] == private_prices())
        },
    );
    let folder = TestFolder::new();
    lane.seller = folder.open();
    lane.start_validator();
    wait_until_confirmed(&lane.carrier, &record);
    lane.carrier = TestFolder::new().open();
    call_ok(
        &lane.seller,
        json!({ "call": "restore", "folder": backup, "passphrase": PASSPHRASE }),
    );
    wait_until_readable(&lane.seller, &record, &private_prices());
    lane.seller = TestFolder::new().open();
}

#[test]
fn card_takes_any_address() {
    let lane = LaneFixture::new();
    let listen = |address: &str| {
        lane.seller
            .call(json!({ "call": "desk-listen", "port": 0, "address": address }))
    };
    let refused = listen("no port").unwrap_err();
    assert_eq!(
        (&refused["code"], &refused["field"]),
        (&json!("bad-address"), &json!("address"))
    );
    let page = listen("gate.example:4747").unwrap();
    let card = ContactCard::parse(page["card"].as_str().unwrap()).unwrap();
    assert_eq!(
        (card.addresses.len(), card.addresses[0].to_string()),
        (2, "gate.example:4747".to_owned())
    );
}

#[test]
fn sample_parties_read_only_their_own_private_fields() {
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    let identities = call_ok(&app, json!({ "call": "session" }))["shoes"].clone();
    let step_into = |at: usize| call_ok(&app, json!({ "call": "step-into", "party": identities[at]["party"] }));
    let seller = 0;
    let carrier = 2;
    let buyer = 3;
    let products = list_table(&app, "products", "all")["rows"].clone();
    let mut products = products.as_array().unwrap().iter();
    let cover = products.find(|row| row["number"] == "DC-155220").unwrap();
    step_into(buyer);
    let ordered = order_payload(
        "T-731",
        &cover["subject"],
        identities[seller]["party"].as_str().unwrap(),
    );
    let record = sign_private(&app, &ordered, &private_prices());
    for (party, reads) in [(buyer, true), (seller, true), (carrier, false)] {
        step_into(party);
        let entry = call_ok(&app, json!({ "call": "record", "id": record }))["entry"].clone();
        let exported = call_ok(
            &app,
            json!({ "call": "export", "record": record, "as": "evidence", "for": "full" }),
        );
        let evidence = STANDARD.decode(exported["content"].as_str().unwrap()).unwrap();
        assert_eq!(String::from_utf8(evidence).unwrap().contains(PRICE), reads);
        if reads {
            assert_eq!(entry["private"], private_prices())
        } else {
            assert_eq!(entry["private_closed"], json!(["prices"]))
        }
        // A verifier of the file sees the fields that it opens.
        let verdict = json!({ "call": "verify", "file": exported["content"], "anchor": null, "not_before": null });
        let verdict = call_ok(&app, verdict);
        let mut lines = verdict["timeline"].as_array().unwrap().iter();
        let line = lines.find(|line| line["id"] == json!(record)).unwrap();
        assert_eq!(line["private"].is_object(), reads, "{line:#}");
    }
}
