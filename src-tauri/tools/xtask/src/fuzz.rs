//! `cargo xtask fuzz`: coverage-guided fuzzing of the targets in `tests/fuzz_targets`, with libFuzzer on stable Rust.
//!
//! The instrumented binary is built in its own workspace, `tests/fuzz`.

use std::{
    fs,
    path::{Path, PathBuf},
    thread,
};

use serde_json::Value;

use crate::{
    Result, counts,
    mutation::{self, Mutation},
    paths,
    process::{Cmd, Output},
    setup,
};

/// Bugs that the fuzzer must find, each with its `target` and the expected message in `says`.
pub const PLANTED_BUGS_FILE: &str = "tests/fuzz_targets/planted.json";
/// Inputs that once crashed a target, in a directory for each target.
const REGRESSIONS_DIR: &str = "tests/fuzz_targets/finds";
const LOCK_FILE: &str = "tests/fuzz/Cargo.lock";
const WORK_DIR: &str = "target/fuzz";
const MAX_PARALLEL_TARGETS: usize = 2;
/// 25 s for one input leaves room for a busy machine. Each target also limits the memory of a single input.
const LIBFUZZER_FLAGS: &str = "-rss_limit_mb=2048 -timeout=25 -report_slow_units=25 -print_final_stats=1 -reload=0";
/// The coverage instrumentation that cargo-fuzz uses.
const RUSTFLAGS: &str = "-Cpasses=sancov-module -Cllvm-args=-sanitizer-coverage-level=4 \
    -Cllvm-args=-sanitizer-coverage-inline-8bit-counters -Cllvm-args=-sanitizer-coverage-pc-table \
    -Cllvm-args=-sanitizer-coverage-trace-compares";

/// Returns whether no target crashed or, with `--planted`, whether every planted bug was found.
pub fn run(args: &[&str]) -> Result<bool> {
    let mut seconds = 60;
    let mut planted = false;
    let mut names = Vec::new();
    let mut args = args.iter().copied();
    while let Some(arg) = args.next() {
        match arg {
            "--planted" => planted = true,
            "--seconds" => {
                seconds = args
                    .next()
                    .and_then(|n| n.parse().ok())
                    .ok_or("--seconds needs a number")?
            }
            flag if flag.starts_with('-') => return Err(format!("unknown option {flag}")),
            name => names.push(name),
        }
    }
    setup::prepare_fuzzing()?;
    sync_lock_file()?;
    let fuzzer = Fuzzer::build(&paths::repo(""), "campaign")?;
    let mut targets = fuzzer.targets()?;
    mutation::check_names(&names, targets.iter().map(|target| target.name.as_str()))?;
    targets.retain(|target| names.is_empty() || names.contains(&target.name.as_str()));
    if planted {
        find_planted_bugs(&fuzzer, &targets, seconds)
    } else {
        run_campaign(&fuzzer, &targets, seconds)
    }
}

/// Gives the fuzz workspace the product's dependency versions. Cargo then adds libFuzzer's, which may need the network,
/// so this is only repeated when the product's lock file changes.
fn sync_lock_file() -> Result {
    let product = paths::read("Cargo.lock")?;
    let stamp = paths::repo(WORK_DIR).join("Cargo.lock");
    if paths::repo(LOCK_FILE).is_file() && paths::read(&stamp).is_ok_and(|copied| copied == product) {
        return Ok(());
    }
    paths::write(&paths::repo(LOCK_FILE), product.as_bytes())?;
    paths::write(&stamp, product.as_bytes())
}

struct Target {
    name: String,
    max_len: u64,
}

/// An instrumented binary that contains all targets.
struct Fuzzer {
    program: PathBuf,
    /// Holds the corpus and the crashing inputs of each target.
    dir: PathBuf,
}

/// The result of fuzzing one target.
struct FuzzRun {
    executions: u64,
    /// Crashing inputs that this run added.
    crashes: Vec<PathBuf>,
    output: Output,
}

