//! Tests that validators go idle when there is no work, whatever faults came before.

use crate::{describe_failure, simulate};
use sim::{Plan, Scenario};

fn assert_goes_idle(scenario: Scenario) {
    for seed in 0..6 {
        let report = simulate(&Plan {
            has_idle_phase: true,
            ..Plan::from_seed(seed).with_scenario(scenario)
        });
        assert!(report.ok, "{}", describe_failure(&report));
    }
}

#[test]
fn validators_go_idle_after_lossy_network() {
    assert_goes_idle(Scenario::Lossy);
}

#[test]
fn validators_go_idle_after_crashes() {
    assert_goes_idle(Scenario::Crashes);
}
