//! Development tasks: set up, start, test, benchmark and bundle a checkout.
//!
//! Depends only on `serde_json`, so that it compiles in seconds on a fresh machine.

use std::{env, process::ExitCode};

mod bench;
#[cfg(test)]
#[cfg(unix)]
mod build_script_tests;
mod builds;
mod bundle;
mod clock;
mod compiler;
mod counts;
mod fuzz;
mod ignored;
mod installs;
mod lint;
mod long;
mod mutants;
mod mutation;
mod paths;
mod pictures;
mod process;
mod programs;
mod seaweedfs;
mod setup;
mod start;
mod step;
mod subset;
mod suites;
mod targets;
mod test;
mod threshold;
mod wine;

/// Errors are messages for the developer.
type Result<T = ()> = std::result::Result<T, String>;

const USAGE: &str = "usage: cargo xtask COMMAND
  start [ARGS]             build and open the window, passing ARGS such as --data DIR;
                           without a display, show one trade on four validators in the terminal
  test                     run the unit, call, UI and compatibility tests
  test --e2e [--lint]      run the others: windows, the terminal, networks and faults
  test --all [--lint]      run both levels; --lint adds the checks of `lint --quick`
  test FILTER              build and run only the tests whose names or UI paths contain FILTER
  test SUITE [FILTER]      likewise within one suite: calls, ui, python, tidy, a crate's name, ...
  test --long [FILTER]     lint, and run both levels, the long tests, fuzzing and mutation testing (hours)
  test --long --part NAME...
                           run only these: lint, suites, future, mutants, fuzz, planted, builds, installs, wine, clone
  test --system NAME       run the Rust and UI tests of one business system
  bench [NAME]             run the benchmarks and compare the results with their thresholds
  lint [--quick]           check formatting, lints, types and licences; --quick leaves out the crates' licences
  mutants [NAME...]        inject safety bugs into a copy and check that the simulation catches each
  fuzz [--seconds N] [--planted] [TARGET...]
                           fuzz the parsers of untrusted input for N seconds each (default 60);
                           --planted injects bugs into a copy and checks that the fuzzer finds each
  builds                   check that validators of an older commit and of this one reach consensus
  pictures [PROGRAM]       make the pictures of the guide and the README in docs/pictures
  bundle [--target SYSTEM] build the installer in target/bundle; on Linux also that for windows
  installs [FILE...]       install from Git and from the .deb, and do the main job with each;
                           or only with these installed programs or .deb files
  wine [INSTALLER PROGRAM] install the Windows build under Wine and exchange data with the Linux
                           one; both are built unless their paths are given";

fn main() -> ExitCode {
    if let Some(code) = compiler::run_if_wrapper() {
        return code;
    }
    let args: Vec<String> = env::args().skip(1).collect();
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    let passed = match args.as_slice() {
        ["start", rest @ ..] => start::run(rest).map(|code| std::process::exit(code)),
        ["test", rest @ ..] => match test::Selection::parse(rest) {
            Ok(selection) => Ok(test::run(&selection)),
            Err(error) => return usage_error(&error),
        },
        ["bench", name @ ..] if name.len() <= 1 => match bench::select_benchmarks(name.first().copied()) {
            Ok(benchmarks) => bench::run(benchmarks),
            Err(error) => return usage_error(&error),
        },
        ["lint"] => lint::run(true),
        ["lint", "--quick"] => lint::run(false),
        ["mutants", names @ ..] => mutants::run(names),
        ["fuzz", rest @ ..] => fuzz::run(rest),
        ["builds"] => builds::run(),
        ["pictures"] => pictures::run(None),
        ["pictures", program] => pictures::run(Some(program)),
        ["bundle"] => bundle::run(None).map(|_| true),
        ["bundle", "--target", system] => bundle::run(Some(system)).map(|_| true),
        ["installs", files @ ..] => installs::run(files),
        ["wine"] => wine::run(None),
        ["wine", installer, program] => wine::run(Some([installer, program])),
        _ => return usage_error(USAGE),
    };
    let passed = passed.inspect_err(|error| eprintln!("{error}"));
    ExitCode::from(u8::from(passed != Ok(true)))
}

fn usage_error(message: &str) -> ExitCode {
    eprintln!("{message}");
    ExitCode::from(2)
}
