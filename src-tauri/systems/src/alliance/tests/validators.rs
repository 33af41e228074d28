//! Scenarios for proposing and voting on changes of the validator set.

use super::{
    AllianceScenario, FOUR_OPERATORS, activate_set, admit_step, advance_days, alliance_scenario, expect_decided_size,
    expect_proposal_count, expect_value, propose_step, register_step, sorted_changes, updates_profile,
    votes_on_proposal,
};
use crate::testing::Step;
use serde_json::{Value, json};

fn invalid_proposals() -> Vec<AllianceScenario> {
    let wrong = |body: Value, rule| Step("", "M", "alliance.validators-proposed", body, rule);
    let of = |of: &[(&str, &str, u64)]| sorted_changes(of);
    let mut backwards = of(&[("VE", "E", 1), ("WM", "M", 1)]);
    backwards.as_array_mut().unwrap().reverse();
    let nine: Vec<Value> = (0..9)
        .map(|n| json!({"key": crate::testing::secret_key(&format!("n{n}")).public().to_string(), "party": "@E", "weight": 1}))
        .collect();
    vec![alliance_scenario(
        &FOUR_OPERATORS,
        "a proposal must be well-formed and change the set",
        vec![
            wrong(json!({"changes": [], "reason": "r"}), "shared.list-length"),
            wrong(json!({"changes": nine, "reason": "r"}), "shared.list-length"),
            wrong(json!({"changes": backwards, "reason": "r"}), "shared.sorted"),
            wrong(
                json!({"changes": of(&[("VE", "E", 1)]), "reason": ""}),
                "shared.text-length",
            ),
            propose_step("", "M", &[("VE", "E", 1_000_001)], "shared.range"),
            propose_step("", "M", &[("VE", "E", 0)], "alliance.validator-unknown"),
            propose_step("", "M", &[("VC", "E", 2)], "alliance.validator-party"),
            propose_step("", "M", &[("VC", "C", 1)], "alliance.change-nothing"),
            propose_step("", "M", &[("VE", "E", 1), ("VC", "C", 1)], "alliance.change-nothing"),
            propose_step(
                "",
                "M",
                &[("VM", "M", 0), ("VC", "C", 0), ("VB", "B", 0), ("VD", "D", 0)],
                "alliance.set-size",
            ),
            propose_step("", "M", &[("VE", "E", 1_000_000)], ""),
        ],
    )]
}

fn quorum_scenarios() -> Vec<AllianceScenario> {
    vec![
        alliance_scenario(
            &FOUR_OPERATORS,
            "more than two thirds change the set at once",
            vec![
                propose_step("p", "M", &[("VE", "E", 1)], ""),
                expect_decided_size(None),
                votes_on_proposal("C", true, "p", ""),
                expect_decided_size(None),
                votes_on_proposal("B", true, "p", ""),
                expect_decided_size(Some(5)),
                expect_value("alliance:validators", "/proposals", json!([])),
                votes_on_proposal("D", true, "p", "alliance.proposal-unknown"),
                register_step("E", "alliance.not-a-member"),
                activate_set(),
                register_step("E", ""),
                admit_step("E", "S", ""),
            ],
        ),
        alliance_scenario(
            &[("M", 1), ("C", 1), ("B", 1)],
            "exactly two thirds change nothing",
            vec![
                propose_step("p", "M", &[("VE", "E", 1)], ""),
                votes_on_proposal("C", true, "p", ""),
                expect_decided_size(None),
                votes_on_proposal("B", true, "p", ""),
                expect_decided_size(Some(4)),
            ],
        ),
        alliance_scenario(
            &[("M", 7), ("C", 2), ("B", 1)],
            "an operator with more than two thirds decides alone",
            vec![
                propose_step("", "C", &[("VE", "E", 1)], ""),
                propose_step("", "M", &[("VC", "C", 1), ("VM", "M", 1)], ""),
                expect_decided_size(Some(3)),
                expect_value("alliance:validators", "/proposals", json!([])),
            ],
        ),
    ]
}

