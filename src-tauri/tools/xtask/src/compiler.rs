//! Stands between cargo and rustc, for three things that a profile cannot express: tests are not optimised with
//! their crate, a crate is compiled incrementally from its second build on, and Clippy checks the code while it is
//! compiled.

use std::{
    env,
    ffi::OsString,
    path::{Path, PathBuf},
    process::{Command, ExitCode},
};

use crate::paths;

/// Tells xtask that cargo has started it as the wrapper, and whether to lint.
const MODE: &str = "SEALROAD_COMPILER_MODE";
const LINT: &str = "lint";

/// The variables that make a cargo command compile through this program.
pub fn variables(lint: bool) -> Vec<(&'static str, OsString)> {
    let (wrapper, mode) = if lint {
        // Cargo keeps this wrapper's output apart, so nothing that was built without Clippy passes as checked.
        ("RUSTC_WORKSPACE_WRAPPER", LINT)
    } else if env::var_os("RUSTC_WRAPPER").is_none() {
        // This wrapper's output is shared with plain cargo.
        ("RUSTC_WRAPPER", "build")
    } else {
        return Vec::new();
    };
    let mut variables = vec![
        (wrapper, paths::this_program().into()),
        (MODE, mode.into()),
        // Keeps what cargo knows of the plain compiler, which it could not ask again under `faketime`.
        ("CARGO_CACHE_RUSTC_INFO", "0".into()),
    ];
    if cfg!(target_os = "linux") {
        // Huge pages spare the compiler's allocator many page faults, which are dear in a virtual machine.
        variables
            .extend(["MALLOC_CONF", "_RJEM_MALLOC_CONF"].map(|name| (name, "thp:always,metadata_thp:always".into())));
    }
    variables
}

/// Runs the compiler if cargo has started this program as its wrapper.
pub fn run_if_wrapper() -> Option<ExitCode> {
    let lint = env::var_os(MODE)? == LINT && env::var_os("CARGO_PRIMARY_PACKAGE").is_some();
    let mut words = command_line(env::args_os().skip(1).collect(), lint);
    let is_ours = env::var_os("CARGO_MANIFEST_DIR").is_some_and(|dir| Path::new(&dir).starts_with(paths::repo("")));
    if is_ours && env::var_os("CARGO_INCREMENTAL").is_none() {
        words.extend(incremental_flag(&words));
    }
    let (program, args) = words.split_first()?;
    match Command::new(program).args(args).status() {
        Ok(status) if status.success() => return Some(ExitCode::SUCCESS),
        Ok(status) if status.code().is_some() => {}
        Ok(signal) => eprintln!("{}: {signal}", program.display()),
        Err(error) => eprintln!("{}: {error}", program.display()),
    }
    Some(ExitCode::FAILURE)
}

/// Turns on incremental compilation for a crate that was compiled before. It would slow a first build by a quarter.
fn incremental_flag(words: &[OsString]) -> Option<OsString> {
    let value_of = |flag: &str| words.iter().skip_while(|word| *word != flag).nth(1);
    let out_dir = PathBuf::from(value_of("--out-dir")?);
    let name = value_of("--crate-name")?.to_str()?;
    let hash = words
        .iter()
        .find_map(|word| word.to_str()?.strip_prefix("extra-filename="))?;
    let mut flag = OsString::from("-Cincremental=");
    flag.push(out_dir.with_file_name("incremental"));
    out_dir.join(format!("{name}{hash}.d")).exists().then_some(flag)
}

/// `words` are the path of rustc and its arguments.
fn command_line(mut words: Vec<OsString>, lint: bool) -> Vec<OsString> {
    let is_test = words.iter().any(|word| word == "--test");
    let is_library = words.windows(2).any(|pair| pair == ["--crate-type", "lib"]);
    if is_test && words.iter().any(|word| word == "opt-level=1" || word == "opt-level=2") {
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
    fn tests_are_not_optimised_with_their_crate() {
        for level in [1, 2] {
            let unoptimised = format!("rustc -Cdebug-assertions=off --test -C opt-level={level} -Copt-level=0");
            assert_eq!(
                rewritten(&format!("rustc --test -C opt-level={level}"), false),
                *unoptimised
            );
        }
    }

    #[test]
    fn only_a_second_compilation_is_incremental() {
        let profile = paths::repo(format!("target/tmp/xtask-compiler-{}", std::process::id()));
        let line = "rustc --crate-name goods -C extra-filename=-1a --out-dir";
        let mut words = Vec::from_iter(line.split(' ').map(OsString::from));
        words.push(profile.join("deps").into());
        paths::write(&profile.join("deps/goods-2b.d"), b"").unwrap();
        assert_eq!(incremental_flag(&words), None);
        paths::write(&profile.join("deps/goods-1a.d"), b"").unwrap();
        let expected = format!("-Cincremental={}", profile.join("incremental").display());
        assert_eq!(incremental_flag(&words), Some(expected.into()));
        std::fs::remove_dir_all(profile).unwrap();
    }

    #[test]
    fn clippy_compiles_tests_and_programs() {
        for line in ["rustc --test", "rustc --crate-type bin"] {
            assert_eq!(rewritten(line, true), *format!("clippy-driver {line}"));
        }
    }
}
