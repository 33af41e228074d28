//! Tests that a consignee in an alliance reads the sealed packing and its corrections.

use super::{sea_route, size};
use crate::testing::network::{Machine, TestNetwork};
use crate::testing::trade::{pieces, place};
use ledger::DAY_MILLIS;
use serde_json::{Value, json};

fn ship(seller: &Machine, input: &Value) -> Value {
    let mut call = json!({ "call": "packing-review", "input": input });
    call["input"]["origin"] = json!("CN");
    call["input"]["shortfall"] = json!({ "rest": "new-lot" });
    let review = seller.wait_until(&call, "the packing", |reply| reply["review"]["problems"] == json!([]));
    seller.call(json!({ "call": "sign", "review": review["review"]["review"], "draft": null }));
    seller.wait_until_sent();
    review
}

#[test]
fn consignee_reads_the_same_packing_list() {
    let network = TestNetwork::new(1);
    let seller = network.join("Lamps", "CN", "exporter");
    let buyer = network.join("Hansa", "DE", "buyer");
    let product = json!({ "number": "P1", "name": { "en": "Lamp" }, "unit": "H87", "net_grams": 450 });
    seller.sign("supply-chain.product-defined.1", product, json!({}));
    let order = seller.subject("order", "Q-1");
    let mut terms = json!({ "number": "Q-1", "lines": [{ "product": seller.subject("product", "P1"), "quantity": pieces(40) }],
        "delivery": { "incoterm": "FOB", "place": place("Ningbo", "CNNBO"), "by": "2099-01-01T00:00:00.000Z" } });
    let mut quotation = terms.clone();
    let until = seller.app().workspace().unwrap().clock.now().plus_millis(DAY_MILLIS);
    (quotation["buyer"], quotation["until"]) = (json!({ "party": buyer.party }), json!(until));
    let prices = json!({ "prices": { "currency": "USD", "freight": 0, "lines": [4_000] } });
    let quotation = seller.sign("marketplace.quotation-issued.1", quotation, prices);
    let is_priced = |page: &Value| page["timeline"][0]["private"]["prices"].is_object();
    let page = buyer.wait_until(&json!({ "call": "open", "subject": order }), "the prices", is_priced);
    (terms["seller"], terms["order"], terms["quotation"]) = (json!(seller.party), json!(order), json!(quotation));
    let offer = buyer.sign("marketplace.ordered.1", terms, json!({}));
    let accepted = json!({ "order": order, "offer": offer, "prices": page["timeline"][0]["committed"]["prices"] });
    seller.sign("marketplace.accepted.1", accepted, json!({}));

    let draft = json!({ "call": "packing-draft", "subject": order });
    assert_eq!(
        buyer.app().call(draft.clone()).unwrap_err()["code"],
        "packing.not-shipper"
    );
    let mut input = seller.call(draft)["input"].take();
    (input["legs"], input["containers"]) = (sea_route(), json!([{ "seal": "A1" }]));
    (input["rows"][0]["per_carton"], input["rows"][0]["size"]) = (json!("20"), size(600, 400, 350));
    let review = ship(&seller, &input);
    let list = json!({ "call": "packing-list", "shipment": review["shipment"] });
    buyer.wait_until(&list, "the packing list", |list| *list == review["list"]);

    let mut input = seller.call(json!({ "call": "packing-draft", "subject": review["shipment"] }))["input"].take();
    input["containers"][0]["seal"] = json!("A2");
    ship(&seller, &input);
    buyer.wait_until(&list, "the new seal", |list| list["containers"][0]["seal"] == "A2");
    let usual = json!({ "call": "usual-packing", "product": seller.subject("product", "P1") });
    assert_eq!(seller.call(usual.clone())["per_carton"], pieces(20));
    assert_eq!(buyer.call(usual), json!(null));

    let mut draft = seller.call(json!({ "call": "packing-draft", "subject": review["shipment"] }));
    draft["input"]["rows"][0]["to"] = json!(1);
    let repacked = seller
        .call(json!({ "call": "packing-review", "input": draft["input"], "corrects": { "record": draft["packing"] } }));
    seller.call(json!({ "call": "sign", "review": repacked["review"]["review"], "draft": null }));
    buyer.wait_until(&list, "one carton", |list| *list == repacked["list"]);
    resell(&seller, &buyer, &review["shipment"]);
}

/// The buyer gets the carton and ships its goods to a customer of its own.
fn resell(seller: &Machine, buyer: &Machine, shipment: &Value) {
    let at = json!({ "time": seller.app().workspace().unwrap().clock.now(), "zone": "+01:00" });
    let port = place("Hamburg", "DEHAM");
    let arrived = json!({ "shipment": shipment, "place": port, "at": at, "mode": "vessel", "reported": true });
    seller.sign("logistics.arrived.1", arrived, json!({}));
    let delivered = json!({ "shipment": shipment, "place": port, "at": at, "packages": 1 });
    seller.sign("logistics.delivered.1", delivered, json!({}));
    let customer = json!({ "number": "K", "profile": crate::testing::test_profile() });
    buyer.sign("parties.partner-named.1", customer, json!({}));
    let sale = json!({ "number": "SO", "buyer": { "partner": buyer.subject("partner", "K") }, "seller": { "party": buyer.party },
        "lines": [{ "product": seller.subject("product", "P1"), "quantity": pieces(15) }],
        "delivery": { "incoterm": "DAP", "place": port, "by": "2099-01-01T00:00:00.000Z" } });
    buyer.sign("marketplace.order-entered.1", sale, json!({}));
    let mut input =
        buyer.call(json!({ "call": "packing-draft", "subject": buyer.subject("order", "SO") }))["input"].take();
    (input["legs"], input["rows"][0]["per_carton"]) = (sea_route(), json!("5"));
    let review = ship(buyer, &input);
    let page = buyer.call(json!({ "call": "open", "subject": review["shipment"] }));
    assert_eq!(page["view"]["packages"][0]["contents"][0]["received_in"], *shipment);
}
