//! A trade fixture shared by the scenarios of several systems: B in Germany orders 20 covers from M in China, due in
//! Duisburg by the end of 20 January. D is a customs authority, E a lender, T a certifier and C a carrier. Scenarios
//! run in March.

use super::{Step, amount, day, place, profile};
use crate::supply_chain::tests::{goods_setup, with_field};
use serde_json::{Value, json};

/// The order.
pub(crate) const ORDER: &str = "order:@B:A1";
/// The shipment that carries its goods.
pub(crate) const SHIPMENT: &str = "shipment:@M:S1";
/// The delivery deadline.
pub(crate) const DEADLINE: &str = "2026-01-20T23:59:59.000Z";

/// An order line of `count` covers.
pub(crate) fn cover_lines(count: i64) -> Value {
    json!([{"product": "product:@M:COVER", "quantity": amount(count, "H87")}])
}

/// To Duisburg by the 20th.
pub(crate) fn delivery_terms() -> Value {
    json!({"incoterm": "DAP", "place": place("DEDUI"), "by": DEADLINE})
}

/// All parties are registered and the goods are made; nothing is ordered yet.
pub(crate) fn setup() -> Vec<Step> {
    let mut steps = goods_setup();
    for (name, role) in [("D", "authority"), ("E", "lender"), ("T", "inspector")] {
        let body = json!({ "profile": with_field(profile(name), "roles", json!([role])) });
        steps.push(Step("", name, "parties.registered", body, ""));
    }
    let known = json!({"party": "@D", "standing": "authority", "reason": "Customs of the port"});
    steps.push(Step("", "M", "alliance.member-voted", known, ""));
    steps
}

/// B has ordered (`ordered`), M has accepted (`accepted`).
pub(crate) fn agreed_steps() -> Vec<Step> {
    let prices = json!({"currency": "EUR", "freight": 5_000, "lines": [40_000]});
    let ordered = json!({"number": "A1", "seller": "@M", "lines": cover_lines(20), "delivery": delivery_terms(), "~": {"prices": prices}});
    let accepted = json!({"order": ORDER, "offer": "#ordered", "prices": "%ordered.prices"});
    let mut steps = setup();
    steps.push(Step("ordered", "B", "marketplace.ordered", ordered, ""));
    steps.push(Step("accepted", "M", "marketplace.accepted", accepted, ""));
    steps
}

/// M has planned the shipment (`planned`) and packed 20 covers on the 10th (`packed`).
pub(crate) fn packed_steps() -> Vec<Step> {
    let mut steps = agreed_steps();
    steps.extend(plan_and_pack());
    steps
}

/// The two steps that plan and pack the order's shipment.
pub(crate) fn plan_and_pack() -> Vec<Step> {
    let leg = |from: &str, to: &str| json!({"from": place(from), "to": place(to), "mode": "rail"});
    let plan = json!({"number": "S1", "consignor": {"party": "@M"}, "consignee": {"party": "@B"}, "orders": [ORDER],
        "legs": [leg("CNXIA", "PLMAA"), leg("PLMAA", "DEDUI")]});
    let contents = json!([{"subject": "lot:@M:COVERS", "quantity": amount(20, "H87")}]);
    let packages = json!([{"mark": "1/1", "kind": "CT", "contents": contents, "gross_grams": 11_000}]);
    let packed = json!({"shipment": SHIPMENT, "packages": packages, "place": place("CNXIA"), "at": day(10)});
    vec![
        Step("planned", "M", "logistics.shipment-planned", plan, ""),
        Step("packed", "M", "logistics.packed", packed, ""),
    ]
}

/// A movement of the shipment by M: `departed` or `arrived` at a place on a day of January.
pub(crate) fn movement_step(label: &'static str, kind: &'static str, locode: &str, on: u32) -> Step {
    let body = json!({"shipment": SHIPMENT, "place": place(locode), "at": day(on), "mode": "rail"});
    Step(label, "M", kind, body, "")
}

/// From Xi'an on the 10th to Duisburg on this day (`arrived`).
pub(crate) fn transport_steps(on: u32) -> Vec<Step> {
    vec![
        movement_step("departed", "logistics.departed", "CNXIA", 10),
        movement_step("arrived", "logistics.arrived", "DEDUI", on),
    ]
}

/// M hands the goods over at the destination on this day, and B records the delivery.
pub(crate) fn delivery_steps(on: u32) -> Vec<Step> {
    let offered =
        json!({"shipment": SHIPMENT, "to": {"party": "@B"}, "place": place("DEDUI"), "at": day(on), "packages": 1});
    let accepted = json!({"shipment": SHIPMENT, "offer": "#handover", "at": day(on), "packages": 1});
    let delivered = json!({"shipment": SHIPMENT, "place": place("DEDUI"), "at": day(on), "packages": 1});
    vec![
        Step("handover", "M", "logistics.handover-offered", offered, ""),
        Step("", "B", "logistics.handover-accepted", accepted, ""),
        Step("delivered", "B", "logistics.delivered", delivered, ""),
    ]
}
