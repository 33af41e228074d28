//! Tests a new buyer's way from the invitation to an order. Buyer and seller exchange no card, and are never online
//! together.

use crate::testing::network::{Machine, TestNetwork};
use crate::testing::product_payload;
use crate::testing::trade::TradeFixture;
use serde_json::{Value, json};

/// Lets `from` finish its work and go offline, and starts `to`.
fn take_turns(from: &mut Machine, to: &mut Machine) {
    from.wait_until_sent();
    from.stop();
    to.start();
}

#[track_caller]
fn wait_for_task(machine: &Machine, order: &str, kind: &str) {
    machine.wait_until(&json!({ "call": "home" }), kind, |home| {
        let mut tasks = home["now"].as_array().unwrap().iter();
        tasks.any(|task| task["subject"] == order && task["values"]["kind"] == kind)
    });
}

/// Waits until the prices of a quotation can be read, and returns their commitment.
#[track_caller]
fn wait_for_prices(machine: &Machine, order: &str, quotation: &Value) -> Value {
    let page = machine.wait_until(&json!({ "call": "open", "subject": order }), "the prices", |page| {
        let mut entries = page["timeline"].as_array().unwrap().iter();
        entries.any(|entry| entry["id"] == *quotation && entry["private"]["prices"].is_object())
    });
    TradeFixture::readable_commitment(&page, quotation, "prices")
}

fn terms(product: &Value, more: &Value) -> Value {
    let mut body = json!({ "lines": [{ "product": product, "quantity": { "value": 20, "unit": "H87", "scale": 0 } }],
        "delivery": { "incoterm": "DAP", "place": { "name": "Wien" }, "by": "2099-01-20T23:59:59.000Z" } });
    body.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
    body
}

#[test]
fn new_buyer_orders_on_a_requested_and_an_unrequested_quotation() {
    let network = TestNetwork::new(2);
    let mut seller = network.join("Jilin", "CN", "exporter");
    let [listed, unlisted] = ["P-1", "P-2"].map(|number| {
        let body = product_payload(number)["body"].clone();
        seller.sign("supply-chain.product-defined.1", body, json!({}));
        json!(seller.subject("product", number))
    });
    let page = json!({ "origin": "CN", "materials": [], "pictures": [], "identifiers": {}, "claims": [] });
    seller.sign(
        "marketplace.listed.1",
        json!({ "product": listed, "page": page }),
        json!({}),
    );
    seller.wait_until_sent();
    seller.stop();

    let mut buyer = network.join("Wien", "AT", "buyer");
    // Nobody can seal to a new member's device before its first visit to a mailbox.
    buyer.wait_until(&json!({ "call": "mailbox" }), "its device is known", |page| {
        let mut mailboxes = page["validators"].as_array().unwrap().iter();
        mailboxes.any(|mailbox| mailbox["complete"] == true)
    });
    let search = json!({ "call": "list", "table": "listings", "text": "Thing", "chip": "all", "sort": "number",
        "descending": false, "offset": 0, "limit": 9 });
    buyer.wait_until(&search, "the listing", |found| found["total"] == 1);
    let enquiry = terms(&listed, &json!({ "number": "PO-1", "seller": seller.party }));
    buyer.sign("marketplace.enquired.1", enquiry, json!({}));
    take_turns(&mut buyer, &mut seller);

    let orders = [buyer.subject("order", "PO-1"), seller.subject("order", "QT-1")];
    wait_for_task(&seller, &orders[0], "marketplace.quoted");
    let until = "2099-01-01T00:00:00.000Z";
    let prices = json!({ "prices": { "currency": "EUR", "freight": 0, "lines": [40_000] } });
    let requested = terms(&listed, &json!({ "order": orders[0], "until": until }));
    let unrequested = json!({ "number": "QT-1", "buyer": { "party": buyer.party }, "until": until });
    let quotations = [
        ("marketplace.quoted.1", requested),
        ("marketplace.quotation-issued.1", terms(&unlisted, &unrequested)),
    ]
    .map(|(kind, body)| json!(seller.sign(kind, body, prices.clone())));
    take_turns(&mut seller, &mut buyer);

    let bodies = [
        terms(&listed, &json!({ "number": "PO-1" })),
        terms(&unlisted, &json!({ "number": "QT-1", "order": orders[1] })),
    ];
    let mut acceptances = Vec::new();
    for ((order, quotation), mut body) in orders.iter().zip(quotations).zip(bodies) {
        wait_for_task(&buyer, order, "marketplace.ordered");
        let prices = wait_for_prices(&buyer, order, &quotation);
        (body["seller"], body["quotation"]) = (json!(seller.party), quotation);
        let offer = buyer.sign("marketplace.ordered.1", body, json!({}));
        acceptances.push(json!({ "order": order, "offer": offer, "prices": prices }));
    }
    let quoted_goods = json!({ "call": "open", "subject": unlisted });
    buyer.wait_until(&quoted_goods, "the quoted product", |page| page["view"].is_object());
    take_turns(&mut buyer, &mut seller);

    for (order, accepted) in orders.iter().zip(acceptances) {
        wait_for_task(&seller, order, "marketplace.accepted");
        seller.sign("marketplace.accepted.1", accepted, json!({}));
    }
    take_turns(&mut seller, &mut buyer);
    for order in &orders {
        let open = json!({ "call": "open", "subject": order });
        buyer.wait_until(&open, "agreed", |page| page["view"]["stage"] == "agreed");
    }
}
