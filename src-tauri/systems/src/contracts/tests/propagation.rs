//! Scenarios in which customs, payment and order records reach a contract by propagation, without naming it.

use super::lifecycle::{
    CONTRACT, accepted_contract, advance_days, carried_by_c, claim_step, late_delivery_clause, scenario_from_parts,
    step,
};
use crate::RuleSet;
use crate::testing::trade::{self, ORDER, SHIPMENT};
use crate::testing::{Scenario, Step, World, amount, day, run_scenario_in};
use serde_json::json;

/// A customs hold reduces a delay of five days to three.
pub(super) fn customs_hold() -> Scenario {
    let line = json!({"product": "product:@M:COVER", "tariff": "630221", "description": "Quilt covers of cotton", "origin": "CN",
        "quantity": amount(20, "H87"), "net_grams": 10_000, "gross_grams": 11_000, "procedures": [], "identifiers": {}, "certificates": []});
    let declaration = json!({"regime": "eu-h1", "authority": "@D", "transport_document": "RR123456785CN", "packages": 1,
        "gross_grams": 11_000, "lines": [line], "rules": "eu-2026-11-01"});
    let values = json!({"values": {"currency": "EUR", "freight": 500, "lines": [14_000]}});
    let filed = json!({"number": "F1", "shipment": SHIPMENT, "declaration": declaration, "~": values});
    let decides = |decision: &str, on: u32| -> Step {
        let body = json!({"filing": "filing:@M:F1", "declaration": "#filed", "decision": decision,
            "basis": "Regulation (EU) No 952/2013, Article 188", "reason": {"en": "Random check"}, "at_fault": false, "at": day(on)});
        step("", "D", "customs.decided", body, "")
    };
    scenario_from_parts(
        "customs holds are excluded from the delay",
        vec![
            accepted_contract(json!([late_delivery_clause(0)])),
            carried_by_c(25),
            vec![
                step("filed", "M", "customs.filed", filed, ""),
                decides("inspect", 21),
                decides("release", 23),
                claim_step("", "B", (0, 250), "contracts.reckoned"),
                claim_step("", "B", (0, 150), ""),
            ],
        ],
    )
}

/// An invoice due at the end of March is paid on 2 April; the buyer reports it before the seller confirms.
pub(super) fn late_payment_scenario() -> Scenario {
    let unpaid = json!({"when": {"unpaid": {"grace": 0}}, "owes": {"per-day": {"share": 10, "cap": 500}}});
    let amount = json!({"amount": {"amount": 45_000, "currency": "EUR"}});
    let invoiced = json!({"number": "R1", "order": ORDER, "due": "2026-03-31T00:00:00.000Z", "~": amount});
    let claims = |share: u32, rule| {
        let body = json!({"contract": CONTRACT, "clause": 0, "as_of": "2026-04-04T12:00:00.000Z", "share": share});
        step("", "M", "contracts.claimed", body, rule)
    };
    let on = |day: u32| json!({"time": format!("2026-04-{day:02}T00:00:00.000Z"), "zone": "+02:00"});
    let paid = json!({"invoice": "invoice:@M:R1", "at": on(2)});
    let confirmed = json!({"invoice": "invoice:@M:R1", "payment": "#paid", "whole": true, "at": on(3)});
    scenario_from_parts(
        "late payment accrues a penalty for the buyer",
        vec![
            accepted_contract(json!([unpaid])),
            vec![
                step("", "M", "marketplace.invoiced", invoiced, ""),
                advance_days(34),
                step("paid", "B", "marketplace.paid", paid, ""),
                // The claim may follow the buyer's report or ignore it; the latter is disputed from the start.
                claims(30, "contracts.reckoned"),
                claims(50, ""),
                claims(20, ""),
                step("", "M", "marketplace.payment-confirmed", confirmed, ""),
                claims(30, ""),
            ],
        ],
    )
}

#[test]
fn closing_a_short_order_reaches_its_contract_from_set_5_on() {
    let line = json!({"product": "product:@M:COVER", "received": amount(19, "H87")});
    let received = json!({"order": ORDER, "shipment": SHIPMENT, "lines": [line], "at": day(26)});
    let offered = json!({"order": ORDER, "change": {"close": {}}});
    let agreed = json!({"order": ORDER, "offer": "#offer", "agreed": {"close": {}}});
    for rules in [RuleSet::Four, RuleSet::Five] {
        let parts = vec![
            accepted_contract(json!([late_delivery_clause(0)])),
            trade::plan_and_pack(),
            trade::transport_steps(25),
            trade::delivery_steps(26),
            vec![
                step("", "B", "marketplace.received", received.clone(), ""),
                step("offer", "M", "marketplace.change-offered", offered.clone(), ""),
                step("", "B", "marketplace.change-answered", agreed.clone(), ""),
            ],
        ];
        let world = run_scenario_in(World::with_rule_set(rules), scenario_from_parts("closing", parts));
        let contract = serde_json::to_value(world.state(CONTRACT)).unwrap();
        assert_eq!(contract["closed"].is_string(), rules == RuleSet::Five, "{contract}");
    }
}
