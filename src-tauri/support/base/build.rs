//! Build script that supplies `assets` with the UI, the standalone pages and the fonts for PDFs.
//!
//! A debug build reads them from the checkout at run time, so that editing the UI recompiles nothing. Any other build
//! contains them. If the checkout has no built UI, as under `cargo install --git`, it is built here with npm.

use std::{
    env, fs, io,
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

type Result<T = ()> = std::result::Result<T, String>;

/// Allows a program without the files, for uses that need none and may have no Node.js.
const WITHOUT_UI: &str = "SEALROAD_WITHOUT_UI";
/// The oldest Node.js that the UI's tools support.
const MIN_NODE: [u32; 2] = [20, 19];
/// The folders and files of the repository that the UI's build reads.
const SOURCES: [&str; 6] = ["ui", "locales", "assets", "docs", "CHANGELOG.md", "SECURITY.md"];

// Paths below `ui`.
const INDEX: &str = "dist/index.html";
const PAGES: [&str; 3] = ["dist/verify.html", "dist/passport.html", "dist/parcel.js"];
const FONTS: [&str; 2] = [
    "node_modules/@embedpdf/fonts-latin/fonts/NotoSans-Regular.ttf",
    "node_modules/@embedpdf/fonts-sc/fonts/NotoSansHans-Regular.otf",
];

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    if let Err(error) = generate() {
        error.lines().for_each(|line| println!("cargo::error={line}"));
    }
}

fn generate() -> Result {
    let variable = |name| env::var_os(name).ok_or(format!("{name} is not set"));
    let package = variable("CARGO_MANIFEST_DIR")?;
    let out = PathBuf::from(variable("OUT_DIR")?);
    let root = Path::new(&package).ancestors().nth(3).ok_or("not in the repository")?;
    let ui = root.join("ui");
    // Cargo marks its own checkouts. A program installed from one must not depend on it, even with `--debug`.
    let is_development = variable("PROFILE")? == "debug" && !root.join(".cargo-ok").exists();
    println!("cargo::rustc-check-cfg=cfg(reads_checkout)");
    let code = if is_development {
        println!("cargo::rustc-cfg=reads_checkout");
        module(Some(&ui), None)?
    } else if first_missing(&ui).is_none() {
        // Every build of the UI rewrites this file.
        println!("cargo::rerun-if-changed={}", ui.join(INDEX).display());
        module(None, Some(&ui))?
    } else if env::var_os(WITHOUT_UI).is_some() {
        println!("cargo::rerun-if-env-changed={WITHOUT_UI}");
        module(None, None)?
    } else {
        module(None, Some(&build_ui(root, &out)?))?
    };
    let file = out.join("assets.rs");
    fs::write(&file, code).map_err(io_error(&file))
}

fn first_missing(ui: &Path) -> Option<&'static str> {
    let mut required = [INDEX].into_iter().chain(PAGES).chain(FONTS);
    required.find(|name| !ui.join(name).is_file())
}

/// The source that `assets` includes. The files are read from `checkout` at run time, or `embedded` from a folder.
fn module(checkout: Option<&Path>, embedded: Option<&Path>) -> Result<String> {
    let mut interface = String::new();
    let mut documents = String::new();
    if let Some(ui) = embedded {
        let mut names = list_files(ui, "dist")?;
        names.extend(FONTS.map(str::to_owned));
        for name in names {
            let is_for_documents = PAGES.contains(&name.as_str()) || FONTS.contains(&name.as_str());
            let table = if is_for_documents {
                &mut documents
            } else {
                &mut interface
            };
            *table += &format!("({name:?}, include_bytes!({:?})),\n", ui.join(&name));
        }
    }
    Ok(format!(
        "const CHECKOUT: Option<&str> = {checkout:?};\nconst FONTS: [&str; 2] = {FONTS:?};\n\
         static INTERFACE: Table = &[{interface}];\nstatic DOCUMENTS: Table = &[{documents}];\n"
    ))
}

