//! Scenarios for admitting, suspending and recognising alliance members.

use super::{
    AllianceScenario, FOUR_OPERATORS, activate_set, admit_step, alliance_scenario, expect_decided_size, expect_status,
    expect_value, propose_step, register_step, suspend_step, updates_profile, votes_on_member, votes_on_proposal,
};
use crate::testing::{Scenario, Step, World};
use serde_json::{Value, json};

/// Admission of new members.
fn admission_scenarios() -> Vec<AllianceScenario> {
    vec![
        alliance_scenario(
            &FOUR_OPERATORS,
            "a non-member is rejected until more than a third admit it",
            vec![
                register_step("S", "alliance.not-a-member"),
                admit_step("M", "S", ""),
                expect_status("S", "proposed"),
                register_step("S", "alliance.not-a-member"),
                admit_step("M", "S", "alliance.vote-unchanged"),
                admit_step("C", "S", ""),
                expect_status("S", "admitted"),
                expect_value("alliance:member/^S", "/votes", json!([])),
                register_step("S", ""),
                updates_profile("S", ""),
                admit_step("B", "S", "alliance.vote-unchanged"),
            ],
        ),
        alliance_scenario(
            &[("M", 1), ("C", 1), ("B", 1)],
            "exactly a third admits nobody",
            vec![
                admit_step("M", "S", ""),
                expect_status("S", "proposed"),
                admit_step("C", "S", ""),
                expect_status("S", "admitted"),
            ],
        ),
        alliance_scenario(
            &[("M", 5), ("C", 4), ("B", 3)],
            "weights count, not heads",
            vec![
                admit_step("C", "S", ""),
                expect_status("S", "proposed"),
                admit_step("M", "T", ""),
                expect_status("T", "admitted"),
            ],
        ),
    ]
}

/// Which votes count, and with what weight.
fn voting_scenarios() -> Vec<AllianceScenario> {
    vec![
        alliance_scenario(
            &[("M", 1), ("M", 1), ("C", 1), ("B", 1), ("D", 1)],
            "an operator votes with the weight of all its validators",
            vec![
                admit_step("C", "T", ""),
                expect_status("T", "proposed"),
                admit_step("M", "S", ""),
                expect_status("S", "admitted"),
            ],
        ),
        alliance_scenario(
            &FOUR_OPERATORS,
            "an operator's latest vote counts",
            vec![
                admit_step("M", "S", ""),
                suspend_step("M", "S", ""),
                expect_value("alliance:member/^S", "/votes/0/standing", json!("suspended")),
                expect_value("alliance:member/^S", "/votes/1", json!(null)),
                admit_step("C", "S", ""),
                expect_status("S", "proposed"),
                admit_step("M", "S", ""),
                expect_status("S", "admitted"),
            ],
        ),
        alliance_scenario(
            &FOUR_OPERATORS,
            "only operators vote",
            vec![
                admit_step("M", "S", ""),
                admit_step("C", "S", ""),
                register_step("S", ""),
                admit_step("S", "T", "alliance.operator-only"),
                suspend_step("S", "M", "alliance.operator-only"),
                propose_step("", "S", &[("VE", "S", 1)], "alliance.operator-only"),
                propose_step("p", "M", &[("VE", "E", 1)], ""),
                votes_on_proposal("S", true, "p", "alliance.operator-only"),
            ],
        ),
    ]
}

/// Recognition of public authorities.
fn authority_scenarios() -> Vec<AllianceScenario> {
    let recognises = |who, rule| votes_on_member(who, "S", "authority", rule);
    vec![alliance_scenario(
        &FOUR_OPERATORS,
        "more than two thirds recognise an authority, and more than a third revoke that",
        vec![
            admit_step("M", "S", ""),
            admit_step("C", "S", ""),
            register_step("S", ""),
            recognises("S", "alliance.operator-only"),
            recognises("M", ""),
            recognises("C", ""),
            expect_status("S", "admitted"),
            recognises("B", ""),
            expect_status("S", "authority"),
            updates_profile("S", ""),
            admit_step("D", "S", ""),
            expect_status("S", "authority"),
            admit_step("M", "S", ""),
            expect_status("S", "admitted"),
        ],
    )]
}

