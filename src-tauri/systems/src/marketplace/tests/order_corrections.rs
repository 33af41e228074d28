//! Scenarios for closing, reopening and voiding orders, and for voiding the steps of a return.

use super::order::{ENTERED_ORDER, entered_order_steps};
use super::{advance_days, expect_state, scenario, step, steps_to_receipt};
use crate::RuleSet;
use crate::testing::trade::{self, ORDER, cover_lines};
use crate::testing::{Scenario, Step, World, run_scenario_in};
use serde_json::{Value, json};

pub(super) fn scenarios() -> Vec<Scenario> {
    vec![entered_order(), shipped_order(), two_keys(), return_voids()]
}

fn offer(order: &str, change: &Value, rule: &'static str) -> Step {
    step(
        "offer",
        "M",
        "change-offered",
        json!({"order": order, "change": change}),
        rule,
    )
}

fn agree(who: &'static str, order: &str, change: &Value, rule: &'static str) -> Step {
    step(
        "",
        who,
        "change-answered",
        json!({"order": order, "offer": "#offer", "agreed": change}),
        rule,
    )
}

fn void(who: &'static str, label: &str, rule: &'static str) -> Step {
    step("", who, "voided", json!({"record": label}), rule)
}

fn entered_order() -> Scenario {
    let mut steps = vec![
        advance_days(400),
        offer(ENTERED_ORDER, &json!({"reopen": {}}), "marketplace.reopen"),
    ];
    for (change, at, value) in [
        (json!({"lines": cover_lines(30)}), "/lines/0/quantity/value", json!(30)),
        (
            json!({"periods": {"payment": 60, "withdrawal": 0}}),
            "/periods/payment",
            json!(60),
        ),
        (json!({"close": {}}), "/closed", json!(true)),
        (json!({"reopen": {}}), "/closed", Value::Null),
        (json!({"cancel": {}}), "/stage", json!("cancelled")),
        (json!({"reopen": {}}), "/stage", json!("agreed")),
    ] {
        steps.extend([
            offer(ENTERED_ORDER, &change, ""),
            agree("M", ENTERED_ORDER, &change, ""),
        ]);
        steps.push(expect_state(ENTERED_ORDER, at, value));
    }
    steps.extend([
        void("M", "#entered", ""),
        offer(ENTERED_ORDER, &json!({"reopen": {}}), "marketplace.reopen"),
    ]);
    steps.extend(entered_order_steps().pop());
    steps.push(expect_state(ENTERED_ORDER, "/lines/0/quantity/value", json!(20)));
    scenario(
        "an entered order is corrected, voided and entered again",
        entered_order_steps(),
        steps,
    )
}

fn shipped_order() -> Scenario {
    let mut plan = trade::plan_and_pack().remove(0);
    plan.3["orders"] = json!([ENTERED_ORDER]);
    let steps = vec![plan, void("M", "#entered", "marketplace.void-order")];
    scenario(
        "an order with a shipment keeps its number",
        entered_order_steps(),
        steps,
    )
}

fn two_keys() -> Scenario {
    let [cancel, reopen] = [json!({"cancel": {}}), json!({"reopen": {}})];
    let steps = vec![
        offer(ORDER, &json!({"close": {}}), "marketplace.close"),
        offer(ORDER, &json!({"partner": "partner:@M:Y"}), "marketplace.entered-for"),
        offer(ORDER, &cancel, ""),
        agree("B", ORDER, &cancel, ""),
        offer(ORDER, &reopen, ""),
        step(
            "",
            "B",
            "change-answered",
            json!({"order": ORDER, "offer": "#offer"}),
            "",
        ),
        offer(ORDER, &reopen, ""),
        agree("M", ORDER, &reopen, "marketplace.change-own"),
        agree("B", ORDER, &reopen, ""),
        expect_state(ORDER, "/stage", json!("agreed")),
    ];
    scenario("reopening needs both sides", trade::agreed_steps(), steps)
}

fn return_voids() -> Scenario {
    let request = |count| json!({"order": ORDER, "lines": cover_lines(count), "reason": "defect"});
    let void_refund = |count, agreed: bool, rule| {
        let body = json!({"record": "#refund", "reopens": {"agreed": agreed, "request": request(count)}});
        step("", "M", "voided", body, rule)
    };
    let steps = vec![
        step("mistake", "B", "return-asked", request(5), ""),
        void("B", "#mistake", ""),
        expect_state(ORDER, "/returned", json!([0])),
        expect_state(ORDER, "/returns", json!([])),
        step("asked", "B", "return-asked", request(2), ""),
        step(
            "refund",
            "M",
            "return-closed",
            json!({"order": ORDER, "request": "#asked", "refund": 10_000}),
            "",
        ),
        void("B", "#asked", "marketplace.void-return"),
        void("M", "#refund", "shared.void-differs"),
        void_refund(1, true, "shared.void-differs"),
        void_refund(2, false, "shared.void-differs"),
        void_refund(2, true, "shared.void-consent"),
    ];
    scenario(
        "a return is taken back newest first, and as it was",
        steps_to_receipt(),
        steps,
    )
}

#[test]
fn earlier_sets_refuse_the_new_changes_and_their_orders_can_be_voided() {
    for rules in [RuleSet::One, RuleSet::Two] {
        let steps = vec![
            offer(ENTERED_ORDER, &json!({"close": {}}), "shared.rule-set"),
            advance_days(400),
            offer(
                ENTERED_ORDER,
                &json!({"lines": cover_lines(30)}),
                "marketplace.day-passed",
            ),
        ];
        let mut world = run_scenario_in(
            World::with_rule_set(rules),
            scenario("frozen", entered_order_steps(), steps),
        );
        world.alliance.rules = RuleSet::Three;
        let steps = vec![
            void("M", "#entered", ""),
            expect_state(ENTERED_ORDER, "/void", json!(true)),
        ];
        run_scenario_in(world, Scenario("upgraded", steps));
    }
}

#[test]
fn linked_member_answers_an_invoice_to_its_partner_entry_from_set_3_on() {
    let partner = "partner:@M:Y";
    let order = json!({"number": "E", "buyer": {"partner": partner}, "seller": {"party": "@M"},
        "lines": trade::cover_lines(20), "delivery": trade::delivery_terms()});
    let invoice = json!({"number": "R", "order": "order:@M:E", "buyer": {"partner": partner},
        "due": "2026-04-01T12:00:00.000Z", "~": {"amount": {"amount": 100, "currency": "EUR"}}});
    for rules in RuleSet::ALL {
        let dispute = |who, rule| {
            let body =
                json!({"invoice": "invoice:@M:R", "owed": false, "amount": "%invoice.amount", "partner": partner});
            let rule = if rules < RuleSet::Three {
                "shared.rule-set"
            } else {
                rule
            };
            Step("", who, "marketplace.invoice-answered", body, rule)
        };
        let mut steps = trade::setup();
        steps.extend([
            Step("", "M", "marketplace.order-entered", order.clone(), ""),
            Step("invoice", "M", "marketplace.invoiced", invoice.clone(), ""),
            dispute("B", "marketplace.not-payer"),
            Step(
                "",
                "M",
                "parties.partner-linked",
                json!({"partner": partner, "party": "@B"}),
                "",
            ),
            dispute("C", "marketplace.not-payer"),
            dispute("B", ""),
        ]);
        run_scenario_in(
            World::with_rule_set(rules),
            Scenario("an invoice from before the link", steps),
        );
    }
}
