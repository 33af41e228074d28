//! Tests that no firm alone shifts a score, a penalty, a default or a pledge by a void, and that an agreed void leaves
//! them as without the record.

use super::guarantees_and_loans::{
    acceptance_body, contract_body, finance_offer_steps, invoiced_steps, partly_paid_steps,
};
use super::loans::{paid_out_steps, report_of, share_step, step};
use super::{advance_days, credit_step, deadline, expect_value, labelled_step};
use crate::State;
use crate::testing::trade::{self, ORDER, SHIPMENT};
use crate::testing::voids::void;
use crate::testing::{Scenario, Step, World, amount, day, run_scenario, run_scenario_in};
use serde_json::{Value, json};

const CONSENT: &str = "shared.void-consent";
const CONTRACT: &str = "contract:@B:K1";
const INVOICE: &str = "invoice:@M:R1";

fn run(world: World, steps: Vec<Step>) -> World {
    run_scenario_in(world, Scenario("voids", steps))
}

fn start(steps: Vec<Step>) -> World {
    run(World::with_parties(&["M", "C", "B"]), steps)
}

/// Both firms' reports, and the states of all contracts, credit files, loans and financings.
fn standing(world: &World) -> Value {
    let states = world.entries.values().map(|entry| &*entry.state);
    let states = states.filter(|state| {
        matches!(
            state,
            State::Contract(_) | State::Credit(_) | State::Loan(_) | State::Finance(_)
        )
    });
    json!([report_of(world, "M"), report_of(world, "B"), states.collect::<Vec<_>>()])
}

/// Records a mistake and voids it, which takes the consent of `other`. Then records it for good.
fn assert_undone(world: World, Step(label, who, kind, body, _): Step, other: &str) -> World {
    let before = standing(&world);
    let system = kind.split('.').next().unwrap();
    let mistake = Step("mistake", who, kind, body.clone(), "");
    let world = run(world, vec![mistake, void(who, system, "mistake", &[], CONSENT)]);
    assert_ne!(standing(&world), before, "{kind}");
    let world = run(world, vec![void(who, system, "mistake", &[other], "")]);
    assert_eq!(standing(&world), before, "{kind}");
    let mut again = Step(label, who, kind, body, "");
    // A cancelled shipment keeps its number.
    if let Some(Value::String(number)) = again.3.get_mut("number") {
        number.push('A');
    }
    run(world, vec![again])
}

fn contract_steps() -> Vec<Step> {
    let mut contract = contract_body("K1");
    let unpaid = json!({"when": {"unpaid": {"grace": 0}}, "owes": {"per-day": {"share": 10, "cap": 1_000}}});
    contract["clauses"].as_array_mut().unwrap().push(unpaid);
    let mut steps = trade::agreed_steps();
    steps.push(Step("", "B", "contracts.offered", contract, ""));
    steps.push(Step(
        "",
        "M",
        "contracts.accepted",
        json!({"contract": CONTRACT, "order": ORDER}),
        "",
    ));
    steps.extend(trade::plan_and_pack());
    steps
}

fn plan(number: &str) -> Step {
    let mut body = trade::plan_and_pack().remove(0).3;
    body["number"] = json!(number);
    Step("extra", "M", "logistics.shipment-planned", body, "")
}

#[test]
fn receipts_answers_and_payments_are_voided_only_by_agreement() {
    let mut steps = contract_steps();
    steps.extend(trade::transport_steps(19));
    // A second shipment is awaited, so the goods are late.
    let mut world = assert_undone(start(steps), plan("S2"), "B");
    let line = json!({"product": "product:@M:COVER", "received": amount(20, "H87")});
    let received = json!({"order": ORDER, "shipment": SHIPMENT, "lines": [line], "at": day(21)});
    world = assert_undone(world, Step("", "B", "marketplace.received", received, ""), "M");
    let invoice = |number: &str| {
        let body = json!({"number": number, "order": ORDER, "due": deadline(3, 31),
            "~": {"amount": {"amount": 45_000, "currency": "EUR"}}});
        Step("invoice", "M", "marketplace.invoiced", body, "")
    };
    let answer = |invoice: &str, owed: bool| {
        let body = json!({"invoice": invoice, "owed": owed, "amount": "%invoice.amount"});
        Step("", "B", "marketplace.invoice-answered", body, "")
    };
    let before = standing(&world);
    world = assert_undone(run(world, vec![invoice("R0")]), answer("invoice:@M:R0", false), "M");
    // The dispute counts against the seller too.
    world = run(
        world,
        vec![
            void("M", "marketplace", "invoice", &[], CONSENT),
            void("M", "marketplace", "invoice", &["B"], ""),
        ],
    );
    assert_eq!(standing(&world), before);
    world = assert_undone(
        run(world, vec![invoice("R1"), advance_days(50)]),
        answer(INVOICE, true),
        "M",
    );
    let at = json!({"time": deadline(4, 15), "zone": "+00:00"});
    world = assert_undone(
        world,
        Step(
            "paid",
            "B",
            "marketplace.paid",
            json!({"invoice": INVOICE, "at": at}),
            "",
        ),
        "M",
    );
    let confirmed = json!({"invoice": INVOICE, "payment": "#paid", "whole": true, "at": at});
    world = assert_undone(
        world,
        Step("", "M", "marketplace.payment-confirmed", confirmed, ""),
        "B",
    );
    assert_eq!(report_of(&world, "B").buyer.facts.late, 1);
}

