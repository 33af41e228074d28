//! Scenarios for an authority's requests and decisions, and for appeals.

use super::{
    FILING, answers, appeals, days_pass, decides, decision, expect_held_by, expect_value, filed_scenario, files,
    packed_scenario, requests_document, supplies,
};
use crate::supply_chain::tests::with_field;
use crate::testing::trade::{self, SHIPMENT};
use crate::testing::{Scenario, Step, day};
use serde_json::{Value, json};

fn at_fault(label: &'static str, what: &str, on: u32, rule: &'static str) -> Step {
    let body = with_field(decision(what, on), "at_fault", json!(true));
    Step(label, "D", "customs.decided", body, rule)
}

fn request_scenarios() -> Vec<Scenario> {
    let mut many: Vec<Step> = (0..8).map(|_| requests_document("asked", 9, "")).collect();
    many.extend([
        requests_document("", 9, "customs.requests-full"),
        supplies("M", "asked", json!([]), ""),
        requests_document("", 9, ""),
    ]);
    vec![
        filed_scenario(
            "goods are released after a document request is answered",
            vec![
                requests_document("asked", 9, ""),
                expect_value("/requests/0/record", json!("#asked")),
                decides("held", "hold", 12, ""),
                expect_held_by(json!("#held")),
                supplies("M", "asked", json!([]), ""),
                expect_value("/requests", json!([])),
                decides("", "release", 15, ""),
                expect_value("/decisions/0/until", day(15)["time"].clone()),
                expect_held_by(Value::Null),
            ],
        ),
        filed_scenario(
            "a document needs an open request",
            vec![
                supplies("M", "filed", json!([]), "customs.request-gone"),
                requests_document("asked", 9, ""),
                supplies("M", "asked", json!([]), ""),
                supplies("M", "asked", json!([]), "customs.request-gone"),
                requests_document("late", 9, ""),
                decides("", "release", 12, ""),
                supplies("M", "late", json!([]), "customs.request-gone"),
            ],
        ),
        filed_scenario(
            "before the deadline goods may be held but not refused",
            vec![
                requests_document("", 1, "customs.deadline"),
                Step(
                    "",
                    "D",
                    "customs.requested",
                    json!({"filing": FILING, "what": {"en": "w"}, "until": "2062-03-09T12:00:00.000Z"}),
                    "customs.deadline",
                ),
                requests_document("asked", 9, ""),
                decides("", "refuse", 12, "customs.time-given"),
                decides("", "detain", 12, ""),
                days_pass(9),
                decides("", "refuse", 13, ""),
            ],
        ),
        filed_scenario(
            "goods may be refused as soon as the request is answered",
            vec![
                requests_document("asked", 9, ""),
                supplies("M", "asked", json!([]), ""),
                decides("", "refuse", 12, ""),
            ],
        ),
        filed_scenario("a declarant answers eight questions at a time", many),
    ]
}

fn decision_scenarios() -> Vec<Scenario> {
    let mut many: Vec<Step> = (0..15).map(|_| decides("", "hold", 12, "")).collect();
    many.extend([
        decides("", "inspect", 12, "customs.decisions-full"),
        decides("", "release", 12, ""),
    ]);
    vec![
        filed_scenario(
            "no decision follows a final one",
            vec![
                decides("", "inspect", 12, ""),
                decides("", "release", 11, "customs.time-order"),
                at_fault("", "release", 13, "customs.fault"),
                decides("", "release", 13, ""),
                decides("", "hold", 14, "customs.stage"),
                decides("", "refuse", 14, "customs.stage"),
                requests_document("", 9, "customs.stage"),
            ],
        ),
        filed_scenario("a final decision is accepted at the decision limit", many),
        packed_scenario(
            "a decision on one filing does not affect another",
            vec![
                files("filed", "M", "F1", ""),
                files("", "M", "F2", ""),
                at_fault("held", "hold", 12, ""),
                Step(
                    "",
                    "",
                    "is",
                    json!({"of": "filing:@M:F2", "at": "/decisions", "is": []}),
                    "",
                ),
                Step(
                    "",
                    "",
                    "is",
                    json!({"of": SHIPMENT, "at": "/held", "is": ["#held", null]}),
                    "",
                ),
            ],
        ),
        filed_scenario(
            "a decision must come from the named authority and name the current version",
            vec![
                Step(
                    "",
                    "D",
                    "customs.decided",
                    with_field(decision("release", 12), "declaration", json!("#packed")),
                    "customs.superseded",
                ),
                Step(
                    "",
                    "D",
                    "customs.decided",
                    with_field(decision("release", 12), "filing", json!("filing:@M:F9")),
                    "shared.no-such-subject",
                ),
            ],
        ),
    ]
}

