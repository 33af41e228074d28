//! Finds every unread message, open vote and recall of withheld lots.

use super::{count, entries};
use crate::testing::network::{Machine, TestNetwork};
use crate::testing::product_payload;
use crate::testing::trade::{pieces, place};
use ledger::{Party, SecretKey};
use serde_json::{Value, json};
use systems::projection::DisclosedGoods;

const CONVERSATIONS: usize = 101;
const VOTES_OF_A_KIND: usize = 11;
const WITHHELD_LOTS: usize = 501;

fn record(kind: &str, body: Value) -> Value {
    json!({ "kind": kind, "body": body })
}

fn sign_all(firm: &Machine, payloads: &[Value]) {
    let review = json!({ "call": "review", "payloads": payloads });
    let review = firm.wait_until(&review, "the other firm is known", |review| {
        review["problems"] == json!([])
    });
    firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    firm.wait_until_sent();
}

fn plan(number: &str, from: &Machine, to: &Machine) -> Value {
    let plan = json!({ "number": number, "consignor": { "party": from.party }, "consignee": { "party": to.party },
        "legs": [{ "from": place("Ningbo", "CNNBO"), "to": place("Wien", "ATVIE"), "mode": "rail" }] });
    record("logistics.shipment-planned.1", plan)
}

#[test]
fn all_messages_and_decisions_are_on_home() {
    let network = TestNetwork::new(3);
    let (sender, reader) = (&network.validators[0], &network.validators[1]);
    let home = json!({ "call": "home" });
    assert_eq!(count(&reader.call(home.clone()), "message-unread"), 0);
    let numbers = Vec::from_iter((0..CONVERSATIONS).map(|index| format!("S{index}")));
    let mut payloads = Vec::from_iter(numbers.iter().map(|number| plan(number, sender, reader)));
    for (seed, standing) in (1_u8..).zip(["admitted", "suspended", "authority"].repeat(VOTES_OF_A_KIND)) {
        let party = Party::of(SecretKey::from_seed(&[seed; 32]).public());
        payloads.push(record(
            "alliance.member-voted.1",
            json!({ "party": party, "standing": standing, "reason": "known to us" }),
        ));
    }
    let page = sender.call(json!({ "call": "network" }));
    let seat = page["validators"]
        .as_array()
        .unwrap()
        .iter()
        .find(|seat| seat["mine"] == true)
        .unwrap();
    let change = json!({ "key": seat["key"], "party": sender.party, "weight": 0 });
    payloads.push(record(
        "alliance.validators-proposed.1",
        json!({ "changes": [change], "reason": "We leave" }),
    ));
    sign_all(sender, &payloads);
    for number in &numbers {
        let subject = sender.subject("shipment", number);
        sender.call(json!({ "call": "message-send", "subject": subject, "to": reader.party, "text": "When?" }));
    }
    for (code, expected) in [
        ("decide-member", VOTES_OF_A_KIND),
        ("decide-suspension", VOTES_OF_A_KIND),
        ("decide-authority", VOTES_OF_A_KIND),
        ("decide-proposal", 1),
        ("message-unread", CONVERSATIONS),
    ] {
        reader.wait_until(&home, code, |home| count(home, code) == expected);
    }
}

/// Ships lots that are made of one material, and recalls that.
fn ship_and_recall(seller: &Machine, buyer: &Machine, numbers: &[String]) {
    let at = json!({ "time": seller.app().workspace().unwrap().clock.now(), "zone": "+08:00" });
    let event = |kind: &str, mut body: Value| {
        (body["place"], body["at"]) = (place("Ningbo", "CNNBO"), at.clone());
        record(kind, body)
    };
    let (product, material) = (seller.subject("product", "P"), seller.subject("lot", "WIRE"));
    let made = json!({ "number": "WIRE", "product": product, "quantity": pieces(1_000), "origin": "CN" });
    let mut payloads = vec![product_payload("P"), event("supply-chain.lot-made.1", made)];
    for lots in numbers.chunks(16) {
        let output = |number| json!({ "number": number, "product": product, "quantity": pieces(1) });
        let step = json!({ "inputs": [{ "lot": material, "quantity": pieces(16) }], "outputs": Vec::from_iter(lots.iter().map(output)) });
        let package = |number: &String| {
            json!({ "mark": number, "kind": "CT",
            "contents": [{ "subject": seller.subject("lot", number), "quantity": pieces(1) }] })
        };
        let packed = json!({ "shipment": seller.subject("shipment", &lots[0]), "packages": Vec::from_iter(lots.iter().map(package)) });
        payloads.extend([
            event("supply-chain.processed.1", step),
            plan(&lots[0], seller, buyer),
            event("logistics.packed.1", packed),
        ]);
    }
    sign_all(seller, &payloads);
    let recall = json!({ "about": [material], "hazard": "serious", "reason": { "en": "Lead" }, "instruction": { "en": "Return" } });
    sign_all(seller, &[record("supply-chain.recalled.1", recall)]);
}

#[test]
fn all_hidden_and_unknown_recalls_are_on_home() {
    let mut network = TestNetwork::new(1);
    let (mut buyer, home) = (network.join("Rhine Home", "DE", "buyer"), json!({ "call": "home" }));
    let seller = &mut network.validators[0];
    let numbers = Vec::from_iter((0..WITHHELD_LOTS).map(|index| format!("L{index:03}")));
    buyer.stop();
    ship_and_recall(seller, &buyer, &numbers);
    buyer.start();
    buyer.wait_until(&home, "every lot", |home| count(home, "recall-hidden") == WITHHELD_LOTS);

    // As if the disclosures had come before the recall and could not be renewed.
    seller.stop();
    buyer.stop();
    buyer.start();
    let node = &buyer.app().workspace().unwrap().node;
    let outdated = numbers.iter().map(|number| DisclosedGoods {
        current: false,
        notices: Vec::new(),
        ..node
            .disclosed_goods(&seller.subject("lot", number).parse().unwrap())
            .unwrap()
            .unwrap()
    });
    node.set_disclosed(&Vec::from_iter(outdated), &[]).unwrap();
    let home = buyer.call(home);
    let unknown = entries(&home).find(|entry| entry["code"] == "recall-unknown").unwrap();
    assert_eq!(unknown["values"]["count"], WITHHELD_LOTS.to_string());
}
