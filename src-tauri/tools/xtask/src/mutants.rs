//! `cargo xtask mutants`: mutation testing of the safety-critical code.
//!
//! Each mutant is built in a copy of the repository and simulated until an invariant fails. One that survives shows a
//! blind spot of the simulation.

use std::{
    fs,
    path::{Path, PathBuf},
    slice,
};

use serde_json::Value;

use crate::{
    Result,
    mutation::{self, Mutation},
    paths,
    process::Cmd,
};

/// The mutations, each with the simulation's arguments in `plan`.
pub const MUTANTS_FILE: &str = "tests/sim/mutants.json";
/// Seeds to try before a mutant counts as a survivor.
const MAX_SEEDS: u64 = 60;

/// Returns whether all named mutants (or all, if none is named) were caught.
pub fn run(names: &[&str]) -> Result<bool> {
    let mut mutants = mutation::read_table(MUTANTS_FILE)?;
    mutation::check_names(names, mutants.iter().map(|mutant| mutant.name.as_str()))?;
    mutants.retain(|mutant| names.is_empty() || names.contains(&mutant.name.as_str()));
    println!("building the unmodified program");
    let original = build("original", &[])?;
    let mut survivors = Vec::new();
    for mutant in &mutants {
        println!("{}: {}", mutant.name, mutant.description);
        if let Err(error) = check_mutant_caught(mutant, &original) {
            println!("  NOT CAUGHT: {error}");
            survivors.push(mutant.name.as_str());
        }
    }
    let caught = mutants.len() - survivors.len();
    let survived = survivors.len();
    println!("{caught} caught, {survived} survived {}", survivors.join(", "));
    Ok(survivors.is_empty())
}

fn build(name: &str, mutations: &[Mutation]) -> Result<PathBuf> {
    let dir = paths::repo("target/mutants");
    mutation::sync_copy(&dir.join("tree"), mutations)?;
    Cmd::new("cargo build --locked --package sim --example simulate", 60)
        .arg("--manifest-path")
        .arg(dir.join("tree/Cargo.toml"))
        .env("CARGO_TARGET_DIR", dir.join("target"))
        .read()?;
    let program = dir.join(name);
    fs::copy(dir.join("target/debug/examples/simulate"), &program).map_err(paths::io_error(&program))?;
    Ok(program)
}

/// Succeeds if a seed fails with the mutant, and all seeds up to it pass without.
fn check_mutant_caught(mutant: &Mutation, original: &Path) -> Result {
    let mutated = build("mutated", slice::from_ref(mutant))?;
    let failure = first_failure(&mutated, mutant, MAX_SEEDS)?;
    let (seed, report) = failure.ok_or(format!("survived {MAX_SEEDS} seeds"))?;
    println!("  caught with seed {seed}: {report}");
    match first_failure(original, mutant, seed + 1)? {
        Some((seed, report)) => Err(format!("seed {seed} also fails without the mutation: {report}")),
        None => Ok(()),
    }
}

/// The first of `seeds` seeds that violates an invariant, with a description and the command that repeats it.
fn first_failure(program: &Path, mutant: &Mutation, seeds: u64) -> Result<Option<(u64, String)>> {
    for seed in 0..seeds {
        let plan = mutant.entry["plan"].as_array().into_iter().flatten();
        let cmd = Cmd::program(program, 10).args(["--seed", &seed.to_string()]);
        let output = cmd.args(plan.filter_map(Value::as_str)).output();
        // Validators that halt print messages before the report.
        let mut reports = output.text.lines().filter_map(|line| serde_json::from_str(line).ok());
        let report = reports.find(|report: &Value| report["ok"].is_boolean());
        let report = report.ok_or_else(|| format!("no report ({:?})\n{}", output.status, output.text))?;
        if report["ok"] == false {
            let text = |pointer| report.pointer(pointer).and_then(Value::as_str).unwrap_or_default();
            let [rule, scenario, details, command] =
                ["/broken/rule", "/scenario", "/broken/what", "/command"].map(text);
            return Ok(Some((
                seed,
                format!("{rule} in {scenario}: {details:.160}\n  {command}"),
            )));
        }
    }
    Ok(None)
}
