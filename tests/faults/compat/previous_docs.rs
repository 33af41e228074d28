//! Tests that each command, option and public member of the previous release exists, or has an upgrade step.

use super::{extract, read_json, run};

const CHANGELOG: &str = include_str!("../../../CHANGELOG.md");

fn has_upgrade_step(name: &str) -> bool {
    let since_release = CHANGELOG.split_once("\n## 0.5.0").unwrap().0;
    let steps = since_release.split("### ").find(|part| part.starts_with("Upgrading"));
    steps.unwrap_or_default().contains(&format!("`{name}`"))
}

#[test]
fn commands_and_options_exist_or_have_an_upgrade_step() {
    let scratch = extract("3c59a4466.zip", "previous-flags");
    let commands = read_json(&scratch, "flags.json");
    assert!(commands["parcels ship"].is_array());
    let mut missing = Vec::new();
    for (command, flags) in commands.as_object().unwrap() {
        let output = run(&scratch, &format!("{command} -h"));
        if !output.status.success() {
            missing.push(command.as_str());
            continue;
        }
        let help = String::from_utf8(output.stdout).unwrap();
        // An optional value follows its flag in brackets.
        let words = Vec::from_iter(help.split(|c: char| c.is_whitespace() || c == '['));
        let flags = flags.as_array().unwrap().iter().map(|flag| flag.as_str().unwrap());
        missing.extend(flags.filter(|flag| !words.contains(flag)));
    }
    missing.retain(|name| !has_upgrade_step(name));
    assert_eq!(missing, [""; 0]);
}

#[test]
fn public_members_exist_or_have_an_upgrade_step() {
    let description = include_str!("../../../docs/reference/openapi.json");
    let mut missing = Vec::from_iter(include_str!("../../fixtures/released/3c59a4466-members.txt").split_whitespace());
    assert!(missing.contains(&"payloads"));
    missing.retain(|name| !description.contains(&format!("\"{name}\":")) && !has_upgrade_step(name));
    assert_eq!(missing, [""; 0]);
}
