//! The packages for Linux and macOS, which Tauri's bundler makes as `tauri.conf.json` describes.

use std::{
    env::consts::ARCH,
    path::{Path, PathBuf},
};

use serde_json::{Value, json};

use super::{cargo_build, host_target, installer_path, write_files};
use crate::{
    Result, paths,
    process::Cmd,
    setup::{self, Level, Probe},
};

pub fn build_deb() -> Result<PathBuf> {
    setup::install_packages(&[(&["dpkg-dev"], Probe::Program(&["dpkg-shlibdeps"]))])?;
    build_programs()?;
    let config = json!({ "linux": { "deb": { "depends": shared_library_packages()? } } });
    let installer = bundle("deb", &config, installer_path(&format!("linux-{ARCH}"), ".deb"))?;
    recompress(&installer).map(|()| installer)
}

/// Replaces the bundler's gzip. The two programs have most of their code and files in common, and a dictionary that
/// spans a whole program stores those once. `dpkg-deb` reads any size of dictionary, but has no option to write one.
fn recompress(package: &Path) -> Result {
    let dir = paths::repo("target/tmp/deb");
    paths::empty_dir(&dir)?;
    let tool = |line: &str| Cmd::new(line, 30).current_dir(&dir);
    tool("ar x").arg(package).read()?;
    tool("gzip --decompress data.tar.gz").read()?;
    tool("xz --threads=1 --lzma2=preset=6,dict=192MiB data.tar").read()?;
    std::fs::remove_file(package).map_err(paths::io_error(package))?;
    let members = ["debian-binary", "control.tar.gz", "data.tar.xz"];
    tool("ar rcD").arg(package).args(members).read().map(drop)
}

pub fn build_dmg() -> Result<PathBuf> {
    let target = build_programs()?;
    // As an external binary, whose file is named after the target, the terminal program is signed with the app.
    let copy = paths::repo(format!("target/release/sealroad-{target}"));
    paths::copy(&paths::repo("target/release/sealroad"), &copy)?;
    let config = json!({ "externalBin": ["target/release/sealroad"] });
    bundle("app,dmg", &config, installer_path(&format!("macos-{ARCH}"), ".dmg"))
}

/// Returns the Rust target.
fn build_programs() -> Result<String> {
    setup::prepare(Level::Window)?;
    cargo_build(Cmd::new("cargo", 180), "target").run()?;
    let target = host_target()?;
    write_files(&target).map(|_| target)
}

/// The packages that the programs load, in the versions that they need. The bundler itself lists no versions, so its
/// package would install on systems on which it cannot start.
fn shared_library_packages() -> Result<Vec<String>> {
    // The tool works only in a Debian source tree.
    let dir = paths::repo("target/tmp/shlibdeps");
    paths::write(&dir.join("debian/control"), b"Source: sealroad\n")?;
    let programs = ["sealroad", "sealroad-desktop"].map(|name| paths::repo("target/release").join(name));
    let output = Cmd::new("dpkg-shlibdeps -O", 10)
        .args(programs)
        .current_dir(&dir)
        .read()?;
    let list = output.lines().find_map(|line| line.strip_prefix("shlibs:Depends="));
    let list = list.ok_or(format!("{output}dpkg-shlibdeps named no packages"))?;
    Ok(list.split(", ").map(str::to_owned).collect())
}

/// Runs the bundler with additions to the configuration's `bundle`, and copies its product to `installer`.
fn bundle(formats: &str, config: &Value, installer: PathBuf) -> Result<PathBuf> {
    let dir = paths::repo("target/release/bundle");
    paths::empty_dir(&dir)?;
    Cmd::new("npx --no --prefix ui -- tauri bundle --ci --bundles", 30)
        .args([formats, "--config", &json!({ "bundle": config }).to_string()])
        .env("CARGO_TARGET_DIR", paths::repo("target"))
        .run()?;
    let mut files = paths::walk(&dir, |_| false).into_iter();
    let product = files.find(|file| file.extension() == installer.extension());
    paths::copy(&product.ok_or("the bundler made no package")?, &installer)?;
    Ok(installer)
}