fn appeal_scenarios() -> Vec<Scenario> {
    vec![
        filed_scenario(
            "an upheld appeal releases the goods without fault",
            vec![
                at_fault("refused", "refuse", 12, ""),
                expect_held_by(json!("#refused")),
                appeals("appeal", "refused", ""),
                answers("M", "appeal", "refused", true, "customs.not-the-authority"),
                answers("D", "appeal", "refused", true, ""),
                expect_value("/decisions/0/at_fault", json!(false)),
                expect_held_by(Value::Null),
                decides("", "release", 13, ""),
            ],
        ),
        filed_scenario(
            "a rejected appeal changes nothing and cannot be repeated",
            vec![
                at_fault("held", "hold", 12, ""),
                appeals("appeal", "held", ""),
                appeals("", "held", "customs.appeal-unknown"),
                answers("D", "appeal", "held", false, ""),
                answers("D", "appeal", "held", true, "customs.appeal-gone"),
                appeals("", "held", "customs.appeal-unknown"),
                expect_value("/decisions/0/at_fault", json!(true)),
                expect_held_by(json!("#held")),
            ],
        ),
        filed_scenario(
            "a merchant can still appeal after the release",
            vec![
                at_fault("held", "hold", 12, ""),
                decides("released", "release", 13, ""),
                appeals("", "released", "customs.appeal-unknown"),
                appeals("appeal", "held", ""),
                answers("D", "filed", "held", true, "customs.appeal-gone"),
                answers("D", "appeal", "released", true, "customs.appeal-gone"),
                answers("D", "appeal", "held", true, ""),
                expect_value("/decisions/0/at_fault", json!(false)),
                expect_value("/decisions/1/until", Value::Null),
            ],
        ),
        filed_scenario(
            "an appeal is accepted within sixty days",
            vec![
                decides("early", "hold", 12, ""),
                days_pass(60),
                decides("late", "hold", 13, ""),
                appeals("", "early", ""),
                days_pass(1),
                appeals("", "early", "customs.appeal-unknown"),
                appeals("", "late", ""),
            ],
        ),
        filed_scenario(
            "an appeal is rejected after sixty days",
            vec![
                decides("held", "hold", 12, ""),
                days_pass(61),
                appeals("", "held", "customs.appeal-late"),
            ],
        ),
    ]
}

/// An arrival recorded on the shipment also updates the filing.
fn arrivals() -> Scenario {
    let arrived = "/arrived/at";
    let corrected = |reason: &str| json!({"shipment": SHIPMENT, "record": "#arrived", "reason": reason, "note": "n"});
    let mut steps = trade::transported(18);
    steps.extend([
        expect_value(arrived, day(18)["time"].clone()),
        Step(
            "",
            "M",
            "logistics.corrected",
            with_field(corrected("incorrect-entry"), "at", day(19)),
            "",
        ),
        expect_value(arrived, day(19)["time"].clone()),
        Step("", "M", "logistics.corrected", corrected("did-not-occur"), ""),
        expect_value("/arrived", Value::Null),
        trade::movement("", "logistics.arrived", "DEDUI", 20),
        expect_value(arrived, day(20)["time"].clone()),
    ]);
    filed_scenario("the goods' arrival propagates to the filing", steps)
}

pub(super) fn scenarios() -> Vec<Scenario> {
    let mut all: Vec<Scenario> = [request_scenarios(), decision_scenarios(), appeal_scenarios()]
        .into_iter()
        .flatten()
        .collect();
    all.push(arrivals());
    all
}
