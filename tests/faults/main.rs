//! Fault injection tests against real processes, and a check that the tests listed in `docs/faults.md` exist.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod clock_skew;
#[path = "../crash/common.rs"]
mod common;
mod compat;
mod docs_check;
mod duplicates;
mod fault_threshold;
mod fuzz_regression;
mod mixed_builds;
mod namespaces;
mod paused;
mod processes;
mod rolling_upgrade;
#[path = "../crash/support.rs"]
#[allow(dead_code)]
mod support;
mod system_calls;
mod wycheproof;
