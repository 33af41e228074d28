//! Tests that order and contract count the next report of an arrival once the first is gone.

use super::{CONTRACT, correction, under_contract};
use crate::RuleSet;
use crate::testing::trade::{ORDER, SHIPMENT, movement_step};
use crate::testing::{Scenario, Step, World, day, place, run_scenario_in};
use serde_json::{Value, json};

fn handover(from: &'static str, to: &'static str, locode: &str, on: u32) -> [Step; 2] {
    let offer = json!({"shipment": SHIPMENT, "to": {"party": format!("@{to}")}, "place": place(locode), "at": day(on),
        "packages": 1});
    let acceptance = json!({"shipment": SHIPMENT, "offer": "#offer", "at": day(on), "packages": 1});
    [
        Step("offer", from, "logistics.handover-offered", offer, ""),
        Step("", to, "logistics.handover-accepted", acceptance, ""),
    ]
}

/// `first` reports the goods in Duisburg on the 17th (`wrong`), and the carrier C delivers them on the 19th (`next`).
fn run(rules: RuleSet, first: &'static str, more: Vec<Step>) {
    let mut steps = under_contract();
    if first != "M" {
        steps.extend(handover("M", first, "CNXIA", 10));
    }
    for mut step in [
        movement_step("departed", "logistics.departed", "CNXIA", 10),
        movement_step("wrong", "logistics.arrived", "DEDUI", 17),
    ] {
        step.1 = first;
        steps.push(step);
    }
    steps.extend(handover(first, "C", "DEDUI", 17));
    let delivered = json!({"shipment": SHIPMENT, "place": place("DEDUI"), "at": day(19), "packages": 1});
    steps.push(Step("next", "C", "logistics.delivered", delivered, ""));
    steps.extend(more);
    run_scenario_in(World::with_rule_set(rules), Scenario("cited movements", steps));
}

fn cites(locode: &str, on: u32) -> Value {
    json!([{"record": "#next", "party": "@C", "delivery": true, "place": place(locode), "time": day(on)["time"]}])
}

fn void_citing(cites: &Value, rule: &'static str) -> Step {
    let body = json!({"record": "#wrong", "cites": cites, "agreed": ["B"]});
    Step("", "T", "logistics.voided", body, rule)
}

fn has_day(subject: &str, pointer: &str, on: u32) -> Step {
    Step(
        "",
        "",
        "is",
        json!({"of": subject, "at": pointer, "is": day(on)["time"]}),
        "",
    )
}

#[test]
fn next_report_counts_in_place_of_the_first() {
    let moved = correction("T", &json!({"place": place("PLMAA"), "cites": cites("DEDUI", 19)}));
    for step in [void_citing(&cites("DEDUI", 19), ""), moved] {
        let refused = Step("", step.1, step.2, step.3.clone(), "shared.rule-set");
        run(RuleSet::Three, "T", vec![refused]);
        let steps = vec![
            void_citing(&cites("DEDUI", 18), "shared.void-differs"),
            void_citing(&cites("PLMAA", 19), "shared.void-differs"),
            step,
            has_day(ORDER, "/shipments/0/arrived", 19),
            has_day(CONTRACT, "/shipments/0/moved/at", 19),
        ];
        run(RuleSet::Four, "T", steps);
    }
}

#[test]
fn carrier_corrects_its_confirmation_of_the_sellers_report() {
    let steps = vec![
        correction(
            "C",
            &json!({"record": "#next", "at": day(24), "cites": cites("DEDUI", 19)}),
        ),
        has_day(CONTRACT, "/shipments/0/moved/at", 17),
        has_day(CONTRACT, "/shipments/0/confirmed", 24),
    ];
    run(RuleSet::Four, "M", steps);
}

#[test]
fn citation_does_not_bring_back_a_corrected_place() {
    let is_null = |of: &str, at: &str| Step("", "", "is", json!({"of": of, "at": at, "is": null}), "");
    let elsewhere = json!({"record": "#next", "place": place("PLMAA"), "cites": cites("DEDUI", 19)});
    let steps = vec![
        correction("C", &elsewhere),
        is_null(CONTRACT, "/shipments/0/confirmed"),
        correction(
            "M",
            &json!({"record": "#departed", "at": day(11), "cites": cites("DEDUI", 19)}),
        ),
        is_null(CONTRACT, "/shipments/0/confirmed"),
    ];
    run(RuleSet::Four, "M", steps);
}
