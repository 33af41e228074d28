//! Tests of what a shipment's forwarder may sign.

use super::{movement_body, packed_shipment, plan_body, scenario, step};
use crate::RuleSet;
use crate::supply_chain::tests::with_field;
use crate::testing::{Scenario, Step, World, run_scenario_in};
use serde_json::{Value, json};

fn forwarded() -> Value {
    with_field(plan_body("S"), "forwarder", json!({"party": "@C"}))
}

fn amend(who: &'static str, revision: u32, details: Value, rule: &'static str) -> Step {
    let body =
        json!({"details": details, "revision": revision, "lifecycle": "active", "former_codes": [], "owner": "@M"});
    step(who, "shipment-amended", body, rule)
}

pub(super) fn forwarder_without_custody() -> Scenario {
    let changed = |path: &str, value: Value| with_field(forwarded(), path, value);
    scenario(
        "a forwarder states how goods travel until it is replaced",
        packed_shipment(),
        vec![
            amend("C", 1, forwarded(), "logistics.forwarder"),
            amend("M", 1, forwarded(), ""),
            amend(
                "C",
                2,
                changed("consignee", json!({"party": "@C"})),
                "logistics.forwarder",
            ),
            amend("C", 2, plan_body("S"), "logistics.forwarder"),
            amend("B", 2, forwarded(), "logistics.forwarder"),
            amend("C", 2, changed("bill_of_lading", json!("HBL-7")), ""),
            step("C", "departed", movement_body("CNXIA", 11), ""),
            amend("M", 3, plan_body("S"), ""),
            step("C", "arrived", movement_body("PLMAA", 12), "logistics.custody"),
            amend("C", 4, forwarded(), "logistics.forwarder"),
        ],
    )
}

#[test]
fn a_forwarder_needs_set_6() {
    let refused = vec![amend("M", 1, forwarded(), "shared.rule-set")];
    run_scenario_in(
        World::with_rule_set(RuleSet::Five),
        scenario("set 5", packed_shipment(), refused),
    );
}
