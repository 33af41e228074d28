//! Tests packing what a partner without a key sends back.

use super::{SHIPMENT, delivery_body, movement_body, packing_body, plan_body, scenario, step};
use crate::RuleSet;
use crate::supply_chain::tests::{goods_setup, serial_body, with_field};
use crate::testing::{Step, World, amount, day, run_scenario_in};
use serde_json::json;

#[test]
fn a_firm_packs_its_keyless_customers_return_from_rule_set_2_on() {
    let customer = json!({"partner": "partner:@M:Y"});
    let seller = json!({"party": "@M"});
    let sold = with_field(plan_body("S"), "consignee", customer.clone());
    let back = with_field(with_field(plan_body("R"), "consignor", customer), "consignee", seller);
    let item = json!([{"subject": "item:@M:COVER.1", "quantity": amount(1, "H87")}]);
    let repack = |shipment: &str, rule| {
        let body = packing_body(with_field(item.clone(), "0.received_in", json!(SHIPMENT)));
        let body = with_field(with_field(body, "shipment", json!(shipment)), "at", day(28));
        step("M", "packed", body, rule)
    };
    let refused = "logistics.not-received";
    for (rules, first, second) in [
        (RuleSet::One, refused, refused),
        (RuleSet::Two, "", "logistics.item-packed"),
    ] {
        let steps = vec![
            Step("", "M", "supply-chain.serial-made", serial_body("1", "COVERS"), ""),
            step("M", "shipment-planned", sold.clone(), ""),
            step("M", "shipment-planned", back.clone(), ""),
            step("M", "shipment-planned", plan_body("T"), ""),
            step("M", "packed", packing_body(item.clone()), ""),
            repack("shipment:@M:R", refused),
            step("M", "departed", movement_body("CNXIA", 11), ""),
            step("M", "arrived", movement_body("DEDUI", 25), ""),
            step("M", "delivered", delivery_body("DEDUI", 25, 1), ""),
            // The customer is not the consignor of this one.
            repack("shipment:@M:T", refused),
            repack("shipment:@M:R", first),
            repack("shipment:@M:R", second),
        ];
        run_scenario_in(World::with_rule_set(rules), scenario("a return", goods_setup(), steps));
    }
}
