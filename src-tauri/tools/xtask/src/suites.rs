//! The Rust test suites: the level at which their tests run, and the systems that can run them.

use Split::{E2e, E2eMatching, Quick, QuickMatching};

/// `Quick` and `E2e` together run every test once.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Level {
    Quick,
    E2e,
    Both,
}

/// How a suite's tests are divided between the levels.
#[derive(Clone, Copy)]
enum Split {
    Quick,
    E2e,
    /// Those whose names contain this are quick.
    QuickMatching(&'static str),
    /// Those whose names contain none of these are quick.
    E2eMatching(&'static [&'static str]),
}

/// The modules whose tests run several nodes, fill a large ledger or inject faults.
const NETWORKS_AND_FAULTS: &[&str] = &[
    "::crowded::",
    "::network::",
    "app::audiences::",
    "app::concurrent_edits::",
    "app::faults::",
    "membership::alliance::",
    "membership::direct_exchange::",
    "membership::mailbox::",
    "app::offline::",
    "app::reading::",
];

pub struct Suite {
    /// Cargo's flags.
    pub targets: &'static str,
    split: Split,
    /// What ties it to Linux.
    pub needs_linux: Option<&'static str>,
    /// It types into real windows, so that nothing may run beside it.
    pub runs_alone: bool,
    /// Threads beyond the cores, since many tests wait for processes and sockets rather than compute.
    pub spare_threads: usize,
}

/// The longest come first, so that none is left to run alone at the end.
pub const SUITES: &[Suite] = &[
    Suite {
        needs_linux: Some("Xvfb and WebKitGTK's driver"),
        runs_alone: true,
        spare_threads: 0,
        ..suite("--test e2e_desktop", E2e)
    },
    Suite {
        spare_threads: 3,
        ..suite("--test calls", E2eMatching(NETWORKS_AND_FAULTS))
    },
    suite("--lib", Quick),
    suite("--test byzantine", E2e),
    Suite {
        needs_linux: Some("Chromium's driver and barcode readers"),
        ..suite("--test evidence", E2e)
    },
    suite("--test sim", QuickMatching("same_seed_gives_same_run")),
    suite("--test network", E2e),
    suite("--test alliance", QuickMatching("stopped_validator_catches_up")),
    suite("--test faults", QuickMatching("compat::")),
    suite("--test model", E2e),
    suite("--test power", E2e),
    // Building it also builds the program that a Python test runs.
    suite("--test terminal", QuickMatching("demo_leaves")),
    suite("--test crash", QuickMatching("recovers_from_crash_at_every_save_point")),
    suite("--test protocol", Quick),
    suite("--test corpus", Quick),
    suite("--test tidy --bin xtask", Quick),
    suite("--bin sealroad --bin sealroad-desktop", E2e),
];

const fn suite(targets: &'static str, split: Split) -> Suite {
    Suite {
        targets,
        split,
        needs_linux: None,
        runs_alone: false,
        spare_threads: 1,
    }
}

impl Suite {
    /// Its flags, one by one and without the dashes.
    pub fn target_flags(&self) -> impl Iterator<Item = &'static str> {
        self.targets.split("--").skip(1).map(str::trim)
    }

    pub const fn runs_here(&self) -> bool {
        cfg!(target_os = "linux") || self.needs_linux.is_none()
    }

    /// The test harness's arguments that select the tests of a level; `None` if it has none here.
    pub fn filter(&self, level: Level) -> Option<Vec<&'static str>> {
        match (self.split, level) {
            (Quick, Level::E2e) | (E2e, Level::Quick) => None,
            (QuickMatching(part), Level::Quick) => Some(vec![part]),
            (QuickMatching(part), Level::E2e) => Some(vec!["--skip", part]),
            (E2eMatching(parts), Level::Quick) => Some(parts.iter().flat_map(|part| ["--skip", part]).collect()),
            (E2eMatching(parts), Level::E2e) => Some(parts.to_vec()),
            _ => Some(Vec::new()),
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::targets::Target;

    #[test]
    fn every_test_target_is_in_one_suite() {
        let existing = BTreeSet::from_iter(Target::all().unwrap().into_iter().map(|target| target.flag));
        let mut listed: Vec<&str> = SUITES.iter().flat_map(Suite::target_flags).collect();
        listed.sort_unstable();
        assert_eq!(listed, Vec::from_iter(existing));
    }

    #[test]
    fn the_two_levels_complement_each_other() {
        for suite in SUITES {
            match [Level::Quick, Level::E2e].map(|level| suite.filter(level)) {
                [Some(quick), Some(rest)] => {
                    let (chosen, others) = if quick[0] == "--skip" {
                        (rest, quick)
                    } else {
                        (quick, rest)
                    };
                    assert_eq!(others.join(" "), format!("--skip {}", chosen.join(" --skip ")));
                }
                [quick, rest] => assert_eq!(quick.or(rest), Some(Vec::new()), "{}", suite.targets),
            }
        }
    }
}