impl Fuzzer {
    fn build(repository: &Path, name: &str) -> Result<Self> {
        println!("building the instrumented targets ({name})");
        // With an explicit `--target`, build scripts and macros are not instrumented.
        let host = Cmd::new("rustc --print host-tuple", 1).read()?;
        let host = host.trim();
        let work_dir = paths::repo(WORK_DIR);
        Cmd::new(&format!("cargo build --release --target {host} --manifest-path"), 120)
            .env(setup::WITHOUT_UI, "1")
            .arg(repository.join("tests/fuzz/Cargo.toml"))
            .env("CARGO_TARGET_DIR", work_dir.join("built"))
            .env("RUSTFLAGS", RUSTFLAGS)
            .read()?;
        let program = work_dir.join(format!("fuzzer-{name}"));
        let dir = work_dir.join(name);
        let built = work_dir.join(format!("built/{host}/release/sealroad-fuzz"));
        fs::copy(&built, &program).map_err(paths::io_error(&built))?;
        Ok(Self { program, dir })
    }

    fn targets(&self) -> Result<Vec<Target>> {
        let list = Cmd::program(&self.program, 1).env("SEALROAD_FUZZ_LIST", "1").read()?;
        let parse = |line| {
            let entry: Value = serde_json::from_str(line).ok()?;
            let name = entry["name"].as_str()?.to_owned();
            let max_len = entry["longest"].as_u64()?;
            Some(Target { name, max_len })
        };
        Ok(list.lines().filter_map(parse).collect())
    }

    fn cmd(&self, target: &Target, timeout_minutes: u64) -> Cmd {
        Cmd::program(&self.program, timeout_minutes).env("SEALROAD_FUZZ_TARGET", &target.name)
    }

    /// Fuzzes a target, starting from its seeds, the corpus of earlier runs and `extra_inputs`.
    fn fuzz(&self, target: &Target, seconds: u64, extra_inputs: Option<PathBuf>) -> Result<FuzzRun> {
        let dir = self.dir.join(&target.name);
        let corpus = dir.join("corpus");
        let crash_dir = dir.join("crashes");
        for dir in [&corpus, &crash_dir] {
            fs::create_dir_all(dir).map_err(paths::io_error(dir))?;
        }
        let known_crashes = paths::walk(&crash_dir, |_| false);
        self.cmd(target, 5).env("SEALROAD_FUZZ_SEEDS", &dir).read()?;
        add_truncated_seeds(&dir.join("seeds"), &corpus)?;
        // libFuzzer refuses an empty dictionary.
        let words = dir.join("words");
        let has_words = !paths::read(&words)?.is_empty();
        let output = self
            .cmd(target, seconds.div_ceil(60) + 5)
            .args(LIBFUZZER_FLAGS.split(' '))
            .arg(format!("-max_total_time={seconds}"))
            .arg(format!("-max_len={}", target.max_len))
            .args(has_words.then(|| format!("-dict={}", words.display())))
            .arg(format!("-artifact_prefix={}/", crash_dir.display()))
            .args([corpus, dir.join("seeds")])
            .args(extra_inputs)
            .output();
        let mut crashes = paths::walk(&crash_dir, |_| false);
        crashes.retain(|crash| !known_crashes.contains(crash));
        let executions = counts::number_after(&output.text, "stat::number_of_executed_units:").unwrap_or(0);
        Ok(FuzzRun {
            executions,
            crashes,
            output,
        })
    }
}

/// Adds the first bytes of each seed, since the mutations of a slow target rarely cut a file inside its header.
fn add_truncated_seeds(seeds: &Path, corpus: &Path) -> Result {
    const MAX_PREFIX_BYTES: usize = 16;
    for (index, seed) in paths::walk(seeds, |_| false).iter().enumerate() {
        let bytes = fs::read(seed).map_err(paths::io_error(seed))?;
        for length in 1..=bytes.len().min(MAX_PREFIX_BYTES) {
            paths::write(&corpus.join(format!("prefix-{index}-{length}")), &bytes[..length])?;
        }
    }
    Ok(())
}

impl FuzzRun {
    fn is_clean(&self) -> bool {
        self.output.status.is_ok() && self.crashes.is_empty() && self.executions > 0
    }

    /// The panic message, or libFuzzer's error.
    fn crash_message(&self) -> String {
        let markers = ["panicked at", "more than", "ERROR: libFuzzer", "SUMMARY"];
        let is_noise = |line: &&str| !markers.iter().any(|marker| line.contains(marker));
        let lines: Vec<&str> = self.output.text.lines().skip_while(is_noise).take(2).collect();
        format!("{:.240}", lines.join(" "))
    }
}

