//! Decides which `#[ignore = "reason"]` tests can run on this machine. The others are reported as skipped.

use std::env;

use crate::{Result, process::Cmd, programs::TestProgram, seaweedfs};

/// A test that will not run.
pub struct SkippedTest {
    pub name: String,
    pub reason: String,
}

/// The ignored tests of a program that match `filter` and whose condition does not hold.
pub fn skipped_tests(program: &TestProgram, filter: &[&str], long: bool) -> Result<Vec<SkippedTest>> {
    let harness = |flags: &str| program.cmd(5).args(flags.split(' '));
    let names = list_tests(harness("--list --ignored").args(filter))?;
    if names.is_empty() {
        return Ok(Vec::new());
    }
    // `--list` omits the reasons. Selecting only ignored tests prints them and runs nothing.
    let output = harness("--exact").args(names).read()?;
    let mut skipped = Vec::new();
    for line in output.lines().filter_map(|line| line.strip_prefix("test ")) {
        let Some((name, reason)) = line.split_once(" ... ignored") else {
            continue;
        };
        let name = name.to_owned();
        let reason = reason.trim_start_matches(", ").to_owned();
        match can_run(&reason, long) {
            Some(true) => {}
            Some(false) => skipped.push(SkippedTest { name, reason }),
            None => return Err(format!("{name}: \"{reason}\" is not a condition in {}", file!())),
        }
    }
    // `--skip` matches substrings and must not drop other tests unnoticed.
    let is_skipped = |name: &String| skipped.iter().any(|test| test.name == *name);
    let is_hidden = |name: &String| !is_skipped(name) && skipped.iter().any(|test| name.contains(&test.name));
    match list_tests(harness("--list").args(filter))?.into_iter().find(is_hidden) {
        Some(name) => Err(format!("rename {name}: its name contains that of a skipped test")),
        None => Ok(skipped),
    }
}

pub fn list_tests(cmd: Cmd) -> Result<Vec<String>> {
    let output = cmd.read()?;
    let names = output.lines().filter_map(|line| line.strip_suffix(": test"));
    Ok(names.map(str::to_owned).collect())
}

/// Evaluates the condition that a reason starts with; a colon and an explanation may follow. `None` if it is unknown.
fn can_run(reason: &str, long: bool) -> Option<bool> {
    let succeeds = |line| cfg!(target_os = "linux") && Cmd::new(line, 1).read().is_ok();
    Some(match reason.split(':').next()? {
        "long" => long,
        "needs Linux" => cfg!(target_os = "linux"),
        "needs Unix" => cfg!(unix),
        "needs SeaweedFS" => seaweedfs::is_installed(),
        "needs mount namespaces" => succeeds("unshare --user --map-root-user --mount mount -t tmpfs probe /tmp"),
        "needs SeaweedFS and network namespaces" => {
            can_run("needs SeaweedFS", long)? && can_run("needs network namespaces", long)?
        }
        "needs network namespaces" => succeeds("unshare --net ip link add type veth"),
        condition => {
            let variable = condition.strip_prefix("needs SEALROAD_")?;
            env::var_os(format!("SEALROAD_{variable}")).is_some_and(|value| !value.is_empty())
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_known_conditions_are_accepted() {
        assert_eq!(can_run("long: takes minutes", true), Some(true));
        assert_eq!(can_run("long: takes minutes", false), Some(false));
        assert_eq!(can_run("needs SEALROAD_NEVER_SET", true), Some(false));
        assert_eq!(can_run("flaky", true), None);
        assert_eq!(can_run("", true), None);
    }
}
