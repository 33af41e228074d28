//! `cargo xtask pictures`: makes the pictures of the guide and the README from the product, in three languages.

use std::{path::PathBuf, process::Command};

use crate::{
    Result, paths,
    setup::{self, Level, Package, Probe},
    start,
};

/// Chromium shows the pages, and ImageMagick reduces the pictures' colours.
const PACKAGES: [Package; 2] = [
    (
        &["chromium", "chromium-browser"],
        Probe::Program(&["chromium", "chromium-browser"]),
    ),
    (&["imagemagick"], Probe::Program(&["convert"])),
];

/// Takes the pictures from `program`, or else from a `sealroad` that is built from this checkout.
pub fn run(program: Option<&str>) -> Result<bool> {
    setup::install_packages(&PACKAGES)?;
    setup::prepare(Level::Cli)?;
    setup::prepare_ui()?;
    let program = match program {
        Some(path) => PathBuf::from(path),
        None => start::build("sealroad")?,
    };
    let script = paths::repo("ui/tools/pictures/make.mjs");
    let status = Command::new("node").arg(script).arg(program).status();
    Ok(status.map_err(|error| format!("node: {error}"))?.success())
}
