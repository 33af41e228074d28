//! Lists cargo's test targets and reads the names of their tests from the sources, so that only the programs that hold
//! the wanted tests are built.

use std::path::{Path, PathBuf};

use crate::{Result, paths, process::Cmd, programs::target_flag};

/// Packages without a library. Selected beside a crate, they give it the features that it has in the whole workspace.
const FEATURE_PACKAGES: &str = "--package workspace-features --package sealroad-desktop";

/// A program that cargo can build with tests.
pub struct Target {
    pub name: String,
    /// Cargo's flag that selects it, without the dashes: `lib`, `test NAME` or `bin NAME`.
    pub flag: String,
    package: String,
    root_file: PathBuf,
}

impl Target {
    pub fn all() -> Result<Vec<Self>> {
        let metadata = Cmd::new("cargo metadata --quiet --no-deps --format-version 1", 5).read_json()?;
        let mut all = Vec::new();
        for package in metadata["packages"].as_array().into_iter().flatten() {
            let targets = package["targets"].as_array().into_iter().flatten();
            for target in targets.filter(|target| target["test"] == true) {
                all.push(Self {
                    name: paths::json_string(target, "name")?,
                    flag: target_flag(target).ok_or(format!("no kind in {target}"))?,
                    package: paths::json_string(package, "name")?,
                    root_file: paths::json_string(target, "src_path")?.into(),
                });
            }
        }
        Ok(all)
    }

    /// The full names of its tests, except those that a macro names.
    pub fn test_names(&self) -> Result<Vec<String>> {
        tests_in(&self.root_file, &self.root_file.with_file_name(""), "")
    }
}

/// The flags of the cargo commands that build these targets and no others. With other features than those of the whole
/// workspace, cargo would build everything again.
pub fn build_flags(targets: &[Target]) -> Vec<String> {
    let mut libraries = String::new();
    let mut programs = String::new();
    for target in targets {
        if target.flag == "lib" {
            libraries += &format!(" --package {}", target.package);
        } else {
            programs += &format!(" --{}", target.flag);
        }
    }
    let libraries = (!libraries.is_empty()).then(|| format!("--lib {FEATURE_PACKAGES}{libraries}"));
    let programs = (!programs.is_empty()).then(|| format!("--workspace{programs}"));
    libraries.into_iter().chain(programs).collect()
}

/// The tests of a module and of its submodules, whose files are in `dir`. It relies on the layout that rustfmt gives.
fn tests_in(file: &Path, dir: &Path, prefix: &str) -> Result<Vec<String>> {
    let text = paths::read(file)?;
    let mut names = Vec::new();
    // The open inline modules, each with the line that will close it.
    let mut inline: Vec<(&str, String)> = Vec::new();
    let mut stated_file = None;
    let mut is_test = false;
    for line in text.lines() {
        inline.pop_if(|(_, end)| end == line);
        let full_name = |name: &str| {
            let modules: String = inline.iter().flat_map(|(module, _)| [module, "::"]).collect();
            format!("{prefix}{modules}{name}")
        };
        let words = Vec::from_iter(line.split_whitespace().skip_while(|word| word.starts_with("pub")));
        match words[..] {
            [word, ..] if word == "#[test]" || word.starts_with("#[tokio::test") => is_test = true,
            ["fn", name, ..] | ["async", "fn", name, ..] if is_test => {
                names.extend(name.split('(').next().map(full_name));
                is_test = false;
            }
            ["#[path", "=", path] => stated_file = Some(file.with_file_name(path.trim_matches(['"', ']']))),
            ["mod", name, "{"] => inline.push((name, line.replace(line.trim_start(), "}"))),
            ["mod", name] if name.ends_with(';') => {
                let name = name.trim_end_matches(';');
                let mut inner = dir.to_owned();
                inner.extend(inline.iter().map(|(module, _)| *module).chain([name]));
                if let Some(file) = &stated_file {
                    inner = file.with_file_name("");
                }
                let beside = Some(inner.with_extension("rs")).filter(|file| file.exists());
                let file = stated_file.take().or(beside).unwrap_or_else(|| inner.join("mod.rs"));
                names.extend(tests_in(&file, &inner, &(full_name(name) + "::"))?);
            }
            _ => {}
        }
    }
    Ok(names)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::ignored::list_tests;

    #[test]
    #[cfg_attr(not(unix), ignore = "needs Unix: some tests are compiled only there")]
    fn names_from_the_sources_are_those_of_the_built_program() {
        let xtask = Target::all().unwrap().into_iter().find(|target| target.name == "xtask");
        let read = BTreeSet::from_iter(xtask.unwrap().test_names().unwrap());
        let built = list_tests(Cmd::program(paths::this_program(), 1).arg("--list")).unwrap();
        assert_eq!(read, BTreeSet::from_iter(built));
    }

    #[test]
    fn a_single_crate_has_the_features_of_the_workspace() {
        let features = |packages: &str| {
            let tree = Cmd::new(&format!("cargo tree --quiet --prefix none {packages} --format"), 5);
            let lines = tree.arg("{p} {f}").read().unwrap().replace(" (*)", "");
            BTreeSet::from_iter(lines.lines().map(str::to_owned))
        };
        let differing = &features(FEATURE_PACKAGES) - &features("--workspace");
        assert!(
            differing.is_empty(),
            "workspace-features lacks features of {differing:?}"
        );
    }
}
