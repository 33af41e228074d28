//! Scenario tests of alliance governance, and the step builders they share.

mod members;
mod model;
mod offences;
mod open;
mod size_and_views;
mod validators;
mod vouching;

use crate::testing::{Scenario, Step, World, profile, run_scenario_in, secret_key};
use serde_json::{Value, json};

/// A scenario with the test ledger it runs on.
pub(crate) type AllianceScenario = (World, Scenario);

/// Four firms with one validator each, all of one weight.
const FOUR_OPERATORS: [(&str, u64); 4] = [("M", 1), ("C", 1), ("B", 1), ("D", 1)];

fn alliance_scenario(operators: &[(&str, u64)], title: &'static str, steps: Vec<Step>) -> AllianceScenario {
    (World::with_validators(operators), Scenario(title, steps))
}

/// Asserts that the state of `subject` has the value `expected` at the JSON pointer `pointer`.
fn expect_value(subject: &str, pointer: &str, expected: Value) -> Step {
    Step("", "", "is", json!({"of": subject, "at": pointer, "is": expected}), "")
}

fn register_step(who: &'static str, rule: &'static str) -> Step {
    Step("", who, "parties.registered", json!({"profile": profile(who)}), rule)
}

fn updates_profile(who: &'static str, rule: &'static str) -> Step {
    Step("", who, "parties.updated", json!({"profile": profile(who)}), rule)
}

fn admit_step(who: &'static str, member: &str, rule: &'static str) -> Step {
    votes_on_member(who, member, "admitted", rule)
}

fn suspend_step(who: &'static str, member: &str, rule: &'static str) -> Step {
    votes_on_member(who, member, "suspended", rule)
}

fn votes_on_member(who: &'static str, member: &str, status: &str, rule: &'static str) -> Step {
    let body = json!({"party": format!("@{member}"), "standing": status, "reason": "r"});
    Step("", who, "alliance.member-voted", body, rule)
}

/// Asserts the membership status of `member`.
fn expect_status(member: &str, status: &str) -> Step {
    expect_value(&format!("alliance:member/^{member}"), "/standing", json!(status))
}

/// The changes, sorted by key: vote key, party, weight.
fn sorted_changes(of: &[(&str, &str, u64)]) -> Value {
    let mut sorted = of.to_vec();
    sorted.sort_by_key(|(vote_key, ..)| secret_key(vote_key).public());
    sorted
        .into_iter()
        .map(|(vote_key, party, weight)| json!({"key": format!("@{vote_key}"), "party": format!("@{party}"), "weight": weight}))
        .collect()
}

fn propose_step(label: &'static str, who: &'static str, of: &[(&str, &str, u64)], rule: &'static str) -> Step {
    let body = json!({"changes": sorted_changes(of), "reason": "r"});
    Step(label, who, "alliance.validators-proposed", body, rule)
}

fn votes_on_proposal(who: &'static str, approve: bool, proposal: &str, rule: &'static str) -> Step {
    let body = json!({"proposal": format!("#{proposal}"), "approve": approve});
    Step("", who, "alliance.validators-voted", body, rule)
}

/// Asserts the size of the decided set; `None` asserts that the genesis set still applies.
fn expect_decided_size(size: Option<usize>) -> Step {
    match size {
        None => expect_value("alliance:validators", "/set", Value::Null),
        Some(size) => expect_value("alliance:validators", &format!("/set/{}/weight", size - 1), json!(1)),
    }
}

/// Asserts the number of stored proposals.
fn expect_proposal_count(proposals: usize) -> Vec<Step> {
    let at = |n: usize| format!("/proposals/{n}/links");
    let last = match proposals {
        0 => expect_value("alliance:validators", "/proposals", json!([])),
        some => expect_value(
            "alliance:validators",
            &format!("/proposals/{}/until", some - 1),
            json!("2026-03-15T12:00:00.000Z"),
        ),
    };
    vec![last, expect_value("alliance:validators", &at(proposals), Value::Null)]
}

fn activate_set() -> Step {
    Step("", "", "in-force", Value::Null, "")
}

fn advance_days(days: i64) -> Step {
    Step("", "", "days-pass", json!(days), "")
}

pub(crate) fn scenarios() -> Vec<AllianceScenario> {
    let mut all = members::scenarios();
    all.extend(validators::scenarios());
    all.extend(offences::scenarios());
    all.extend(open::scenarios());
    all.extend(vouching::scenarios());
    all
}

#[test]
fn scenarios_have_expected_outcomes() {
    assert!(scenarios().len() >= 25);
    for (world, scenario) in scenarios() {
        drop(run_scenario_in(world, scenario));
    }
}
