//! Runs the shell blocks of the user guide's reference pages verbatim.

use crate::common::{run_json, with_test_env};
use std::io::Read as _;
use std::os::unix::fs::symlink;
use std::os::unix::process::CommandExt as _;
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::mpsc::channel;
use std::time::Duration;
use test_support::TempFolder;

/// Time limit for a whole guide page.
const TIMEOUT: Duration = Duration::from_secs(240);

/// The guide's working folder, relative to the repository root.
const TRIAL_DIR: &str = "target/trial";

/// A shell stub for `cargo`: the binary that the guide builds is the one under test and exists already.
const CARGO_STUB: &str = r#"cargo() { echo "cargo $*"; [ "$*" = "build --package sealroad" ]; }
"#;

/// Returns the `sh` code blocks of a guide page, in order.
fn shell_blocks(page: &str) -> Vec<String> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../../docs/guide/reference")
        .join(page);
    let text = std::fs::read_to_string(path).unwrap();
    let blocks = text.split("```sh\n").skip(1);
    blocks
        .map(|rest| rest.split("```").next().unwrap().to_owned())
        .collect()
}

/// Runs a guide page in a mock checkout and returns its standard output. The locale is Chinese, so no line may depend
/// on English output.
fn run_page(page: &str, folder: &TempFolder) -> String {
    let blocks = shell_blocks(page);
    assert!(blocks.len() >= 5, "{blocks:?}");
    let program = Path::new(env!("CARGO_BIN_EXE_sealroad"));
    std::fs::create_dir(folder.path_of("target")).unwrap();
    symlink(program.parent().unwrap(), folder.path_of("target/debug")).unwrap();
    let mut shell = with_test_env(&mut Command::new("bash"))
        .args(["-euo", "pipefail", "-c", &format!("{CARGO_STUB}{}", blocks.concat())])
        .current_dir(&folder.0)
        .env("LANG", "zh_CN.UTF-8")
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .process_group(0)
        .spawn()
        .unwrap();
    let mut out = shell.stdout.take().unwrap();
    let mut stderr = shell.stderr.take().unwrap();
    let (sender, receiver) = channel();
    let id = shell.id();
    let reader = std::thread::spawn(move || {
        let mut captured = String::new();
        stderr.read_to_string(&mut captured).unwrap();
        captured
    });
    std::thread::spawn(move || {
        let mut text = String::new();
        out.read_to_string(&mut text).unwrap();
        sender.send((shell.wait().unwrap(), text)).unwrap();
    });
    let outcome = receiver.recv_timeout(TIMEOUT);
    if outcome.as_ref().map_or(true, |(status, _)| !status.success()) {
        // Kill what the guide left running, and only the shell's own process group.
        Command::new("kill")
            .args(["-KILL", "--", &format!("-{id}")])
            .status()
            .unwrap();
    }
    let (status, text) = outcome.unwrap();
    let stderr = reader.join().unwrap();
    assert!(status.success(), "{status} {text} {stderr}");
    assert!(!stderr.contains("panicked"), "{stderr}");
    text
}

#[test]
fn network_guide_founds_four_validators_and_two_desktops() {
    let folder = TempFolder::new("guide");
    let text = run_page("network.md", &folder);
    let at = |name: &str| folder.path_of(&format!("{TRIAL_DIR}/{name}"));
    for data in ["jilin", "rheinbett"] {
        let data = at(data);
        let seen = run_json(&["status", "--json", "--data", &data]);
        let named = |member: &&serde_json::Value| member["standing"] == "admitted" && member["name"]["en"].is_string();
        assert_eq!(
            seen["members"].as_array().unwrap().iter().filter(named).count(),
            2,
            "{text} {seen:#}"
        );
        assert_eq!(seen["unsent"], 0, "{seen:#}");
        assert_eq!(run_json(&["fsck", "--json", "--data", &data])["clean"], true);
    }
    let products = run_json(&["status", "--json", "--data", &at("lane/validator-4")]);
    assert!(products["height"].as_u64() >= Some(5), "{products:#}");
}

#[test]
fn keys_guide_makes_kit_and_recovers_lost_machine() {
    let folder = TempFolder::new("guide");
    run_page("company.md", &folder);
    let data = folder.path_of(&format!("{TRIAL_DIR}/found"));
    let page = run_json(&["keys", "show", "--json", "--data", &data]);
    assert_eq!(page["ours"]["standing"], "root", "{page:#}");
    let statuses: Vec<&str> = page["keys"]
        .as_array()
        .unwrap()
        .iter()
        .map(|key| key["standing"].as_str().unwrap())
        .collect();
    // The clerk's key and the two earlier root keys; the newest root key is in use.
    assert_eq!(statuses, ["revoked", "revoked", "revoked"], "{page:#}");
    assert!(page["kit"]["tried"].is_string() && page["kit"]["file"].is_null());
    assert_eq!(run_json(&["fsck", "--json", "--data", &data])["clean"], true);
}
