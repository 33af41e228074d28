//! Tests every way to correct against one table.

mod cited;

use crate::RuleSet;
use crate::testing::trade::{self, DEADLINE, ORDER, SHIPMENT};
use crate::testing::voids::void;
use crate::testing::{Scenario, Step, World, amount, day, place, run_scenario_in};
use serde_json::{Value, json};

const CONSENT: &str = "shared.void-consent";
const CONTRACT: &str = "contract:@B:K1";
const LOT: &str = "lot:@M:COVERS";

/// A statement labelled `wrong`, on which another firm relies.
struct Case {
    name: &'static str,
    steps: fn() -> Vec<Step>,
    loser: &'static str,
    /// The records that would take the right without a void.
    guarded: Vec<Step>,
    /// Corrections of the same statement that need no consent.
    free: Vec<Step>,
}

fn with(mut body: Value, members: &Value) -> Value {
    let members = members.as_object().unwrap().clone();
    body.as_object_mut().unwrap().extend(members);
    body
}

fn correction(who: &'static str, change: &Value) -> Step {
    let body = json!({"shipment": SHIPMENT, "record": "#wrong", "reason": "incorrect-entry", "note": "x"});
    Step("", who, "logistics.corrected", with(body, change), "")
}

fn redated(who: &'static str, on: u32) -> Step {
    correction(who, &json!({"at": day(on)}))
}

fn report(kind: &'static str, locode: &str, on: u32) -> Step {
    let mut step = trade::movement_step("", kind, locode, on);
    step.3["reported"] = json!(true);
    step
}

fn count(pieces: i64, instead: Option<i64>) -> Step {
    let lines = |pieces| json!([{"product": "product:@M:COVER", "received": amount(pieces, "H87")}]);
    let mut body = json!({"order": ORDER, "shipment": SHIPMENT, "lines": lines(pieces), "at": day(19)});
    if let Some(before) = instead {
        body["instead"] = lines(before);
    }
    Step("", "B", "marketplace.received", body, "")
}

fn inspection(members: &Value) -> Step {
    let body = with(crate::supply_chain::tests::inspection_body(LOT), members);
    Step("", "M", "supply-chain.inspected", body, "")
}

fn withdrawal(about: &str) -> Step {
    let body = json!({"about": about, "record": "#wrong", "reason": "did-not-occur", "note": "x"});
    Step("", "M", "supply-chain.corrected", body, "")
}

fn under_contract() -> Vec<Step> {
    let clauses = json!([
        {"when": {"late": {"grace": 0, "held_apart": true}}, "owes": {"per-day": {"share": 50, "cap": 1_000}}},
        {"when": {"failed": {"inspector": "@M"}}, "owes": {"once": {"share": 300}}},
    ]);
    let offer = json!({"number": "K1", "order": ORDER, "buyer": "@B", "seller": "@M", "lines": trade::cover_lines(20),
        "incoterm": "DAP", "place": place("DEDUI"), "by": DEADLINE, "clauses": clauses, "dispute_days": 7, "law": "DE",
        "forum": "Landgericht Duisburg"});
    let acceptance = json!({"contract": CONTRACT, "order": ORDER});
    let mut steps = trade::agreed_steps();
    steps.push(Step("", "B", "contracts.offered", offer, ""));
    steps.push(Step("", "M", "contracts.accepted", acceptance, ""));
    steps.extend(trade::plan_and_pack());
    steps
}

/// Joins steps and labels the last.
fn ending_wrong(parts: Vec<Vec<Step>>) -> Vec<Step> {
    let mut steps = Vec::from_iter(parts.into_iter().flatten());
    steps.last_mut().unwrap().0 = "wrong";
    steps
}

fn confirmed(statement: Step, about: &str) -> Vec<Step> {
    let mut steps = ending_wrong(vec![trade::setup(), vec![statement]]);
    let body = json!({"about": about, "record": "#wrong"});
    steps.push(Step("", "C", "supply-chain.confirmed", body, ""));
    steps
}

