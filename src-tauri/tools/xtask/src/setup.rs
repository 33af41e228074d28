//! Installs what is missing on this machine (system, npm and Python packages) and builds the UI.

use std::{
    env,
    ffi::OsString,
    fs,
    path::{Path, PathBuf},
    process::Command,
    time::SystemTime,
};

use crate::{Result, paths, process::Cmd, seaweedfs};

/// How much is needed; each level includes the earlier ones.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
pub enum Level {
    Cli,
    Window,
    Tests,
}

/// How to detect that a package is installed.
#[derive(Clone, Copy)]
pub enum Probe {
    /// Any of these programs is in `PATH`.
    Program(&'static [&'static str]),
    /// `pkg-config` knows this library.
    Library(&'static str),
    File(&'static str),
    /// Python can import this module.
    Module(&'static str),
}

use Probe::{File, Library, Module, Program};

/// The package's name in Debian, followed by its name in Ubuntu where that differs, and its probe.
pub type Package = (&'static [&'static str], Probe);

/// For Linux. Elsewhere the compiler that built xtask, Node.js and Python are all that is needed.
#[rustfmt::skip]
const PACKAGES: &[(Level, Package)] = &[
    (Level::Cli, (&["build-essential"], Program(&["cc"]))),
    (Level::Window, (&["pkg-config"], Program(&["pkg-config"]))),
    (Level::Window, (&["libwebkit2gtk-4.1-dev"], Library("webkit2gtk-4.1"))),
    (Level::Window, (&["fonts-noto-cjk"], File("/usr/share/fonts/opentype/noto/NotoSansCJK-Regular.ttc"))),
    (Level::Window, (&["fonts-dejavu-core"], File("/usr/share/fonts/truetype/dejavu/DejaVuSans.ttf"))),
    (Level::Tests, (&["xvfb"], Program(&["Xvfb"]))),
    (Level::Tests, (&["webkit2gtk-driver"], Program(&["WebKitWebDriver"]))),
    (Level::Tests, (&["chromium", "chromium-browser"], Program(&["chromium", "chromium-browser", "google-chrome"]))),
    (Level::Tests, (&["chromium-driver", "chromium-chromedriver"], Program(&["chromedriver"]))),
    (Level::Tests, (&["python3"], Program(&["python3"]))),
    (Level::Tests, (&["python3-venv"], Module("ensurepip"))),
    (Level::Tests, (&["faketime"], Program(&["faketime"]))),
    (Level::Tests, (&["strace"], Program(&["strace"]))),
    (Level::Tests, (&["poppler-utils"], Program(&["pdftoppm"]))),
    (Level::Tests, (&["libxml2-utils"], Program(&["xmllint"]))),
    (Level::Tests, (&["zbar-tools"], Program(&["zbarimg"]))),
    (Level::Tests, (&["dmtx-utils"], Program(&["dmtxread"]))),
    (Level::Tests, (&["iproute2"], Program(&["ip"]))),
];

/// Lets `src-tauri/support/base/build.rs` leave out a UI that is not built, so that Node.js is not needed.
pub const WITHOUT_UI: &str = "SEALROAD_WITHOUT_UI";

/// The oldest Node.js that the UI's tools support.
const MIN_NODE: [u32; 2] = [20, 19];

pub fn prepare(level: Level) -> Result {
    let needed = PACKAGES.iter().filter(|(from, _)| *from <= level);
    install_packages(&needed.map(|(_, package)| *package).collect::<Vec<_>>())?;
    if level >= Level::Window {
        prepare_ui()?;
    }
    if level >= Level::Tests {
        install_python_packages()?;
    }
    Ok(())
}

pub fn prepare_npm() -> Result {
    check_node()?;
    install_npm_packages()
}

pub fn prepare_ui() -> Result {
    prepare_npm()?;
    build_ui()
}

/// libFuzzer is written in C++.
pub fn prepare_fuzzing() -> Result {
    prepare(Level::Cli)?;
    install_packages(&[(&["g++"], Program(&["c++"]))])
}

/// Installs those of these Linux packages that are missing. Does nothing on other systems.
pub fn install_packages(packages: &[Package]) -> Result {
    if !cfg!(target_os = "linux") {
        return Ok(());
    }
    let missing = missing_packages(packages);
    if missing.is_empty() {
        return Ok(());
    }
    if !paths::is_installed("apt-get") {
        return Err(format!("please install the equivalents of Debian's {missing}"));
    }
    println!("installing {missing}");
    let is_root = Cmd::new("id -u", 1).read()?.trim() == "0";
    let apt = if is_root { "apt-get" } else { "sudo apt-get" };
    // In the foreground, where `sudo` can ask for the password.
    if !is_root
        && !Command::new("sudo")
            .arg("true")
            .status()
            .is_ok_and(|status| status.success())
    {
        return Err(format!("please run as root: apt-get install {missing}"));
    }
    for action in ["update -q", &format!("install -yq --no-install-recommends {missing}")] {
        let cmd = Cmd::new(&format!("{apt} {action}"), 20);
        cmd.env("DEBIAN_FRONTEND", "noninteractive").read()?;
    }
    match missing_packages(packages).as_str() {
        "" => Ok(()),
        missing => Err(format!("still missing after installation: {missing}")),
    }
}

/// Their names, separated by spaces.
fn missing_packages(packages: &[Package]) -> String {
    let is_ubuntu = fs::read_to_string("/etc/os-release").is_ok_and(|text| text.contains("ID=ubuntu"));
    let missing = packages.iter().filter(|(_, probe)| match probe {
        Program(names) => !names.iter().any(|name| paths::is_installed(name)),
        Library(name) => Cmd::new("pkg-config --exists", 1).arg(name).read().is_err(),
        Module(name) => Cmd::new("python3 -c", 1).arg(format!("import {name}")).read().is_err(),
        File(path) => !Path::new(path).exists(),
    });
    let names = missing.filter_map(|(names, _)| if is_ubuntu { names.last() } else { names.first() });
    names.copied().collect::<Vec<_>>().join(" ")
}

/// How to install something on this system.
pub fn advice<'a>(windows: &'a str, macos: &'a str, other: &'a str) -> &'a str {
    match env::consts::OS {
        "windows" => windows,
        "macos" => macos,
        _ => other,
    }
}

