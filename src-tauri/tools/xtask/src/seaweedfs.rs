//! Installs SeaweedFS, the S3 server of the website's end-to-end test and benchmark. Debian has no package of it.

use std::path::PathBuf;

use crate::{Result, paths, process::Cmd};

const PACKAGE: &str = "seaweedfs=4.18";
const PREFIX: &str = "target/seaweedfs";
const STAMP: &str = "target/seaweedfs/package.stamp";

pub fn program_dir() -> PathBuf {
    paths::repo(PREFIX).join("bin")
}

pub fn is_installed() -> bool {
    paths::read(STAMP).is_ok_and(|installed| installed == PACKAGE) || paths::is_installed("weed")
}

/// Without micromamba it only says what to do, so that the other tests still run.
pub fn install() -> Result {
    if !cfg!(target_os = "linux") || is_installed() {
        return Ok(());
    }
    if !paths::is_installed("micromamba") {
        println!("the website's test and benchmark need SeaweedFS: please install micromamba, or put `weed` in PATH");
        return Ok(());
    }
    println!("installing {PACKAGE}");
    let prefix = paths::repo(PREFIX);
    // micromamba refuses the remains of an interrupted installation.
    if prefix.exists() {
        std::fs::remove_dir_all(&prefix).map_err(paths::io_error(&prefix))?;
    }
    let create = Cmd::new("micromamba create --quiet --yes --channel conda-forge --prefix", 15);
    create.arg(prefix).arg(PACKAGE).read()?;
    paths::write(&paths::repo(STAMP), PACKAGE.as_bytes())
}
