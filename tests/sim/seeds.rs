//! Tests that a range of simulation seeds violates no invariant and that each seed is deterministic.

use crate::{describe_failure, env_number, is_long_run, simulate};
use sim::{Plan, Scenario, SimReport};
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicU64, Ordering};

/// Number of seeds in the normal and in the long run. 36 seeds run every scenario with four and with seven validators.
const SEED_COUNTS: [u64; 2] = [36, 4_000];
/// Seeds added to the normal run for faults that its range does not inject: 38 has `votes_lost`, 44
/// `light.other-records`, 62 `light.not-in-history`.
const RARE_FAULT_SEEDS: [u64; 3] = [38, 44, 62];
/// Seeds simulated in parallel.
const THREADS: u64 = 2;

fn simulate_seeds(first: u64, count: u64) -> Vec<SimReport> {
    let next = AtomicU64::new(first);
    let work = || {
        let mut reports = Vec::new();
        loop {
            let seed = next.fetch_add(1, Ordering::Relaxed);
            if seed >= first + count {
                return reports;
            }
            reports.push(simulate(&Plan::from_seed(seed)));
        }
    };
    std::thread::scope(|scope| {
        let threads: Vec<_> = (0..THREADS).map(|_| scope.spawn(work)).collect();
        threads.into_iter().flat_map(|thread| thread.join().unwrap()).collect()
    })
}

#[test]
fn no_seed_violates_an_invariant() {
    let first = env_number("SEALROAD_SEED").unwrap_or(0);
    let count = env_number("SEALROAD_SEEDS").unwrap_or(SEED_COUNTS[usize::from(is_long_run())]);
    let mut reports = simulate_seeds(first, count);
    if (first, count) == (0, SEED_COUNTS[0]) {
        reports.extend(RARE_FAULT_SEEDS.map(|seed| simulate(&Plan::from_seed(seed))));
    }
    let mut sums: BTreeMap<Scenario, BTreeMap<&str, u64>> = BTreeMap::new();
    for report in &reports {
        let sum = sums.entry(report.scenario).or_default();
        *sum.entry("seeds").or_default() += 1;
        *sum.entry("blocks").or_default() += report.heights;
        *sum.entry("records").or_default() += report.records as u64;
        for (fault, count) in &report.faults {
            *sum.entry(fault).or_default() += count;
        }
    }
    println!("{}", serde_json::to_string_pretty(&sums).unwrap());
    let broken: Vec<String> = reports
        .iter()
        .filter(|report| !report.ok)
        .map(describe_failure)
        .collect();
    assert!(
        broken.is_empty(),
        "{} of {}:\n{}",
        broken.len(),
        reports.len(),
        broken.join("\n")
    );
    // Check that every planned fault was actually injected.
    let happened = |scenario, fault| sums.get(&scenario).and_then(|sum| sum.get(fault)).copied().unwrap_or(0);
    for (scenario, fault) in [
        (Scenario::Lossy, "lost"),
        (Scenario::Lossy, "doubled"),
        (Scenario::Partitions, "cuts"),
        (Scenario::Crashes, "stops"),
        (Scenario::Crashes, "torn"),
        (Scenario::Crashes, "votes_lost"),
        (Scenario::Clocks, "skews"),
        (Scenario::DoubleVoter, "twins"),
        (Scenario::DoubleVoter, "offences"),
        (Scenario::Liar, "lies"),
        (Scenario::Liar, "unreadable"),
        (Scenario::Governance, "stops"),
        (Scenario::Storm, "stops"),
        (Scenario::Storm, "light_stops"),
        (Scenario::Light, "light_stops"),
        (Scenario::Light, "light_torn"),
        (Scenario::Light, "light_captives"),
        (Scenario::Light, "light_skews"),
        (Scenario::Light, "light_lies"),
        (Scenario::Light, "brought_by_light"),
        (Scenario::Light, "light.bad-certificate"),
        (Scenario::Light, "light.wrong-set"),
        (Scenario::Light, "light.withheld"),
        (Scenario::Light, "light.bad-index-proof"),
        (Scenario::Light, "light.not-in-block"),
        (Scenario::Light, "light.not-in-history"),
        (Scenario::Light, "light.other-records"),
        (Scenario::Light, "light.not-asked"),
        (Scenario::Light, "light.old-head"),
        (Scenario::Light, "light.unreadable"),
    ] {
        assert!(happened(scenario, fault) > 0, "no {fault} in {scenario:?}");
    }
}

#[test]
fn same_seed_gives_same_run() {
    for seed in 0..9 {
        let once = simulate(&Plan::from_seed(seed));
        let again = simulate(&Plan::from_seed(seed));
        println!("seed {seed}: trace {}", once.trace);
        assert_eq!(once, again, "{}", once.command);
    }
    assert_ne!(simulate(&Plan::from_seed(0)).trace, simulate(&Plan::from_seed(9)).trace);
}

#[test]
fn cli_matches_in_process_simulation() {
    let command = std::process::Command::new(env!("CARGO_BIN_EXE_sealroad-terminal"))
        .args(["sim", "--seed", "3", "--json"])
        .output()
        .unwrap();
    let printed: serde_json::Value = serde_json::from_slice(&command.stdout).unwrap();
    let report = simulate(&Plan::from_seed(3));
    assert_eq!(printed, serde_json::to_value(&report).unwrap());
    assert_eq!(command.status.code(), Some(i32::from(!report.ok)));
}
