//! Deterministic simulation tests of whole networks in one thread. The invariants must hold under every tolerated
//! fault, and the checks must fire when there are too many faults or a safety mechanism is removed.
//!
//! The normal run uses 36 seeds; `SEALROAD_LONG=1` uses 4,000 (`cargo sim`). `SEALROAD_SEED` sets the first seed and
//! `SEALROAD_SEEDS` the count.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod mutants;
mod negative_controls;
mod quiescence;
mod seeds;
mod two_signatures;

use sim::{Plan, SimReport, run};

/// Reads a number from an environment variable.
fn env_number(name: &str) -> Option<u64> {
    std::env::var(name).ok()?.parse().ok()
}

/// Whether the long run was requested.
fn is_long_run() -> bool {
    env_number("SEALROAD_LONG") == Some(1)
}

fn simulate(plan: &Plan) -> SimReport {
    run(plan).unwrap_or_else(|error| panic!("{}: {error:?}", plan.replay_command()))
}

/// Formats a report's violation with the command that reproduces it.
fn describe_failure(report: &SimReport) -> String {
    format!("{}\n    {:?}", report.command, report.broken)
}
