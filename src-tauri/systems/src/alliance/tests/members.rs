//! Scenarios for admitting, suspending and recognising alliance members.

use super::{
    AllianceScenario, FOUR_OPERATORS, activate_set, admits, alliance_scenario, expect_decided_size, expect_status,
    expect_value, proposes, registers, suspends, updates_profile, votes_on_member, votes_on_proposal,
};
use crate::testing::{Scenario, Step, World};
use serde_json::{Value, json};

/// Admission of new members.
fn admission() -> Vec<AllianceScenario> {
    vec![
        alliance_scenario(
            &FOUR_OPERATORS,
            "a non-member is rejected until more than a third admit it",
            vec![
                registers("S", "alliance.not-a-member"),
                admits("M", "S", ""),
                expect_status("S", "proposed"),
                registers("S", "alliance.not-a-member"),
                admits("M", "S", "alliance.vote-unchanged"),
                admits("C", "S", ""),
                expect_status("S", "admitted"),
                expect_value("alliance:member/^S", "/votes", json!([])),
                registers("S", ""),
                updates_profile("S", ""),
                admits("B", "S", "alliance.vote-unchanged"),
            ],
        ),
        alliance_scenario(
            &[("M", 1), ("C", 1), ("B", 1)],
            "exactly a third admits nobody",
            vec![
                admits("M", "S", ""),
                expect_status("S", "proposed"),
                admits("C", "S", ""),
                expect_status("S", "admitted"),
            ],
        ),
        alliance_scenario(
            &[("M", 5), ("C", 4), ("B", 3)],
            "weights count, not heads",
            vec![
                admits("C", "S", ""),
                expect_status("S", "proposed"),
                admits("M", "T", ""),
                expect_status("T", "admitted"),
            ],
        ),
    ]
}

/// Which votes count, and with what weight.
fn votes() -> Vec<AllianceScenario> {
    vec![
        alliance_scenario(
            &[("M", 1), ("M", 1), ("C", 1), ("B", 1), ("D", 1)],
            "an operator votes with the weight of all its validators",
            vec![
                admits("C", "T", ""),
                expect_status("T", "proposed"),
                admits("M", "S", ""),
                expect_status("S", "admitted"),
            ],
        ),
        alliance_scenario(
            &FOUR_OPERATORS,
            "an operator's latest vote counts",
            vec![
                admits("M", "S", ""),
                suspends("M", "S", ""),
                expect_value("alliance:member/^S", "/votes/0/standing", json!("suspended")),
                expect_value("alliance:member/^S", "/votes/1", json!(null)),
                admits("C", "S", ""),
                expect_status("S", "proposed"),
                admits("M", "S", ""),
                expect_status("S", "admitted"),
            ],
        ),
        alliance_scenario(
            &FOUR_OPERATORS,
            "only operators vote",
            vec![
                admits("M", "S", ""),
                admits("C", "S", ""),
                registers("S", ""),
                admits("S", "T", "alliance.operator-only"),
                suspends("S", "M", "alliance.operator-only"),
                proposes("", "S", &[("VE", "S", 1)], "alliance.operator-only"),
                proposes("p", "M", &[("VE", "E", 1)], ""),
                votes_on_proposal("S", true, "p", "alliance.operator-only"),
            ],
        ),
    ]
}

/// Recognition of public authorities.
fn authorities() -> Vec<AllianceScenario> {
    let recognises = |who, rule| votes_on_member(who, "S", "authority", rule);
    vec![alliance_scenario(
        &FOUR_OPERATORS,
        "more than two thirds recognise an authority, and more than a third revoke that",
        vec![
            admits("M", "S", ""),
            admits("C", "S", ""),
            registers("S", ""),
            recognises("S", "alliance.operator-only"),
            recognises("M", ""),
            recognises("C", ""),
            expect_status("S", "admitted"),
            recognises("B", ""),
            expect_status("S", "authority"),
            updates_profile("S", ""),
            admits("D", "S", ""),
            expect_status("S", "authority"),
            admits("M", "S", ""),
            expect_status("S", "admitted"),
        ],
    )]
}

