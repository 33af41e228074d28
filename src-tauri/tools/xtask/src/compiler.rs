//! Stands between cargo and rustc while the tests are built, for two things that a profile cannot express: unit tests
//! are not optimised with their crate, and Clippy checks the code while it is compiled.

use std::{
    env,
    ffi::OsString,
    process::{Command, ExitCode},
};

use crate::process::Cmd;

/// Tells xtask that cargo has started it as the wrapper, and whether to lint.
const MODE: &str = "SEALROAD_COMPILER_MODE";
const LINT: &str = "lint";

/// Makes a cargo command compile through this program.
pub fn wrap(cargo: Cmd, lint: bool) -> Cmd {
    let xtask = env::current_exe().unwrap_or_else(|_| "xtask".into());
    if lint {
        // Cargo keeps this wrapper's output apart, so nothing that was built without Clippy passes as checked.
        cargo.env("RUSTC_WORKSPACE_WRAPPER", xtask).env(MODE, LINT)
    } else if env::var_os("RUSTC_WRAPPER").is_none() {
        // This wrapper's output is shared with `start` and plain cargo.
        cargo.env("RUSTC_WRAPPER", xtask).env(MODE, "build")
    } else {
        cargo
    }
}

/// Runs the compiler if cargo has started this program as its wrapper.
pub fn run_if_wrapper() -> Option<ExitCode> {
    let lint = env::var_os(MODE)? == LINT && env::var_os("CARGO_PRIMARY_PACKAGE").is_some();
    let words = command_line(env::args_os().skip(1).collect(), lint);
    let (program, args) = words.split_first()?;
    match Command::new(program).args(args).status() {
        Ok(status) if status.success() => return Some(ExitCode::SUCCESS),
        Ok(status) if status.code().is_some() => {}
        Ok(signal) => eprintln!("{}: {signal}", program.display()),
        Err(error) => eprintln!("{}: {error}", program.display()),
    }
    Some(ExitCode::FAILURE)
}

/// `words` are the path of rustc and its arguments.
fn command_line(mut words: Vec<OsString>, lint: bool) -> Vec<OsString> {
    let is_test = words.iter().any(|word| word == "--test");
    let is_library = words.windows(2).any(|pair| pair == ["--crate-type", "lib"]);
    if is_test && words.iter().any(|word| word == "opt-level=1") {
        // Level 0 would turn debug assertions on. This comes first, so that a profile can still ask for them.
        words.insert(1, "-Cdebug-assertions=off".into());
        words.push("-Copt-level=0".into());
    }
    // A library is checked with its unit tests. Clippy's driver would make its code slower.
    if lint && !is_library {
        words.insert(0, "clippy-driver".into());
    }
    words
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rewritten(line: &str, lint: bool) -> OsString {
        command_line(line.split(' ').map(OsString::from).collect(), lint).join(" ".as_ref())
    }

    #[test]
    fn libraries_are_compiled_as_for_start() {
        let line = "rustc --crate-type lib -C opt-level=1";
        assert_eq!(rewritten(line, false), line);
        assert_eq!(rewritten(line, true), line);
    }

    #[test]
    fn only_fully_optimised_crates_have_optimised_tests() {
        let unoptimised = "rustc -Cdebug-assertions=off --test -C opt-level=1 -Copt-level=0";
        assert_eq!(rewritten("rustc --test -C opt-level=1", false), unoptimised);
        let optimised = "rustc --test -C opt-level=2";
        assert_eq!(rewritten(optimised, false), optimised);
    }

    #[test]
    fn clippy_compiles_tests_and_programs() {
        for line in ["rustc --test", "rustc --crate-type bin"] {
            assert_eq!(rewritten(line, true), *format!("clippy-driver {line}"));
        }
    }
}
