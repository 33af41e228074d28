//! Scenarios for order fulfilment: shipments, arrivals and goods receipts.

use super::{expect_state, override_step, receipt_body, receipt_lines, scenario, step, steps_to_receipt};
use crate::supply_chain::tests::with_field;
use crate::testing::trade::{self, ORDER, SHIPMENT, movement_step};
use crate::testing::{Scenario, Step, amount, day, place};
use serde_json::{Value, json};

pub(super) fn scenarios() -> Vec<Scenario> {
    vec![
        partial_deliveries(),
        corrected_count(),
        invalid_receipts(),
        unreported_delivery(),
        unannounced_shipment(),
        arrival_at_other_place(),
        corrected_arrival(),
        collected_by_buyer(),
        rerouted_in_transit(),
        third_party_shipment(),
        shipment_before_agreement(),
        shipment_limits(),
    ]
}

/// Plans a shipment with this number for the order.
fn plan_step(who: &'static str, number: &str, rule: &'static str) -> Step {
    let leg = json!({"from": place("CNXIA"), "to": place("DEDUI"), "mode": "rail"});
    let body = json!({"number": number, "consignor": {"party": "@M"}, "consignee": {"party": "@B"}, "orders": [ORDER],
        "legs": [leg]});
    Step("", who, "logistics.shipment-planned", body, rule)
}

/// Packs `count` covers and moves them to Duisburg, arriving on day `on`.
fn ship_covers(shipment: &str, count: i64, on: u32) -> Vec<Step> {
    let contents = json!([{"subject": "lot:@M:COVERS", "quantity": amount(count, "H87")}]);
    let packages = json!([{"mark": "1", "kind": "CT", "contents": contents}]);
    let packed = json!({"shipment": shipment, "packages": packages, "place": place("CNXIA"), "at": day(10)});
    let event = |locode: &str, on| json!({"shipment": shipment, "place": place(locode), "at": day(on), "mode": "rail"});
    vec![
        Step("", "M", "logistics.packed", packed, ""),
        Step("", "M", "logistics.departed", event("CNXIA", 10), ""),
        Step("", "M", "logistics.arrived", event("DEDUI", on), ""),
    ]
}

fn partial_deliveries() -> Scenario {
    let mut steps = trade::agreed_steps();
    for (number, count, on) in [("P1", 12, 18), ("P2", 8, 25)] {
        steps.push(plan_step("M", number, ""));
        steps.extend(ship_covers(&format!("shipment:@M:{number}"), count, on));
    }
    let more = vec![
        step("", "B", "received", receipt_body("shipment:@M:P1", 12, 0), ""),
        expect_state(ORDER, "/received", json!([12_000_000])),
        step(
            "",
            "B",
            "received",
            receipt_body("shipment:@M:P1", 12, 0),
            "marketplace.counted",
        ),
        step("", "B", "received", receipt_body("shipment:@M:P2", 8, 1), ""),
        expect_state(ORDER, "/received", json!([20_000_000])),
        expect_state(ORDER, "/rejected", json!([1_000_000])),
        expect_state(ORDER, "/shipments/1/arrived", json!("2026-01-25T04:00:00.000Z")),
    ];
    scenario("each partial delivery has one goods receipt", steps, more)
}

fn corrected_count() -> Scenario {
    let again =
        |was: Value, is: Value| with_field(with_field(receipt_body(SHIPMENT, 0, 0), "lines", is), "instead", was);
    let recount = |was, is, rule| step("", "B", "received", again(was, is), rule);
    let other = with_field(receipt_lines(20, 2), "0.product", json!("product:@M:YARN"));
    let return_request = json!({"order": ORDER, "reason": "defect",
        "lines": [{"product": "product:@M:COVER", "quantity": amount(2, "H87")}]});
    let more = vec![
        recount(receipt_lines(19, 2), receipt_lines(18, 2), "marketplace.counted"),
        recount(other, receipt_lines(18, 2), "marketplace.counted"),
        recount(receipt_lines(20, 2), receipt_lines(18, 0), ""),
        expect_state(ORDER, "/received", json!([18_000_000])),
        expect_state(ORDER, "/rejected", json!([0])),
        step("", "B", "return-asked", return_request, ""),
        recount(receipt_lines(18, 0), receipt_lines(1, 0), "marketplace.return-left"),
    ];
    scenario(
        "a corrected receipt states the previous quantities",
        steps_to_receipt(),
        more,
    )
}

fn invalid_receipts() -> Scenario {
    let lines = |product: &str| with_field(receipt_lines(1, 0), "0.product", json!(format!("product:@M:{product}")));
    let count = |who, body, rule| step("", who, "received", body, rule);
    let mut more = vec![count("B", receipt_body(SHIPMENT, 20, 0), "marketplace.not-delivered")];
    more.extend(trade::transport_steps(25));
    more.extend(trade::delivery_steps(26));
    more.extend([
        count("M", receipt_body(SHIPMENT, 20, 0), "marketplace.not-buyer"),
        count(
            "B",
            with_field(receipt_body(SHIPMENT, 1, 0), "lines", lines("YARN")),
            "marketplace.not-ordered",
        ),
        count(
            "B",
            with_field(receipt_body(SHIPMENT, 1, 0), "lines.0.received.unit", json!("PR")),
            "marketplace.unit-differs",
        ),
    ]);
    scenario(
        "only the buyer records a receipt, and only for goods that arrived",
        trade::packed_steps(),
        more,
    )
}

