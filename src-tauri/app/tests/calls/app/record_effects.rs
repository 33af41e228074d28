//! Tests the reported effects of a record, using an arrival in a trade between two firms.

use crate::testing::trade::{TradeFixture, create_goods, pieces, place};
use crate::testing::{call_error_code, call_ok};
use serde_json::{Value, json};

/// Places and accepts an order. Returns its subject and the id of the ordering record.
fn agree_order(trade: &TradeFixture, lines: &Value, by: &str) -> (String, Value) {
    let seller = &trade.seller;
    let buyer = &trade.buyer;
    let order = TradeFixture::subject("order", buyer, "C-PO");
    let delivery = json!({ "incoterm": "DAP", "place": place("Duisburg", "DEDUI"), "by": by });
    let ordered = json!({ "number": "C-PO", "seller": seller, "lines": lines, "delivery": delivery });
    let prices = json!({ "prices": { "currency": "EUR", "freight": 0, "lines": [40_000] } });
    let offer = trade.submit(buyer, "marketplace.ordered", ordered, prices);
    let prices = TradeFixture::readable_commitment(&trade.open(seller, &order), &offer, "prices");
    let accepted = json!({ "order": order, "offer": offer, "prices": prices });
    trade.submit(seller, "marketplace.accepted", accepted, json!({}));
    (order, offer)
}

/// Concludes a contract with a penalty of 0.5 % per day of delay, capped at 5 %.
fn conclude_contract(trade: &TradeFixture, order: &str, lines: &Value, by: &str) {
    let seller = &trade.seller;
    let buyer = &trade.buyer;
    let clause = json!({ "when": { "late": { "grace": 0, "held_apart": true } },
        "owes": { "per-day": { "share": 50, "cap": 500 } } });
    let offered = json!({ "number": "C-V", "order": order, "buyer": buyer, "seller": seller, "lines": lines,
        "incoterm": "DAP", "place": place("Duisburg", "DEDUI"), "by": by, "clauses": [clause], "dispute_days": 14,
        "law": "DE", "forum": "Duisburg" });
    trade.submit(buyer, "contracts.offered", offered, json!({}));
    let accepted = json!({ "contract": TradeFixture::subject("contract", buyer, "C-V"), "order": order });
    trade.submit(seller, "contracts.accepted", accepted, json!({}));
}

/// Ships the goods and returns the id of the arrival record.
fn ship_until_arrival(trade: &TradeFixture, order: &str, lot: &str) -> Value {
    let seller = &trade.seller;
    let shipment = TradeFixture::subject("shipment", &trade.seller, "C-S");
    let from = place("Changchun", "CNCGC");
    let to = place("Duisburg", "DEDUI");
    let plan = json!({ "number": "C-S", "consignor": { "party": seller }, "consignee": { "party": trade.buyer },
        "legs": [{ "from": from, "to": to, "mode": "rail" }], "orders": [order] });
    trade.submit(seller, "logistics.shipment-planned", plan, json!({}));
    let package = json!({ "mark": "C-S/1", "kind": "CT", "contents": [{ "subject": lot, "quantity": pieces(20) }] });
    let packed = json!({ "shipment": shipment, "packages": [package], "place": from, "at": trade.now() });
    trade.submit(seller, "logistics.packed", packed, json!({}));
    let moved = |place: &Value| json!({ "shipment": shipment, "place": place, "at": trade.now(), "mode": "rail" });
    trade.submit(seller, "logistics.departed", moved(&from), json!({}));
    trade.submit(seller, "logistics.arrived", moved(&to), json!({}))
}

/// The effect on the first subject of a type, with one field's value before and after.
fn effect_on(moved: &Value, of: &str, what: &str) -> (Value, Value, Value) {
    let mut subjects = moved.as_array().unwrap().iter();
    let found = subjects.find(|moved| moved["row"]["type"] == of);
    let found = found.unwrap_or_else(|| panic!("no {of}: {moved:#}"));
    let mut changes = found["changes"].as_array().unwrap().iter();
    let change = changes
        .find(|change| change["what"] == what)
        .cloned()
        .unwrap_or_default();
    (found["took"].clone(), change["before"].clone(), change["after"].clone())
}

#[test]
fn arrival_updates_every_subscribed_system() {
    let trade = TradeFixture::new();
    let (product, lot) = create_goods(&trade);
    let lines = json!([{ "product": product, "quantity": pieces(20) }]);
    // Due at midnight four days ago, so it is the fifth day of delay at any time of day.
    let by = format!("{}T00:00:00.000Z", &trade.days_from_now(-4)[..10]);
    let (order, offer) = agree_order(&trade, &lines, &by);
    conclude_contract(&trade, &order, &lines, &by);
    let record = ship_until_arrival(&trade, &order, &lot);

    let seen = call_ok(&trade.app, json!({ "call": "consequences", "record": record }));
    let moved = |of, what| effect_on(&seen["moved"], of, what);
    let changed = json!("changed");
    assert_eq!(
        moved("shipment", "status"),
        (changed.clone(), json!("under-way"), json!("at-place"))
    );
    assert_eq!(
        moved("order", "gist"),
        (changed.clone(), json!(["not-there", 0]), json!(["there-late", 5]))
    );
    assert_eq!(
        moved("contract", "gist"),
        (changed.clone(), json!(["owed-growing", 250]), json!(["owed", 250]))
    );
    assert_eq!(moved("credit", "gist").0, "heard");

    // The acceptance is listed as a response, with its own effects.
    let seen = call_ok(&trade.app, json!({ "call": "consequences", "record": offer }));
    assert_eq!(effect_on(&seen["moved"], "order", "status").0, "began");
    let answer = &seen["followed"][0];
    assert_eq!(
        (&answer["record"]["payload"]["kind"], &answer["answers"]),
        (&json!("marketplace.accepted.1"), &offer)
    );
    assert_eq!(
        effect_on(&answer["moved"], "order", "status"),
        (changed, json!("ordered"), json!("agreed"))
    );
    let unknown = json!({ "call": "consequences", "record": "none" });
    assert_eq!(call_error_code(&trade.app, unknown), "unknown-record");
}
