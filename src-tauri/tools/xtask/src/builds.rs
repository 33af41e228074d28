//! `cargo xtask builds`: runs validators of the previous release and of this checkout in one alliance.

use std::{fs, path::PathBuf};

use crate::{
    Result, paths,
    process::Cmd,
    setup::{self, Level},
    step::{Step, StepKind},
    threshold::{Metric::Before, Threshold::Min},
};

const PREVIOUS_RELEASE: &str = "3c59a4466";

/// Returns whether both builds reached consensus.
pub fn run() -> Result<bool> {
    setup::prepare(Level::Cli)?;
    let test = Cmd::new(
        "cargo test --workspace --test faults -- --ignored mixed_builds rolling_upgrade",
        60,
    );
    let test = test.env("SEALROAD_RELEASED_BUILD", build_commit(PREVIOUS_RELEASE)?);
    let step = Step::new("validators of two builds", StepKind::Tests, test);
    Ok(step.require([Min(Before("passed"), 2.0)]).run().failed == 0)
}

/// Builds the CLI of a commit, unless an earlier run has.
fn build_commit(commit: &str) -> Result<PathBuf> {
    let program = paths::repo(format!("target/builds/sealroad-{commit}"));
    if program.is_file() {
        return Ok(program);
    }
    let exists = Cmd::new(&format!("git cat-file -e {commit}^{{commit}}"), 1).read();
    exists.map_err(|_| format!("commit {commit} is not in this clone; run `git fetch --unshallow`"))?;
    println!("building commit {commit}");
    let dir = paths::repo("target/builds/source");
    let _may_not_exist = fs::remove_dir_all(&dir);
    fs::create_dir_all(&dir).map_err(paths::io_error(&dir))?;
    let archive = dir.join("source.tar");
    Cmd::new("git archive --output", 2).arg(&archive).arg(commit).read()?;
    Cmd::new("tar -xf", 2).arg(&archive).arg("-C").arg(&dir).read()?;
    Cmd::new("cargo build --locked --package sealroad --manifest-path", 90)
        .arg(dir.join("Cargo.toml"))
        .env("CARGO_TARGET_DIR", dir.join("target"))
        .read()?;
    fs::copy(dir.join("target/debug/sealroad"), &program).map_err(paths::io_error(&program))?;
    // The build directory takes gigabytes and is never needed again.
    fs::remove_dir_all(&dir).map_err(paths::io_error(&dir))?;
    Ok(program)
}
