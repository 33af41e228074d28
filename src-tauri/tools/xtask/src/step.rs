//! A named command of a test, lint or benchmark run: runs it, keeps its log and prints its result and duration.

use std::{fmt::Write, iter, sync::Mutex, thread, time::Duration};

use crate::{counts::Counts, paths, process::Cmd, threshold::Threshold};

/// Where each step's full output is kept.
pub const LOG_DIR: &str = "target/test";
/// Lines of a failed step's log that are printed.
const TAIL_LINES: usize = 250;

pub struct Step {
    name: String,
    cmd: Cmd,
    kind: StepKind,
    thresholds: Vec<Threshold>,
}

/// How a step is counted.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum StepKind {
    /// As one check.
    Check,
    /// As one check; also prints the thresholds that were met.
    Benchmark,
    /// Only if it fails.
    Build,
    /// By the test runner's summary.
    Tests,
    /// Likewise, for a runner that reports the tests that a filter excludes as skipped.
    FilteredTests,
}

impl Step {
    pub fn new(name: &str, kind: StepKind, cmd: Cmd) -> Self {
        Self {
            name: name.to_owned(),
            cmd,
            kind,
            thresholds: Vec::new(),
        }
    }

    pub fn require(mut self, thresholds: impl IntoIterator<Item = Threshold>) -> Self {
        self.thresholds.extend(thresholds);
        self
    }

    pub fn run(self) -> Counts {
        let file = self.name.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "-");
        let output = self.cmd.output_to(&paths::repo(LOG_DIR).join(file + ".log"));
        let mut passed = output.status.is_ok();
        let mut details = String::new();
        for (met, line) in self.thresholds.iter().map(|threshold| threshold.check(&output.text)) {
            passed &= met;
            if !met || self.kind == StepKind::Benchmark {
                let _ = write!(details, "\n  {:<6} {line}", if met { "ok" } else { "MISSED" });
            }
        }
        for (test, reason) in output.text.lines().filter_map(|line| line.split_once(" ... skipped ")) {
            let test = test.split(' ').next().unwrap_or(test);
            let _ = write!(details, "\n  skipped {test}: {}", reason.trim_matches('\''));
        }
        if let Err(error) = &output.status {
            let is_noise = |line: &str| line.ends_with("... ok") || line.starts_with("   Compiling ");
            let lines: Vec<&str> = output.text.lines().filter(|line| !is_noise(line)).collect();
            let tail = lines[lines.len().saturating_sub(TAIL_LINES)..].join("\n  | ");
            let _ = write!(details, "\n  {error}\n  | {tail}");
        }
        let counts = self.kind.count(&output.text, passed);
        if matches!(self.kind, StepKind::Tests | StepKind::FilteredTests) {
            details.insert_str(0, &format!("  {counts}"));
        }
        print_result(&self.name, counts.failed == 0, output.elapsed, &details);
        counts
    }
}

impl StepKind {
    fn count(self, output: &str, passed: bool) -> Counts {
        match (self, Counts::parse(output)) {
            (Self::Check | Self::Benchmark, _) => Counts::single(passed),
            (Self::Build, _) => Counts::new(0, (!passed).into(), 0),
            (_, None) => Counts::single(false),
            (_, Some(counts)) => Counts {
                passed: counts.passed,
                // A runner can fail without naming a test: a crash, or a file that does not load.
                failed: counts.failed.max((!passed).into()),
                skipped: if self == Self::Tests { counts.skipped } else { 0 },
            },
        }
    }
}

pub fn print_result(name: &str, passed: bool, elapsed: Duration, details: &str) {
    let result = if passed { "ok" } else { "FAILED" };
    println!("{result:<6} {name:<34} {:>7.1} s{details}", elapsed.as_secs_f64());
}

/// Runs the steps one after the other.
pub fn run_serial(steps: Vec<Step>) -> Counts {
    steps.into_iter().map(Step::run).sum()
}

/// Runs all steps at the same time.
pub fn run_parallel(steps: Vec<Step>) -> Counts {
    let lanes = steps.len();
    run_in_lanes(steps, lanes)
}

/// Starts the steps in their order, at most `lanes` at a time.
pub fn run_in_lanes(steps: Vec<Step>, lanes: usize) -> Counts {
    let queue = Mutex::new(steps.into_iter());
    let lane = || -> Counts { iter::from_fn(|| queue.lock().ok()?.next()).map(Step::run).sum() };
    thread::scope(|scope| {
        let threads: Vec<_> = (0..lanes).map(|_| scope.spawn(lane)).collect();
        let results = threads.into_iter().map(|thread| thread.join());
        results.map(|counts| counts.unwrap_or(Counts::single(false))).sum()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_runner_fails_without_a_summary_or_a_clean_exit() {
        let empty = "test result: ok. 0 passed; 0 failed; 0 ignored; 0 measured; 2 filtered out";
        assert_eq!(StepKind::Tests.count(empty, true), Counts::default());
        assert_eq!(StepKind::Tests.count(empty, false).failed, 1);
        assert_eq!(StepKind::Tests.count("", true).failed, 1);
        assert_eq!(StepKind::Build.count("", false).failed, 1);
        let unloadable_file = " Test Files  1 failed | 2 passed (3)\n      Tests  7 passed (7)\n";
        assert_eq!(StepKind::Tests.count(unloadable_file, false), Counts::new(7, 1, 0));
    }

    /// The first two steps wait for each other, so they would time out if run serially.
    #[test]
    #[cfg_attr(not(unix), ignore = "needs Unix: mkfifo")]
    fn parallel_steps_overlap_and_all_are_counted() {
        let pipe = std::env::temp_dir().join(format!("sealroad-step-{}", std::process::id()));
        Cmd::new("mkfifo", 1).arg(&pipe).read().unwrap();
        let scripts = ["echo a > \"$0\"", "read -r line < \"$0\"", "kill -SEGV $$"];
        let step = |script: &str| {
            let name = format!("xtask self-test {}", &script[..4]);
            Step::new(&name, StepKind::Check, Cmd::new("sh -c", 1).arg(script).arg(&pipe))
        };
        let counts = run_parallel(scripts.map(step).into());
        std::fs::remove_file(&pipe).unwrap();
        assert_eq!(counts, Counts::new(2, 1, 0));
    }
}
