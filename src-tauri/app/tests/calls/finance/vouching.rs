//! Tests scores in an alliance whose operator vouches for members, on light desktops.

use crate::testing::network::{Machine, TestNetwork};
use crate::testing::product_payload;
use crate::testing::trade::{pieces, place};
use serde_json::{Value, json};

const FAR_FUTURE: &str = "2099-01-01T00:00:00.000Z";

fn confirm(machine: &Machine, kind: &str, body: Value) -> String {
    let record = machine.sign(kind, body, json!({}));
    machine.wait_until_sent();
    record
}

fn define_product(seller: &Machine) {
    confirm(
        seller,
        "supply-chain.product-defined.1",
        product_payload("P-1")["body"].clone(),
    );
}

/// An order that is paid in time.
fn buy(buyer: &Machine, seller: &Machine, number: &str) {
    let ordered = json!({ "number": number, "seller": seller.party,
        "lines": [{ "product": seller.subject("product", "P-1"), "quantity": pieces(20) }],
        "delivery": { "incoterm": "DAP", "place": place("Duisburg", "DEDUI"), "by": FAR_FUTURE } });
    let offer = confirm(buyer, "marketplace.ordered.1", ordered);
    let order = buyer.subject("order", number);
    confirm(
        seller,
        "marketplace.accepted.1",
        json!({ "order": order, "offer": offer }),
    );
    let invoiced = json!({ "number": number, "order": order, "due": FAR_FUTURE });
    let amount = json!({ "amount": { "amount": 45_000, "currency": "EUR" } });
    seller.sign("marketplace.invoiced.1", invoiced, amount);
    let invoice = seller.subject("invoice", number);
    let at = json!({ "time": seller.app().workspace().unwrap().clock.now(), "zone": "+01:00" });
    let payment = confirm(buyer, "marketplace.paid.1", json!({ "invoice": invoice, "at": at }));
    let confirmed = json!({ "invoice": invoice, "payment": payment, "whole": true, "at": at });
    confirm(seller, "marketplace.payment-confirmed.1", confirmed);
}

/// Waits for a score as a buyer, and for the reason why it is no rating.
#[track_caller]
fn wait_for_score(reader: &Machine, about: &str, points: u32, unrated: Option<&str>) {
    reader.wait_until(&json!({ "call": "credit", "about": about }), "the score", |page| {
        let score = &page["report"]["buyer"]["score"];
        score["score"] == points && score["summary"]["unrated"].as_str() == unrated
    });
}

#[test]
fn vouching_rates_a_members_partners_but_not_the_operator() {
    let network = TestNetwork::new(1);
    let operator = &network.validators[0];
    let buyer = network.join("Rhine Home", "DE", "buyer");
    let seller = network.invite("Jilin Textiles", "CN", "manufacturer");
    let is_seller = |line: &&Value| line["party"] == seller.party;
    let line_in = |list: &Value| list.as_array().unwrap().iter().find(is_seller).cloned();
    let page = operator.wait_until(&json!({ "call": "applications" }), "the application", |page| {
        line_in(&page["pending"]).is_some()
    });
    let id = line_in(&page["pending"]).unwrap()["id"].clone();
    operator.call(json!({ "call": "decide", "ids": [id], "answer": "yes", "vouch_trader": true }));
    seller.wait_until(&json!({ "call": "session" }), "admission", |session| {
        session["party_view"].is_object() && session["unsent"] == 0
    });
    buyer.wait_until(&json!({ "call": "network" }), "the operator's word", |page| {
        let expected = json!({ "trader": [operator.party], "inspector": [] });
        line_in(&page["members"]).is_some_and(|line| line["vouchers"] == expected)
    });

    wait_for_score(&buyer, &buyer.party, 200, Some("no-trade"));
    define_product(&seller);
    buy(&buyer, &seller, "A");
    wait_for_score(&buyer, &buyer.party, 272, None);

    let inquired = json!({ "number": "Q", "about": buyer.party, "purpose": "trade", "until": FAR_FUTURE });
    confirm(&seller, "credit.inquired.1", inquired);
    let vouch = |trader: bool| {
        let body = json!({ "party": seller.party, "trader": trader, "inspector": true });
        confirm(operator, "alliance.member-vouched.1", body);
    };
    vouch(false);
    wait_for_score(&buyer, &buyer.party, 200, Some("no-vouched-partner"));
    // An inquiry's report is that of its block.
    wait_for_score(&buyer, &seller.subject("inquiry", "Q"), 272, None);

    vouch(true);
    buy(operator, &seller, "B");
    wait_for_score(operator, &operator.party, 200, Some("no-vouched-partner"));

    let newcomer = network.join("Late Ltd", "DE", "buyer");
    let vouchers = json!({ "call": "vouchers", "party": seller.party });
    newcomer.wait_until(&vouchers, "the word given before it joined", |reply| {
        reply["inspector"][0]["party"] == operator.party
    });
    network.vote(&seller.party, "suspended");
    newcomer.wait_until(&vouchers, "the suspension", |reply| reply["trader"] == json!([]));
}
