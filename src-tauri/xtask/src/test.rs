//! `cargo xtask test`: sets up, lints, builds and runs the Rust, UI and Python tests, and prints one total.

use std::{num::NonZero, thread, time::Instant};

use crate::{
    Result,
    counts::Counts,
    ignored::{self, SkippedTest},
    lint, long, paths,
    process::Cmd,
    setup::{self, Level},
    step::{self, Step, StepKind},
    suites,
};

/// Each business system and its folders in `ui/src/features`.
const SYSTEMS: [(&str, &[&str]); 9] = [
    ("supply-chain", &["supply-chain"]),
    ("logistics", &["logistics"]),
    ("marketplace", &["marketplace", "orders"]),
    ("contracts", &["contracts"]),
    ("customs", &["customs"]),
    ("credit", &["credit"]),
    ("grants", &["grants"]),
    ("parties", &["parties", "keys"]),
    ("alliance", &["alliance", "network"]),
];

/// Test targets that fail under load: they type into real windows, or depend on clocks and time-outs.
const EXCLUSIVE_TARGETS: [&str; 2] = ["e2e_desktop", "faults"];
/// Test targets whose tests share an expensive fixture, which nextest would rebuild in each test's process.
const SINGLE_PROCESS_TARGETS: [&str; 2] = ["byzantine", "tidy"];

/// Which tests to run.
#[derive(Default)]
pub struct Selection {
    long: bool,
    /// Part of the test names.
    filter: Option<String>,
    /// The UI folders of the system, if only one is tested.
    system: Option<&'static [&'static str]>,
}

impl Selection {
    pub fn parse(args: &[&str]) -> Result<Self> {
        let rest: Vec<&str> = args.iter().copied().filter(|arg| *arg != "--long").collect();
        let (filter, system) = match rest[..] {
            [] => (None, None),
            [filter] if !filter.starts_with('-') => (Some(filter.to_owned()), None),
            ["--system", name] => {
                let known = SYSTEMS.map(|(name, _)| name).join(", ");
                let system = SYSTEMS.iter().find(|(system, _)| *system == name);
                let (_, folders) = system.ok_or(format!("unknown system {name}; choose from {known}"))?;
                (Some(name.replace('-', "_") + "::"), Some(*folders))
            }
            _ => return Err("usage: cargo xtask test [--long] [FILTER | --system NAME]".to_owned()),
        };
        let long = rest.len() < args.len();
        if long && !cfg!(target_os = "linux") {
            return Err("--long runs on Linux only".to_owned());
        }
        Ok(Self { long, filter, system })
    }

    fn cargo_targets(&self) -> Result<String> {
        self.system
            .map_or_else(suites::target_flags, |_| Ok("--lib".to_owned()))
    }

    fn cmd(&self, line: &str) -> Cmd {
        let cmd = match self.long {
            true => Cmd::new(line, 240).env("SEALROAD_LONG", "1"),
            false => Cmd::new(line, 45),
        };
        cmd.env("PATH", setup::path_with_python()).env("PYTHONUTF8", "1")
    }

