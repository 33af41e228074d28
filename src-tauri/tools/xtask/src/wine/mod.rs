//! `cargo xtask wine`: installs the Windows build under Wine and works with its terminal program.

mod checks;
mod systems;

use std::{path::PathBuf, time::Instant};

use crate::{
    Result, bundle,
    counts::Counts,
    paths,
    process::Cmd,
    setup::{self, Probe::Program},
    step::print_result,
};
use checks::{CHECKS, Machines, PROGRAM};
use systems::System;

/// Kept after the run, for a look at what failed.
const SCRATCH_DIR: &str = "target/wine";

/// `built` names an installer and a `sealroad` for Linux; otherwise both are built. Returns whether all checks passed.
pub fn run(built: Option<[&str; 2]>) -> Result<bool> {
    if !cfg!(target_os = "linux") {
        return Err("`cargo xtask wine` runs on Linux only".to_owned());
    }
    setup::install_packages(&[
        (&["wine"], Program(&["wine"])),
        (&["gcc-mingw-w64-x86-64"], Program(&["x86_64-w64-mingw32-gcc"])),
        (&["poppler-utils"], Program(&["pdftotext"])),
    ])?;
    let [installer, program] = built.map_or_else(build, |files| Ok(files.map(PathBuf::from)))?;
    let find = |file: PathBuf| file.canonicalize().map_err(paths::io_error(&file));
    let installer = find(installer)?;
    let program = find(program)?;
    let scratch = paths::repo(SCRATCH_DIR);
    paths::empty_dir(&scratch)?;
    let machines = Machines {
        windows: System::windows(&scratch, PROGRAM)?,
        linux: System::linux(&scratch, &program),
        installer,
        shared: scratch.join("共享 Ordner ä"),
    };
    let counts = CHECKS.iter().map(|(name, check)| {
        let start = Instant::now();
        let error = check(&machines).err().map(|error| format!("\n  {error}"));
        print_result(
            name,
            error.is_none(),
            start.elapsed(),
            error.as_deref().unwrap_or_default(),
        );
        Counts::single(error.is_none())
    });
    let counts: Counts = counts.sum();
    println!("{counts}");
    Ok(counts.failed == 0)
}

fn build() -> Result<[PathBuf; 2]> {
    let installer = bundle::run(Some("windows"))?;
    Cmd::new("cargo build --workspace --bin sealroad --target-dir target", 120).run()?;
    Ok([installer, paths::repo("target/debug/sealroad")])
}
