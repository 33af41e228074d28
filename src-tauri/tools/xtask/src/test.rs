//! `cargo xtask test`: sets up, builds and runs the Rust, UI and Python tests, and prints one total.

use std::{env, fs, thread, time::Instant};

use crate::{
    Result, clock, compiler,
    counts::Counts,
    ignored::{self, SkippedTest},
    lint, long, mutation,
    process::{Cmd, cores},
    programs::TestProgram,
    seaweedfs, setup,
    step::{self, Step, StepKind},
    subset::{Subset, filter_in},
    suites::{Level, SUITES, Suite},
    targets,
};

/// Suites that run at the same time. The second fills the cores while the first waits for its last tests.
const LANES: usize = 2;
const USAGE: &str = "usage: cargo xtask test [--long] [--e2e [--lint] | --all [--lint] | [SUITE] [FILTER] | --system NAME], or --long --part NAME...";
/// By then an invitation has expired, a year has turned, and a ledger asks whether its clock is right.
const DAYS_AHEAD: u32 = 400;
/// The tests of the newest release's fixtures, which alone are repeated outside the long run.
const NEWEST_FIXTURES: &str = "compat::sixth_release::";
const MEMORY_DISK: &str = "/dev/shm";

/// Which tests to run.
pub struct Selection {
    level: Level,
    long: bool,
    /// The parts of `--long` to run; empty where only tests are chosen.
    parts: Vec<&'static str>,
    /// Whether the checks of `lint --quick` run too.
    lint: bool,
    /// The tests that were named, if not all of the level run.
    subset: Option<Subset>,
}

/// The suites that are built and run together.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Stage {
    /// Those beside which no test may run.
    Alone,
    Shared,
}

#[derive(Default)]
struct Plan {
    steps: Vec<Step>,
    skipped: Vec<SkippedTest>,
}

impl Selection {
    pub fn parse(args: &[&str]) -> Result<Self> {
        let rest: Vec<&str> = args.iter().copied().filter(|arg| *arg != "--long").collect();
        let long = rest.len() < args.len();
        let subset = match rest[..] {
            [] | ["--e2e" | "--all"] | ["--e2e" | "--all", "--lint"] => None,
            ["--part", ref names @ ..] if long && !names.is_empty() => {
                mutation::check_names(names, long::PARTS.into_iter())?;
                None
            }
            ["--system", name] => Some(Subset::of_system(name)?),
            [name] if !name.starts_with('-') => Some(Subset::named(name)?),
            [suite, filter] if !suite.starts_with('-') => Some(Subset::of_suite(suite, filter)?),
            _ => return Err(USAGE.to_owned()),
        };
        if long && !cfg!(target_os = "linux") {
            return Err("--long runs on Linux only".to_owned());
        }
        let level = match rest[..] {
            [] if !long => Level::Quick,
            ["--e2e", ..] => Level::E2e,
            _ => Level::Both,
        };
        let is_chosen = |part: &&str| long && (rest.is_empty() || (rest[0] == "--part" && rest.contains(part)));
        Ok(Self {
            level,
            parts: long::PARTS.into_iter().filter(is_chosen).collect(),
            long,
            lint: rest.contains(&"--lint"),
            subset,
        })
    }