    /// The Rust steps that must run alone, and those that may run beside others.
    fn rust_steps(&self, targets: &str, skipped: &[SkippedTest]) -> (Vec<Step>, Vec<Step>) {
        let step = |name: &str, cmd: Cmd| {
            let cmd = cmd.args(["--workspace", "--no-fail-fast", "--", "--include-ignored"]);
            let skips = skipped.iter().flat_map(|test| ["--skip", &test.name]);
            Step::new(name, StepKind::Tests, cmd.args(&self.filter).args(skips))
        };
        if self.system.is_some() {
            return (vec![], vec![step("Rust tests", self.cmd("cargo test --lib"))]);
        }
        if !paths::is_installed("cargo-nextest") {
            return (
                vec![step("Rust tests", self.cmd(&format!("cargo test {targets}")))],
                vec![],
            );
        }
        let target = |name| step(&format!("Rust tests: {name}"), self.cmd("cargo test --test").arg(name));
        let here = |names: [&'static str; 2]| names.into_iter().filter(|name| suites::runs_here(name));
        let separate = here(EXCLUSIVE_TARGETS).chain(here(SINGLE_PROCESS_TARGETS));
        let others: Vec<String> = separate.map(|name| format!("not binary({name})")).collect();
        // Many tests wait for processes and sockets rather than compute.
        let threads = 2 * thread::available_parallelism().map_or(1, NonZero::get);
        let nextest = self.cmd(&format!("cargo nextest run {targets} --no-tests pass -j {threads} -E"));
        let mut shared = vec![step("Rust tests", nextest.arg(others.join(" and ")))];
        shared.extend(here(SINGLE_PROCESS_TARGETS).map(target));
        (here(EXCLUSIVE_TARGETS).map(target).collect(), shared)
    }

    fn other_steps(&self) -> Vec<Step> {
        let vitest = self.cmd("npm --prefix ui test --");
        if let Some(folders) = self.system {
            let folders = folders.iter().map(|folder| format!("src/features/{folder}/"));
            let vitest = vitest.arg("--passWithNoTests").args(folders);
            return vec![Step::new("UI tests", StepKind::Tests, vitest)];
        }
        let doc = self.cmd("cargo test --workspace --doc --no-fail-fast");
        let doc = Step::new("Rust doc tests", StepKind::Tests, doc.args(&self.filter));
        if let Some(filter) = &self.filter {
            let vitest = vitest.args(["--testNamePattern", filter]);
            return vec![doc, Step::new("UI tests", StepKind::FilteredTests, vitest)];
        }
        let python = setup::python("-m unittest discover --verbose --start-directory tests/python");
        vec![
            doc,
            Step::new("UI tests", StepKind::Tests, vitest).require(self.long.then_some(long::MIN_UI_TESTS)),
            Step::new("Python tests", StepKind::Tests, python).require(self.long.then_some(long::MIN_PYTHON_TESTS)),
        ]
    }
}

/// Returns whether everything passed.
pub fn run(selection: &Selection) -> bool {
    let start = Instant::now();
    let everything = selection.filter.is_none();
    let mut results = vec![run_preparation("set-up", || setup::prepare(Level::Tests)).1];
    if everything {
        results.push(step::run_parallel(lint::source_steps()));
    }
    if everything && selection.long {
        long::remove_screenshots();
    }
    results.push(run_tests(selection));
    if everything && selection.long {
        results.push(step::run_serial(long::steps()));
    }
    let total: Counts = results.into_iter().sum();
    println!(
        "{} s in total; logs are in {}",
        start.elapsed().as_secs(),
        step::LOG_DIR
    );
    println!("{total}");
    total.failed == 0
}

fn run_tests(selection: &Selection) -> Counts {
    let targets = match selection.cargo_targets() {
        Ok(targets) => targets,
        error => return run_preparation("list test suites", || error).1,
    };
    // Without target flags cargo also builds the example that a window test starts.
    let flags = if targets == "--tests" { "" } else { &targets };
    let build = Cmd::new(&format!("cargo test --workspace --no-run {flags}"), 90);
    let build = Step::new("build", StepKind::Build, build).run();
    let mut results = vec![build];
    let mut parallel = selection.other_steps();
    let list = || ignored::skipped_tests(&targets, selection.filter.as_deref(), selection.long);
    let listed = (build.failed == 0).then(|| run_preparation("list ignored tests", list));
    results.extend(listed.as_ref().map(|(_, counts)| *counts));
    if let Some((Some(skipped), _)) = listed {
        let suites = selection.filter.is_none().then(suites::skipped).unwrap_or_default();
        for SkippedTest { name, reason } in suites.iter().chain(&skipped) {
            println!("  skipped {name}: {reason}");
        }
        let (exclusive, shared) = selection.rust_steps(&targets, &skipped);
        results.push(Counts::new(0, 0, (suites.len() + skipped.len()) as u64));
        results.push(step::run_serial(exclusive));
        parallel.extend(shared);
    }
    results.push(step::run_parallel(parallel));
    let total: Counts = results.into_iter().sum();
    if total == Counts::default() {
        println!("no test matches");
        return Counts::single(false);
    }
    total
}

/// Runs a preparatory task and prints its result. It counts only if it fails.
fn run_preparation<T>(name: &str, task: impl FnOnce() -> Result<T>) -> (Option<T>, Counts) {
    let start = Instant::now();
    let result = task();
    let error = result.as_ref().err().map(|error| format!("\n{error}"));
    step::print_result(name, result.is_ok(), start.elapsed(), &error.unwrap_or_default());
    let counts = Counts::new(0, result.is_err().into(), 0);
    (result.ok(), counts)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_system_selects_its_rust_module_and_ui_folders() {
        let selection = Selection::parse(&["--system", "supply-chain"]).unwrap();
        assert_eq!(selection.filter.as_deref(), Some("supply_chain::"));
        assert_eq!(selection.system, Some(&["supply-chain"][..]));
    }

    #[test]
    fn bad_arguments_are_rejected() {
        for args in [&["--system", "none"][..], &["--system"], &["--fast"], &["a", "b"]] {
            assert!(Selection::parse(args).is_err(), "{args:?}");
        }
    }
}