fn unreported_delivery() -> Scenario {
    let mut steps = trade::packed_steps();
    steps.extend(trade::transport_steps(19));
    let more = vec![step("", "B", "received", receipt_body(SHIPMENT, 20, 0), "")];
    scenario("an unreported delivery can have a goods receipt", steps, more)
}

fn unannounced_shipment() -> Scenario {
    let more = vec![
        plan_step("B", "IN", ""),
        step("", "B", "received", receipt_body("shipment:@B:IN", 20, 0), ""),
        expect_state(ORDER, "/received", json!([20_000_000])),
    ];
    scenario(
        "an unannounced shipment can have a goods receipt",
        trade::agreed_steps(),
        more,
    )
}

fn expect_arrival(on: Option<&str>) -> Step {
    expect_state(ORDER, "/shipments/0/arrived", json!(on))
}

fn arrival_at_other_place() -> Scenario {
    let somewhere = |kind: &str| {
        let at = json!({"shipment": SHIPMENT, "place": {"name": "on the way"}, "at": day(12), "mode": "rail"});
        Step(
            "",
            "M",
            if kind == "arrived" {
                "logistics.arrived"
            } else {
                "logistics.departed"
            },
            at,
            "",
        )
    };
    let more = vec![
        movement_step("", "logistics.departed", "CNXIA", 10),
        somewhere("arrived"),
        expect_arrival(None),
        somewhere("departed"),
        movement_step("", "logistics.arrived", "DEDUI", 25),
        expect_arrival(Some("2026-01-25T04:00:00.000Z")),
    ];
    scenario(
        "arrival elsewhere is not arrival at the delivery place",
        trade::packed_steps(),
        more,
    )
}

fn corrected_arrival() -> Scenario {
    let correct = |record: &str, more: Value| {
        let mut body = json!({"shipment": SHIPMENT, "record": format!("#{record}"), "reason": "incorrect-entry",
            "note": "n"});
        body.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
        Step("", "M", "logistics.corrected", body, "")
    };
    let mut steps = trade::packed_steps();
    steps.extend(trade::transport_steps(19));
    let more = vec![
        correct("arrived", json!({"at": day(17)})),
        expect_arrival(Some("2026-01-17T04:00:00.000Z")),
        correct("arrived", json!({"place": place("PLMAA")})),
        expect_arrival(None),
        correct("arrived", json!({"place": place("DEDUI"), "at": day(18)})),
        expect_arrival(Some("2026-01-18T04:00:00.000Z")),
        correct("arrived", json!({"reason": "did-not-occur"})),
        expect_arrival(None),
    ];
    scenario("a corrected arrival updates the order", steps, more)
}

fn collected_by_buyer() -> Scenario {
    let steps = override_step(trade::packed_steps(), "ordered", "delivery.place", place("CNXIA"));
    let steps = override_step(steps, "ordered", "delivery.incoterm", json!("FCA"));
    let more = vec![
        movement_step("", "logistics.departed", "CNXIA", 12),
        expect_arrival(Some("2026-01-12T04:00:00.000Z")),
    ];
    scenario("departure from the delivery place counts as arrival", steps, more)
}

fn rerouted_in_transit() -> Scenario {
    let by = json!("2026-03-20T12:00:00.000Z");
    let delivery =
        json!({"delivery": with_field(with_field(trade::delivery_terms(), "place", place("DEHAM")), "by", by)});
    let offered = json!({"order": ORDER, "change": delivery});
    let agreed = json!({"order": ORDER, "offer": "#offered", "agreed": delivery});
    let mut steps = trade::packed_steps();
    steps.extend(trade::transport_steps(19));
    let more = vec![
        step("offered", "B", "change-offered", offered, ""),
        step("", "M", "change-answered", agreed, ""),
        expect_arrival(None),
        movement_step("", "logistics.departed", "DEDUI", 20),
        movement_step("", "logistics.arrived", "DEHAM", 21),
        expect_arrival(Some("2026-01-21T04:00:00.000Z")),
    ];
    scenario("the delivery place can change in transit", steps, more)
}

fn third_party_shipment() -> Scenario {
    let more = vec![plan_step("C", "S0", "marketplace.stranger")];
    scenario(
        "third parties cannot ship the goods of an order",
        trade::agreed_steps(),
        more,
    )
}

fn shipment_before_agreement() -> Scenario {
    let enquired =
        json!({"number": "A1", "seller": "@M", "lines": trade::cover_lines(20), "delivery": trade::delivery_terms()});
    let more = vec![
        step("", "B", "enquired", enquired, ""),
        plan_step("M", "S0", "marketplace.stage"),
    ];
    scenario("shipping requires a binding order", trade::setup(), more)
}

/// Neither side can use the other's shipment slots.
fn shipment_limits() -> Scenario {
    let mut more = vec![
        plan_step("B", "1", ""),
        plan_step("B", "2", ""),
        plan_step("B", "3", "marketplace.shipments-full"),
    ];
    more.extend((1..=100).map(|number| plan_step("M", &number.to_string(), "")));
    more.push(plan_step("M", "101", "marketplace.shipments-full"));
    scenario(
        "an order tracks 100 shipments, and two by its buyer",
        trade::agreed_steps(),
        more,
    )
}