#[test]
fn seller_alone_neither_voids_nor_backdates_its_late_arrival() {
    let backdated =
        json!({"shipment": SHIPMENT, "record": "#arrived", "reason": "incorrect-entry", "note": "x", "at": day(19)});
    let mut steps = trade::packed_steps();
    steps.push(trade::movement_step("", "logistics.departed", "CNXIA", 10));
    // From set 4 on the correction is refused.
    let world = assert_undone(
        run(World::with_rule_set(crate::RuleSet::Three), steps),
        trade::movement_step("arrived", "logistics.arrived", "DEDUI", 25),
        "B",
    );
    let late = standing(&world);
    let mut world = run(world, vec![Step("", "M", "logistics.corrected", backdated, "")]);
    assert_eq!(standing(&world), late);
    // Released validators follow the correction, and attest scores together with this program.
    world.alliance.rules = crate::RuleSet::Two;
    assert_eq!(report_of(&world, "M").merchant.facts.late, 0);
}

#[test]
fn dense_contract_reuses_the_place_of_a_cancelled_shipment() {
    let mut steps = contract_steps();
    steps.extend((2..=13).map(|number| plan(&format!("S{number}"))));
    steps.extend([void("M", "logistics", "extra", &[], ""), plan("S14")]);
    let world = start(steps);
    let State::Contract(contract) = world.state(CONTRACT) else {
        panic!("not a contract")
    };
    assert_eq!(
        Vec::from_iter(contract.shipments.iter().map(|tracked| tracked.planned)),
        [true; 13]
    );
}

#[test]
fn void_of_a_met_obligation_keeps_what_was_met_before() {
    let met = Step("", "B", "contracts.met", json!({"contract": CONTRACT, "clause": 0}), "");
    assert_undone(start(partly_paid_steps()), met, "M");
}

#[test]
fn no_void_lets_an_invoice_be_financed_twice() {
    let dated = || json!({"finance": "finance:@M:F1", "at": day(28)});
    let second = |rule| {
        credit_step(
            "M",
            "finance-accepted",
            acceptance_body("finance:@M:F2", "#second", "@T"),
            rule,
        )
    };
    let reopen = |rule| {
        Step(
            "",
            "E",
            "credit.voided",
            json!({"record": "#repaid", "pledge": INVOICE, "agreed": ["M"]}),
            rule,
        )
    };
    let mut steps = invoiced_steps();
    steps.last_mut().unwrap().0 = "owed";
    steps.extend(finance_offer_steps());
    steps.push(labelled_step(
        "pledge",
        "M",
        "finance-accepted",
        acceptance_body("finance:@M:F1", "#cheap", "@E"),
        "",
    ));
    let world = assert_undone(
        start(steps),
        labelled_step("sent", "E", "finance-drawn", dated(), ""),
        "M",
    );
    let world = assert_undone(world, credit_step("M", "finance-drawn", dated(), ""), "E");
    let before = standing(&world);
    let invoice = world.state(INVOICE).clone();
    let steps = vec![
        void(
            "M",
            "marketplace",
            "invoice",
            &["B", "E"],
            "marketplace.invoice-pledged",
        ),
        void("B", "marketplace", "owed", &["M"], "marketplace.invoice-pledged"),
        void("M", "credit", "pledge", &["E"], "shared.void-kind"),
        void("E", "credit", "sent", &["M"], "shared.void-overtaken"),
        labelled_step("repaid", "E", "finance-repaid", dated(), ""),
        void("E", "credit", "repaid", &["M"], "credit.not-about"),
        reopen(""),
        second("credit.invoice-pledged"),
    ];
    let world = run(world, steps);
    assert_eq!((standing(&world), world.state(INVOICE)), (before, &invoice));
    let steps = vec![
        labelled_step("repaid", "E", "finance-repaid", dated(), ""),
        second(""),
        reopen("credit.invoice-pledged"),
        credit_step("M", "finance-ended", json!({"finance": "finance:@M:F2"}), ""),
        void("M", "marketplace", "invoice", &["B"], ""),
        reopen("shared.void-overtaken"),
    ];
    let asked = json!({"number": "F3", "invoice": INVOICE, "lenders": ["@T"]});
    assert!(
        run(world, steps)
            .submit("", "M", "credit.finance-asked", asked)
            .is_err()
    );
}