fn ways_to_arrive_on(on: u32) -> Vec<Step> {
    vec![
        redated("M", on),
        correction("M", &json!({"place": place("PLMAA")})),
        correction("M", &json!({"reason": "did-not-occur"})),
        report("logistics.arrived", "DEDUI", on),
        report("logistics.departed", "DEDUI", on),
    ]
}

fn cases() -> Vec<Case> {
    vec![
        Case {
            name: "penalty for a late arrival",
            steps: || ending_wrong(vec![under_contract(), trade::transport_steps(25)]),
            loser: "B",
            guarded: ways_to_arrive_on(23),
            free: vec![redated("M", 26), report("logistics.arrived", "PLMAA", 15)],
        },
        Case {
            name: "late arrival without a contract",
            steps: || ending_wrong(vec![trade::packed_steps(), trade::transport_steps(25)]),
            loser: "B",
            guarded: ways_to_arrive_on(19),
            free: vec![redated("M", 23)],
        },
        Case {
            name: "timely delivery",
            steps: || {
                ending_wrong(vec![
                    trade::packed_steps(),
                    trade::transport_steps(18),
                    trade::delivery_steps(19),
                ])
            },
            loser: "M",
            guarded: vec![redated("B", 29)],
            free: vec![redated("B", 20)],
        },
        Case {
            name: "timely receipt",
            steps: || {
                ending_wrong(vec![
                    under_contract(),
                    trade::transport_steps(19),
                    vec![count(20, None)],
                ])
            },
            loser: "M",
            guarded: vec![count(0, Some(20))],
            free: vec![count(18, Some(20))],
        },
        Case {
            name: "penalty for a failed inspection",
            steps: || {
                let failed = inspection(&json!({"contract": CONTRACT, "outcome": "failed"}));
                ending_wrong(vec![under_contract(), vec![failed]])
            },
            loser: "B",
            guarded: vec![inspection(&json!({"contract": CONTRACT, "outcome": "passed"}))],
            free: Vec::new(),
        },
        Case {
            name: "confirmed inspection",
            steps: || confirmed(inspection(&json!({"inspector": {"party": "@C"}})), LOT),
            loser: "C",
            guarded: vec![withdrawal(LOT)],
            free: Vec::new(),
        },
        Case {
            name: "confirmed lot",
            steps: || {
                let mut made = crate::supply_chain::tests::lot_body("L", "YARN", amount(5, "KGM"));
                made["maker"] = json!({"party": "@C"});
                confirmed(Step("", "M", "supply-chain.lot-made", made, ""), "lot:@M:L")
            },
            loser: "C",
            guarded: vec![withdrawal("lot:@M:L")],
            free: Vec::new(),
        },
    ]
}

impl Case {
    fn run(&self, rules: RuleSet, more: Vec<Step>) {
        let mut steps = (self.steps)();
        steps.extend(more);
        run_scenario_in(World::with_rule_set(rules), Scenario(self.name, steps));
    }
}

fn expecting(step: &Step, rule: &'static str) -> Step {
    Step("", step.1, step.2, step.3.clone(), rule)
}

#[test]
fn only_an_agreed_void_takes_a_right() {
    for case in cases() {
        let author = case.guarded[0].1;
        let system = case.guarded[0].2.split('.').next().unwrap();
        let mut steps = Vec::from_iter(case.guarded.iter().map(|way| expecting(way, CONSENT)));
        steps.push(void(author, system, "wrong", &[], CONSENT));
        steps.push(void(author, system, "wrong", &[case.loser], ""));
        case.run(RuleSet::Four, steps);
        case.run(RuleSet::Four, case.free.iter().map(|way| expecting(way, "")).collect());
    }
}

#[test]
fn set_3_accepts_every_restatement() {
    for case in cases() {
        for way in &case.guarded {
            case.run(RuleSet::Three, vec![expecting(way, "")]);
        }
    }
}
