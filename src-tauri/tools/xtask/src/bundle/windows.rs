//! The installer for Windows, built there or on Linux. Tauri's bundler is not used, because it downloads its tools.

use std::{
    env,
    path::{Path, PathBuf},
};

use super::{VERSION, cargo_build, host_target, installer_path, write_files};
use crate::{
    Result, paths,
    process::Cmd,
    setup::{self, Level, Probe::Program},
};

const GNU_TARGET: &str = "x86_64-pc-windows-gnu";
const MSVC_TARGET: &str = "x86_64-pc-windows-msvc";
/// Apart from `target`, because another compiler may be at work.
const TARGET_DIR: &str = "target/windows";
/// conda-forge's Rust with the sources of the standard library, for machines on which rustup cannot add a target.
const TOOLCHAIN_DIR: &str = "target/tools/windows-rust";
/// Names Microsoft's installer of WebView2, if ours is to contain it.
const WEBVIEW2_VARIABLE: &str = "SEALROAD_WEBVIEW2_INSTALLER";
/// Holds the publisher's command that signs one file, if the programs and the installer are to be signed.
const SIGN_VARIABLE: &str = "SEALROAD_SIGN_COMMAND";

pub fn installer() -> PathBuf {
    installer_path("windows-x86_64", "-setup.exe")
}

pub fn build() -> Result<PathBuf> {
    setup::prepare(Level::Cli)?;
    setup::install_packages(&[
        (&["gcc-mingw-w64-x86-64"], Program(&["x86_64-w64-mingw32-gcc"])),
        (&["nsis"], Program(&["makensis"])),
    ])?;
    let makensis = makensis()?;
    setup::prepare_ui()?;
    let target = if host_target()?.ends_with("-msvc") {
        MSVC_TARGET
    } else {
        GNU_TARGET
    };
    cargo_build(cargo_for(target)?, TARGET_DIR)
        .args(["--target", target])
        // Otherwise the terminal program needs Visual C++'s redistributable.
        .env(
            "CARGO_TARGET_X86_64_PC_WINDOWS_MSVC_RUSTFLAGS",
            "-C target-feature=+crt-static",
        )
        .run()?;

    let built = paths::repo(format!("{TARGET_DIR}/{target}/release"));
    let files = write_files(target)?;
    // Only Microsoft's linker can link the loader statically.
    let loader = (target == GNU_TARGET).then_some("WebView2Loader.dll");
    for name in ["sealroad.exe", "sealroad-desktop.exe"].into_iter().chain(loader) {
        paths::copy(&built.join(name), &files.join(name))?;
    }
    let variable = |name| env::var(name).ok().filter(|value| !value.is_empty());
    makensis
        .args(["-V2", "-WX", "-INPUTCHARSET", "UTF8"])
        .arg(format!("-DVERSION={VERSION}"))
        .arg(format!(
            "-DNUMERIC_VERSION={}.0",
            VERSION.split(['-', '+']).next().unwrap_or(VERSION)
        ))
        .arg(format!("-DFILES={}", files.display()))
        .arg(format!("-DICON={}", paths::repo("icons/icon.ico").display()))
        .arg(format!("-DOUT={}", installer().display()))
        .args(variable(WEBVIEW2_VARIABLE).map(|path| format!("-DWEBVIEW2={}", paths::repo(path).display())))
        .args(variable(SIGN_VARIABLE).map(|command| format!("-DSIGN={command}")))
        .arg(paths::repo("packaging/windows/installer.nsi"))
        .run()?;
    Ok(installer())
}

/// NSIS's own installer does not add it to `PATH`.
fn makensis() -> Result<Cmd> {
    let default = env::var_os("ProgramFiles(x86)").map(|dir| Path::new(&dir).join("NSIS").join("makensis.exe"));
    let program = paths::find_program("makensis").or(default.filter(|file| file.is_file()));
    let program = program.ok_or("please install NSIS 3: winget install NSIS.NSIS")?;
    Ok(Cmd::program(program, 60))
}

/// A cargo that can build for `target`. Installs what it needs.
fn cargo_for(target: &str) -> Result<Cmd> {
    let libraries = Cmd::new("rustc --print target-libdir --target", 5).arg(target).read()?;
    let toolchain = paths::repo(TOOLCHAIN_DIR);
    let has_toolchain = toolchain.join("lib/rustlib/src").is_dir();
    if Path::new(libraries.trim()).is_dir() {
        return Ok(Cmd::new("cargo", 240));
    }
    if !has_toolchain {
        println!("adding the Rust target {target}");
        let Err(error) = Cmd::new("rustup target add", 10).arg(target).read() else {
            return Ok(Cmd::new("cargo", 240));
        };
        if cfg!(windows) || !paths::is_installed("micromamba") {
            return Err(format!("{error}\nplease install the Rust target {target}"));
        }
        println!("rustup could not; installing conda-forge's Rust in {TOOLCHAIN_DIR}");
        let version = env!("CARGO_PKG_RUST_VERSION");
        Cmd::new(
            "micromamba create --yes --override-channels --channel conda-forge --prefix",
            30,
        )
        .arg(&toolchain)
        .args(["rust", "rust-src"].map(|package| format!("{package}={version}")))
        .read()?;
    }
    // conda-forge has no standard library for the GNU target, so it is built too.
    Ok(Cmd::program(toolchain.join("bin/cargo"), 240)
        .arg("-Zbuild-std=std,panic_unwind")
        .env("RUSTC", toolchain.join("bin/rustc"))
        .env("RUSTC_BOOTSTRAP", "1"))
}
