//! A supplier's invoices against a purchase of 100 lamps for USD 1,262.50, of which 50 are freight.

use super::entered_invoices::entry;
use super::trade::{order, order_input};
use super::*;

/// The kind of each difference with its figures, in the order of their names.
pub(super) fn differences(effects: &Value) -> Vec<String> {
    let describe = |effect: &Value| {
        let (_, kind) = effect["code"].as_str()?.split_once(".match-")?;
        let names = effect["names"].as_object()?.values();
        let figures = names.map(|text| text["en"].as_str().unwrap().trim_matches(|c: char| !c.is_ascii_digit()));
        Some(format!("{kind} {}", Vec::from_iter(figures).join(" ")))
    };
    effects.as_array().into_iter().flatten().filter_map(describe).collect()
}

fn receive(buyer: &Machine, purchase: &Value, received: i64, rejected: i64) {
    let line = json!({ "product": buyer.subject("product", "LAMP"), "number": "YA",
        "received": pieces(received), "rejected": pieces(rejected) });
    let input = json!({ "order": purchase, "origin": "CN", "lines": [line] });
    sign(
        buyer,
        &buyer.call(json!({ "call": "review-goods-receipt", "input": input })),
    );
}

#[test]
fn a_typed_invoice_is_compared_before_it_is_saved_and_after_a_return() {
    let buyer = &firm("Rhein Import", "DE");
    let supplier = partner(buyer, "S", "Ningbo Lamps", "CN");
    product(buyer, "LAMP", "Lamp");
    let purchase = &order(buyer, "purchase", &supplier, "LAMP");
    let listed = buyer.call(json!({ "call": "customer-account", "subject": supplier, "side": "supplier", "limit": 9 }));
    assert_eq!(listed["orders"][0]["balance"]["total"], 126_250);
    let entering = |amount: i64| {
        buyer.call(
            json!({ "call": "invoice-match", "order": purchase, "entered": { "amount": amount, "currency": "USD" } }),
        )
    };
    assert_eq!(entering(126_250)["awaited"], 126_250);
    assert_eq!(
        differences(&entering(130_000)["differences"]),
        ["above-order 37.50 1,262.50"]
    );

    receive(buyer, purchase, 90, 10);
    assert_eq!(
        differences(&entering(113_625)["differences"]),
        ["above-received 126.25 1,010.00", "sent 80 90"]
    );
    // The freight in proportion, or all of it.
    for amount in [101_000, 102_000] {
        assert_eq!(entering(amount)["differences"], json!([]));
    }

    buyer.call(entry(purchase, "R-1", 101_000));
    let goods = json!([{ "lot": buyer.subject("lot", "YA"), "rejected": pieces(4), "accepted": pieces(20) }]);
    sign(
        buyer,
        &buyer.call(json!({ "call": "review-supplier-return", "order": purchase, "goods": goods })),
    );
    let saved = || buyer.call(json!({ "call": "invoice-match", "order": purchase }))["differences"].take();
    assert_eq!(differences(&saved()), ["above-received 252.50 757.50", "sent 60 90"]);
    buyer.call(
        json!({ "call": "supplier-posting-add", "order": purchase, "number": "R-1",
        "posting": { "kind": "credit-note", "day": "2020-01-05", "amount": 25_250 } }),
    );
    assert_eq!(saved(), json!([]));
}

#[test]
fn the_preview_of_a_file_compares_its_invoice_with_the_receipt() {
    let seller = &firm("Ningbo Lamps", "CN");
    let buyer = &firm("Rhein Import", "DE");
    let to_buyer = &partner(seller, "B", "Rhein Import", "DE");
    make(seller, "YA", &product(seller, "LAMP", "Lamp"), 100);
    let sale = order(seller, "sale", to_buyer, "LAMP");
    let purchase = take(buyer, &send(seller, &sale, to_buyer))["entries"][0]["id"].take();
    let shipment = plan(seller, "S-1", to_buyer, Some(&sale));
    pack(seller, &shipment, &[("YA", 100)]);
    take(buyer, &send(seller, &json!(shipment), to_buyer));
    receive(buyer, &purchase, 80, 0);
    let input = json!({ "about": shipment, "number": "I-1", "due": "2099-01-01" });
    sign(
        seller,
        &seller.call(json!({ "call": "billing-review", "input": input })),
    );
    let file = send(seller, &json!(seller.subject("invoice", "I-1")), to_buyer);
    let preview = buyer.call(json!({ "call": "partner-file-preview", "file": file }));
    assert_eq!(
        differences(&preview["invoice_differences"]),
        ["above-received 252.50 1,010.00", "sent 80 100"]
    );
    assert_eq!(preview["warnings"], json!([]));
}

#[test]
fn an_unordered_surplus_does_not_hide_a_shortage() {
    let buyer = &firm("Rhein Import", "DE");
    let supplier = partner(buyer, "S", "Ningbo Lamps", "CN");
    let mut ordered = Vec::new();
    let mut received = Vec::new();
    for (number, count) in [("LAMP", 70), ("BULB", 124)] {
        let article = product(buyer, number, number);
        ordered.push(json!({ "product": { "known": article }, "quantity": pieces(100), "price": 10_000 }));
        received
            .push(json!({ "product": article, "number": number, "received": pieces(count), "rejected": pieces(0) }));
    }
    let input = json!({ "purpose": "purchase", "number": "P", "party": { "partner": supplier }, "currency": "USD",
        "lines": ordered, "delivery": order_input(buyer, "purchase", "LAMP", 100)["delivery"] });
    sign(buyer, &buyer.call(json!({ "call": "order-review", "input": input })));
    let purchase = buyer.subject("order", "P");
    let input = json!({ "order": purchase, "origin": "CN", "lines": received });
    sign(
        buyer,
        &buyer.call(json!({ "call": "review-goods-receipt", "input": input })),
    );
    let entered = json!({ "amount": 20_000, "currency": "USD" });
    let found = buyer.call(json!({ "call": "invoice-match", "order": purchase, "entered": entered }));
    assert_eq!(differences(&found["differences"])[0], "above-received 30.00 170.00");
}
