//! Scenarios for filing and amending declarations: valid forms, permitted declarants and authorities.

use super::{
    FILING, amendment_step, appeal_step, decision_body, decision_step, declaration, declaration_with, expect_value,
    filed_scenario, filing_body, filing_step, membership_vote_step, packed_scenario, supply_step, withdrawal_step,
};
use crate::supply_chain::tests::with_field;
use crate::testing::trade::SHIPMENT;
use crate::testing::{Scenario, Step, day, place};
use serde_json::{Value, json};

fn files_declaration(who: &'static str, declaration: Value, rule: &'static str) -> Step {
    Step("", who, "customs.filed", filing_body("X", declaration), rule)
}

fn invalid_declarations() -> Vec<Scenario> {
    let files_with = |path: &str, value: Value, rule| files_declaration("M", declaration_with(path, value), rule);
    let without_values = with_field(filing_body("X", declaration()), "~", json!({}));
    vec![
        packed_scenario(
            "declarations must be well-formed",
            vec![
                filing_step("", "M", "2026/17", "customs.reference"),
                filing_step("", "M", "F1234567890123456789012", "customs.reference"),
                files_with("lines.0.tariff", json!("6302"), "customs.tariff"),
                files_with("lines.0.tariff", json!("63.02.21"), "customs.tariff"),
                files_with("lines.0.procedures", json!(["F4"]), "customs.procedure"),
                files_with("lines.0.procedures", json!(["F49", "F48"]), "shared.sorted"),
                files_with("lines.0.net_grams", json!(11_001), "customs.mass"),
                files_with("lines.0.origin", json!("XX"), "shared.country"),
                files_with("lines.0.certificates", json!(["lot:@M:COVERS"]), "shared.subject-type"),
                files_with("lines.0.product", json!("product:@M:NONE"), "shared.no-such-subject"),
                files_with("packages", json!(0), "shared.range"),
                files_with("lines", json!([]), "shared.list-length"),
                files_with("lines.0.tariff", json!("6302210000"), ""),
            ],
        ),
        packed_scenario(
            "a declaration must commit to its values",
            vec![
                Step("", "M", "customs.filed", without_values, "customs.values"),
                filing_step("filed", "M", "F1", ""),
                Step(
                    "",
                    "M",
                    "customs.amended",
                    json!({"filing": FILING, "declaration": declaration(), "reason": "r"}),
                    "customs.values",
                ),
            ],
        ),
    ]
}

/// Custody passes from one to another.
fn handover_steps(label: &'static str, from: &'static str, to: &'static str) -> Vec<Step> {
    let target = json!({"party": format!("@{to}")});
    let offered = json!({"shipment": SHIPMENT, "to": target, "place": place("CNXIA"), "at": day(10), "packages": 1});
    let accepted = json!({"shipment": SHIPMENT, "offer": format!("#{label}"), "at": day(10), "packages": 1});
    vec![
        Step(label, from, "logistics.handover-offered", offered, ""),
        Step("", to, "logistics.handover-accepted", accepted, ""),
    ]
}

fn declarant_scenarios() -> Vec<Scenario> {
    let mut carriers = vec![filing_step("", "C", "1", "customs.stranger")];
    carriers.extend(handover_steps("o1", "M", "C"));
    carriers.extend([filing_step("", "C", "1", ""), filing_step("", "C", "2", "")]);
    carriers.extend(handover_steps("o2", "C", "E"));
    carriers.extend([
        filing_step("", "C", "3", "customs.stranger"),
        filing_step("", "E", "1", "customs.filings-full"),
        filing_step("", "M", "1", ""),
        filing_step("", "B", "1", ""),
    ]);
    vec![
        packed_scenario(
            "the consignor, consignee or holder declares goods",
            vec![
                filing_step("", "T", "1", "customs.stranger"),
                filing_step("", "D", "1", "customs.own-case"),
                filing_step("", "M", "1", ""),
                filing_step("", "M", "1", "shared.already-exists"),
                filing_step("", "B", "1", ""),
            ],
        ),
        packed_scenario("carriers share their filing slots and cannot use others'", carriers),
        packed_scenario(
            "the seller cannot block the buyer's filing, and a withdrawal frees a slot",
            vec![
                filing_step("filed", "M", "F1", ""),
                filing_step("", "M", "F2", ""),
                filing_step("", "M", "F3", "customs.filings-full"),
                filing_step("", "B", "1", ""),
                withdrawal_step("B", "customs.not-declarant"),
                withdrawal_step("M", ""),
                filing_step("", "M", "F3", ""),
                filing_step("", "M", "F4", "customs.filings-full"),
            ],
        ),
        filed_scenario(
            "no other party acts for the declarant",
            vec![
                Step(
                    "",
                    "B",
                    "customs.amended",
                    json!({"filing": FILING, "declaration": declaration(), "reason": "r"}),
                    "customs.not-declarant",
                ),
                super::requests_document("asked", 9, ""),
                supply_step("B", "asked", json!([]), "customs.not-declarant"),
                decision_step("held", "hold", 12, ""),
                Step(
                    "",
                    "B",
                    "customs.appealed",
                    json!({"filing": FILING, "decision": "#held", "grounds": {"en": "g"}}),
                    "customs.not-declarant",
                ),
            ],
        ),
    ]
}

