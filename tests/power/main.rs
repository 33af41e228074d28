//! Power-loss tests. A child process runs over a file system that records every write, sync and directory change. Power
//! is then cut at points of that recording: synced data survives, a random part of the rest does, and the last write is
//! torn at a sector. The real node is opened on the result with SQLite's own VFS.
//!
//! Only the databases are recorded. The node's plain files (`lock`, `keys.sealed`, `network.json`) are real files and
//! are not covered.
//!
//! `SEALROAD_LONG=1` cuts power after every step. Tests print their seed; `SEALROAD_SEED` repeats a run.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

#[path = "../crash/common.rs"]
#[allow(dead_code)]
mod common;
mod disk;
mod log;
mod solo;
mod upgrade;
mod validators;

use disk::{SeededRng, Survival};
use log::Step;
use std::fs::File;
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::Command;
use std::sync::atomic::{AtomicUsize, Ordering};
use test_support::TempFolder;

/// Cuts tested in parallel.
const THREADS: usize = 2;
/// The survival modes that each cut is tested with.
const SURVIVAL_MODES: [Survival; 4] = [
    Survival::Nothing,
    Survival::Torn,
    Survival::Pages(50),
    Survival::Pages(90),
];

/// Runs a task in the child process and returns its recording.
fn record_task(task: &[&str]) -> Vec<Step> {
    let scratch = scratch_dir("recorded");
    let file = scratch.join("log");
    let root = scratch.join("root");
    std::fs::create_dir(&root).unwrap();
    let mut child = Command::new(env!("CARGO_BIN_EXE_sealroad-power-child"));
    let ended = child
        .arg(task[0])
        .arg(&root)
        .arg(&file)
        .args(&task[1..])
        .status()
        .unwrap();
    assert!(ended.success(), "the recorded process: {ended}");
    let lines = BufReader::new(File::open(&file).unwrap()).lines();
    lines
        .map(|line| serde_json::from_str(&line.unwrap()).unwrap())
        .collect()
}

/// Creates a temporary folder, in memory if possible; it needs no durability.
fn scratch_dir(name: &str) -> TempFolder {
    let memory = Path::new("/dev/shm");
    let base = if memory.is_dir() {
        memory.to_path_buf()
    } else {
        std::env::temp_dir()
    };
    TempFolder::inside(&base, name)
}

fn is_long_run() -> bool {
    std::env::var("SEALROAD_LONG").is_ok_and(|value| value == "1")
}

/// Runs `work` on every case in parallel and propagates panics.
fn run_parallel<T: Sync>(cases: &[T], work: impl Fn(&T) + Sync) {
    let next = AtomicUsize::new(0);
    let run = || {
        while let Some(one) = cases.get(next.fetch_add(1, Ordering::Relaxed)) {
            work(one);
        }
    };
    std::thread::scope(|scope| {
        let threads: Vec<_> = (0..THREADS).map(|_| scope.spawn(run)).collect();
        let ended: Vec<_> = threads.into_iter().map(|thread| thread.join()).collect();
        for one in ended {
            one.unwrap_or_else(|panic| std::panic::resume_unwind(panic));
        }
    });
}

/// Returns `SEALROAD_SEED` if set; otherwise a fixed seed, or a random one in the long run.
fn choose_seed(test: &str) -> u64 {
    let wanted = std::env::var("SEALROAD_SEED").ok().and_then(|text| text.parse().ok());
    let seed = wanted.unwrap_or_else(|| {
        if is_long_run() {
            u64::from_le_bytes(node::random().unwrap())
        } else {
            1
        }
    });
    println!("{test}: repeat with SEALROAD_SEED={seed}");
    seed
}

/// Selects cut points: before and after every sync plus some random ones, or every step in the long run.
fn cut_points(steps: &[Step], folder: &str, first: usize, more: usize, seed: u64) -> Vec<usize> {
    if is_long_run() {
        return (first..=steps.len()).collect();
    }
    disk::cut_points(
        steps,
        folder,
        first,
        more,
        &mut SeededRng::new(seed, 0, Survival::Nothing),
    )
}
