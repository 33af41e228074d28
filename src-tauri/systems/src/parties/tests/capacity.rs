//! Tests how many mandates a party can grant, and that all of them keep counting in the table.

use super::keys::{name_kit_step, replace_root_step, rotation_with_full_state, state_of_m};
use super::{mandate_size_limit, profile_with};
use crate::parties::mandate_table::table_bytes;
use crate::testing::{Scenario, Step, World, party, run_scenario_in, secret_key};
use crate::{RuleSet, State};
use ledger::{Kind, Time};
use serde_json::json;

const FULL: &str = "parties.mandates-full";

fn grant(number: usize, rule: &'static str) -> Step {
    let kinds = ["logistics.*", "contracts.*"][number % 2];
    let key = secret_key(&format!("k{number}")).public();
    let body = json!({"key": key, "label": "Computer 10", "holder": "clerk", "kinds": [kinds]});
    Step("", "M", "parties.mandate-granted", body, rule)
}

/// Fills the table of a party that has made this many grants.
pub(super) fn fill_table(granted: usize) -> Scenario {
    let mut steps = Vec::from_iter((granted..96).map(|number| grant(number, "")));
    let long = "\u{1F600}".repeat(200);
    let profile = profile_with("name", json!({"en": long, "zh": long, "de": long}));
    steps.extend([
        grant(96, FULL),
        name_kit_step("M", "B", ""),
        name_kit_step("M", "C", ""),
        name_kit_step("M", "E", ""),
        name_kit_step("M", "R", FULL),
        replace_root_step("M", "R", ""),
        replace_root_step("M/R", "T", ""),
        replace_root_step("M/T", "S", FULL),
        replace_root_step("M/E", "S", ""),
        replace_root_step("M/E", "D", ""),
        Step("", "M/D", "parties.updated", profile, ""),
    ]);
    Scenario("a full table keeps room for recovery", steps)
}

#[test]
fn frozen_sets_keep_the_list_and_its_limits() {
    for scenario in [mandate_size_limit(), rotation_with_full_state()] {
        let world = run_scenario_in(World::with_rule_set(RuleSet::Three), scenario);
        assert!(json!(state_of_m(&world))["keys"].is_array());
    }
}

#[test]
fn party_that_was_full_under_set_three_goes_on_and_loses_no_mandate() {
    let mut steps = Vec::from_iter((0..30).map(|number| grant(number, "")));
    let revoked = json!({"key": secret_key("k0").public(), "reason": "left"});
    steps.extend([grant(30, FULL), Step("", "M", "parties.mandate-revoked", revoked, "")]);
    let mut world = run_scenario_in(World::with_rule_set(RuleSet::Three), Scenario("a full list", steps));
    world.alliance.rules = RuleSet::Four;
    let world = run_scenario_in(world, fill_table(30));
    let mut firm = state_of_m(&world).clone();

    let state = json!(firm);
    let kind: Kind = "logistics.departed.1".parse().unwrap();
    let holds = |name: &str, height| {
        let key = secret_key(name).public();
        ledger::mandate::holds(&state, &key, &party("M"), &kind, height, World::start_time())
    };
    assert_eq!(
        ["k0", "k1", "k2", "k94"].map(|name| holds(name, 20)),
        [true, false, true, false]
    );
    assert_eq!(
        ["k0", "k1", "k2", "k94"].map(|name| holds(name, 200)),
        [false, false, true, true]
    );

    let latest = Time::MIN.plus_millis(i64::MAX);
    for mandate in &mut firm.keys {
        mandate.from = 999_999_999_998;
        mandate.revoked = Some(999_999_999_999);
        mandate.until = Some(latest);
        mandate.suspected_since = Some(latest.plus_millis(-1));
    }
    assert!(json!(firm)["keys"].to_string().len() <= table_bytes(firm.keys.iter()));
    let largest = State::Party(firm);
    assert!(largest.to_canonical().len() <= ledger::limits::STATE_BYTES);
    assert_eq!(State::parse(&largest.to_canonical()).unwrap(), largest);
}
