//! `cargo xtask lint`: static checks of the sources and of the dependencies' licences.

use std::{env::consts::EXE_SUFFIX, time::Instant};

use serde_json::Value;

use crate::{
    Result, paths,
    process::Cmd,
    setup::{self, Level},
    step::{self, Step, StepKind},
};

/// Allowed for npm packages in addition to the licences in `deny.toml`; the fonts are under the OFL.
const NPM_LICENCES: [&str; 2] = ["0BSD", "OFL-1.1"];

/// The checks of the sources.
fn source_steps() -> Vec<Step> {
    // Some test suites compile on Linux only.
    let targets = if cfg!(target_os = "linux") { "--all-targets" } else { "" };
    let clippy = format!("cargo clippy --workspace {targets} -- --deny warnings");
    let checks = [
        ("clippy", clippy.as_str()),
        ("TypeScript types", "npm --prefix ui run typecheck"),
        ("biome", "npm --prefix ui run lint"),
        ("rustfmt", "cargo fmt --all -- --check"),
    ];
    let step = |(name, line)| Step::new(name, StepKind::Check, Cmd::new(line, 60));
    let python = |(name, line)| Step::new(name, StepKind::Check, setup::python(line));
    let python = [("ruff", "-m ruff check"), ("mypy", "-m mypy")].map(python);
    checks.map(step).into_iter().chain(python).collect()
}

/// `lint --quick` with the processor time that other steps leave.
pub fn in_background() -> Step {
    let nice = if cfg!(unix) { "nice -n 19" } else { "" };
    Step::new(
        "lint",
        StepKind::Check,
        Cmd::new(&format!("{nice} cargo xtask lint --quick"), 60),
    )
}

/// Returns whether all checks passed.
pub fn run(with_crates: bool) -> Result<bool> {
    setup::prepare(Level::Tests)?;
    let sources = step::run_parallel(source_steps());
    let start = Instant::now();
    let rejected = rejected_npm_packages(&paths::read_json("ui/package-lock.json")?, &paths::read("deny.toml")?)?;
    step::print_result("npm licences", rejected.is_empty(), start.elapsed(), &rejected.concat());
    let passed = sources.failed == 0 && rejected.is_empty();
    if !with_crates {
        return Ok(passed);
    }
    let deny = cargo_deny()?.args(["--workspace", "--locked", "check", "licenses", "bans"]);
    let crates = Step::new("crate licences and bans", StepKind::Check, deny).run();
    Ok(passed && crates.failed == 0)
}

/// Installs cargo-deny on first use. That takes minutes, which is why CI runs `lint --quick`.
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