    fn suites(&self, stage: Stage) -> impl Iterator<Item = &'static Suite> {
        let of_stage = SUITES
            .iter()
            .filter(move |suite| suite.runs_alone == (stage == Stage::Alone));
        of_stage.filter(|suite| suite.filter(self.level).is_some())
    }

    const fn timeout_minutes(&self) -> u64 {
        if self.long { 240 } else { 45 }
    }

    fn cmd(&self, line: &str) -> Cmd {
        self.with_environment(Cmd::new(line, self.timeout_minutes()))
    }

    fn with_environment(&self, cmd: Cmd) -> Cmd {
        let cmd = if self.long {
            cmd.env("SEALROAD_LONG", "1")
        } else if has_memory_disk() {
            // Tests would mostly wait for `fsync`. Those of power loss bring their own file system.
            cmd.env("TMPDIR", MEMORY_DISK)
        } else {
            cmd
        };
        clock::for_tests(cmd)
            .env("PATH", setup::path_with_test_tools())
            .env("PYTHONUTF8", "1")
    }

    /// Cargo's flags for what must be built before a stage.
    fn targets(&self, stage: Stage) -> Vec<&'static str> {
        let flags = |suite: &Suite| suite.runs_here().then_some(suite.targets);
        let mut targets: Vec<&str> = self.suites(stage).filter_map(flags).collect();
        match stage {
            // Without target flags cargo also builds the example that a long window test starts.
            _ if self.long => targets.clear(),
            Stage::Alone if targets.is_empty() => return self.targets(Stage::Shared),
            // Window tests start the terminal program. Unit tests compile while one crate waits for another.
            Stage::Alone => targets.push("--test terminal --test calls --lib"),
            Stage::Shared if self.lint => return SUITES.iter().filter_map(flags).chain(["--examples"]).collect(),
            Stage::Shared => {}
        }
        targets
    }

    /// With fewer packages than `--workspace`, cargo would choose other features and build everything again.
    fn build_cmd(&self, stage: Stage) -> Cmd {
        // The second build takes the processor time that the windows leave.
        let nice = if cfg!(unix) && stage == Stage::Shared {
            "nice -n 19"
        } else {
            ""
        };
        let line = format!(
            "{nice} cargo test --workspace --no-run {}",
            self.targets(stage).join(" ")
        );
        Cmd::new(&line, 90).envs(compiler::variables(self.lint))
    }

    /// What to run of the programs that are built.
    fn plan(&self, stage: Stage) -> Result<Plan> {
        let programs = TestProgram::built_by(self.build_cmd(stage))?;
        let mut plan = Plan::default();
        for suite in self.suites(stage) {
            if !suite.runs_here() {
                let reason = format!("needs Linux: {}", suite.needs_linux.unwrap_or_default());
                plan.skipped.push(SkippedTest {
                    name: suite.targets.to_owned(),
                    reason,
                });
                continue;
            }
            for target in suite.target_flags() {
                let mut of_target = programs.iter().filter(|program| program.target == target).peekable();
                of_target.peek().ok_or(format!("cargo built nothing for --{target}"))?;
                for program in of_target {
                    self.add_program(&mut plan, suite, program)?;
                }
            }
        }
        if stage == Stage::Shared {
            plan.steps.extend(self.python_step());
            let faults = programs.iter().find(|program| program.name == "faults");
            plan.steps
                .extend(faults.and_then(|program| self.aged_fixtures_step(program)));
            if self.lint {
                plan.steps.extend(lint::source_steps());
            }
        }
        Ok(plan)
    }

    /// What to run of the programs that these commands have built.
    fn plan_subset(&self, subset: &Subset, builds: Vec<Cmd>) -> Result<Plan> {
        let mut plan = Plan::default();
        for build in builds {
            for program in TestProgram::built_by(build)? {
                let is_its = |suite: &&Suite| suite.target_flags().any(|flag| flag == program.target);
                if let Some(suite) = SUITES.iter().find(is_its).filter(|_| subset.has_suite(&program.name)) {
                    self.add_program(&mut plan, suite, &program)?;
                }
            }
        }
        plan.steps.extend(self.ui_step());
        plan.steps.extend(self.python_step());
        Ok(plan)
    }

    /// Repeats the compatibility tests as if the releases' fixtures were older.
    fn aged_fixtures_step(&self, faults: &TestProgram) -> Option<Step> {
        let cmd = self.with_environment(faults.cmd_ahead(DAYS_AHEAD, self.timeout_minutes()));
        let name = format!("Compatibility in {DAYS_AHEAD} days");
        let filter = if self.long { "compat::" } else { NEWEST_FIXTURES };
        let step = Step::new(&name, StepKind::FilteredTests, cmd.arg(filter));
        (self.level != Level::Quick && cfg!(target_os = "linux")).then_some(step)
    }

    fn add_program(&self, plan: &mut Plan, suite: &Suite, program: &TestProgram) -> Result {
        let mut filter: Vec<&str> = suite.filter(self.level).unwrap_or_default();
        filter.extend(
            self.subset
                .iter()
                .map(|subset| filter_in(&program.name, &subset.filter)),
        );
        if ignored::list_tests(program.cmd(5).arg("--list").args(&filter))?.is_empty() {
            return Ok(());
        }
        let skipped = ignored::skipped_tests(program, &filter, self.long)?;
        let threads = cores() + suite.spare_threads;
        let cmd = self
            .with_environment(program.cmd(self.timeout_minutes()))
            .args(["--include-ignored", "--test-threads", &threads.to_string()])
            .args(filter)
            .args(skipped.iter().flat_map(|test| ["--skip", &test.name]));
        let kind = if program.target == "lib" { "Crate" } else { "Suite" };
        let step = Step::new(&format!("{kind} {}", program.name), StepKind::Tests, cmd);
        plan.steps.push(step);
        plan.skipped.extend(skipped);
        Ok(())
    }

    fn ui_step(&self) -> Option<Step> {
        if self.level == Level::E2e {
            return None;
        }
        // Each worker loads and compiles the whole app, so few cost least. The build takes the other cores.
        let vitest = self.cmd(&format!("npm --prefix ui test -- --maxWorkers {}", cores().div_ceil(2)));
        if let Some(subset) = &self.subset {
            let vitest = vitest.arg("--passWithNoTests").args(subset.ui.as_ref()?);
            return Some(Step::new("UI tests", StepKind::FilteredTests, vitest));
        }
        Some(Step::new("UI tests", StepKind::Tests, vitest).require(self.long.then_some(long::MIN_UI_TESTS)))
    }

    fn python_step(&self) -> Option<Step> {
        if self.level == Level::E2e {
            return None;
        }
        let python = clock::for_tests(setup::python(
            "-m unittest discover --verbose --start-directory tests/python",
        ));
        if let Some(subset) = &self.subset {
            let python = python.args(["-k", &subset.filter]);
            return subset
                .has_python
                .then(|| Step::new("Python tests", StepKind::Tests, python));
        }
        Some(Step::new("Python tests", StepKind::Tests, python).require(self.long.then_some(long::MIN_PYTHON_TESTS)))
    }
}

