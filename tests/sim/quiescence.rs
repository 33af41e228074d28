//! Tests that validators go idle when there is no work, whatever faults came before.

use crate::{describe_failure, is_long_run, simulate};
use sim::{Plan, Scenario};

fn assert_goes_idle(scenario: Scenario) {
    let seeds = if is_long_run() { 6 } else { 3 };
    for seed in 0..seeds {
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