/// Suspension and readmission.
fn suspension() -> Vec<AllianceScenario> {
    vec![
        alliance_scenario(
            &[("M", 1), ("C", 1), ("B", 1)],
            "exactly two thirds suspend nobody",
            vec![
                admits("M", "S", ""),
                admits("C", "S", ""),
                registers("S", ""),
                suspends("M", "S", ""),
                suspends("C", "S", ""),
                expect_status("S", "admitted"),
                updates_profile("S", ""),
                suspends("B", "S", ""),
                expect_status("S", "suspended"),
                updates_profile("S", "alliance.suspended"),
            ],
        ),
        alliance_scenario(
            &[("M", 4), ("C", 4), ("B", 2), ("D", 2)],
            "thirds are of the weight",
            vec![
                admits("M", "S", ""),
                expect_status("S", "proposed"),
                admits("D", "S", ""),
                expect_status("S", "admitted"),
                suspends("M", "S", ""),
                suspends("C", "S", ""),
                expect_status("S", "admitted"),
                suspends("D", "S", ""),
                expect_status("S", "suspended"),
            ],
        ),
        alliance_scenario(
            &FOUR_OPERATORS,
            "a suspended member is refused, and admitted again by more than a third",
            vec![
                admits("M", "S", ""),
                admits("C", "S", ""),
                registers("S", ""),
                suspends("M", "S", ""),
                suspends("C", "S", ""),
                suspends("B", "S", ""),
                updates_profile("S", "alliance.suspended"),
                suspends("D", "S", "alliance.vote-unchanged"),
                admits("B", "S", ""),
                updates_profile("S", "alliance.suspended"),
                admits("D", "S", ""),
                expect_status("S", "admitted"),
                updates_profile("S", ""),
            ],
        ),
        stolen_key(),
    ]
}

/// A suspended member can still revoke a stolen key.
fn stolen_key() -> AllianceScenario {
    let clerk = json!({"key": "@K", "label": "clerk", "holder": "clerk", "kinds": ["*"]});
    let revokes = |key: &str, rule| {
        let body = json!({"key": format!("@{key}"), "reason": "stolen", "suspected_since": "2026-02-20T00:00:00.000Z"});
        Step("", "S", "parties.mandate-revoked", body, rule)
    };
    alliance_scenario(
        &FOUR_OPERATORS,
        "a suspended member can still revoke a stolen key, but a thief cannot lock the member out",
        vec![
            admits("M", "S", ""),
            admits("C", "S", ""),
            registers("S", ""),
            Step("", "S", "parties.mandate-granted", clerk, ""),
            Step("", "S", "parties.recovery-named", json!({"key": "@E"}), ""),
            suspends("M", "S", ""),
            suspends("C", "S", ""),
            suspends("B", "S", ""),
            revokes("K", ""),
            revokes("K", "alliance.suspended"),
            revokes("E", "alliance.suspended"),
            Step(
                "",
                "S",
                "parties.root-replaced",
                json!({"key": "@R", "reason": "r"}),
                "",
            ),
            Step(
                "",
                "S/E",
                "parties.root-replaced",
                json!({"key": "@T", "reason": "stolen"}),
                "",
            ),
            updates_profile("S/T", "alliance.suspended"),
        ],
    )
}