impl Plan {
    fn run(self, lanes: usize) -> Counts {
        let mut results = Vec::new();
        for test in self.skipped {
            println!("  skipped {}: {}", test.name, test.reason);
            results.push(Counts::new(0, 0, 1));
        }
        results.push(step::run_in_lanes(self.steps, lanes));
        results.into_iter().sum()
    }
}

/// Whether temporary files can be kept in memory. A container's 64 MB are too few.
fn has_memory_disk() -> bool {
    const MIN_FREE_KIB: u64 = 4 << 20;
    let mounts = fs::read_to_string("/proc/mounts").unwrap_or_default();
    let is_usable = |mount: &str| mount.contains(MEMORY_DISK) && !mount.contains("noexec");
    let free_kib = || {
        let table = Cmd::new("df -k --output=avail", 1).arg(MEMORY_DISK).read().ok()?;
        table.split_whitespace().last()?.parse::<u64>().ok()
    };
    env::var_os("TMPDIR").is_none() && mounts.lines().any(is_usable) && free_kib() >= Some(MIN_FREE_KIB)
}

/// Returns whether everything passed.
pub fn run(selection: &Selection) -> bool {
    let start = Instant::now();
    let mut results = Vec::from_iter(selection.parts.is_empty().then(|| build_and_run(selection)));
    for part in &selection.parts {
        if *part == long::SUITES_PART {
            long::remove_screenshots();
            results.push(build_and_run(selection));
        }
        results.push(step::run_serial(long::steps(part)));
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

fn build_and_run(selection: &Selection) -> Counts {
    let mut results = Vec::new();
    let outcome = match &selection.subset {
        Some(subset) => run_subset(selection, subset).map(|counts| results.push(counts)),
        None => run_stages(selection, &mut results),
    };
    if outcome.is_none() {
        results.push(Counts::single(false));
    }
    let total: Counts = results.into_iter().sum();
    if total == Counts::default() {
        println!("no test matches; if a macro names the test, give its suite before the filter");
        return Counts::single(false);
    }
    total
}

/// Builds and runs only what holds the named tests. Returns `None` if a preparation or a build fails.
fn run_subset(selection: &Selection, subset: &Subset) -> Option<Counts> {
    let mut flags = targets::build_flags(&subset.targets);
    let has_windows = subset.has_suite("e2e_desktop");
    // These tests start programs of other packages.
    if has_windows || subset.has_python {
        flags.push("--workspace --test terminal".to_owned());
    }
    run_preparation("set-up", || {
        if flags.is_empty() {
            return setup::prepare_npm();
        }
        if subset.has_suite("evidence") {
            seaweedfs::install()?;
        }
        setup::prepare(setup::Level::Tests)
    })?;
    let cargo = |line: &str| Cmd::new(line, 90).envs(compiler::variables(false));
    let build = |flags: &String| cargo(&format!("cargo test --no-run {flags}"));
    // A long window test starts this example.
    let example = (has_windows && selection.long).then(|| cargo("cargo build --workspace --example empty-window"));
    for cmd in flags.iter().map(build).chain(example) {
        if Step::new("build", StepKind::Build, cmd).run().failed > 0 {
            return None;
        }
    }
    let builds = flags.iter().map(build).collect();
    let plan = run_preparation("list tests", || selection.plan_subset(subset, builds))?;
    Some(plan.run(if has_windows { 1 } else { LANES }))
}

/// Our crates compile one after the other, and window tests often wait, so each has other work beside it. Returns
/// `None` if a preparation or a build fails.
fn run_stages(selection: &Selection, results: &mut Vec<Counts>) -> Option<()> {
    run_preparation("set-up", || match selection.level {
        Level::Quick => setup::prepare(setup::Level::Cli).and_then(|()| setup::prepare_ui()),
        Level::E2e | Level::Both => setup::prepare(setup::Level::Window),
    })?;
    beside_build("build", selection.build_cmd(Stage::Alone), || {
        run_preparation("test tools", || install_test_tools(selection))?;
        results.extend(selection.ui_step().map(Step::run));
        Some(())
    })?;
    if selection.suites(Stage::Alone).next().is_some() {
        let plan = run_preparation("list window tests", || selection.plan(Stage::Alone))?;
        beside_build("build other tests", selection.build_cmd(Stage::Shared), || {
            results.push(plan.run(1));
            Some(())
        })?;
    }
    if selection.lint {
        results.push(lint::check_warnings(selection.build_cmd(Stage::Shared)));
        results.push(lint::check_npm_licences());
    }
    let plan = run_preparation("list tests", || selection.plan(Stage::Shared))?;
    results.push(plan.run(LANES));
    Some(())
}

fn install_test_tools(selection: &Selection) -> Result {
    setup::prepare(setup::Level::Tests)?;
    if selection.level != Level::Quick {
        seaweedfs::install()?;
    }
    Ok(())
}

/// Runs a build and a task at the same time. Returns `None` if either fails.
fn beside_build(name: &str, build: Cmd, task: impl FnOnce() -> Option<()>) -> Option<()> {
    thread::scope(|scope| {
        let build = scope.spawn(|| Step::new(name, StepKind::Build, build).run());
        let outcome = task();
        let is_built = build.join().is_ok_and(|counts| counts.failed == 0);
        outcome.filter(|()| is_built)
    })
}

/// Runs a preparatory task and prints its result.
fn run_preparation<T>(name: &str, task: impl FnOnce() -> Result<T>) -> Option<T> {
    let start = Instant::now();
    let result = task();
    let error = result.as_ref().err().map(|error| format!("\n{error}"));
    step::print_result(name, result.is_ok(), start.elapsed(), &error.unwrap_or_default());
    result.ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[cfg_attr(not(target_os = "linux"), ignore = "needs Linux")]
    fn long_runs_all_parts_or_the_named_ones() {
        let parts = |line: &str| Selection::parse(&Vec::from_iter(line.split(' '))).map(|chosen| chosen.parts);
        assert_eq!(parts("--long").unwrap(), long::PARTS);
        assert_eq!(parts("--long --part wine fuzz").unwrap(), ["fuzz", "wine"]);
        assert!(parts("--long fuzz").unwrap().is_empty() && parts("--long --part none").is_err());
        assert!(long::PARTS.iter().all(|part| !long::steps(part).is_empty()));
    }

    #[test]
    fn linting_builds_the_suites_of_both_levels_and_the_examples() {
        let targets = Selection::parse(&["--e2e", "--lint"]).unwrap().targets(Stage::Shared);
        for flags in ["--lib", "--test corpus", "--test model", "--examples"] {
            assert!(targets.contains(&flags), "{flags}");
        }
    }

    #[test]
    fn bad_arguments_are_rejected() {
        for args in [&["--system", "none"][..], &["--system"], &["--fast"], &["a", "b"]] {
            assert!(Selection::parse(args).is_err(), "{args:?}");
        }
    }
}