pub(super) fn loan_in_default() -> Scenario {
    let labelled = |label, Step(_, who, kind, body, rule)| Step(label, who, kind, body, rule);
    let mut steps = paid_out_steps();
    (steps[1].0, steps[2].0) = ("accepted", "payout");
    steps.extend([
        labelled("first", share_step("M", "repayment-confirmed", 1_000, "")),
        share_step("M", "repayment-confirmed", 2_000, ""),
        void("M", "credit", "first", &["B"], "shared.void-overtaken"),
        void("M", "credit", "payout", &["B"], "shared.void-overtaken"),
        labelled("received", step("B", "received", "")),
        advance_days(45),
        labelled("default", share_step("M", "defaulted", 5_000, "")),
        void("B", "credit", "default", &["M"], "shared.void-author"),
        void("B", "credit", "accepted", &["M"], "shared.void-kind"),
        void("B", "credit", "received", &[], CONSENT),
        Step(
            "",
            "B",
            "credit.voided",
            json!({"record": "#received", "overwritten": {"stage": [2, 3]}, "agreed": ["M"]}),
            "",
        ),
        expect_value("loan:@M:L1", "/stage", json!("defaulted")),
    ]);
    Scenario("no void ends a default, or skips a later repayment", steps)
}

#[test]
fn steps_of_a_loan_are_voided_only_by_agreement() {
    run_scenario(loan_in_default());
    let mut steps = paid_out_steps();
    let payout = steps.pop().unwrap();
    let mut world = start(steps);
    for (mistake, other) in [
        (payout, "B"),
        (step("B", "received", ""), "M"),
        (share_step("B", "repayment-reported", 5_000, ""), "M"),
        (share_step("M", "repayment-confirmed", 5_000, ""), "B"),
        (share_step("M", "repayment-confirmed", 10_000, ""), "B"),
    ] {
        world = assert_undone(world, mistake, other);
    }
}

#[test]
fn seller_alone_does_not_void_an_arrival_that_it_has_corrected_to_late() {
    let admitted =
        json!({"shipment": SHIPMENT, "record": "#arrived", "reason": "incorrect-entry", "note": "x", "at": day(25)});
    let mut steps = trade::packed_steps();
    steps.extend(trade::transport_steps(19));
    steps.extend([
        Step("", "M", "logistics.corrected", admitted, ""),
        void("M", "logistics", "arrived", &[], CONSENT),
        void("M", "logistics", "arrived", &["B"], ""),
    ]);
    start(steps);
}

#[test]
fn payment_that_was_reported_twice_still_counts_after_one_void() {
    let invoice = json!({"number": "R1", "order": ORDER, "due": deadline(3, 31),
        "~": {"amount": {"amount": 45_000, "currency": "EUR"}}});
    let paid = |on| {
        Step(
            "paid",
            "B",
            "marketplace.paid",
            json!({"invoice": INVOICE, "at": day(on)}),
            "",
        )
    };
    let undone = json!({"record": "#paid", "restores": {"time": day(28)["time"]}, "agreed": ["M"]});
    let mut steps = contract_steps();
    steps.extend([
        Step("", "M", "marketplace.invoiced", invoice, ""),
        paid(28),
        paid(29),
        Step("", "B", "marketplace.voided", undone, ""),
        expect_value(CONTRACT, "/invoices/0/sent/at", day(28)["time"].clone()),
    ]);
    start(steps);
}
