//! Tests a contract's lists of invoices, holds, inspections and shipments at and beyond their limits, under both rule
//! sets.

use super::harness::{
    self, ContractHarness, arrival_events, hold_events, invoice_event, parse_short_date, payment_confirmed_event,
    plan_event, test_event,
};
use super::lifecycle::{CONTRACT, accepted_contract, late_delivery_clause, one_off_clause, step};
use crate::contracts::evaluate::Step as Calculation;
use crate::contracts::state::ContractState;
use crate::testing::trade::ORDER;
use crate::testing::{Scenario, Step, World, day, run_scenario_in};
use crate::{CommittedRecord, RuleSet, State};
use serde_json::{Value, json};

const EARLY_DUE_DATE: &str = "2026-03-02T12:00:00.000Z";
const LATE_DUE_DATE: &str = "2026-06-01T12:00:00.000Z";

pub(super) fn scenarios() -> Vec<Scenario> {
    vec![hundred_invoices(), failed_inspections()]
}

/// One basis point a day.
fn late_payment_clause() -> Value {
    json!({"when": {"unpaid": {"grace": 0}}, "owes": {"per-day": {"share": 1, "cap": 10_000}}})
}

fn invoice_step(label: &'static str, number: usize, due: &str, rule: &'static str) -> Step {
    let amount = json!({"amount": {"amount": 100, "currency": "EUR"}});
    let body = json!({"number": format!("R{number}"), "order": ORDER, "due": due, "~": amount});
    step(label, "M", "marketplace.invoiced", body, rule)
}

fn payment_step(label: &'static str, number: usize, at: &str) -> Step {
    let body = json!({"invoice": format!("invoice:@M:R{number}"), "whole": true, "at": {"time": at, "zone": "+01:00"}});
    step(label, "M", "marketplace.payment-confirmed", body, "")
}

/// Eleven days pass, and the seller claims the ten since [`EARLY_DUE_DATE`].
fn claim_steps(rule: &'static str) -> [Step; 2] {
    let body = json!({"contract": CONTRACT, "clause": 0, "as_of": "2026-03-12T12:00:00.000Z", "share": 10});
    [
        step("", "", "days-pass", json!(11), ""),
        step("", "M", "contracts.claimed", body, rule),
    ]
}

/// A contract with this many open invoices, all due much later.
fn with_open_invoices(count: usize) -> Vec<Step> {
    let mut steps = accepted_contract(json!([late_payment_clause()]));
    steps.extend((1..=count).map(|number| invoice_step("", number, LATE_DUE_DATE, "")));
    steps
}

fn contract_state(world: &World) -> &ContractState {
    let State::Contract(contract) = world.state(CONTRACT) else {
        panic!("not a contract")
    };
    contract
}

fn hundred_invoices() -> Scenario {
    let mut steps = with_open_invoices(99);
    steps.push(invoice_step("overdue", 100, EARLY_DUE_DATE, ""));
    steps.push(invoice_step("", 101, LATE_DUE_DATE, "contracts.invoices-full"));
    steps.extend(claim_steps(""));
    steps.push(payment_step("", 1, "2026-03-12T11:00:00.000Z"));
    steps.push(invoice_step("", 101, LATE_DUE_DATE, ""));
    steps.push(payment_step("came", 100, "2026-03-12T12:00:00.000Z"));
    Scenario("the hundredth open invoice accrues a penalty", steps)
}

#[test]
fn hundredth_open_invoice_can_be_claimed_and_shows_its_records() {
    let world = run_scenario_in(World::with_rule_set(RuleSet::Two), hundred_invoices());
    let subject = world.subject(CONTRACT);
    let relevant = world
        .history
        .iter()
        .filter(|(record, ..)| record.subjects().contains(&subject));
    let history: Vec<CommittedRecord<'_>> = relevant
        .map(|(record, payload, height)| CommittedRecord {
            record,
            payload,
            height: *height,
            time: world.time(),
        })
        .collect();
    let view =
        crate::contracts::view::contract_view(&subject, &world.entries[&subject], &history, world.time(), &|_| None);
    let claim = view.unwrap().clauses.remove(0).claim.unwrap();
    let mut expected = ["overdue", "came"].map(|label| world.labels[label].clone());
    expected.sort();
    let records: Vec<String> = claim.reckoned.outcome.records.iter().map(ToString::to_string).collect();
    assert_eq!((claim.share.0, records), (10, expected.to_vec()));
}

#[test]
fn fifth_open_invoice_is_tracked_only_under_rule_set_2() {
    let fifth = |rule| {
        let mut steps = vec![invoice_step("", 5, EARLY_DUE_DATE, "")];
        steps.extend(claim_steps(rule));
        Scenario("the fifth invoice", steps)
    };
    let four = || {
        run_scenario_in(
            World::with_rule_set(RuleSet::One),
            Scenario("four invoices", with_open_invoices(4)),
        )
    };
    let before = four().state(CONTRACT).to_canonical();
    let frozen = run_scenario_in(four(), fifth("contracts.reckoned"));
    assert_eq!(frozen.state(CONTRACT).to_canonical(), before);
    let mut switched = four();
    switched.alliance.rules = RuleSet::Two;
    assert_eq!(
        contract_state(&run_scenario_in(switched, fifth(""))).count_open_invoices(),
        5
    );
}