fn run_campaign(fuzzer: &Fuzzer, targets: &[Target], seconds: u64) -> Result<bool> {
    let parallel = thread::available_parallelism().map_or(1, |cores| cores.get().min(MAX_PARALLEL_TARGETS));
    println!("{} targets, {seconds} s each, {parallel} at a time", targets.len());
    let fuzz = |target: &Target| {
        let regressions = Some(paths::repo(REGRESSIONS_DIR).join(&target.name)).filter(|dir| dir.is_dir());
        fuzzer.fuzz(target, seconds, regressions)
    };
    let mut clean = 0;
    let mut executions = 0;
    let mut crashes = 0;
    for batch in targets.chunks(parallel) {
        let runs: Vec<_> = thread::scope(|scope| {
            let threads: Vec<_> = batch.iter().map(|target| scope.spawn(|| fuzz(target))).collect();
            threads.into_iter().map(|thread| thread.join()).collect()
        });
        for (target, run) in batch.iter().zip(runs) {
            let run = run.map_err(|_| "a fuzzing thread panicked")??;
            let edges = counts::number_after(&run.output.text, " cov:").unwrap_or(0);
            println!("{:<12} {:>12} executions {edges:>8} edges", target.name, run.executions);
            if !run.is_clean() {
                println!("  FAILED: {}", run.crash_message());
                run.output.status.as_ref().err().inspect(|error| println!("  {error}"));
                run.crashes.iter().for_each(|crash| println!("  {}", crash.display()));
            }
            clean += usize::from(run.is_clean());
            executions += run.executions;
            crashes += run.crashes.len();
        }
    }
    if crashes > 0 {
        println!("copy a crashing input to {REGRESSIONS_DIR}/TARGET to make it a regression test");
    }
    let total = targets.len();
    println!("{clean} targets clean of {total}, {executions} executions, {crashes} crashes");
    Ok(clean == total && total > 0)
}

/// Plants all bugs in one copy (each affects another target) and fuzzes it from an empty corpus.
fn find_planted_bugs(original: &Fuzzer, targets: &[Target], seconds: u64) -> Result<bool> {
    let target_of = |bug: &Mutation| targets.iter().find(|target| bug.entry["target"] == *target.name);
    let mut bugs = mutation::read_table(PLANTED_BUGS_FILE)?;
    let all_targets = original.targets()?;
    for bug in &bugs {
        let name = paths::json_string(&bug.entry, "target")?;
        mutation::check_names(&[&name], all_targets.iter().map(|target| target.name.as_str()))?;
    }
    bugs.retain(|bug| target_of(bug).is_some());
    let copy = paths::repo(WORK_DIR).join("tree");
    mutation::sync_copy(&copy, &bugs)?;
    paths::write(&copy.join(LOCK_FILE), paths::read(LOCK_FILE)?.as_bytes())?;
    let mutated = Fuzzer::build(&copy, "planted")?;
    let _may_not_exist = fs::remove_dir_all(&mutated.dir);
    let mut found = 0;
    for (bug, target) in bugs.iter().filter_map(|bug| Some((bug, target_of(bug)?))) {
        println!("{}: {}", bug.name, bug.description);
        let run = mutated.fuzz(target, seconds, None)?;
        match confirm_crash(&run, bug, original.cmd(target, 5)) {
            Ok(()) => {
                found += 1;
                println!("  found after {} executions: {}", run.executions, run.crash_message());
            }
            Err(error) => println!("  NOT FOUND in {} executions: {error}", run.executions),
        }
    }
    println!("{found} planted bugs found of {}", bugs.len());
    Ok(found == bugs.len() && found > 0)
}

/// Succeeds if the run crashed because of this bug: with its message, on an input that the original code handles.
fn confirm_crash(run: &FuzzRun, bug: &Mutation, original: Cmd) -> Result {
    let input = run.crashes.first().ok_or("no crash")?;
    if !run.output.text.contains(&paths::json_string(&bug.entry, "says")?) {
        return Err(format!("an unrelated crash: {}", run.crash_message()));
    }
    let status = original.arg(input).output().status;
    status.map_err(|error| format!("the input also crashes without the bug: {error}"))
}
