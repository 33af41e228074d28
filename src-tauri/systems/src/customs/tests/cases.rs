//! Scenarios for an authority's requests and decisions, and for appeals.

use super::{
    FILING, advance_days, appeal_answer_step, appeal_step, decision_body, decision_step, expect_held_by, expect_value,
    filed_scenario, filing_step, packed_scenario, requests_document, supply_step,
};
use crate::supply_chain::tests::with_field;
use crate::testing::trade::{self, SHIPMENT};
use crate::testing::{Scenario, Step, day};
use serde_json::{Value, json};

fn at_fault_step(label: &'static str, what: &str, on: u32, rule: &'static str) -> Step {
    let body = with_field(decision_body(what, on), "at_fault", json!(true));
    Step(label, "D", "customs.decided", body, rule)
}

fn request_scenarios() -> Vec<Scenario> {
    let mut many: Vec<Step> = (0..8).map(|_| requests_document("asked", 9, "")).collect();
    many.extend([
        requests_document("", 9, "customs.requests-full"),
        supply_step("M", "asked", json!([]), ""),
        requests_document("", 9, ""),
    ]);
    vec![
        filed_scenario(
            "goods are released after a document request is answered",
            vec![
                requests_document("asked", 9, ""),
                expect_value("/requests/0/record", json!("#asked")),
                decision_step("held", "hold", 12, ""),
                expect_held_by(json!("#held")),
                supply_step("M", "asked", json!([]), ""),
                expect_value("/requests", json!([])),
                decision_step("", "release", 15, ""),
                expect_value("/decisions/0/until", day(15)["time"].clone()),
                expect_held_by(Value::Null),
            ],
        ),
        filed_scenario(
            "a document needs an open request",
            vec![
                supply_step("M", "filed", json!([]), "customs.request-gone"),
                requests_document("asked", 9, ""),
                supply_step("M", "asked", json!([]), ""),
                supply_step("M", "asked", json!([]), "customs.request-gone"),
                requests_document("late", 9, ""),
                decision_step("", "release", 12, ""),
                supply_step("M", "late", json!([]), "customs.request-gone"),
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
                decision_step("", "refuse", 12, "customs.time-given"),
                decision_step("", "detain", 12, ""),
                advance_days(9),
                decision_step("", "refuse", 13, ""),
            ],
        ),
        filed_scenario(
            "goods may be refused as soon as the request is answered",
            vec![
                requests_document("asked", 9, ""),
                supply_step("M", "asked", json!([]), ""),
                decision_step("", "refuse", 12, ""),
            ],
        ),
        filed_scenario("a declarant answers eight questions at a time", many),
    ]
}

fn decision_scenarios() -> Vec<Scenario> {
    let mut many: Vec<Step> = (0..15).map(|_| decision_step("", "hold", 12, "")).collect();
    many.extend([
        decision_step("", "inspect", 12, "customs.decisions-full"),
        decision_step("", "release", 12, ""),
    ]);
    vec![
        filed_scenario(
            "no decision follows a final one",
            vec![
                decision_step("", "inspect", 12, ""),
                decision_step("", "release", 11, "customs.time-order"),
                at_fault_step("", "release", 13, "customs.fault"),
                decision_step("", "release", 13, ""),
                decision_step("", "hold", 14, "customs.stage"),
                decision_step("", "refuse", 14, "customs.stage"),
                requests_document("", 9, "customs.stage"),
            ],
        ),
        filed_scenario("a final decision is accepted at the decision limit", many),
        packed_scenario(
            "a decision on one filing does not affect another",
            vec![
                filing_step("filed", "M", "F1", ""),
                filing_step("", "M", "F2", ""),
                at_fault_step("held", "hold", 12, ""),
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
                    with_field(decision_body("release", 12), "declaration", json!("#packed")),
                    "customs.superseded",
                ),
                Step(
                    "",
                    "D",
                    "customs.decided",
                    with_field(decision_body("release", 12), "filing", json!("filing:@M:F9")),
                    "shared.no-such-subject",
                ),
            ],
        ),
    ]
}

