//! Scenario tests of customs filings, and the step builders they share.

mod cases;
mod filing;
pub(crate) mod parts;
mod views_and_limits;

use crate::supply_chain::tests::with_field;
use crate::testing::trade::{self, SHIPMENT};
use crate::testing::{Scenario, Step, amount, day, run_scenario};
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// M's filing.
const FILING: &str = "filing:@M:F1";

/// M declares 20 covers to D.
fn declaration() -> Value {
    let line = json!({"product": "product:@M:COVER", "tariff": "630221", "description": "Quilt covers of cotton", "origin": "CN",
        "quantity": amount(20, "H87"), "net_grams": 10_000, "gross_grams": 11_000, "procedures": ["F48"], "identifiers": {}, "certificates": []});
    json!({"regime": "eu-h7", "authority": "@D", "transport_document": "RR123456785CN", "packages": 1, "gross_grams": 11_000,
        "lines": [line], "rules": "eu-2026-11-01"})
}

fn filing_body(number: &str, declaration: Value) -> Value {
    json!({"number": number, "shipment": SHIPMENT, "declaration": declaration, "~": private_values()})
}

/// Private fields of a declaration.
fn private_values() -> Value {
    json!({"values": {"currency": "EUR", "freight": 500, "lines": [14_000]}})
}

pub(crate) fn filing_step(label: &'static str, who: &'static str, number: &str, rule: &'static str) -> Step {
    Step(label, who, "customs.filed", filing_body(number, declaration()), rule)
}

fn amendment_step(label: &'static str, declaration: Value, rule: &'static str) -> Step {
    let body = json!({"filing": FILING, "declaration": declaration, "reason": "Typed wrongly", "~": private_values()});
    Step(label, "M", "customs.amended", body, rule)
}

fn withdrawal_step(who: &'static str, rule: &'static str) -> Step {
    let body = json!({"filing": FILING, "reason": "The buyer declares"});
    Step("", who, "customs.withdrawn", body, rule)
}

/// D asks for something by a day of March.
fn requests_document(label: &'static str, by: u32, rule: &'static str) -> Step {
    let until = format!("2026-03-{by:02}T12:00:00.000Z");
    let body = json!({"filing": FILING, "what": {"en": "Proof of payment"}, "until": until});
    Step(label, "D", "customs.requested", body, rule)
}

fn supply_step(who: &'static str, request: &str, certificates: Value, rule: &'static str) -> Step {
    let body = json!({"filing": FILING, "request": format!("#{request}"), "certificates": certificates});
    Step("", who, "customs.supplied", body, rule)
}

/// A decision on the first version, on a day of January.
fn decision_body(decision: &str, on: u32) -> Value {
    json!({"filing": FILING, "declaration": "#filed", "decision": decision, "basis": "Regulation (EU) No 952/2013, Article 188",
        "reason": {"en": "Random check"}, "at_fault": false, "at": day(on)})
}

pub(crate) fn decision_step(label: &'static str, what: &str, on: u32, rule: &'static str) -> Step {
    Step(label, "D", "customs.decided", decision_body(what, on), rule)
}

fn appeal_step(label: &'static str, decision: &str, rule: &'static str) -> Step {
    let body = json!({"filing": FILING, "decision": format!("#{decision}"), "grounds": {"en": "The code is right"}});
    Step(label, "M", "customs.appealed", body, rule)
}

fn appeal_answer_step(who: &'static str, appeal: &str, decision: &str, upheld: bool, rule: &'static str) -> Step {
    let appeal = format!("#{appeal}");
    let decision = format!("#{decision}");
    let body = json!({"filing": FILING, "appeal": appeal, "decision": decision, "upheld": upheld, "reason": {"en": "Looked at again"}});
    Step("", who, "customs.appeal-answered", body, rule)
}

/// The alliance votes on a party's membership status.
fn membership_vote_step(member: &str, status: &str) -> Step {
    let body = json!({"party": format!("@{member}"), "standing": status, "reason": "r"});
    Step("", "M", "alliance.member-voted", body, "")
}

fn advance_days(days: i64) -> Step {
    Step("", "", "days-pass", json!(days), "")
}

/// Asserts that the filing has the value `expected` at the JSON pointer `pointer`.
fn expect_value(pointer: &str, expected: Value) -> Step {
    Step("", "", "is", json!({"of": FILING, "at": pointer, "is": expected}), "")
}

/// Asserts the decision by which the shipment is held under its first filing.
fn expect_held_by(decision: Value) -> Step {
    Step(
        "",
        "",
        "is",
        json!({"of": SHIPMENT, "at": "/held/0", "is": decision}),
        "",
    )
}

/// A scenario that starts with packed goods.
fn packed_scenario(description: &'static str, more: Vec<Step>) -> Scenario {
    let mut steps = trade::packed_steps();
    steps.extend(more);
    Scenario(description, steps)
}

/// A scenario that starts with packed and declared goods (`filed`).
fn filed_scenario(description: &'static str, more: Vec<Step>) -> Scenario {
    let mut steps = trade::packed_steps();
    steps.push(filing_step("filed", "M", "F1", ""));
    steps.extend(more);
    Scenario(description, steps)
}

fn declaration_with(path: &str, value: Value) -> Value {
    with_field(declaration(), path, value)
}

pub(crate) fn scenarios() -> Vec<Scenario> {
    let mut all = filing::scenarios();
    all.extend(cases::scenarios());
    all
}

#[test]
fn general_trade_and_bonded_export_need_rule_set_2() {
    for regime in ["cn0110", "cn1210", "cn9610"] {
        let declaration = declaration_with("regime", json!(regime));
        let world = crate::testing::World::with_parties(&["M", "C", "B", "D"]);
        for (kind, body) in [
            (
                "customs.filed",
                json!({"number": "F1", "shipment": SHIPMENT, "declaration": declaration}),
            ),
            (
                "customs.amended",
                json!({"filing": FILING, "declaration": declaration, "reason": "r"}),
            ),
        ] {
            let payload = world.payload(kind, &body).unwrap();
            let refusal = crate::RuleSet::One.check_payload(&payload).err();
            let expected = (regime != "cn9610").then_some("shared.rule-set");
            assert_eq!(refusal.map(|refusal| refusal.rule), expected, "{kind} {regime}");
            assert_eq!(crate::RuleSet::Two.check_payload(&payload), Ok(()));
        }
    }
}

#[test]
fn scenarios_pass_and_trigger_every_rule() {
    assert!(scenarios().len() >= 25);
    let seen: BTreeSet<&str> = scenarios().into_iter().flat_map(run_scenario).collect();
    let ours = seen.into_iter().filter(|rule| rule.starts_with("customs."));
    let all: BTreeSet<&str> = super::rules::RULES.iter().map(|rule| rule.code).collect();
    assert_eq!(ours.collect::<BTreeSet<_>>(), all);
}
