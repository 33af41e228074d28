//! Tests numbers and files after the sender has restored a backup.

use super::{firm, import, outcomes, partner, plan, send, sign, take};
use crate::testing::network::{Machine, TestNetwork};
use serde_json::{Value, json};

fn amend(firm: &Machine, shipment: &Value, carrier: &str) {
    let mut payload = super::open(firm, shipment)["amendment"].take();
    payload["body"]["details"]["carrier"] = json!(carrier);
    sign(firm, &firm.call(json!({ "call": "review", "payloads": [payload] })));
}

fn conflict(firm: &Machine, file: &Value) -> Value {
    firm.call(json!({ "call": "partner-file-preview", "file": file }))["conflict"]["code"].take()
}

fn gone_on_with(backup: &Value) -> Machine {
    let firm = Machine::restored(backup);
    firm.go_on();
    firm
}

#[test]
fn another_document_under_a_sent_number_replaces_nothing_unasked() {
    let former = firm("Mill", "CN");
    let buyer = firm("Shop", "DE");
    let to = partner(&former, "K", "Shop", "DE");
    let backup = former.call(json!({ "call": "backup" }));
    let shipment = json!(plan(&former, "SH-1", &to, None));
    take(&buyer, &send(&former, &shipment, &to));

    let seller = gone_on_with(&backup);
    plan(&seller, "SH-1", &to, None);
    amend(&seller, &shipment, "COSCO");
    let file = send(&seller, &shipment, &to);
    assert_eq!(conflict(&buyer, &file), "partner-file.other-document");
    let refusal = import(&buyer, &file, &json!({})).unwrap_err();
    assert_eq!(refusal["values"]["number"], "SH-1");

    let replaced = import(&buyer, &file, &json!({ "replace": true })).unwrap();
    assert_eq!(outcomes(&replaced), "shipment changed");
    amend(&seller, &shipment, "Maersk");
    assert_eq!(conflict(&buyer, &send(&seller, &shipment, &to)), Value::Null);
}

#[test]
fn a_file_that_forgets_what_a_lost_one_said_is_a_conflict() {
    let former = firm("Mill", "CN");
    let buyer = firm("Shop", "DE");
    let to = partner(&former, "K", "Shop", "DE");
    let [changed, unchanged] = ["SH-1", "SH-2"].map(|number| json!(plan(&former, number, &to, None)));
    let backup = former.call(json!({ "call": "backup" }));
    amend(&former, &changed, "COSCO");
    for shipment in [&changed, &unchanged] {
        take(&buyer, &send(&former, shipment, &to));
    }
    let seller = gone_on_with(&backup);
    assert_eq!(
        conflict(&buyer, &send(&seller, &changed, &to)),
        "partner-file.sender-restored"
    );
    assert_eq!(
        outcomes(&take(&buyer, &send(&seller, &unchanged, &to))),
        "shipment same"
    );
}

#[test]
fn a_document_keeps_its_id_when_the_sender_moves_into_an_alliance() {
    let seller = firm("Mill", "CN");
    let to = partner(&seller, "K", "Shop", "DE");
    let shipment = json!(plan(&seller, "SH-1", &to, None));
    let id = || {
        let file = base::convert::decode_base64(send(&seller, &shipment, &to).as_str().unwrap(), "").unwrap();
        let advice = partner_files::file::PartnerFile::read(file).unwrap().advice;
        advice.shipment.unwrap().ids.document.unwrap()
    };
    let before = id();
    let network = TestNetwork::new(1);
    network.vote(&seller.party, "admitted");
    crate::app::moving::start(&seller, &network);
    crate::app::moving::wait_for(&seller, "done");
    seller.wait_until_sent();
    assert_eq!(id(), before);
}

#[test]
fn the_series_goes_on_after_the_last_number_that_a_person_names() {
    let former = firm("Mill", "CN");
    let to = partner(&former, "K", "Shop", "DE");
    for number in ["T-0001", "T-0002"] {
        plan(&former, number, &to, None);
    }
    let backup = former.call(json!({ "call": "backup" }));
    let seller = gone_on_with(&backup);
    let next = || seller.call(json!({ "call": "number-series", "series": "shipment" }))["next"].take();
    let proposed = next().as_str().unwrap().to_owned();
    assert!(proposed.starts_with("T-R") && proposed.ends_with("-0001"), "{proposed}");
    plan(&seller, &proposed, &to, None);
    let question = seller.call(json!({ "call": "last-numbers" }));
    let shipments = question["series"].as_array().unwrap().last().unwrap();
    assert_eq!(shipments["last"], "T-0002");

    let confirm = |number: &str| {
        let numbers = json!([{ "series": "shipment", "number": number }]);
        seller
            .app()
            .call(json!({ "call": "last-numbers-confirm", "numbers": numbers }))
    };
    let refusal = confirm("9").unwrap_err();
    assert_eq!([&refusal["code"], &refusal["field"]], ["series.other-form", "shipment"]);
    confirm(" T-0009 ").unwrap();
    assert_eq!(seller.call(json!({ "call": "session" }))["restored_from"], Value::Null);
    // A lost document is entered again under its own number.
    plan(&seller, "T-0003", &to, None);
    assert_eq!(next(), "T-0010");
}
