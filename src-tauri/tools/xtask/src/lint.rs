//! `cargo xtask lint`: static checks of the sources and of the dependencies' licences.

use std::{collections::BTreeSet, env::consts::EXE_SUFFIX, time::Instant};

use serde_json::Value;

use crate::{
    Result,
    counts::Counts,
    paths,
    process::Cmd,
    setup::{self, Level},
    step::{self, Step, StepKind},
};

/// Allowed for npm packages in addition to the licences in `deny.toml`; the fonts are under the OFL.
const NPM_LICENCES: [&str; 2] = ["0BSD", "OFL-1.1"];

fn clippy() -> Step {
    // Some test suites compile on Linux only.
    let targets = if cfg!(target_os = "linux") { "--all-targets" } else { "" };
    let line = format!("cargo clippy --workspace {targets} -- --deny warnings");
    Step::new("clippy", StepKind::Check, Cmd::new(&line, 60))
}

/// The checks of the sources other than Clippy.
pub fn source_steps() -> Vec<Step> {
    let checks = [
        ("TypeScript types", "npm --prefix ui run typecheck"),
        ("biome", "npm --prefix ui run lint"),
        ("rustfmt", "cargo fmt --all -- --check"),
    ];
    let step = |(name, line)| Step::new(name, StepKind::Check, Cmd::new(line, 60));
    let python = |(name, line)| Step::new(name, StepKind::Check, setup::python(line));
    let python = [("ruff", "-m ruff check"), ("mypy", "-m mypy")].map(python);
    checks.map(step).into_iter().chain(python).collect()
}

/// Fails if a finished build had warnings, which cargo repeats without compiling.
pub fn check_warnings(build: Cmd) -> Counts {
    check("clippy", || {
        Ok(diagnostics(&build.arg("--message-format=json").read()?))
    })
}

/// The distinct messages of the compiler in cargo's JSON output.
fn diagnostics(output: &str) -> Vec<String> {
    let messages = output
        .lines()
        .filter_map(|line| serde_json::from_str::<Value>(line).ok());
    let texts = messages.filter_map(|message| Some(format!("\n{}", message["message"]["rendered"].as_str()?)));
    Vec::from_iter(BTreeSet::from_iter(texts))
}

pub fn check_npm_licences() -> Counts {
    check("npm licences", || {
        rejected_npm_packages(&paths::read_json("ui/package-lock.json")?, &paths::read("deny.toml")?)
    })
}

/// Runs a check that passes if it finds nothing, and prints its result.
fn check(name: &str, find: impl FnOnce() -> Result<Vec<String>>) -> Counts {
    let start = Instant::now();
    let findings = find().unwrap_or_else(|error| vec![format!("\n{error}")]);
    step::print_result(name, findings.is_empty(), start.elapsed(), &findings.concat());
    Counts::single(findings.is_empty())
}

/// Returns whether all checks passed.
pub fn run(with_crates: bool) -> Result<bool> {
    setup::prepare(Level::Tests)?;
    let sources = step::run_parallel([clippy()].into_iter().chain(source_steps()).collect());
    let passed = check_npm_licences().failed == 0 && sources.failed == 0;
    if !with_crates {
        return Ok(passed);
    }
    let deny = cargo_deny()?.args(["--workspace", "--locked", "check", "licenses", "bans"]);
    let crates = Step::new("crate licences and bans", StepKind::Check, deny).run();
    Ok(passed && crates.failed == 0)
}

/// Installs cargo-deny on first use. That takes minutes, which is why CI leaves it out.
fn cargo_deny() -> Result<Cmd> {
    if paths::is_installed("cargo-deny") {
        return Ok(Cmd::new("cargo deny", 10));
    }
    let program = paths::repo(format!("target/tools/bin/cargo-deny{EXE_SUFFIX}"));
    if !program.is_file() {
        Cmd::new(
            "cargo install cargo-deny@0.19.0 --locked --debug --root target/tools",
            60,
        )
        .run()?;
    }
    Ok(Cmd::program(program, 10))
}

/// A line for each shipped npm package without an allowed licence. Expressions other than `A OR B` are rejected.
fn rejected_npm_packages(lock: &Value, deny_toml: &str) -> Result<Vec<String>> {
    let is_allowed = |id: &str| NPM_LICENCES.contains(&id) || deny_toml.contains(&format!("\n    \"{id}\","));
    let packages = lock["packages"]
        .as_object()
        .ok_or("the npm lock file has no packages")?;
    let shipped = packages.iter().filter(|(_, package)| package["dev"] != true);
    let rejected = shipped.filter_map(|(name, package)| {
        let licence = package["license"].as_str().unwrap_or("no licence");
        let allowed = !licence.contains(" AND ") && licence.trim_matches(['(', ')']).split(" OR ").any(is_allowed);
        (!allowed).then(|| format!("\n  {name}: {licence}"))
    });
    Ok(rejected.collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_warning_of_a_library_and_its_tests_is_reported_once() {
        let warning = r#"{"reason":"compiler-message","message":{"rendered":"warning: unused"}}"#;
        let finished = r#"{"reason":"build-finished","success":true}"#;
        assert!(diagnostics(finished).is_empty());
        let output = [warning, "Compiling", warning, finished].join("\n");
        assert_eq!(diagnostics(&output), ["\nwarning: unused"]);
    }

    #[test]
    fn shipped_npm_packages_need_an_allowed_licence() {
        let lock = serde_json::json!({ "packages": {
            "bare": {},
            "both": { "license": "(MIT OR ISC) AND GPL-3.0" },
            "choice": { "license": "(GPL-3.0 OR MIT)" },
            "copyleft": { "license": "GPL-3.0" },
            "tool": { "license": "GPL-3.0", "dev": true },
        }});
        let rejected = rejected_npm_packages(&lock, &paths::read("deny.toml").unwrap()).unwrap();
        let expected = "\n  bare: no licence\n  both: (MIT OR ISC) AND GPL-3.0\n  copyleft: GPL-3.0";
        assert_eq!(rejected.concat(), expected);
    }
}
