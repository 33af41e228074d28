//! Negative controls for the simulator: with one faulty validator too many, or a safety mechanism removed, an invariant
//! check must fire every time.

use crate::simulate;
use sim::{Mutant, Plan, Scenario, SimReport};

/// Asserts that one fault too many violates `rule`, with four validators and with seven. In these seeds no faulty
/// validator is voted out first.
fn assert_excess_fault_violates(scenario: Scenario, rule: &str) -> Vec<SimReport> {
    let mut reports = Vec::new();
    for (validators, seed) in [(4, 14), (4, 12), (7, 15)] {
        let plan = Plan {
            validators,
            too_many: true,
            liveness_millis: 40_000,
            ..Plan::from_seed(seed).with_scenario(scenario)
        };
        let report = simulate(&plan);
        let broken = report.broken.as_ref();
        assert_eq!(
            broken.map(|broken| broken.rule),
            Some(rule),
            "{}: {:?}",
            report.command,
            broken
        );
        reports.push(report);
    }
    reports
}

#[test]
fn one_double_voter_too_many_forks_the_chain() {
    assert_excess_fault_violates(Scenario::DoubleVoter, "fork");
}

#[test]
fn one_byzantine_validator_too_many_breaks_liveness() {
    assert_excess_fault_violates(Scenario::Liar, "liveness");
}

#[test]
fn byzantine_quorum_misleads_light_nodes() {
    assert_excess_fault_violates(Scenario::Light, "light-fork");
}

#[test]
fn one_crashed_validator_too_many_breaks_liveness() {
    assert_excess_fault_violates(Scenario::Crashes, "liveness");
    assert_excess_fault_violates(Scenario::Governance, "liveness");
    assert_excess_fault_violates(Scenario::Storm, "liveness");
}

#[test]
fn one_wrong_clock_too_many_breaks_liveness() {
    assert_excess_fault_violates(Scenario::Clocks, "liveness");
}

#[test]
fn one_isolated_validator_too_many_breaks_liveness() {
    assert_excess_fault_violates(Scenario::Lossy, "liveness");
    assert_excess_fault_violates(Scenario::Partitions, "liveness");
}

/// Asserts that the mutant violates `rule` in at least one of twenty seeds.
fn assert_mutant_caught(mutant: Mutant, scenario: Scenario, rule: &str) {
    let reports = (0..20).map(|seed| {
        simulate(&Plan {
            mutant: Some(mutant),
            ..Plan::from_seed(seed).with_scenario(scenario)
        })
    });
    let caught = reports
        .filter_map(|report| Some((report.seed, report.broken?.rule)))
        .inspect(|(seed, found)| println!("{mutant:?}: seed {seed} violates {found}"))
        .any(|(_, found)| found == rule);
    assert!(caught, "{mutant:?}: no seed violates {rule}");
}

#[test]
fn detects_forgotten_votes() {
    assert_mutant_caught(Mutant::VotesForgotten, Scenario::Crashes, "signed-twice");
}

#[test]
fn detects_unchecked_signatures() {
    assert_mutant_caught(Mutant::SignaturesUnchecked, Scenario::Lossy, "record-bad");
}
