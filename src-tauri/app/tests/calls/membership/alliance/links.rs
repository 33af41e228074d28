//! An operator invites a partner by a link, and both then see their own business.

use crate::testing::TestFolder;
use crate::testing::network::{Machine, PASSPHRASE, TestNetwork, profile};
use crate::testing::trade::place;
use base::convert::encode_base64;
use serde_json::{Value, json};
use test_support::ports::reserve_address;

fn apply_with(link: &Value, name: &str) -> Machine {
    let folder = TestFolder::new();
    let app = folder.open();
    let message = format!("Please join:\n{}\nRegards", link.as_str().unwrap());
    let set_up = json!({ "call": "set-up", "profile": profile(name, "DE", "buyer"), "passphrase": PASSPHRASE,
        "invitation": encode_base64(message.as_bytes()) });
    app.call(set_up).unwrap();
    Machine::new(app, folder)
}

fn list(table: &str, text: &str) -> Value {
    json!({ "call": "list", "table": table, "text": text, "chip": "all", "sort": "number", "descending": false,
        "offset": 0, "limit": 50 })
}

fn decision_on(operator: &Machine, applicant: &Machine) -> Value {
    let find = |page: &Value| {
        page["pending"]
            .as_array()?
            .iter()
            .find(|one| one["party"] == applicant.party)
            .cloned()
    };
    let pending = json!({ "call": "applications", "fresh": true });
    find(&operator.wait_until(&pending, "the application", |page| find(page).is_some())).unwrap()
}

#[test]
fn admitting_the_holder_of_a_partners_link_makes_one_row_of_both() {
    let network = TestNetwork::new(1);
    let operator = &network.validators[0];
    let body = json!({ "number": "C001", "profile": profile("Rhein Import", "DE", "buyer") });
    operator.sign("parties.partner-named.1", body, json!({}));
    let link =
        operator.call(json!({ "call": "invite", "partner": operator.subject("partner", "C001") }))["link"].take();
    let buyer = apply_with(&link, "Rhein Import GmbH");
    let decision = decision_on(operator, &buyer);
    assert_eq!(
        json!([decision["invited_as"]["en"], decision["contact"]]),
        json!(["Rhein Import", ""])
    );
    operator.call(json!({ "call": "decide", "ids": [decision["id"]], "answer": "yes" }));
    operator.wait_until(&list("parties", "Rhein"), "one row", |page| {
        page["total"] == 1 && page["rows"][0]["type"] == "party"
    });
    assert_eq!(operator.call(list("parties", "C001"))["total"], 1);
    assert_eq!(
        decision_on(operator, &apply_with(&link, "Stranger"))["invited_as"],
        Value::Null
    );
}

#[test]
fn an_operators_lists_have_only_its_own_business() {
    let network = TestNetwork::new(1);
    let operator = &network.validators[0];
    let [seller, buyer] = ["Ningbo Lamps", "Rhein Import"].map(|name| network.join(name, "CN", "exporter"));
    let leg = json!({ "from": place("Ningbo", "CNNBO"), "to": place("Hamburg", "DEHAM"), "mode": "vessel" });
    seller.sign(
        "supply-chain.product-defined.1",
        json!({ "number": "L", "name": { "en": "Lamp" }, "unit": "H87" }),
        json!({}),
    );
    for (number, to) in [("THEIRS", &buyer), ("OURS", operator)] {
        let plan = json!({ "number": number, "consignor": { "party": seller.party }, "consignee": { "party": to.party }, "legs": [leg] });
        seller.sign("logistics.shipment-planned.1", plan, json!({}));
    }
    let page = operator.wait_until(&list("shipments", ""), "ours", |page| page.to_string().contains("OURS"));
    assert_eq!(
        json!([page["total"], operator.call(list("products", ""))["total"]]),
        json!([1, 0])
    );
}

#[test]
fn a_pasted_link_brings_a_validators_new_address() {
    let network = TestNetwork::new(1);
    let operator = &network.validators[0];
    let member = network.join("Rhein Import", "DE", "buyer");
    let address = reserve_address();
    operator.call(json!({ "call": "seat-make", "name": "Moved", "address": address }));
    let link = operator.call(json!({ "call": "invite" }))["link"].take();
    member.sign(
        "supply-chain.product-defined.1",
        json!({ "number": "L", "name": { "en": "Lamp" }, "unit": "H87" }),
        json!({}),
    );
    member.call(json!({ "call": "network-addresses", "link": link }));
    member.wait_until_sent();

    let foreign = TestNetwork::new(1).validators[0].call(json!({ "call": "invite" }))["link"].take();
    let refused = member
        .app()
        .call(json!({ "call": "network-addresses", "link": foreign }));
    assert_eq!(refused.unwrap_err()["code"], "node.invitation-other-network");
}

#[test]
fn an_address_tells_who_can_reach_it() {
    let folder = TestFolder::new();
    let app = folder.open();
    for (address, expected) in [
        ("127.0.0.1:4747", "this-computer"),
        ("192.168.1.20:4747", "local-network"),
        ("0.0.0.0:4747", "nobody"),
        ("192.0.2.7:4747", "internet"),
    ] {
        assert_eq!(
            app.call(json!({ "call": "address-reach", "address": address }))
                .unwrap(),
            expected
        );
    }
}
