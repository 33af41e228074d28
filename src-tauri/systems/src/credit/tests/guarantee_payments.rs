//! Scenarios for the payments of guarantors and their recourse.

use super::guarantees_and_loans::{claim_step, late_delivery_steps};
use super::{advance_days, credit_step, deadline, expect_value, labelled_step, with_member};
use crate::RuleSet;
use crate::credit::view::guarantee_view;
use crate::shared::money::Bps;
use crate::testing::voids::void;
use crate::testing::{Scenario, Step, World, day, run_scenario_in};
use ledger::Subject;
use serde_json::{Value, json};

const CONTRACT: &str = "contract:@B:K1";
const GUARANTEE: &str = "guarantee:@E:G1";

fn body(payment: &str, share: u32) -> Value {
    json!({"guarantee": GUARANTEE, "contract": CONTRACT, "clause": 0, "payment": payment, "share": share,
        "already_met": false, "at": day(30)})
}

/// The record is labelled with its step.
fn payment(who: &'static str, step: &'static str, share: u32, rule: &'static str) -> Step {
    let label = if rule.is_empty() { step } else { "" };
    labelled_step(label, who, "guarantee-payment", body(step, share), rule)
}

fn call(guarantee: &str, share: u32) -> Step {
    let body = json!({"guarantee": guarantee, "clause": 0, "met": 0, "share": share});
    credit_step("B", "guarantee-called", body, "")
}

/// M owes B 2.5 %, and E guarantees 2 %.
fn due_steps() -> Vec<Step> {
    let mut steps = late_delivery_steps();
    steps.extend([claim_step(deadline(2, 1), 250), advance_days(8)]);
    steps
}

fn expect_met(share: u32) -> Step {
    expect_value(CONTRACT, "/terms/0/met", json!(share))
}

fn payment_and_recourse() -> Scenario {
    let mut steps = due_steps();
    steps.extend([
        payment("E", "paid", 200, "credit.not-called"),
        call(GUARANTEE, 200),
        payment("E", "received", 200, "credit.payment-author"),
        payment("E", "paid", 200, ""),
        expect_met(0),
        void("E", "credit", "paid", &[], ""),
        payment("B", "received", 150, ""),
        expect_met(150),
        payment("B", "received", 51, "credit.payment-share"),
        credit_step("B", "guarantee-released", json!({"guarantee": GUARANTEE}), ""),
        payment("M", "repaid", 151, "credit.payment-share"),
        payment("M", "recovered", 150, "credit.payment-author"),
        payment("E", "recovered", 150, ""),
        expect_met(150),
        void("B", "credit", "received", &[], "shared.void-overtaken"),
        void("E", "credit", "recovered", &[], "shared.void-consent"),
        void("E", "credit", "recovered", &["M"], ""),
        void("B", "credit", "received", &["M"], "shared.void-consent"),
        void("B", "credit", "received", &["E", "M"], ""),
        expect_met(0),
    ]);
    Scenario("only a confirmed payment meets the claim and gives recourse", steps)
}

fn payer_named_later() -> Scenario {
    let named = with_member(body("received", 200), "already_met", json!(true));
    let mut steps = due_steps();
    steps.extend([
        call(GUARANTEE, 200),
        credit_step("B", "guarantee-payment", named.clone(), "contracts.nothing-due"),
        Step("", "B", "contracts.met", json!({"contract": CONTRACT, "clause": 0}), ""),
        payment("B", "received", 200, "contracts.nothing-due"),
        credit_step("B", "guarantee-payment", named, ""),
        expect_met(250),
        expect_value(CONTRACT, "/terms/0/guaranteed", json!(200)),
    ]);
    Scenario("a claim that is marked as met is not met again by its guarantor", steps)
}

pub(super) fn scenarios() -> Vec<Scenario> {
    vec![payment_and_recourse(), payer_named_later()]
}

#[test]
fn second_guarantor_owes_what_the_first_has_left() {
    let second = "guarantee:@E:G2";
    let accepted = json!({"guarantee": second, "contract": CONTRACT});
    let mut steps = due_steps();
    steps.extend([
        credit_step("B", "guarantee-accepted", accepted, ""),
        call(GUARANTEE, 200),
        call(second, 200),
        payment("B", "received", 200, ""),
    ]);
    let world = run_scenario_in(World::with_parties(&["M", "C", "B"]), Scenario("two guarantees", steps));
    let lookup = |subject: &Subject| world.entries.get(subject).map(|entry| entry.state.clone());
    let open = [GUARANTEE, second].map(|name| {
        let subject = world.subject(name);
        let view = guarantee_view(&subject, &world.entries[&subject], world.time(), &lookup);
        view.unwrap().calls[0].open
    });
    assert_eq!(open, [Bps(0), Bps(50)]);
}

#[test]
fn guarantee_payment_needs_set_4() {
    let steps = vec![payment("B", "received", 200, "shared.rule-set")];
    run_scenario_in(World::with_rule_set(RuleSet::Three), Scenario("set 3", steps));
}