/// The rights of current and former operators.
fn operators() -> Vec<AllianceScenario> {
    vec![
        alliance_scenario(
            &FOUR_OPERATORS,
            "a vote can be taken back",
            vec![
                admits("M", "S", ""),
                admits("C", "S", ""),
                suspends("M", "S", ""),
                suspends("C", "S", ""),
                admits("M", "S", ""),
                expect_value("alliance:member/^S", "/votes/1", json!(null)),
                suspends("B", "S", ""),
                expect_status("S", "admitted"),
                suspends("M", "S", ""),
                expect_status("S", "suspended"),
            ],
        ),
        alliance_scenario(
            &FOUR_OPERATORS,
            "an operator submits and votes even when suspended",
            vec![
                suspends("M", "D", ""),
                suspends("C", "D", ""),
                suspends("B", "D", ""),
                expect_status("D", "suspended"),
                updates_profile("D", ""),
                admits("D", "S", ""),
                proposes("p", "D", &[("VE", "E", 1)], ""),
                votes_on_proposal("M", true, "p", ""),
            ],
        ),
        alliance_scenario(
            &FOUR_OPERATORS,
            "votes of a former operator do not count",
            vec![
                admits("M", "S", ""),
                proposes("p", "C", &[("VM", "M", 0)], ""),
                votes_on_proposal("B", true, "p", ""),
                votes_on_proposal("D", true, "p", ""),
                activate_set(),
                updates_profile("M", "alliance.not-a-member"),
                admits("C", "S", ""),
                expect_status("S", "proposed"),
                expect_value("alliance:member/^S", "/votes/1", json!(null)),
                admits("B", "S", ""),
                expect_status("S", "admitted"),
            ],
        ),
    ]
}

/// A solo ledger becomes an alliance ledger.
fn solo_to_alliance() -> Vec<AllianceScenario> {
    let solo = |title, steps| (World::with_parties(&["M", "B"]), Scenario(title, steps));
    vec![
        solo(
            "on a single-firm ledger any party may submit",
            vec![
                registers("S", ""),
                updates_profile("B", ""),
                admits("B", "S", "alliance.operator-only"),
                // The founder holds all the weight.
                suspends("M", "B", ""),
                updates_profile("B", ""),
            ],
        ),
        solo(
            "the founder's vote turns a single-firm ledger into an alliance that requires membership",
            vec![
                proposes("p", "M", &[("VC", "C", 1), ("VD", "D", 1)], ""),
                expect_decided_size(Some(3)),
                updates_profile("M", ""),
                updates_profile("B", "alliance.not-a-member"),
                registers("C", "alliance.not-a-member"),
                activate_set(),
                registers("C", ""),
                registers("S", "alliance.not-a-member"),
                admits("M", "B", ""),
                updates_profile("B", "alliance.not-a-member"),
                admits("C", "B", ""),
                updates_profile("B", ""),
            ],
        ),
        alliance_scenario(
            &FOUR_OPERATORS,
            "membership is checked before any other rule",
            vec![
                Step(
                    "",
                    "S",
                    "parties.updated",
                    json!({"profile": crate::testing::profile("S")}),
                    "alliance.not-a-member",
                ),
                Step(
                    "",
                    "M/K",
                    "parties.updated",
                    json!({"profile": crate::testing::profile("M")}),
                    "shared.mandate",
                ),
            ],
        ),
    ]
}

/// A solo ledger publishes its endpoint.
fn endpoint_published() -> Vec<AllianceScenario> {
    let vote_key = crate::testing::key("V").public().to_string();
    let known = json!({"key": vote_key, "party": "@M", "weight": 1});
    let mut with_endpoint = known.clone();
    with_endpoint["seat"] = json!({"addresses": ["bern.example:4747"], "name": "Bern", "node": "@R"});
    let proposes = |change: &Value, rule| {
        let body = json!({"changes": [change], "reason": "r"});
        Step("", "M", "alliance.validators-proposed", body, rule)
    };
    let steps = vec![
        proposes(&known, "alliance.change-nothing"),
        updates_profile("B", ""),
        proposes(&with_endpoint, ""),
        proposes(&with_endpoint, "alliance.change-nothing"),
        expect_decided_size(Some(1)),
        updates_profile("M", ""),
        updates_profile("B", "alliance.not-a-member"),
        registers("S", "alliance.not-a-member"),
        admits("M", "S", ""),
        registers("S", ""),
    ];
    let title = "a founder that publishes an address still decides alone, and membership is required";
    vec![(World::with_parties(&["M", "B"]), Scenario(title, steps))]
}

pub(super) fn scenarios() -> Vec<AllianceScenario> {
    [
        admission(),
        votes(),
        authorities(),
        suspension(),
        operators(),
        solo_to_alliance(),
        endpoint_published(),
    ]
    .into_iter()
    .flatten()
    .collect()
}