/// Suspension and readmission.
fn suspension_scenarios() -> Vec<AllianceScenario> {
    vec![
        alliance_scenario(
            &[("M", 1), ("C", 1), ("B", 1)],
            "exactly two thirds suspend nobody",
            vec![
                admit_step("M", "S", ""),
                admit_step("C", "S", ""),
                register_step("S", ""),
                suspend_step("M", "S", ""),
                suspend_step("C", "S", ""),
                expect_status("S", "admitted"),
                updates_profile("S", ""),
                suspend_step("B", "S", ""),
                expect_status("S", "suspended"),
                updates_profile("S", "alliance.suspended"),
            ],
        ),
        alliance_scenario(
            &[("M", 4), ("C", 4), ("B", 2), ("D", 2)],
            "thirds are of the weight",
            vec![
                admit_step("M", "S", ""),
                expect_status("S", "proposed"),
                admit_step("D", "S", ""),
                expect_status("S", "admitted"),
                suspend_step("M", "S", ""),
                suspend_step("C", "S", ""),
                expect_status("S", "admitted"),
                suspend_step("D", "S", ""),
                expect_status("S", "suspended"),
            ],
        ),
        alliance_scenario(
            &FOUR_OPERATORS,
            "a suspended member is refused, and admitted again by more than a third",
            vec![
                admit_step("M", "S", ""),
                admit_step("C", "S", ""),
                register_step("S", ""),
                suspend_step("M", "S", ""),
                suspend_step("C", "S", ""),
                suspend_step("B", "S", ""),
                updates_profile("S", "alliance.suspended"),
                suspend_step("D", "S", "alliance.vote-unchanged"),
                admit_step("B", "S", ""),
                updates_profile("S", "alliance.suspended"),
                admit_step("D", "S", ""),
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
            admit_step("M", "S", ""),
            admit_step("C", "S", ""),
            register_step("S", ""),
            Step("", "S", "parties.mandate-granted", clerk, ""),
            Step("", "S", "parties.recovery-named", json!({"key": "@E"}), ""),
            suspend_step("M", "S", ""),
            suspend_step("C", "S", ""),
            suspend_step("B", "S", ""),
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
fn operator_scenarios() -> Vec<AllianceScenario> {
    vec![
        alliance_scenario(
            &FOUR_OPERATORS,
            "a vote can be taken back",
            vec![
                admit_step("M", "S", ""),
                admit_step("C", "S", ""),
                suspend_step("M", "S", ""),
                suspend_step("C", "S", ""),
                admit_step("M", "S", ""),
                expect_value("alliance:member/^S", "/votes/1", json!(null)),
                suspend_step("B", "S", ""),
                expect_status("S", "admitted"),
                suspend_step("M", "S", ""),
                expect_status("S", "suspended"),
            ],
        ),
        alliance_scenario(
            &FOUR_OPERATORS,
            "an operator submits and votes even when suspended",
            vec![
                suspend_step("M", "D", ""),
                suspend_step("C", "D", ""),
                suspend_step("B", "D", ""),
                expect_status("D", "suspended"),
                updates_profile("D", ""),
                admit_step("D", "S", ""),
                propose_step("p", "D", &[("VE", "E", 1)], ""),
                votes_on_proposal("M", true, "p", ""),
            ],
        ),
        alliance_scenario(
            &FOUR_OPERATORS,
            "votes of a former operator do not count",
            vec![
                admit_step("M", "S", ""),
                propose_step("p", "C", &[("VM", "M", 0)], ""),
                votes_on_proposal("B", true, "p", ""),
                votes_on_proposal("D", true, "p", ""),
                activate_set(),
                updates_profile("M", "alliance.not-a-member"),
                admit_step("C", "S", ""),
                expect_status("S", "proposed"),
                expect_value("alliance:member/^S", "/votes/1", json!(null)),
                admit_step("B", "S", ""),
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
                register_step("S", ""),
                updates_profile("B", ""),
                admit_step("B", "S", "alliance.operator-only"),
                // The founder holds all the weight.
                suspend_step("M", "B", ""),
                updates_profile("B", ""),
            ],
        ),
        solo(
            "the founder's vote turns a single-firm ledger into an alliance that requires membership",
            vec![
                propose_step("p", "M", &[("VC", "C", 1), ("VD", "D", 1)], ""),
                expect_decided_size(Some(3)),
                updates_profile("M", ""),
                updates_profile("B", "alliance.not-a-member"),
                register_step("C", "alliance.not-a-member"),
                activate_set(),
                register_step("C", ""),
                register_step("S", "alliance.not-a-member"),
                admit_step("M", "B", ""),
                updates_profile("B", "alliance.not-a-member"),
                admit_step("C", "B", ""),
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
    let vote_key = crate::testing::secret_key("V").public().to_string();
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
        register_step("S", "alliance.not-a-member"),
        admit_step("M", "S", ""),
        register_step("S", ""),
    ];
    let title = "a founder that publishes an address still decides alone, and membership is required";
    vec![(World::with_parties(&["M", "B"]), Scenario(title, steps))]
}

pub(super) fn scenarios() -> Vec<AllianceScenario> {
    [
        admission_scenarios(),
        voting_scenarios(),
        authority_scenarios(),
        suspension_scenarios(),
        operator_scenarios(),
        solo_to_alliance(),
        endpoint_published(),
    ]
    .into_iter()
    .flatten()
    .collect()
}