#[test]
fn invoices_are_unlimited_without_payment_clause() {
    let mut steps = accepted_contract(json!([late_delivery_clause(0)]));
    steps.extend((0..102).map(|number| invoice_step("", number, LATE_DUE_DATE, "")));
    run_scenario_in(World::with_rule_set(RuleSet::Two), Scenario("102 invoices", steps));
}

#[test]
fn evicting_paid_invoices_preserves_penalty_and_claim() {
    let mut harness = ContractHarness::with_clause(&late_payment_clause());
    let claimed = json!({"contract": CONTRACT, "clause": 0, "as_of": parse_short_date("03").to_string(), "share": 2});
    harness.apply(&invoice_event("first", "01"));
    harness.apply(&test_event("claim", "M", "contracts.claimed", claimed));
    harness.apply(&payment_confirmed_event("first", true, "03"));
    for number in 0..200 {
        let paid = if number == 7 { "30" } else { "15" };
        harness.apply(&invoice_event(&number.to_string(), "10"));
        harness.apply(&payment_confirmed_event(&number.to_string(), true, paid));
    }
    (0..100).for_each(|number| harness.apply(&invoice_event(&format!("open {number}"), "02-10")));
    let contract = &harness.contract;
    assert_eq!((contract.count_open_invoices(), contract.invoices.len()), (100, 126));
    assert_eq!(contract.claim_value(&contract.terms[0]).unwrap().share.0, 2);
    assert_eq!(["31", "03-12"].map(|at| harness.outcome_at(at).share.0), [20, 30]);
}

/// A contract with this many excused customs holds of six hours each. The goods arrive eleven days late.
fn contract_with_holds(count: u32, rules: RuleSet) -> ContractHarness {
    let mut harness = ContractHarness::with_clause(&harness::late_delivery_clause(0, true));
    harness.world.alliance.rules = rules;
    for number in 0..count {
        let day = 1 + number / 2;
        let hour = number % 2 * 12;
        let [from, until] = [hour, hour + 6].map(|hour| format!("{day:02}T{hour:02}:00:00.000"));
        let decisions = hold_events(&format!("F{number}"), false, (&from, &until));
        decisions.iter().for_each(|decision| harness.apply(decision));
    }
    arrival_events("31").iter().for_each(|event| harness.apply(event));
    harness
}

#[test]
fn every_hold_counts_and_condensing_is_flagged() {
    for (count, rules, counted) in [(8, RuleSet::One, 6), (24, RuleSet::Two, 24), (40, RuleSet::Two, 40)] {
        let harness = contract_with_holds(count, rules);
        let steps = harness.outcome_at("02-05").steps;
        let held = Calculation::Held {
            minutes: counted * 6 * 60,
            still: false,
        };
        assert!(steps.contains(&held), "{count}: {steps:?}");
        assert_eq!(steps.contains(&Calculation::Condensed {}), count > 24);
        let state = State::Contract(Box::new(harness.contract));
        assert_eq!(State::parse(&state.to_canonical()).unwrap(), state);
    }
}

fn inspection_step(on: u32, outcome: &str, rule: &'static str) -> Step {
    let body = json!({"about": "lot:@M:COVERS", "outcome": outcome, "contract": CONTRACT, "at": day(on)});
    step("", "T", "supply-chain.inspected", body, rule)
}

/// Five inspections fail, then a sixth; the first four are retracted.
fn inspection_scenario(sixth: &'static str) -> Scenario {
    let mut steps = accepted_contract(json!([one_off_clause(json!({"failed": {"inspector": "@T"}}), 200)]));
    steps.extend((11..16).map(|on| inspection_step(on, "failed", "")));
    steps.extend([inspection_step(16, "failed", sixth), inspection_step(15, "failed", "")]);
    steps.extend((11..15).map(|on| inspection_step(on, "passed", "")));
    Scenario("no failed inspection is lost", steps)
}

fn failed_inspections() -> Scenario {
    inspection_scenario("contracts.inspections-full")
}

#[test]
fn failed_inspection_survives_retraction_of_others() {
    let left = |rules, scenario| {
        contract_state(&run_scenario_in(World::with_rule_set(rules), scenario))
            .failed
            .len()
    };
    assert_eq!(left(RuleSet::One, inspection_scenario("")), 0);
    assert_eq!(left(RuleSet::Two, failed_inspections()), 1);
}

#[test]
fn order_rejects_shipments_beyond_contract_capacity() {
    let mut steps = accepted_contract(json!([late_delivery_clause(0)]));
    for (who, limit) in [("M", 100), ("B", 2)] {
        for number in 0..=limit {
            let rule = if number < limit {
                ""
            } else {
                "marketplace.shipments-full"
            };
            let plan = plan_event(who, &format!("S{number}"), "B");
            steps.push(step("", who, plan.2, plan.3, rule));
        }
    }
    let world = run_scenario_in(World::with_rule_set(RuleSet::Two), Scenario("all shipments", steps));
    assert_eq!(contract_state(&world).shipments.len(), 102);
}
