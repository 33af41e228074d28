//! Which Rust test suites can run on this system. The others are not built, and are reported as skipped.

use serde_json::Value;

use crate::{Result, ignored::SkippedTest, process::Cmd};

/// Test targets, and what ties each to Linux.
const LINUX_ONLY_TARGETS: [(&str, &str); 2] = [
    ("e2e_desktop", "Xvfb and WebKitGTK's driver"),
    ("evidence", "Chromium's driver and barcode readers"),
];

pub fn runs_here(target: &str) -> bool {
    cfg!(target_os = "linux") || is_portable(target)
}

fn is_portable(target: &str) -> bool {
    LINUX_ONLY_TARGETS.iter().all(|(name, _)| *name != target)
}

/// Cargo's flags that select all tests of this system.
pub fn target_flags() -> Result<String> {
    if cfg!(target_os = "linux") {
        return Ok("--tests".to_owned());
    }
    Ok(portable_flags(&test_targets()?))
}

fn portable_flags(targets: &[String]) -> String {
    let portable = targets.iter().filter(|name| is_portable(name));
    portable.fold("--lib --bin xtask".to_owned(), |flags, name| {
        format!("{flags} --test {name}")
    })
}

/// One entry for each suite that does not run here.
pub fn skipped() -> Vec<SkippedTest> {
    let skipped = LINUX_ONLY_TARGETS.iter().filter(|(name, _)| !runs_here(name));
    let entry = |(name, needs): &(&str, &str)| SkippedTest {
        name: format!("the suite {name}"),
        reason: format!("needs Linux: {needs}"),
    };
    skipped.map(entry).collect()
}

fn test_targets() -> Result<Vec<String>> {
    let metadata = Cmd::new("cargo metadata --quiet --no-deps --format-version 1", 5).read_json()?;
    let list = |value: &Value| value.as_array().cloned().unwrap_or_default();
    let targets = list(&metadata["packages"])
        .into_iter()
        .flat_map(|package| list(&package["targets"]));
    let tests = targets.filter(|target| target["kind"][0] == "test");
    Ok(tests
        .filter_map(|target| target["name"].as_str().map(str::to_owned))
        .collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn other_systems_run_every_suite_but_the_listed_ones() {
        let targets = test_targets().unwrap();
        let flags = portable_flags(&targets);
        let flags: Vec<&str> = flags.split(' ').collect();
        for (name, _) in LINUX_ONLY_TARGETS {
            assert!(targets.iter().any(|target| target == name), "{name} is not a suite");
            assert!(!flags.contains(&name), "{name}");
        }
        assert!(flags.contains(&"terminal") && flags.contains(&"tidy"));
    }
}
