//! Tests power loss while a ledger is migrated from an older storage format.

use crate::common::{confirmed_ids, vote_key};
use crate::disk::{self, Files, PowerCut, SeededRng, Survival};
use crate::log::{ExternalEvent, Step};
use crate::{SURVIVAL_MODES, choose_seed, cut_points, record_task, run_parallel, scratch_dir, solo};
use ledger::{Hash, Time};
use node::{DataFolder, Halt, Node, Options, SimulatedClock};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// One minute after the fixture's founding at 2026-01-01T00:00:00Z.
const NOW_MILLIS: i64 = 1_767_225_660_000;

/// A ledger written in the first storage format.
fn fixture_path() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures/ledger-form-1")
}

fn fixed_clock() -> SimulatedClock {
    SimulatedClock::new(Time::from_millis(NOW_MILLIS).unwrap())
}

/// Cuts power during a task on the fixture and asserts that the next start recovers.
fn assert_task_survives_power_loss(task: &str) {
    let seed = choose_seed(task);
    let fixture = fixture_path();
    let steps = record_task(&[task, fixture.to_str().unwrap()]);
    let text = std::fs::read_to_string(fixture.join("root.json")).unwrap();
    let written: serde_json::Value = serde_json::from_str(&text).unwrap();
    let root: Hash = written["index_root"].as_str().unwrap().parse().unwrap();
    let is_founded = |step: &Step| *step == Step::External(ExternalEvent::Founded);
    let first = steps.iter().position(is_founded).unwrap() + 1;
    let files_after_loss = |end: usize, survival: Survival| -> Files {
        PowerCut::new(&steps, end, None).after_power_loss(
            solo::LEDGER_FOLDER,
            survival,
            &mut SeededRng::new(seed, end, survival),
        )
    };
    let ends = cut_points(&steps, solo::LEDGER_FOLDER, first, 10, seed);
    let cases = disk::distinct_cases(&ends, &SURVIVAL_MODES, files_after_loss);
    run_parallel(&cases, |(end, survival)| {
        let scratch = scratch_dir(task);
        disk::write_files(&files_after_loss(*end, *survival), scratch.path());
        let context = format!("power lost before step {end} ({survival:?})");
        assert_recovers(scratch.path(), root, &context);
    });
    println!("{} steps, {} different disks", steps.len(), cases.len());
}

fn assert_recovers(folder: &Path, root: Hash, context: &str) {
    let data_folder = DataFolder::open(folder).unwrap();
    let options = Options {
        views: false,
        ..Options::new(Some(vote_key()), Arc::new(fixed_clock()))
    };
    let opened = Node::open_with(&data_folder, options);
    let node = opened.unwrap_or_else(|error| panic!("{context}: {error:?}"));
    let report = node.fsck().unwrap();
    let wrong = report.faults.iter().find(|fault| fault.file != "votes.db");
    assert!(wrong.is_none(), "{context}: {wrong:?}");
    assert_eq!(report.root, root, "{context}");
    if node.halt_reason() == Some(Halt::VotesMissing) {
        node.confirm_votes_lost().unwrap();
    }
    confirmed_ids(&node.submit(solo::extra_records(node.genesis())).unwrap());
    assert_eq!(node.halt_reason(), None, "{context}");
}

#[test]
fn interrupted_upgrade_finishes_on_next_start() {
    assert_task_survives_power_loss("upgrade");
}

#[test]
fn interrupted_votes_lost_confirmation_can_be_repeated() {
    assert_task_survives_power_loss("word");
}