fn no_votes() -> Vec<AllianceScenario> {
    vec![
        alliance_scenario(
            &FOUR_OPERATORS,
            "the latest vote on a proposal counts",
            vec![
                propose_step("p", "M", &[("VE", "E", 1)], ""),
                votes_on_proposal("M", true, "p", "alliance.vote-unchanged"),
                votes_on_proposal("C", true, "p", ""),
                votes_on_proposal("C", false, "p", ""),
                votes_on_proposal("C", false, "p", "alliance.vote-unchanged"),
                votes_on_proposal("B", true, "p", ""),
                expect_decided_size(None),
                votes_on_proposal("C", true, "p", ""),
                expect_decided_size(Some(5)),
            ],
        ),
        alliance_scenario(
            &FOUR_OPERATORS,
            "a third voting no ends a proposal",
            [
                vec![
                    propose_step("p", "M", &[("VE", "E", 1)], ""),
                    votes_on_proposal("C", false, "p", ""),
                ],
                expect_proposal_count(1),
                vec![
                    votes_on_proposal("B", false, "p", ""),
                    votes_on_proposal("D", true, "p", "alliance.proposal-unknown"),
                ],
                expect_proposal_count(0),
            ]
            .concat_steps(),
        ),
        alliance_scenario(
            &FOUR_OPERATORS,
            "a proposer can withdraw its proposal",
            vec![
                propose_step("p", "M", &[("VE", "E", 1)], ""),
                votes_on_proposal("C", true, "p", ""),
                votes_on_proposal("M", false, "p", ""),
                votes_on_proposal("B", true, "p", "alliance.proposal-unknown"),
                propose_step("q", "M", &[("VE", "E", 2)], ""),
            ],
        ),
    ]
}

fn expiry_and_limits() -> Vec<AllianceScenario> {
    let five = [("M", 1), ("C", 1), ("B", 1), ("D", 1), ("E", 1)];
    vec![
        alliance_scenario(
            &FOUR_OPERATORS,
            "a proposal waits fourteen days and no longer",
            [vec![
                propose_step("p", "M", &[("VE", "E", 1)], ""),
                advance_days(14),
                votes_on_proposal("C", true, "p", ""),
                advance_days(1),
                votes_on_proposal("B", true, "p", "alliance.proposal-unknown"),
                expect_value("alliance:validators", "/proposals/0/by", json!("@M")),
                propose_step("q", "M", &[("VE", "E", 1)], ""),
                expect_value("alliance:validators", "/proposals/1", Value::Null),
                expect_value(
                    "alliance:validators",
                    "/proposals/0/until",
                    json!("2026-03-30T12:00:00.000Z"),
                ),
            ]]
            .concat_steps(),
        ),
        alliance_scenario(
            &FOUR_OPERATORS,
            "of two proposals one passes, and the other, made for the set as it was, is gone",
            [
                vec![
                    propose_step("p", "M", &[("VE", "E", 1)], ""),
                    propose_step("q", "C", &[("VD", "D", 0)], ""),
                ],
                expect_proposal_count(2),
                vec![
                    votes_on_proposal("B", true, "p", ""),
                    votes_on_proposal("B", true, "q", ""),
                    votes_on_proposal("M", true, "q", ""),
                    expect_decided_size(Some(3)),
                    votes_on_proposal("C", true, "p", "alliance.proposal-unknown"),
                ],
                expect_proposal_count(0),
            ]
            .concat_steps(),
        ),
        alliance_scenario(
            &five,
            "four proposals wait, one of each operator",
            [
                vec![
                    propose_step("p", "M", &[("WM", "M", 1)], ""),
                    propose_step("", "M", &[("WM", "M", 2)], "alliance.proposal-open"),
                    propose_step("", "C", &[("WM", "M", 2)], ""),
                    propose_step("", "B", &[("WM", "M", 3)], ""),
                    propose_step("", "D", &[("WM", "M", 4)], ""),
                ],
                expect_proposal_count(4),
                vec![
                    propose_step("", "E", &[("WM", "M", 5)], "alliance.proposals-full"),
                    votes_on_proposal("M", false, "p", ""),
                    propose_step("", "E", &[("WM", "M", 5)], ""),
                ],
                expect_proposal_count(4),
            ]
            .concat_steps(),
        ),
    ]
}

