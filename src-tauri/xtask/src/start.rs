//! `cargo xtask start`: builds the optimised program and opens its window, or plays the demo if there is no display.

use std::{env, process::Command};

use crate::{
    Result, paths, process,
    setup::{self, Level},
};

/// Returns the program's exit code.
pub fn run(args: &[&str]) -> Result<i32> {
    let is_set = |name: &str| env::var_os(name).is_some_and(|value| !value.is_empty());
    let mut command;
    if let Some(reason) = why_no_display(env::consts::OS, is_set) {
        setup::prepare(Level::Cli)?;
        println!("No display ({reason}): playing the demo in the terminal.");
        command = cargo_run("sealroad");
        command.env(setup::WITHOUT_UI, "1").args(["demo", "--play"]);
        if !args.iter().any(|arg| *arg == "--out" || arg.starts_with("--out=")) {
            command.arg("--out").arg(paths::repo("target/journey"));
        }
    } else {
        setup::prepare(Level::Window)?;
        command = cargo_run("sealroad-desktop");
    }
    let status = command.args(args).status().map_err(|error| format!("cargo: {error}"))?;
    Ok(status.code().unwrap_or(1))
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
    command.args(["run", "--profile", "fast", "--package", program, "--bin", program]);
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
