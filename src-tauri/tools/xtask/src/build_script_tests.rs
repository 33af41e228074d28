//! Tests `src-tauri/support/base/build.rs` on a mock checkout, with stand-ins for Node.js and npm. `cargo xtask installs` runs it
//! for real.

use std::{fs, path::Path};

use crate::{paths, process::Cmd, setup::WITHOUT_UI};

const NPM: &str = r#"PATH=/usr/bin:/bin
if [ "$1" = ci ]; then
    fonts=node_modules/@embedpdf
    mkdir -p $fonts/fonts-latin/fonts $fonts/fonts-sc/fonts
    touch $fonts/fonts-latin/fonts/NotoSans-Regular.ttf $fonts/fonts-sc/fonts/NotoSansHans-Regular.otf
else
    mkdir -p dist/assets && touch dist/index.html dist/verify.html dist/passport.html dist/parcel.js dist/assets/app.js
fi"#;

/// Another process writes the file: one that this process had open while another test forked could not be executed.
fn install(dir: &Path, program: &str, script: &str) {
    let write = r#"mkdir -p bin && printf '#!/bin/sh\n%s\n' "$1" > "bin/$0" && chmod +x "bin/$0""#;
    Cmd::new("sh -c", 5)
        .args([write, program, script])
        .current_dir(dir)
        .read()
        .unwrap();
}

/// The script's errors, or else the code that it generated.
fn build(dir: &Path, variables: &[(&str, &str)]) -> Result<String, String> {
    let cmd = Cmd::program(dir.join("build-script"), 5)
        .env("CARGO_MANIFEST_DIR", dir.join("checkout/src-tauri/support/base"))
        .env("OUT_DIR", dir)
        .env("PATH", dir.join("bin"))
        .env("PROFILE", "release");
    let output = variables
        .iter()
        .fold(cmd, |cmd, (name, value)| cmd.env(name, value))
        .read()?;
    if output.contains("cargo::error=") {
        Err(output)
    } else {
        paths::read(dir.join("assets.rs"))
    }
}

#[test]
fn an_installed_program_gets_its_ui_and_fonts_or_is_not_built() {
    let dir = &paths::repo(format!("target/tmp/build-script-{}", std::process::id()));
    paths::empty_dir(dir).unwrap();
    let sources = [
        "ui/package.json",
        "locales/en.json",
        "assets/places.tsv",
        "docs/limits.md",
        "CHANGELOG.md",
        "SECURITY.md",
    ];
    for file in sources {
        paths::write(&dir.join("checkout").join(file), b"").unwrap();
    }
    let rustc = Cmd::new("rustc --edition 2024 src-tauri/support/base/build.rs -o", 10);
    rustc.arg(dir.join("build-script")).read().unwrap();
    let debug = [("PROFILE", "debug")];
    let embedded = |variables| build(dir, variables).unwrap().matches("include_bytes!").count();
    let fails_with = |text| assert!(build(dir, &[]).unwrap_err().contains(text), "{text}");

    // Development and the demo need no Node.js.
    assert_eq!((embedded(&debug), embedded(&[(WITHOUT_UI, "1")])), (0, 0));
    fails_with("`node` is not in PATH");
    install(dir, "node", "echo v20.9.0");
    fails_with("`node` is v20.9.0");
    install(dir, "node", "echo v22.1.0");
    fails_with("`npm` is not in PATH");
    install(dir, "npm", "echo no network >&2; exit 1");
    fails_with("no network");
    install(dir, "npm", "true");
    fails_with("did not produce ui/dist/index.html");

    install(dir, "npm", NPM);
    assert_eq!(embedded(&[]), 7);
    assert_eq!(
        paths::walk(&dir.join("checkout"), |_| false).len(),
        sources.len(),
        "the checkout is unchanged"
    );
    paths::write(&dir.join("checkout/.cargo-ok"), b"").unwrap();
    assert_eq!(embedded(&debug), 7, "cargo install --debug");

    // A built UI is used as it is.
    fs::remove_dir_all(dir.join("checkout/ui")).unwrap();
    fs::rename(dir.join("ui"), dir.join("checkout/ui")).unwrap();
    fs::remove_dir_all(dir.join("bin")).unwrap();
    assert_eq!(embedded(&[]), 7);
    fs::remove_dir_all(dir).unwrap();
}
