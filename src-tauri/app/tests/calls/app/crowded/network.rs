//! Finds every unread message, open vote and recall of withheld lots.

use super::{count, entries};
use crate::testing::network::{Machine, TestNetwork};
use crate::testing::trade::place;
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
    let sender = &network.validators[0];
    let reader = &network.validators[1];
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

/// The disclosures are stored directly, under the firm's own numbers: shipping and fetching them takes half a minute.
#[test]
fn all_hidden_and_unknown_recalls_are_on_home() {
    let network = TestNetwork::new(1);
    let firm = network.join("Rhine Home", "DE", "buyer");
    let workspace = firm.app().workspace().unwrap();
    let home_with = |lots: &[DisclosedGoods]| {
        workspace.node.set_disclosed(lots, &[]).unwrap();
        firm.call(json!({ "call": "home" }))
    };
    let lot = |index| DisclosedGoods::unknown(&firm.subject("lot", &format!("L{index}")).parse().unwrap());
    let mut lots = Vec::from_iter((0..WITHHELD_LOTS).map(lot));
    let home = home_with(&lots);
    let unknown = entries(&home).find(|entry| entry["code"] == "recall-unknown").unwrap();
    assert_eq!(unknown["values"]["count"], WITHHELD_LOTS.to_string());

    for lot in &mut lots {
        let notice = json!({ "kind": "recall", "hidden": true, "affects": [lot.subject], "names": [], "since": workspace.clock.now() });
        lot.notices.push(serde_json::from_value(notice).unwrap());
    }
    let home = home_with(&lots);
    assert_eq!(
        ["recall-hidden", "recall-unknown"].map(|code| count(&home, code)),
        [WITHHELD_LOTS, 0]
    );
}
