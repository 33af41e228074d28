//! `cargo xtask bundle`: builds the installer of one system, with both programs, in `target/bundle`.

mod licences;
mod unix;
pub mod windows;

use std::{env::consts::OS, path::PathBuf};

use crate::{Result, paths, process::Cmd};

const VERSION: &str = env!("CARGO_PKG_VERSION");
/// What every installer holds besides the programs. `tauri.conf.json` names this folder too.
const FILES_DIR: &str = "target/bundle/files";

/// Builds for `system`, by default this one, and returns the installer's path.
pub fn run(system: Option<&str>) -> Result<PathBuf> {
    let installer = match (system.unwrap_or(OS), OS) {
        ("windows", "windows" | "linux") => windows::build()?,
        ("linux", "linux") => unix::build_deb()?,
        ("macos", "macos") => unix::build_dmg()?,
        (system @ ("linux" | "macos" | "windows"), _) => {
            return Err(format!("the installer for {system} cannot be built on {OS}"));
        }
        (system, _) => return Err(format!("unknown target {system}; choose from linux, macos, windows")),
    };
    println!("the installer is {}", installer.display());
    Ok(installer)
}

/// `platform` is Rust's `OS-ARCH`, as in the manifest of updates.
fn installer_path(platform: &str, ending: &str) -> PathBuf {
    paths::repo(format!("target/bundle/sealroad-{VERSION}-{platform}{ending}"))
}

/// Builds both programs at once, so that their dependencies are compiled once.
fn cargo_build(cargo: Cmd, target_dir: &str) -> Cmd {
    let programs = ["sealroad", "sealroad-desktop"].map(|name| ["--package", name, "--bin", name]);
    let cargo = cargo.args(["build", "--release", "--locked", "--target-dir", target_dir]);
    cargo.args(programs.concat())
}

/// Fills [`FILES_DIR`] for a Rust target.
fn write_files(target: &str) -> Result<PathBuf> {
    let dir = paths::repo(FILES_DIR);
    paths::empty_dir(&dir)?;
    paths::copy(&paths::repo("LICENSE"), &dir.join("LICENSE.txt"))?;
    paths::copy(&paths::repo("ui/dist/verify.html"), &dir.join("verify.html"))?;
    paths::write(
        &dir.join("THIRD-PARTY-LICENSES.txt"),
        licences::text(target)?.as_bytes(),
    )?;
    Ok(dir)
}

fn host_target() -> Result<String> {
    let output = Cmd::new("rustc --print host-tuple", 5).read()?;
    Ok(output.lines().last().unwrap_or_default().to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn impossible_targets_are_refused() {
        let foreign = if OS == "macos" { "linux" } else { "macos" };
        assert!(run(Some(foreign)).unwrap_err().contains("cannot be built on"));
        assert!(run(Some("win")).unwrap_err().contains("choose from"));
    }
}
