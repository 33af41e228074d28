//! Finds the programs and UI files that hold the tests which a developer has named.

use crate::{Result, paths, targets::Target};

/// Each business system and its folders in `ui/src/features`.
const SYSTEMS: [(&str, &[&str]); 9] = [
    ("supply-chain", &["goods", "recall"]),
    ("logistics", &["shipping", "trade/packing", "parcels"]),
    (
        "marketplace",
        &["trade/marketplace", "trade/buyers", "trade/sales", "trade/billing"],
    ),
    ("contracts", &["trade/contracts"]),
    ("customs", &["customs"]),
    ("credit", &["finance"]),
    ("grants", &["membership/grants"]),
    ("parties", &["membership/parties", "membership/sealed"]),
    ("alliance", &["membership/alliance", "membership/direct-exchange"]),
];

/// Some tests, and where they are.
#[derive(Default)]
pub struct Subset {
    pub targets: Vec<Target>,
    /// Part of the names of the Rust and Python tests; empty for all.
    pub filter: String,
    /// Vitest's arguments, if there are UI tests.
    pub ui: Option<Vec<String>>,
    pub has_python: bool,
}

impl Subset {
    /// The tests of the suite with this name, or else all whose names contain it.
    pub fn named(name: &str) -> Result<Self> {
        if ["ui", "python"].contains(&name) || Target::all()?.iter().any(|target| target.name == name) {
            return Self::of_suite(name, "");
        }
        Ok(Self {
            targets: holding(name, Target::all()?)?,
            filter: name.to_owned(),
            ui: ui_arguments(name)?,
            has_python: false,
        })
    }

    /// A suite is an integration test, a crate's unit tests, `ui` or `python`.
    pub fn of_suite(suite: &str, filter: &str) -> Result<Self> {
        let mut subset = Self {
            filter: filter.to_owned(),
            ..Self::default()
        };
        match suite {
            "ui" => subset.ui = ui_arguments(filter)?,
            "python" => subset.has_python = true,
            _ => {
                subset.targets = Target::all()?;
                let known = Vec::from_iter(subset.targets.iter().map(|target| target.name.as_str())).join(", ");
                subset.targets.retain(|target| target.name == suite);
                if subset.targets.is_empty() {
                    return Err(format!("unknown suite {suite}; choose from ui, python, {known}"));
                }
            }
        }
        Ok(subset)
    }

    /// The unit, call and UI tests of a business system.
    pub fn of_system(name: &str) -> Result<Self> {
        let known = SYSTEMS.map(|(name, _)| name).join(", ");
        let system = SYSTEMS.iter().find(|(system, _)| *system == name);
        let (_, folders) = system.ok_or(format!("unknown system {name}; choose from {known}"))?;
        let filter = name.replace('-', "_") + "::";
        let mut targets = Target::all()?;
        targets.retain(|target| target.flag == "lib" || target.name == "calls");
        let folders = folders.iter().map(|folder| format!("src/features/{folder}/"));
        Ok(Self {
            targets: holding(&filter, targets)?,
            filter,
            ui: Some(folders.collect()),
            has_python: false,
        })
    }

    pub fn has_suite(&self, name: &str) -> bool {
        self.targets.iter().any(|target| target.name == name)
    }
}

/// The filter for one program. `customs::` selects all tests of that crate, although their names lack its name.
pub fn filter_in<'a>(program: &str, filter: &'a str) -> &'a str {
    if filter.strip_suffix("::") == Some(program) {
        ""
    } else {
        filter
    }
}

fn holding(filter: &str, targets: Vec<Target>) -> Result<Vec<Target>> {
    let mut found = Vec::new();
    for target in targets {
        let filter = filter_in(&target.name, filter);
        if target.test_names()?.iter().any(|name| name.contains(filter)) {
            found.push(target);
        }
    }
    Ok(found)
}

/// Selects the UI's test files whose paths contain the filter, or else the tests whose names do.
fn ui_arguments(filter: &str) -> Result<Option<Vec<String>>> {
    let filter = filter.strip_prefix("ui/").unwrap_or(filter);
    // Vitest refuses an empty argument.
    if filter.is_empty() {
        return Ok(Some(Vec::new()));
    }
    let root = paths::repo("ui");
    let mut naming = Vec::new();
    for file in paths::walk(&root.join("src"), |_| false) {
        let path = file.strip_prefix(&root).unwrap_or(&file);
        let path = path.to_string_lossy().replace('\\', "/");
        if !path.contains(".test.") {
            continue;
        }
        if path.contains(filter) {
            return Ok(Some(vec![filter.to_owned()]));
        }
        if paths::read(&file)?.contains(filter) {
            naming.push(path);
        }
    }
    let by_name = vec!["--testNamePattern".to_owned(), filter.to_owned()];
    Ok((!naming.is_empty()).then(|| [naming, by_name].concat()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::targets::build_flags;

    #[test]
    fn a_name_selects_only_the_program_that_holds_it() {
        let subset = Subset::named("parcels::batch::").unwrap();
        assert_eq!(build_flags(&subset.targets), ["--workspace --test calls"]);
        assert_eq!(subset.ui, None);
    }

    #[test]
    fn a_crate_selects_only_its_unit_tests() {
        let flags = build_flags(&Subset::named("parcels").unwrap().targets).concat();
        assert!(flags.ends_with("--package parcels") && !flags.contains("--workspace"));
    }

    #[test]
    fn a_path_in_the_ui_builds_no_program() {
        let subset = Subset::named("ui/src/features/parcels").unwrap();
        assert!(subset.targets.is_empty());
        assert_eq!(subset.ui.unwrap(), ["src/features/parcels"]);
    }

    #[test]
    fn the_whole_ui_suite_has_no_filter() {
        assert_eq!(Subset::named("ui").unwrap().ui, Some(Vec::new()));
    }

    #[test]
    fn a_system_selects_its_rust_module_and_ui_folders() {
        let subset = Subset::of_system("supply-chain").unwrap();
        assert_eq!(subset.filter, "supply_chain::");
        assert!(subset.has_suite("systems") && subset.has_suite("calls") && !subset.has_suite("ledger"));
        assert_eq!(subset.ui.unwrap(), ["src/features/goods/", "src/features/recall/"]);
    }
}
