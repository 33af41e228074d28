//! Finds the tasks and answers of orders, tenders and listings behind hundreds of newer rows.

use crate::testing::trade::{TradeFixture, create_goods, entered_order_body, pieces, place};
use crate::testing::{call_ok, party_with_role};
use serde_json::{Value, json};

fn subject(subject_type: &str, owner: &Value, number: &str) -> String {
    TradeFixture::subject(subject_type, owner, number)
}

fn call_as(trade: &TradeFixture, who: &Value, request: Value) -> Value {
    call_ok(&trade.app, json!({ "call": "step-into", "party": who }));
    call_ok(&trade.app, request)
}

fn sign_each(trade: &TradeFixture, who: &Value, kind: &str, bodies: impl IntoIterator<Item = Value>) {
    let payloads = Vec::from_iter(
        bodies
            .into_iter()
            .map(|body| json!({ "kind": format!("{kind}.1"), "body": body })),
    );
    let review = call_as(trade, who, json!({ "call": "review", "payloads": payloads }));
    assert_eq!(review["problems"], json!([]), "{kind}");
    call_ok(
        &trade.app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
}

fn delivery(trade: &TradeFixture) -> Value {
    json!({ "incoterm": "DAP", "place": place("Duisburg", "DEDUI"), "by": trade.days_from_now(60) })
}

fn order(trade: &TradeFixture, number: &str) -> Value {
    let line = json!({ "product": subject("product", &trade.seller, "T-1"), "quantity": pieces(5) });
    json!({ "number": number, "seller": trade.seller, "delivery": delivery(trade), "lines": [line] })
}

fn group(trade: &TradeFixture, number: &str) -> Value {
    json!({ "number": number, "listing": subject("listing", &trade.seller, "T-1"), "target": pieces(5),
        "delivery": delivery(trade), "until": trade.days_from_now(7) })
}

fn certificate(trade: &TradeFixture, number: &str, product: &str, days: i64) -> Value {
    json!({ "number": number, "standard": "EN 1388", "holder": trade.seller, "about": ["safety"],
        "scope": [subject("product", &trade.seller, product)], "valid_from": trade.days_from_now(-9),
        "valid_until": trade.days_from_now(days) })
}

fn listing(trade: &TradeFixture, product: &str, claims: &[Value]) -> Value {
    let page = json!({ "origin": "CN", "materials": [], "pictures": [], "identifiers": {}, "claims": claims });
    json!({ "product": subject("product", &trade.seller, product), "page": page })
}

fn deliver(trade: &TradeFixture, order: &str, consignee: &Value, number: &str) -> String {
    let seller = &trade.seller;
    let from = place("Ningbo", "CNNBO");
    let to = place("Duisburg", "DEDUI");
    let plan = json!({ "number": number, "consignor": { "party": seller }, "consignee": consignee, "orders": [order],
        "legs": [{ "from": from, "to": to, "mode": "rail" }] });
    sign_each(trade, seller, "logistics.shipment-planned", [plan]);
    let shipment = subject("shipment", seller, number);
    let lot = subject("lot", seller, "TL-1");
    let package = json!({ "mark": "1", "kind": "CT", "contents": [{ "subject": lot, "quantity": pieces(5) }] });
    let packed = json!({ "shipment": shipment, "packages": [package], "place": from, "at": trade.now() });
    sign_each(trade, seller, "logistics.packed", [packed]);
    for (kind, place) in [("logistics.departed", from), ("logistics.arrived", to)] {
        let moved = json!({ "shipment": shipment, "place": place, "at": trade.now(), "mode": "rail" });
        sign_each(trade, seller, kind, [moved]);
    }
    shipment
}

/// A received order with a flag, a delivery to a customer without a key, and an unshipped order.
fn plant_orders(trade: &TradeFixture, product: &str, number: &str) {
    let seller = &trade.seller;
    let buyer = &trade.buyer;
    let bought = subject("order", &trade.buyer, number);
    let offer = trade.submit(buyer, "marketplace.ordered", order(trade, number), json!({}));
    sign_each(
        trade,
        seller,
        "marketplace.accepted",
        [json!({ "order": bought, "offer": offer })],
    );
    let shipment = deliver(trade, &bought, &json!({ "party": buyer }), "T-S1");
    let received = json!({ "order": bought, "shipment": shipment, "at": trade.now(),
        "lines": [{ "product": product, "received": pieces(5) }] });
    sign_each(trade, buyer, "marketplace.received", [received]);
    let flag = json!({ "about": subject("listing", seller, "T-1"), "stance": "flag", "text": { "en": "Torn." }, "order": bought });
    sign_each(trade, buyer, "marketplace.opinion-stated", [flag]);
    let entered = entered_order_body(trade, product);
    let mut unshipped = entered.clone();
    unshipped["number"] = json!("T-U");
    sign_each(trade, seller, "marketplace.order-entered", [entered.clone(), unshipped]);
    deliver(trade, &subject("order", seller, "T-E"), &entered["buyer"], "T-S2");
}

fn plant_tenders(trade: &TradeFixture, product: &str) {
    let seller = &trade.seller;
    let buyer = &trade.buyer;
    let request = json!({ "number": "RFQ-T", "lines": [{ "name": { "en": "Covers" }, "quantity": pieces(5) }],
        "delivery": delivery(trade), "until": trade.days_from_now(1) });
    sign_each(
        trade,
        buyer,
        "marketplace.tender-opened",
        [request, group(trade, "EMPTY"), group(trade, "FULL")],
    );
    let mut pledge = order(trade, "PLEDGE");
    pledge["group"] = json!(subject("tender", buyer, "FULL"));
    sign_each(trade, buyer, "marketplace.enquired", [pledge]);
    let line = json!({ "product": { "known": product }, "quantity": pieces(5), "price": 10_000 });
    let input = json!({ "purpose": "quotation", "party": { "party": buyer }, "lines": [line], "currency": "CHF",
        "delivery": delivery(trade), "until": trade.days_from_now(14), "terms": { "reference": "rfq-t" } });
    let review = call_as(trade, seller, json!({ "call": "order-review", "input": input }));
    call_ok(
        &trade.app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
}

fn add_crowd(trade: &TradeFixture, certifier: &Value) {
    let seller = &trade.seller;
    let buyer = &trade.buyer;
    let numbers = |count: u32| (0..count).map(|index| format!("X-{index}"));
    let products = numbers(201).map(|number| json!({ "number": number, "name": { "en": "Thing" }, "unit": "H87" }));
    sign_each(trade, seller, "supply-chain.product-defined", products);
    sign_each(
        trade,
        seller,
        "marketplace.listed",
        numbers(201).map(|number| listing(trade, &number, &[])),
    );
    sign_each(
        trade,
        certifier,
        "marketplace.certified",
        numbers(201).map(|number| certificate(trade, &number, &number, 30)),
    );
    sign_each(
        trade,
        buyer,
        "marketplace.tender-opened",
        numbers(201).map(|number| group(trade, &number)),
    );
    sign_each(
        trade,
        buyer,
        "marketplace.enquired",
        numbers(401).map(|number| order(trade, &number)),
    );
}

/// The crowd's numbers have become the buyer's series, so it goes back to the earlier one.
fn next_in_old_series(trade: &TradeFixture) -> Value {
    let next = || call_ok(&trade.app, json!({ "call": "order-draft", "purpose": "purchase" }))["number"].take();
    assert_eq!(next(), "X-401");
    let setting = json!({ "pattern": "PO-{YYYY}-{####}" });
    call_ok(
        &trade.app,
        json!({ "call": "number-series-save", "series": "purchase", "setting": setting }),
    );
    next()
}

#[test]
fn old_orders_tenders_and_listings_are_found() {
    let trade = &TradeFixture::new();
    let seller = &trade.seller;
    let buyer = &trade.buyer;
    let certifier = &json!(party_with_role(&trade.app, "carrier"));
    let (product, _) = create_goods(trade);
    let evidence = subject("certificate", certifier, "T-C");
    let offer = subject("listing", seller, "T-1");
    sign_each(
        trade,
        certifier,
        "marketplace.certified",
        [certificate(trade, "T-C", "T-1", 1)],
    );
    let claim = json!({ "about": "safety", "text": { "en": "No lead" }, "evidence": evidence });
    sign_each(trade, seller, "marketplace.listed", [listing(trade, "T-1", &[claim])]);
    let series = format!("PO-{}-", &trade.days_from_now(2)[..4]);
    plant_orders(trade, &product, &format!("{series}10007"));
    sign_each(
        trade,
        buyer,
        "marketplace.enquired",
        ["9999", "9999A"].map(|end| order(trade, &format!("{series}{end}"))),
    );
    plant_tenders(trade, &product);
    add_crowd(trade, certifier);
    let workspace = trade.app.workspace().unwrap();
    workspace.node.wait_for_views();
    // The clock moves after the tasks were first derived.
    call_as(trade, seller, json!({ "call": "home" }));
    workspace.set_clock(trade.days_from_now(2).parse().unwrap());

    let sellers = call_ok(&trade.app, json!({ "call": "home" }));
    let buyers = call_as(trade, buyer, json!({ "call": "home" }));
    let tender = |number: &str| subject("tender", buyer, number);
    let mut checks = Vec::new();
    for (column, code, about) in [
        (&sellers["watch"], "cover-ending", evidence),
        (&sellers["watch"], "claims-lost", offer.clone()),
        (&sellers["now"], "flag-unanswered", offer.clone()),
        (&sellers["watch"], "group-gathering", tender("EMPTY")),
        (&sellers["now"], "group-to-price", tender("FULL")),
        (&sellers["now"], "answer-owed", subject("order", seller, "T-U")),
        (&sellers["now"], "answer-owed", subject("order", seller, "T-E")),
        (&buyers["waiting"], "answer-awaited", subject("order", buyer, "PLEDGE")),
        (&buyers["waiting"], "tender-open", tender("EMPTY")),
        (&buyers["now"], "tender-over", tender("RFQ-T")),
    ] {
        let mut entries = column.as_array().unwrap().iter();
        checks.push((
            code,
            entries.any(|entry| entry["code"] == code && entry["subject"] == about),
        ));
    }
    for number in ["RFQ-T", "FULL"] {
        let answers = call_ok(
            &trade.app,
            json!({ "call": "tender-orders", "subject": tender(number) }),
        );
        checks.push((number, answers.as_array().unwrap().len() == 1));
    }
    checks.push(("next number", next_in_old_series(trade) == format!("{series}10008")));
    let actions = trade.open(buyer, &offer)["actions"].to_string();
    checks.push(("review", actions.contains("marketplace.reviewed")));
    checks.retain(|(_, is_found)| !is_found);
    assert!(checks.is_empty(), "missing: {checks:?}");
}
