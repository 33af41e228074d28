//! `cargo xtask start`: builds the optimised program and opens its window, or plays the demo if there is no display.

use std::{env, process::Command};

use crate::{
    Result, paths, process,
    setup::{self, Level},
};

/// Returns the program's exit code.
pub fn run(args: &[&str]) -> Result<i32> {
    let is_set = |name| env::var_os(name).is_some_and(|value| !value.is_empty());
    let mut command;
    if is_set("DISPLAY") || is_set("WAYLAND_DISPLAY") {
        setup::prepare(Level::Window)?;
        command = cargo_run("sealroad-desktop");
    } else {
        setup::prepare(Level::Cli)?;
        println!("No display (DISPLAY and WAYLAND_DISPLAY are not set): playing the demo in the terminal.");
        command = cargo_run("sealroad");
        command.env(setup::WITHOUT_UI, "1").args(["demo", "--play"]);
        if !args.iter().any(|arg| *arg == "--out" || arg.starts_with("--out=")) {
            command.arg("--out").arg(paths::repo("target/journey"));
        }
    }
    let status = command.args(args).status().map_err(|error| format!("cargo: {error}"))?;
    Ok(status.code().unwrap_or(1))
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
    fn paths_are_relative_to_the_callers_directory() {
        let command = cargo_run("sealroad-desktop");
        assert_eq!(command.get_current_dir(), None);
        assert!(command.get_args().any(|arg| Path::new(arg).is_absolute()));
    }
}
