//! Collects the licences of all that the programs contain: crates, npm packages, fonts and data.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt::Write,
    fs,
    path::{Path, PathBuf},
};

use serde_json::Value;

use crate::{Result, paths, process::Cmd};

/// Notices for what comes with no package of its own.
const NOTICES: [&str; 2] = ["packaging/NOTICES.txt", "assets/reference/SOURCES.md"];
/// The fonts for PDFs are development dependencies of the UI, but are compiled in.
const PDF_FONTS: &str = "node_modules/@embedpdf/";

struct Component {
    /// Name, version, licence and origin.
    title: String,
    dir: PathBuf,
}

/// The text for a Rust target. Components with the same licence text are listed together.
pub fn text(target: &str) -> Result<String> {
    let mut titles: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for Component { title, dir } in crates(target)?.into_iter().chain(npm_packages()?) {
        let mut texts = licence_files(&dir);
        if texts.is_empty() {
            texts.push("These packages name their licences, but include no text.".to_owned());
        }
        for text in texts {
            titles.entry(text).or_default().insert(title.clone());
        }
    }
    let rule = "=".repeat(80);
    let notices: Result<Vec<String>> = NOTICES.into_iter().map(paths::read).collect();
    let mut all = notices?.join(&format!("\n{rule}\n"));
    for (text, titles) in titles {
        let _ = write!(all, "\n{rule}\n{}\n\n{text}\n", Vec::from_iter(titles).join("\n"));
    }
    Ok(all)
}

/// The crates that the two programs depend on, other than to build or test them.
fn crates(target: &str) -> Result<Vec<Component>> {
    let line = "cargo metadata --quiet --locked --format-version 1 --filter-platform";
    let metadata = Cmd::new(line, 20).arg(target).read_json()?;
    let packages = list(&metadata["packages"]);
    let nodes = list(&metadata["resolve"]["nodes"]);
    let is_program = |package: &&Value| package["name"] == "sealroad" || package["name"] == "sealroad-desktop";
    let mut queue: Vec<&Value> = packages
        .iter()
        .filter(is_program)
        .map(|package| &package["id"])
        .collect();
    let mut used = BTreeSet::new();
    while let Some(id) = queue.pop() {
        if used.insert(id.as_str()) {
            let edges = nodes
                .iter()
                .filter(|node| node["id"] == *id)
                .flat_map(|node| list(&node["deps"]));
            let is_normal = |edge: &&Value| list(&edge["dep_kinds"]).iter().any(|kind| kind["kind"].is_null());
            queue.extend(edges.filter(is_normal).map(|edge| &edge["pkg"]));
        }
    }
    let is_shipped = |package: &&Value| !package["source"].is_null() && used.contains(&package["id"].as_str());
    let component = |package: &Value| Component {
        title: join_members(package, &["name", "version", "license", "repository"]),
        dir: Path::new(&join_members(package, &["manifest_path"])).with_file_name(""),
    };
    Ok(packages.iter().filter(is_shipped).map(component).collect())
}

fn npm_packages() -> Result<Vec<Component>> {
    let lock = paths::read_json("ui/package-lock.json")?;
    let packages = lock["packages"].as_object().into_iter().flatten();
    let is_tool = |package: &Value| package["dev"] == true || package["devOptional"] == true;
    let shipped = packages.filter(|(path, package)| !is_tool(package) || path.starts_with(PDF_FONTS));
    let component = |(path, package): (&String, &Value)| {
        let (_, name) = path.rsplit_once("node_modules/")?;
        Some(Component {
            title: format!("{name} {}", join_members(package, &["version", "license"])),
            dir: paths::repo("ui").join(path),
        })
    };
    Ok(shipped.filter_map(component).collect())
}

fn licence_files(dir: &Path) -> Vec<String> {
    let is_licence = |entry: &fs::DirEntry| {
        let name = entry.file_name().to_string_lossy().to_uppercase();
        ["LICEN", "COPYING", "COPYRIGHT", "NOTICE"]
            .iter()
            .any(|start| name.starts_with(start))
    };
    let entries = fs::read_dir(dir).into_iter().flatten().flatten().filter(is_licence);
    let texts = entries.filter_map(|entry| fs::read(entry.path()).ok());
    texts
        .map(|bytes| String::from_utf8_lossy(&bytes).replace('\r', "").trim().to_owned())
        .collect()
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

fn join_members(object: &Value, members: &[&str]) -> String {
    let values: Vec<&str> = members.iter().filter_map(|member| object[member].as_str()).collect();
    values.join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shipped_components_are_listed_and_tools_are_not() {
        let text = text(&super::super::host_target().unwrap()).unwrap();
        let shipped = ["\nrusqlite ", "\ntauri ", "\nreact ", "\n@embedpdf/fonts-sc "];
        for expected in shipped.into_iter().chain(["SIL OPEN FONT LICENSE", "GeoNames"]) {
            assert!(text.contains(expected), "{expected}");
        }
        for tool in ["\nfantoccini ", "\ntauri-build ", "\nvitest ", "\ntypescript "] {
            assert!(!text.contains(tool), "{tool}");
        }
    }
}