fn pending_set() -> Vec<AllianceScenario> {
    vec![alliance_scenario(
        &FOUR_OPERATORS,
        "while a set decided on is not in force, nothing is proposed",
        vec![
            propose_step("p", "M", &[("VE", "E", 1)], ""),
            votes_on_proposal("C", true, "p", ""),
            votes_on_proposal("B", true, "p", ""),
            propose_step("", "D", &[("VD", "D", 2)], "alliance.change-pending"),
            activate_set(),
            propose_step("", "D", &[("VD", "D", 2)], ""),
        ],
    )]
}

fn set_change_scenarios() -> Vec<AllianceScenario> {
    vec![
        alliance_scenario(
            &FOUR_OPERATORS,
            "a validator gets another key: the old one goes, the new one comes with its weight",
            vec![
                propose_step("p", "M", &[("VM", "M", 0), ("WM", "M", 1)], ""),
                votes_on_proposal("C", true, "p", ""),
                votes_on_proposal("D", true, "p", ""),
                expect_decided_size(Some(4)),
                activate_set(),
                updates_profile("M", ""),
                propose_step("q", "C", &[("VM", "M", 0)], "alliance.validator-unknown"),
                propose_step("q", "C", &[("WM", "M", 0)], ""),
            ],
        ),
        alliance_scenario(
            &FOUR_OPERATORS,
            "a removed operator cannot vote, and submits only if it is a member",
            vec![
                propose_step("p", "M", &[("VD", "D", 0)], ""),
                votes_on_proposal("D", false, "p", ""),
                votes_on_proposal("B", true, "p", ""),
                votes_on_proposal("C", true, "p", ""),
                expect_decided_size(Some(3)),
                admit_step("D", "S", ""),
                activate_set(),
                admit_step("D", "T", "alliance.not-a-member"),
                admit_step("M", "D", ""),
                admit_step("C", "D", ""),
                updates_profile("D", ""),
                admit_step("D", "T", "alliance.operator-only"),
            ],
        ),
        alliance_scenario(
            &FOUR_OPERATORS,
            "the next change starts from the set in force",
            vec![
                propose_step("p", "M", &[("VE", "E", 1)], ""),
                votes_on_proposal("C", true, "p", ""),
                votes_on_proposal("B", true, "p", ""),
                activate_set(),
                register_step("E", ""),
                propose_step("q", "E", &[("VD", "D", 0)], ""),
                votes_on_proposal("M", true, "q", ""),
                votes_on_proposal("C", true, "q", ""),
                votes_on_proposal("B", true, "q", ""),
                expect_decided_size(Some(4)),
                activate_set(),
                updates_profile("E", ""),
                updates_profile("D", "alliance.not-a-member"),
            ],
        ),
    ]
}

trait ConcatSteps {
    fn concat_steps(self) -> Vec<Step>;
}

impl<const N: usize> ConcatSteps for [Vec<Step>; N] {
    fn concat_steps(self) -> Vec<Step> {
        self.into_iter().flatten().collect()
    }
}

pub(super) fn scenarios() -> Vec<AllianceScenario> {
    [
        invalid_proposals(),
        quorum_scenarios(),
        no_votes(),
        expiry_and_limits(),
        pending_set(),
        set_change_scenarios(),
    ]
    .into_iter()
    .flatten()
    .collect()
}
