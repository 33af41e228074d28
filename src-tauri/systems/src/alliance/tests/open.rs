//! Scenarios of open networks: founding, writing without admission, and votes on the difficulty.

use super::*;
use crate::RuleSet;

fn vote(who: &'static str, difficulty: u32, rule: &'static str) -> Step {
    Step(
        "",
        who,
        "alliance.difficulty-voted",
        json!({ "difficulty": difficulty }),
        rule,
    )
}

fn expect_difficulty(difficulty: u32) -> Step {
    expect_value("alliance:validators", "/stamps/difficulty", json!(difficulty))
}

/// M founds an open network, and C, B and D join it as validators.
fn open_scenario(title: &'static str, steps: Vec<Step>) -> AllianceScenario {
    let mut all = vec![vote("M", 18, "")];
    all.extend(["C", "B", "D"].map(|who| register_step(who, "")));
    all.push(propose_step(
        "",
        "M",
        &[("VC", "C", 1), ("VB", "B", 1), ("VD", "D", 1)],
        "",
    ));
    all.push(activate_set());
    all.extend(steps);
    (World::with_parties(&["M"]), Scenario(title, all))
}

fn cannot_open(world: World, title: &'static str, rule: &'static str) -> AllianceScenario {
    (world, Scenario(title, vec![vote("M", 18, rule)]))
}

pub(super) fn scenarios() -> Vec<AllianceScenario> {
    let mut under_set_1 = World::with_parties(&["M"]);
    under_set_1.alliance.rules = RuleSet::One;
    let suspension = vec![
        register_step("E", ""),
        suspend_step("M", "E", ""),
        suspend_step("C", "E", ""),
        updates_profile("E", ""),
        suspend_step("B", "E", ""),
        updates_profile("E", "alliance.suspended"),
        admit_step("M", "E", ""),
        admit_step("C", "E", ""),
        updates_profile("E", ""),
    ];
    let votes = vec![
        register_step("E", ""),
        vote("E", 8, "alliance.operator-only"),
        vote("M", 7, "shared.range"),
        vote("M", 25, "shared.range"),
        vote("M", 18, "alliance.vote-unchanged"),
        vote("M", 24, ""),
        vote("M", 24, "alliance.vote-unchanged"),
        vote("C", 22, ""),
        vote("D", 8, ""),
        expect_difficulty(18),
        vote("B", 20, ""),
        expect_difficulty(20),
        expect_value("alliance:validators", "/stamps/votes", json!([])),
        vote("M", 10, ""),
        vote("C", 12, ""),
        vote("M", 20, ""),
        vote("B", 14, ""),
        expect_difficulty(20),
        vote("D", 8, ""),
        expect_difficulty(14),
        vote("M", 16, ""),
        vote("C", 14, ""),
        vote("M", 14, ""),
        expect_value("alliance:validators", "/stamps/votes", json!([])),
    ];
    vec![
        open_scenario("anybody writes until it is suspended", suspension),
        open_scenario("the difficulty moves as far as a quorum wants", votes),
        cannot_open(
            World::with_validators(&[("M", 1)]),
            "not an alliance",
            "alliance.not-open",
        ),
        cannot_open(
            World::with_parties(&["M", "C"]),
            "not a ledger in use",
            "alliance.not-open",
        ),
        cannot_open(under_set_1, "not under rule set 1", "shared.rule-set"),
    ]
}