/// Builds the UI in a copy of its sources, and returns a folder with the result and the fonts.
fn build_ui(root: &Path, out: &Path) -> Result<PathBuf> {
    check_node()?;
    let copy = out.join("sources");
    let result = out.join("ui");
    for folder in [&copy, &result].into_iter().filter(|folder| folder.exists()) {
        fs::remove_dir_all(folder).map_err(io_error(folder))?;
    }
    for source in SOURCES {
        let names = if root.join(source).is_file() {
            vec![source.to_owned()]
        } else {
            list_files(root, source)?
        };
        for name in &names {
            println!("cargo::rerun-if-changed={}", root.join(name).display());
        }
        copy_files(root, &copy, &names)?;
    }
    let ui = copy.join("ui");
    npm(&ui, "ci --include=dev --ignore-scripts --no-audit --no-fund")?;
    npm(&ui, "run build")?;
    if let Some(name) = first_missing(&ui) {
        return Err(format!("building the user interface did not produce ui/{name}"));
    }
    copy_files(&ui, &result, &list_files(&ui, "dist")?)?;
    copy_files(&ui, &result, &FONTS.map(str::to_owned))?;
    // The npm packages take 400 MB. A virus scanner may still hold one of their files.
    let _best_effort = fs::remove_dir_all(&copy);
    Ok(result)
}

fn check_node() -> Result {
    let output = Command::new("node").arg("--version").output();
    let version = output.map(|output| String::from_utf8_lossy(&output.stdout).trim().to_owned());
    let found = match &version {
        Ok(version) => {
            let parts = version.trim_start_matches('v').split('.');
            if parts.map_while(|part| part.parse::<u32>().ok()).ge(MIN_NODE) {
                return Ok(());
            }
            format!("`node` is {version}")
        }
        Err(_) => "`node` is not in PATH".to_owned(),
    };
    let [major, minor] = MIN_NODE;
    Err(format!(
        "Sealroad needs Node.js {major}.{minor} or newer, with npm, to build its user interface and fetch its fonts; \
         {found}.\nInstall it from https://nodejs.org and repeat the command."
    ))
}

fn npm(ui: &Path, arguments: &str) -> Result {
    let mut command = Command::new(if cfg!(windows) { "npm.cmd" } else { "npm" });
    command.args(arguments.split(' ')).current_dir(ui).stdin(Stdio::null());
    let reason = match command.env("NO_COLOR", "1").output() {
        Ok(output) if output.status.success() => return Ok(()),
        Ok(output) => {
            let text = String::from_utf8_lossy(&output.stderr);
            format!("{}\n{}", output.status, text.trim())
        }
        Err(error) if error.kind() == io::ErrorKind::NotFound => "`npm` is not in PATH".to_owned(),
        Err(error) => error.to_string(),
    };
    Err(format!(
        "Sealroad's user interface and fonts could not be built. `npm {arguments}` failed: {reason}"
    ))
}

/// The files in `folder`, as sorted paths from `base` with `/`. Build outputs inside it are left out.
fn list_files(base: &Path, folder: &str) -> Result<Vec<String>> {
    let path = base.join(folder);
    let mut names = Vec::new();
    for entry in fs::read_dir(&path).map_err(io_error(&path))? {
        let entry = entry.map_err(io_error(&path))?;
        match &*entry.file_name().to_string_lossy() {
            "node_modules" | "dist" | "dist-verify" => {}
            name if entry.path().is_dir() => names.extend(list_files(base, &format!("{folder}/{name}"))?),
            name => names.push(format!("{folder}/{name}")),
        }
    }
    names.sort();
    Ok(names)
}

fn copy_files(from: &Path, to: &Path, names: &[String]) -> Result {
    names.iter().try_for_each(|name| {
        let target = to.join(name);
        let parent = target.parent().map_or(Ok(()), fs::create_dir_all);
        let copied = parent.and_then(|()| fs::copy(from.join(name), &target));
        copied.map(drop).map_err(io_error(&target))
    })
}

fn io_error(path: &Path) -> impl Fn(io::Error) -> String {
    move |error| format!("{}: {error}", path.display())
}
