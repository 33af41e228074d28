//! Tests of a deal that begins with the seller's quotation, through the call API.

use crate::testing::call_ok;
use crate::testing::trade::{TradeFixture, create_goods, entered_order_body};
use serde_json::{Value, json};

/// Quotes the terms of an order body to `buyer`, and returns the subject and the record.
fn quote(trade: &TradeFixture, terms: &Value, buyer: &Value) -> (String, Value) {
    let number = terms["number"].as_str().unwrap();
    let body = json!({ "number": number, "buyer": buyer, "lines": terms["lines"], "delivery": terms["delivery"],
        "until": trade.days_from_now(14) });
    let private = json!({ "prices": { "currency": "EUR", "freight": 0, "lines": [40_000] } });
    let record = trade.submit(&trade.seller, "marketplace.quotation-issued", body, private);
    (TradeFixture::subject("order", &trade.seller, number), record)
}

fn home_codes(trade: &TradeFixture, column: &str, order: &str) -> Vec<Value> {
    let home = call_ok(&trade.app, json!({ "call": "home" }));
    let entries = home[column].as_array().unwrap().iter();
    let about = entries.filter(|entry| entry["subject"] == order);
    about
        .map(|entry| json!([entry["code"], entry["values"]["kind"]]))
        .collect()
}

#[test]
fn quotation_without_enquiry_becomes_an_order_of_a_firm_or_a_partner() {
    let trade = TradeFixture::new();
    let seller = &trade.seller;
    let buyer = &trade.buyer;
    let (product, _) = create_goods(&trade);
    let mut terms = entered_order_body(&trade, &product);

    let (order, quotation) = quote(&trade, &terms, &terms["buyer"]);
    assert!(trade.pdf_size("quotation", &order) > 10_000);
    assert_eq!(
        home_codes(&trade, "waiting", &order),
        [json!(["answer-awaited", "marketplace.ordered"])]
    );
    assert_eq!(
        trade.open(seller, &order)["actions"][0]["kind"],
        "marketplace.order-entered"
    );
    terms["quotation"] = quotation;
    trade.submit(seller, "marketplace.order-entered", terms.clone(), json!({}));
    assert!(trade.pdf_size("order-confirmation", &order) > 10_000);

    terms["number"] = json!("T-Q");
    let (order, quotation) = quote(&trade, &terms, &json!({ "party": buyer }));
    let prices = TradeFixture::readable_commitment(&trade.open(buyer, &order), &quotation, "prices");
    assert_eq!(
        home_codes(&trade, "now", &order),
        [json!(["answer-owed", "marketplace.ordered"])]
    );
    let ordered = json!({ "number": "T-Q", "order": order, "seller": seller, "lines": terms["lines"],
        "delivery": terms["delivery"], "quotation": quotation });
    let payloads = json!([{ "kind": "marketplace.ordered.1", "body": ordered }]);
    let review = call_ok(&trade.app, json!({ "call": "review", "payloads": payloads }));
    let effects = review["records"][0]["consequences"].to_string();
    assert!(
        effects.contains("order-binds") && effects.contains("400.00"),
        "{effects}"
    );
    let offer = trade.submit(buyer, "marketplace.ordered", ordered, json!({}));
    let accepted = json!({ "order": order, "offer": offer, "prices": prices });
    trade.submit(seller, "marketplace.accepted", accepted, json!({}));
    assert_eq!(trade.open(buyer, &order)["view"]["stage"], "agreed");
    assert!(trade.pdf_size("order-confirmation", &order) > 10_000);
}
