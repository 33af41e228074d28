//! `cargo xtask start`: builds the program and opens its window, or plays the demo if there is no display.

use std::{env, process::Command};

use crate::{
    Result, paths, process,
    setup::{self, Level},
};

/// What a first build takes, roughly; see docs/performance.md.
const TERMINAL_CPU_MINUTES: usize = 20;
const DESKTOP_CPU_MINUTES: usize = 26;
/// Our crates are built one after the other, so that more cores than these gain little.
const USEFUL_CORES: usize = 4;

/// Returns the program's exit code.
pub fn run(args: &[&str]) -> Result<i32> {
    let is_set = |name: &str| env::var_os(name).is_some_and(|value| !value.is_empty());
    let mut command;
    if let Some(reason) = why_no_display(env::consts::OS, is_set) {
        println!("No display ({reason}): playing the demo in the terminal.");
        announce("sealroad", "the terminal program", TERMINAL_CPU_MINUTES);
        setup::prepare(Level::Cli)?;
        // The documents need its fonts, and the passport is one of its pages.
        setup::prepare_ui()?;
        command = cargo_run("sealroad");
        command.args(["demo", "--play", "--documents"]);
        if !args.iter().any(|arg| *arg == "--out" || arg.starts_with("--out=")) {
            command.arg("--out").arg(paths::repo("target/journey"));
        }
    } else {
        announce("sealroad-desktop", "the desktop program", DESKTOP_CPU_MINUTES);
        setup::prepare(Level::Window)?;
        command = cargo_run("sealroad-desktop");
    }
    let status = command.args(args).status().map_err(|error| format!("cargo: {error}"))?;
    Ok(status.code().unwrap_or(1))
}

fn announce(program: &str, description: &str, cpu_minutes: usize) {
    if paths::repo(format!("target/start/{program}{}", env::consts::EXE_SUFFIX)).exists() {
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

/// Keeps the caller's working directory, to which paths in the arguments are relative.
fn cargo_run(program: &str) -> Command {
    let mut command = process::clean_command("cargo");
    command.args(["run", "--profile", "start", "--package", program, "--bin", program]);
    command.arg("--manifest-path").arg(paths::repo("Cargo.toml")).arg("--");
    command
}

#[cfg(test)]
mod tests {
    use std::path::Path;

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
        let command = cargo_run("sealroad-desktop");
        assert_eq!(command.get_current_dir(), None);
        assert!(command.get_args().any(|arg| Path::new(arg).is_absolute()));
    }
}
