//! Tests stating that a shipment's cargo is lost, and that it is found.

use crate::testing::trade::{TradeFixture, create_goods, entered_order_body, pieces, place};
use crate::testing::{call_error_code, call_ok};
use serde_json::{Value, json};
use workspace::query::days;

/// Plans a shipment to Duisburg.
fn plan(trade: &TradeFixture, number: &str, consignee: &Value, orders: Value) -> String {
    let leg = json!({ "from": place("Changchun", "CNCGC"), "to": place("Duisburg", "DEDUI"), "mode": "rail" });
    let mut plan =
        json!({ "number": number, "consignor": { "party": trade.seller }, "consignee": consignee, "legs": [leg] });
    if !orders.is_null() {
        plan["orders"] = orders;
    }
    trade.submit(&trade.seller, "logistics.shipment-planned", plan, json!({}));
    TradeFixture::subject("shipment", &trade.seller, number)
}

fn pack(trade: &TradeFixture, shipment: &str, lot: &str) {
    let package = json!({ "mark": "1", "kind": "CT", "contents": [{ "subject": lot, "quantity": pieces(5) }] });
    let packed =
        json!({ "shipment": shipment, "packages": [package], "place": place("Changchun", "CNCGC"), "at": trade.now() });
    trade.submit(&trade.seller, "logistics.packed", packed, json!({}));
}

fn day(trade: &TradeFixture, offset: i64) -> String {
    (days::today(&trade.app.workspace().unwrap()) + chrono::Duration::days(offset)).to_string()
}

fn lose(shipment: &str, day: &str) -> Value {
    json!({ "call": "review-cargo-loss", "shipment": shipment, "day": day, "reason": "Fire on the train" })
}

fn find(shipment: &str) -> Value {
    json!({ "call": "review-cargo-loss", "shipment": shipment, "found": true })
}

/// Returns the effects that the review has shown.
fn sign(trade: &TradeFixture, request: Value) -> String {
    let review = call_ok(&trade.app, request);
    assert_eq!(review["problems"], json!([]));
    call_ok(
        &trade.app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
    review["records"][0]["consequences"].to_string()
}

fn loss(trade: &TradeFixture, who: &Value, shipment: &str) -> Value {
    call_ok(&trade.app, json!({ "call": "step-into", "party": who }));
    call_ok(&trade.app, json!({ "call": "cargo-loss", "shipment": shipment }))
}

#[test]
fn both_parties_see_the_newest_statement() {
    let trade = TradeFixture::new();
    let (_, lot) = create_goods(&trade);
    let shipment = plan(&trade, "T-S", &json!({ "party": trade.buyer }), Value::Null);
    let today = day(&trade, 0);
    let refusal = |request| call_error_code(&trade.app, request);
    assert_eq!(refusal(lose(&shipment, &today)), "cargo-loss.not-under-way");
    pack(&trade, &shipment, &lot);
    assert_eq!(refusal(find(&shipment)), "cargo-loss.not-lost");
    assert_eq!(refusal(lose(&shipment, &day(&trade, -3))), "cargo-loss.day");
    assert_eq!(refusal(lose(&shipment, &day(&trade, 3))), "cargo-loss.day");

    assert!(sign(&trade, lose(&shipment, &today)).contains("consequence.cargo-lost"));
    let stated = json!({ "day": today, "reason": "Fire on the train" });
    assert_eq!(loss(&trade, &trade.buyer, &shipment), stated);
    assert!(sign(&trade, find(&shipment)).contains("consequence.cargo-found"));
    assert_eq!(loss(&trade, &trade.seller, &shipment), Value::Null);
    sign(&trade, lose(&shipment, &today));
    assert_eq!(loss(&trade, &trade.buyer, &shipment), stated);
}

#[test]
fn lost_goods_are_open_to_ship_again_until_they_turn_up() {
    let trade = TradeFixture::new();
    let (product, lot) = create_goods(&trade);
    let entered = entered_order_body(&trade, &product);
    let customer = entered["buyer"].clone();
    trade.submit(&trade.seller, "marketplace.order-entered", entered, json!({}));
    let order = TradeFixture::subject("order", &trade.seller, "T-E");
    let open = || call_ok(&trade.app, json!({ "call": "shipped", "order": order }))["lines"][0]["open"].take();
    let shipment = plan(&trade, "T-S", &customer, json!([order]));
    pack(&trade, &shipment, &lot);
    assert_eq!(open(), pieces(0));
    sign(&trade, lose(&shipment, &day(&trade, 0)));
    assert_eq!(open(), pieces(5));
    let workspace = trade.app.workspace().unwrap();
    let pending = workspace.pending();
    let left = trade::orders::rest::Outstanding::read(&pending, &order.parse().unwrap()).unwrap();
    assert_eq!(json!(left.goods()), json!([pieces(5)]));

    let at =
        |name, code| json!({ "shipment": shipment, "place": place(name, code), "at": trade.now(), "mode": "rail" });
    let mut departed = at("Changchun", "CNCGC");
    departed["seals"] = json!([]);
    trade.submit(&trade.seller, "logistics.departed", departed, json!({}));
    trade.submit(&trade.seller, "logistics.arrived", at("Duisburg", "DEDUI"), json!({}));
    let delivered =
        json!({ "shipment": shipment, "place": place("Duisburg", "DEDUI"), "at": trade.now(), "packages": 1 });
    trade.submit(&trade.seller, "logistics.delivered", delivered, json!({}));
    assert_eq!(loss(&trade, &trade.seller, &shipment), Value::Null);
    assert_eq!(open(), pieces(0));
}

#[test]
fn recall_shows_lost_cargo_as_lost() {
    let trade = TradeFixture::new();
    let (_, lot) = create_goods(&trade);
    let shipment = plan(&trade, "T-S", &json!({ "party": trade.buyer }), Value::Null);
    pack(&trade, &shipment, &lot);
    let line = || {
        let impact = call_ok(
            &trade.app,
            json!({ "call": "recall-impact", "scope": { "subjects": [lot] } }),
        );
        let mut lines = impact["holders"]
            .as_array()
            .unwrap()
            .iter()
            .flat_map(|holder| holder["lines"].as_array().unwrap());
        let line = lines.find(|line| line["shipment"]["subject"] == *shipment).unwrap();
        json!([line["stage"], line["quantity"]["value"]])
    };
    sign(&trade, lose(&shipment, &day(&trade, 0)));
    assert_eq!(line(), json!(["lost", 0]));
    sign(&trade, find(&shipment));
    assert_eq!(line(), json!(["packed", 5]));
}