fn correction_step(label: &'static str, what: &str, slip: &str, rule: &'static str) -> Step {
    let body = with_field(decision_body(what, 12), "corrects", json!(format!("#{slip}")));
    Step(label, "D", "customs.decided", body, rule)
}

fn slip_scenario() -> Scenario {
    filed_scenario(
        "an officer corrects the decision in force for a week",
        vec![
            at_fault_step("refused", "refuse", 12, ""),
            correction_step("released", "release", "refused", ""),
            expect_value("/decisions/0/at_fault", json!(false)),
            expect_held_by(Value::Null),
            correction_step("", "hold", "refused", "customs.slip"),
            correction_step("held", "hold", "released", ""),
            expect_held_by(json!("#held")),
            advance_days(8),
            correction_step("", "release", "held", "customs.slip"),
        ],
    )
}

fn appeal_scenarios() -> Vec<Scenario> {
    vec![
        slip_scenario(),
        filed_scenario(
            "an upheld appeal releases the goods without fault",
            vec![
                at_fault_step("refused", "refuse", 12, ""),
                expect_held_by(json!("#refused")),
                appeal_step("appeal", "refused", ""),
                appeal_answer_step("M", "appeal", "refused", true, "customs.not-the-authority"),
                appeal_answer_step("D", "appeal", "refused", true, ""),
                expect_value("/decisions/0/at_fault", json!(false)),
                expect_held_by(Value::Null),
                decision_step("", "release", 13, ""),
            ],
        ),
        filed_scenario(
            "a rejected appeal changes nothing and cannot be repeated",
            vec![
                at_fault_step("held", "hold", 12, ""),
                appeal_step("appeal", "held", ""),
                appeal_step("", "held", "customs.appeal-unknown"),
                appeal_answer_step("D", "appeal", "held", false, ""),
                appeal_answer_step("D", "appeal", "held", true, "customs.appeal-gone"),
                appeal_step("", "held", "customs.appeal-unknown"),
                expect_value("/decisions/0/at_fault", json!(true)),
                expect_held_by(json!("#held")),
            ],
        ),
        filed_scenario(
            "a merchant can still appeal after the release",
            vec![
                at_fault_step("held", "hold", 12, ""),
                decision_step("released", "release", 13, ""),
                appeal_step("", "released", "customs.appeal-unknown"),
                appeal_step("appeal", "held", ""),
                appeal_answer_step("D", "filed", "held", true, "customs.appeal-gone"),
                appeal_answer_step("D", "appeal", "released", true, "customs.appeal-gone"),
                appeal_answer_step("D", "appeal", "held", true, ""),
                expect_value("/decisions/0/at_fault", json!(false)),
                expect_value("/decisions/1/until", Value::Null),
            ],
        ),
        filed_scenario(
            "an appeal is accepted within sixty days",
            vec![
                decision_step("early", "hold", 12, ""),
                advance_days(60),
                decision_step("late", "hold", 13, ""),
                appeal_step("", "early", ""),
                advance_days(1),
                appeal_step("", "early", "customs.appeal-unknown"),
                appeal_step("", "late", ""),
            ],
        ),
        filed_scenario(
            "an appeal is rejected after sixty days",
            vec![
                decision_step("held", "hold", 12, ""),
                advance_days(61),
                appeal_step("", "held", "customs.appeal-late"),
            ],
        ),
    ]
}

/// An arrival recorded on the shipment also updates the filing.
fn arrival_scenario() -> Scenario {
    let arrived = "/arrived/at";
    let corrected = |reason: &str| json!({"shipment": SHIPMENT, "record": "#arrived", "reason": reason, "note": "n"});
    let mut steps = trade::transport_steps(18);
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
        trade::movement_step("", "logistics.arrived", "DEDUI", 20),
        expect_value(arrived, day(20)["time"].clone()),
    ]);
    filed_scenario("the goods' arrival propagates to the filing", steps)
}

pub(super) fn scenarios() -> Vec<Scenario> {
    let mut all: Vec<Scenario> = [request_scenarios(), decision_scenarios(), appeal_scenarios()]
        .into_iter()
        .flatten()
        .collect();
    all.push(arrival_scenario());
    all
}
