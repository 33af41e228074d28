//! Tests of deals that begin with a seller's quotation.

use super::{advance_days, expect_state, step};
use crate::RuleSet;
use crate::supply_chain::tests::with_field;
use crate::testing::trade::{self, cover_lines, delivery_terms};
use crate::testing::{Scenario, Step, World, run_scenario_in};
use serde_json::{Value, json};

const ORDER: &str = "order:@M:Q1";

fn prices(line: i64) -> Value {
    json!({"prices": {"currency": "EUR", "freight": 0, "lines": [line]}})
}

fn issued(buyer: Value) -> Value {
    json!({"number": "Q1", "buyer": buyer, "lines": cover_lines(20), "delivery": delivery_terms(),
        "until": "2026-03-08T12:00:00.000Z", "~": prices(40_000)})
}

fn ordered() -> Value {
    json!({"number": "A7", "order": ORDER, "seller": "@M", "lines": cover_lines(20), "delivery": delivery_terms(),
        "quotation": "#quoted"})
}

fn entered() -> Value {
    json!({"number": "Q1", "buyer": {"partner": "partner:@M:Y"}, "seller": {"party": "@M"}, "lines": cover_lines(15),
        "delivery": delivery_terms(), "quotation": "#quoted", "~": prices(30_000)})
}

fn run(rules: RuleSet, more: Vec<Step>) -> World {
    let mut steps = trade::setup();
    steps.extend(more);
    run_scenario_in(World::with_rule_set(rules), Scenario("a seller quotes first", steps))
}

#[test]
fn buyer_orders_on_a_quotation_without_enquiry() {
    let to_buyer = || issued(json!({"party": "@B"}));
    let issue = |path: &str, value, rule| step("", "M", "quotation-issued", with_field(to_buyer(), path, value), rule);
    let order = |path: &str, value, rule| step("", "B", "ordered", with_field(ordered(), path, value), rule);
    let accepted = json!({"order": ORDER, "offer": "#ordered", "prices": "%quoted.prices"});
    let steps = vec![
        issue("buyer", json!({"party": "@M"}), "marketplace.same-sides"),
        issue("~", json!({}), "marketplace.prices"),
        issue("until", json!("2026-01-08T12:00:00.000Z"), "marketplace.offer-over"),
        step("quoted", "M", "quotation-issued", to_buyer(), ""),
        expect_state(ORDER, "/tells", json!([])),
        step("", "C", "ordered", ordered(), "marketplace.not-buyer"),
        order("lines", cover_lines(21), "marketplace.as-quoted"),
        order("quotation", Value::Null, "marketplace.offer-gone"),
        step("", "M", "order-entered", entered(), "marketplace.as-quoted"),
        step("ordered", "B", "ordered", ordered(), ""),
        step("", "M", "accepted", accepted, ""),
        expect_state(ORDER, "/stage", json!("agreed")),
    ];
    let world = run(RuleSet::Two, steps);
    let subscribers = world.state(ORDER).subscribers();
    for file in ["credit:@B:self", "credit:@M:self"] {
        assert!(subscribers.contains(&world.subject(file)), "{file}");
    }
}

#[test]
fn seller_enters_the_order_of_a_partner_on_its_quotation() {
    let linked = json!({"partner": "partner:@M:Y", "party": "@B"});
    let confirmed = json!({"order": ORDER, "record": "#entered", "partner": "partner:@M:Y"});
    let to_partner = issued(json!({"partner": "partner:@M:Y"}));
    let steps = vec![
        step("quoted", "M", "quotation-issued", to_partner, ""),
        step("", "B", "ordered", ordered(), "marketplace.not-buyer"),
        advance_days(20),
        step("entered", "M", "order-entered", entered(), ""),
        expect_state(ORDER, "/stage", json!("agreed")),
        expect_state(ORDER, "/lines/0/quantity/value", json!(15)),
        step("", "M", "order-entered", entered(), "marketplace.stage"),
        Step("", "M", "parties.partner-linked", linked, ""),
        step("", "B", "confirmed", confirmed, ""),
        expect_state(ORDER, "/awaiting", json!([])),
    ];
    run(RuleSet::Two, steps);
}

#[test]
fn rule_set_1_refuses_the_kind_and_both_members() {
    let enquired = json!({"number": "A1", "seller": "@M", "lines": cover_lines(20), "delivery": delivery_terms()});
    let to_buyer = issued(json!({"party": "@B"}));
    let steps = vec![
        step("quoted", "B", "enquired", enquired, ""),
        step("", "M", "quotation-issued", to_buyer, "shared.rule-set"),
        step("", "B", "ordered", ordered(), "shared.rule-set"),
        step("", "M", "order-entered", entered(), "shared.rule-set"),
    ];
    run(RuleSet::One, steps);
}

#[test]
fn expired_quotation_is_recorded_only_for_a_partner_and_from_set_3_on() {
    let over = "marketplace.offer-over";
    for (rules, rule) in [(RuleSet::Two, over), (RuleSet::Three, "")] {
        let steps = vec![
            advance_days(15),
            step("", "M", "quotation-issued", issued(json!({"party": "@B"})), over),
            step(
                "",
                "M",
                "quotation-issued",
                issued(json!({"partner": "partner:@M:Y"})),
                rule,
            ),
        ];
        run(rules, steps);
    }
}
