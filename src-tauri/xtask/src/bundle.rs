//! `cargo xtask bundle`: builds installable packages for this platform.

use crate::{
    Result, paths,
    process::Cmd,
    setup::{self, Level},
};

/// Tauri's AppImage bundler would download these during the build if they were missing.
const APPIMAGE_TOOLS: [&str; 2] = ["linuxdeploy", "appimagetool"];

pub fn run() -> Result {
    setup::prepare(Level::Window)?;
    let formats = if APPIMAGE_TOOLS.into_iter().all(paths::is_installed) {
        "deb,appimage"
    } else {
        println!("skipping the AppImage: it needs {}", APPIMAGE_TOOLS.join(" and "));
        "deb"
    };
    // The package includes the CLI, but the bundler only builds the window.
    Cmd::new("cargo build --release --package sealroad --bin sealroad", 60).run()?;
    let bundler = format!("npx --prefix ui tauri build --bundles {formats} -- --package sealroad-desktop");
    Cmd::new(&bundler, 90).run()?;
    println!("the packages are in target/release/bundle");
    Ok(())
}