fn authority_scenarios() -> Vec<Scenario> {
    let to = |target: Value, rule| files_declaration("M", declaration_with("authority", target), rule);
    let decides_as = |who, rule| Step("", who, "customs.decided", decision_body("release", 12), rule);
    let without_authority = {
        let mut declaration = declaration();
        declaration.as_object_mut().unwrap().remove("authority");
        declaration
    };
    vec![
        packed_scenario(
            "an accomplice posing as customs cannot excuse a late seller",
            vec![
                to(json!("@E"), "shared.no-such-subject"),
                membership_vote_step("E", "admitted"),
                to(json!("@E"), "customs.no-authority"),
                membership_vote_step("E", "authority"),
                to(json!("@E"), ""),
            ],
        ),
        filed_scenario(
            "a declarant cannot decide any filing",
            vec![
                to(json!("@M"), "customs.own-case"),
                decides_as("M", "customs.not-the-authority"),
                decides_as("B", "customs.not-the-authority"),
                membership_vote_step("T", "authority"),
                decides_as("T", "customs.not-the-authority"),
                decides_as("D", ""),
            ],
        ),
        filed_scenario(
            "a former authority cannot decide",
            vec![
                membership_vote_step("D", "admitted"),
                decides_as("D", "customs.no-authority"),
                super::requests_document("", 9, "customs.no-authority"),
                membership_vote_step("D", "authority"),
                decides_as("D", ""),
            ],
        ),
        filed_scenario(
            "a declaration cannot move to another authority",
            vec![
                membership_vote_step("T", "authority"),
                amendment_step("", declaration_with("authority", json!("@T")), "customs.another"),
                amendment_step("", without_authority.clone(), "customs.another"),
                amendment_step("", declaration_with("regime", json!("eu-h1")), "customs.another"),
            ],
        ),
        packed_scenario(
            "a filing stays declared until it has an authority",
            vec![
                Step("filed", "M", "customs.filed", filing_body("F1", without_authority), ""),
                decides_as("D", "customs.not-the-authority"),
                decides_as("M", "customs.not-the-authority"),
                amendment_step("amended", declaration(), ""),
                expect_value("/authority", json!("@D")),
                decides_as("D", "customs.superseded"),
                Step(
                    "",
                    "D",
                    "customs.decided",
                    with_field(decision_body("release", 12), "declaration", json!("#amended")),
                    "",
                ),
            ],
        ),
    ]
}

fn version_scenarios() -> Vec<Scenario> {
    let mut many = Vec::new();
    for n in 0..20 {
        let rule = if n < 19 { "" } else { "customs.versions-full" };
        many.push(amendment_step("", declaration_with("packages", json!(n + 2)), rule));
    }
    many.push(withdrawal_step("M", ""));
    let release = |version: &str, rule| {
        let body = with_field(decision_body("release", 13), "declaration", json!(version));
        Step("", "D", "customs.decided", body, rule)
    };
    vec![
        filed_scenario(
            "a release must name the current version",
            vec![
                amendment_step("amended", declaration_with("lines.0.tariff", json!("630231")), ""),
                release("#filed", "customs.superseded"),
                release("#amended", ""),
                amendment_step("", declaration(), "customs.stage"),
            ],
        ),
        filed_scenario(
            "a declaration is locked once an inspection is ordered",
            vec![
                decision_step("", "inspect", 12, ""),
                amendment_step(
                    "",
                    declaration_with("lines.0.quantity.value", json!(40)),
                    "customs.stage",
                ),
                withdrawal_step("M", "customs.stage"),
                decision_step("held", "hold", 13, ""),
                amendment_step("amended", declaration_with("lines.0.quantity.value", json!(40)), ""),
                withdrawal_step("M", "customs.stage"),
                release("#amended", ""),
            ],
        ),
        filed_scenario("the number of amendments is limited", many),
        filed_scenario(
            "a withdrawn filing is final",
            vec![
                super::requests_document("asked", 9, ""),
                withdrawal_step("M", ""),
                expect_value("/requests", json!([])),
                supply_step("M", "asked", json!([]), "customs.request-gone"),
                amendment_step("", declaration(), "customs.stage"),
                withdrawal_step("M", "customs.stage"),
                decision_step("", "detain", 12, "customs.stage"),
                super::requests_document("", 9, "customs.stage"),
                appeal_step("", "filed", "customs.appeal-unknown"),
                Step(
                    "",
                    "",
                    "is",
                    json!({"of": SHIPMENT, "at": "/tells", "is": ["order:@B:A1"]}),
                    "",
                ),
            ],
        ),
    ]
}

/// Declared certificates stay linked to the filing, up to a limit.
fn certificate_scenario() -> Scenario {
    let certificate = |n: usize| format!("certificate:@T:{n:02}");
    let some = |range: std::ops::Range<usize>| range.map(certificate).collect::<Vec<_>>();
    let there = (0..30).map(|n| Step("", "", "there-is", json!(certificate(n)), ""));
    let mut steps: Vec<Step> = there.collect();
    let lines: Vec<Value> = (0..4)
        .map(|n| {
            with_field(
                declaration()["lines"][0].clone(),
                "certificates",
                json!(some(n * 8..(n * 8 + 8).min(30))),
            )
        })
        .collect();
    steps.extend([
        amendment_step("", declaration_with("lines", json!(lines)), "customs.certificates-full"),
        amendment_step("", declaration_with("lines", json!(lines[..2])), ""),
        super::requests_document("a1", 9, ""),
        super::requests_document("a2", 9, ""),
        supply_step("M", "a1", json!(some(14..22)), ""),
        supply_step("M", "a2", json!(some(20..25)), "customs.certificates-full"),
        supply_step("M", "a2", json!(some(20..24)), ""),
        expect_value("/links/23", json!(certificate(23))),
    ]);
    filed_scenario("a filing lists its certificates up to the limit", steps)
}

pub(super) fn scenarios() -> Vec<Scenario> {
    let mut all: Vec<Scenario> = [
        invalid_declarations(),
        declarant_scenarios(),
        authority_scenarios(),
        version_scenarios(),
    ]
    .into_iter()
    .flatten()
    .collect();
    all.push(certificate_scenario());
    all
}