fn check_node() -> Result {
    let version = Cmd::new("node --version", 1).read().unwrap_or_default();
    let parts = version.trim().trim_start_matches('v').split('.');
    if parts.map_while(|part| part.parse::<u32>().ok()).lt(MIN_NODE) {
        let [major, minor] = MIN_NODE;
        let how = advice(
            "winget install OpenJS.NodeJS.LTS",
            "brew install node",
            "https://nodejs.org",
        );
        return Err(format!(
            "please install Node.js {major}.{minor} or newer, with npm: {how}"
        ));
    }
    Ok(())
}

/// Runs `npm ci` if the lock file changed since the last installation.
fn install_npm_packages() -> Result {
    let lock = paths::read("ui/package-lock.json")?;
    let stamp = "target/ui-packages.stamp";
    if paths::repo("ui/node_modules").is_dir() && paths::read(stamp).is_ok_and(|installed| installed == lock) {
        return Ok(());
    }
    println!("installing npm packages");
    Cmd::new("npm --prefix ui ci --no-audit --no-fund", 15).read()?;
    paths::write(&paths::repo(stamp), lock.as_bytes())
}

/// Makes the virtual environment `target/python` if the requirements changed since the last installation.
fn install_python_packages() -> Result {
    let list = "tests/python/requirements.txt";
    let stamp = "target/python/requirements.stamp";
    let wanted = paths::read(list)?;
    if paths::read(stamp).is_ok_and(|installed| installed == wanted) {
        return Ok(());
    }
    println!("installing Python packages");
    Cmd::new(&format!("{} -m venv --clear target/python", system_python()?), 5).read()?;
    if cfg!(windows) {
        // The tests call it by this name, which only Unix environments have.
        paths::copy(&python_dir().join("python.exe"), &python_dir().join("python3.exe"))?;
    }
    python("-m pip install --quiet --requirement").arg(list).read()?;
    paths::write(&paths::repo(stamp), wanted.as_bytes())
}

/// The command that starts a recent Python. On Windows `python3` may be a stub that only points to the Store.
fn system_python() -> Result<&'static str> {
    let is_recent = |line: &&str| {
        let check = "import sys; sys.exit(sys.version_info < (3, 10))";
        Cmd::new(line, 1).args(["-c", check]).read().is_ok()
    };
    let how = advice(
        "winget install Python.Python.3.12",
        "brew install python",
        "https://www.python.org",
    );
    let found = ["python3", "python", "py -3"].into_iter().find(is_recent);
    found.ok_or(format!("please install Python 3.10 or newer: {how}"))
}

fn python_dir() -> PathBuf {
    paths::repo("target/python").join(if cfg!(windows) { "Scripts" } else { "bin" })
}

/// The Python of `target/python` with these arguments.
pub fn python(arguments: &str) -> Cmd {
    let program = python_dir().join(format!("python3{}", env::consts::EXE_SUFFIX));
    Cmd::program(program, 15)
        .args(arguments.split(' '))
        .env("PYTHONUTF8", "1")
}

/// `PATH` for the tests, in which `python3` is that of `target/python`, and `weed` is found.
pub fn path_with_test_tools() -> OsString {
    let path = env::var_os("PATH").unwrap_or_default();
    let dirs = [python_dir()].into_iter().chain(env::split_paths(&path));
    env::join_paths(dirs.chain([seaweedfs::program_dir()])).unwrap_or(path)
}

/// Builds the UI if a source is newer than the output. `verify.html` tells a real build from the placeholder that
/// `build.rs` writes.
fn build_ui() -> Result {
    let modified = |path: &Path| -> Option<SystemTime> { path.metadata().ok()?.modified().ok() };
    let pages = ["index.html", "verify.html", "passport.html", "parcel.js"]
        .map(|page| modified(&paths::repo(format!("ui/dist/{page}"))));
    let oldest = pages.into_iter().min().flatten();
    let is_output = |name: &str| name == "node_modules" || name.starts_with("dist");
    let sources = ["ui", "locales", "docs", "assets/consumers"].map(|dir| paths::walk(&paths::repo(dir), is_output));
    let linked = ["CHANGELOG.md", "SECURITY.md"].map(paths::repo);
    let mut files = sources.iter().flatten().chain(&linked);
    if files.any(|file| modified(file) > oldest) {
        println!("building the UI");
        Cmd::new("npm --prefix ui run build", 10).read()?;
    }
    Ok(())
}
