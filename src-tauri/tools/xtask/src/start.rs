//! `cargo xtask start`: builds the program and opens its window, or shows an overview if there is no display.

use std::{
    env,
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

use serde_json::Value;

use crate::{
    Result, compiler, paths, process,
    setup::{self, Level},
};

/// What a first build takes, roughly; see docs/performance.md.
const TERMINAL_CPU_MINUTES: usize = 26;
const DESKTOP_CPU_MINUTES: usize = 31;
/// Our crates are built one after the other, so that more cores than these gain little.
const USEFUL_CORES: usize = 4;
/// Cargo sets this for all that it runs, xtask included.
const CHEAP_TEST_KEYS: &str = "SEALROAD_CHEAP_TEST_KEYS";

/// Returns the program's exit code.
pub fn run(args: &[&str]) -> Result<i32> {
    let is_set = |name: &str| env::var_os(name).is_some_and(|value| !value.is_empty());
    let mut command;
    if let Some(reason) = why_no_display(env::consts::OS, is_set) {
        println!("No display ({reason}): showing one trade in the terminal instead of the window.");
        announce("sealroad", "the terminal program", TERMINAL_CPU_MINUTES);
        setup::prepare(Level::Cli)?;
        // The documents need its fonts, and the passport is one of its pages.
        setup::prepare_ui()?;
        command = user_command(&build("sealroad")?);
        command.args(["demo", "--overview"]);
        if !args.iter().any(|arg| *arg == "--out" || arg.starts_with("--out=")) {
            command.arg("--out").arg(paths::repo("target/journey"));
        }
    } else {
        announce("sealroad-desktop", "the desktop program", DESKTOP_CPU_MINUTES);
        setup::prepare(Level::Window)?;
        command = user_command(&build("sealroad-desktop")?);
    }
    let status = command
        .args(args)
        .status()
        .map_err(|error| format!("cannot start the program: {error}"))?;
    Ok(status.code().unwrap_or(1))
}

fn announce(program: &str, description: &str, cpu_minutes: usize) {
    if paths::repo(format!("target/debug/{program}{}", env::consts::EXE_SUFFIX)).exists() {
        println!("Building what has changed in {description}: seconds if nothing has, otherwise a few minutes.");
    } else {
        let minutes = cpu_minutes.div_ceil(process::cores().min(USEFUL_CORES));
        println!("Building the user interface and {description} for the first time: about {minutes} minutes.");
    }
}

fn why_no_display(system: &str, is_set: impl Fn(&str) -> bool) -> Option<&'static str> {
    match system {
        "windows" | "macos" => is_set("SSH_CONNECTION").then_some("this is an SSH session"),
        _ if is_set("DISPLAY") || is_set("WAYLAND_DISPLAY") => None,
        _ => Some("DISPLAY and WAYLAND_DISPLAY are not set"),
    }
}

/// Builds a program with the features of the tests; see `examples/test-features.rs`.
pub fn build(program: &str) -> Result<PathBuf> {
    let mut cargo = process::clean_command("cargo");
    cargo.current_dir(paths::repo("")).stderr(Stdio::inherit());
    cargo.envs(compiler::variables(false));
    cargo.args(["build", "--workspace", "--example", "test-features", "--bin", program]);
    cargo.arg("--message-format=json-render-diagnostics");
    let output = cargo.output().map_err(|error| format!("cargo: {error}"))?;
    String::from_utf8_lossy(&output.stdout)
        .lines()
        .filter_map(|line| serde_json::from_str::<Value>(line).ok())
        .filter(|message| message["target"]["name"] == program)
        .find_map(|message| message["executable"].as_str().map(PathBuf::from))
        .ok_or(format!("cargo could not build {program}"))
}

/// Keeps the caller's working directory, to which paths in the arguments are relative.
fn user_command(program: &Path) -> Command {
    let mut command = process::clean_command(program);
    command.env_remove(CHEAP_TEST_KEYS);
    command
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_linux_names_its_display() {
        for system in ["windows", "macos"] {
            assert_eq!(why_no_display(system, |_| false), None);
            assert!(why_no_display(system, |name| name == "SSH_CONNECTION").is_some());
        }
        assert!(why_no_display("linux", |_| false).is_some());
        assert_eq!(why_no_display("linux", |name| name == "WAYLAND_DISPLAY"), None);
    }

    #[test]
    fn paths_are_relative_to_the_callers_directory() {
        assert_eq!(user_command(Path::new("sealroad")).get_current_dir(), None);
    }

    #[test]
    fn started_program_derives_keys_at_the_full_cost() {
        assert!(paths::read(".cargo/config.toml").unwrap().contains(CHEAP_TEST_KEYS));
        let command = user_command(Path::new("sealroad"));
        assert!(
            command
                .get_envs()
                .any(|(name, value)| name == CHEAP_TEST_KEYS && value.is_none())
        );
    }
}
