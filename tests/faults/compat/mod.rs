//! Compatibility tests: the data of each release opens and can be extended, and what the previous release documented
//! works or has an upgrade step.

mod alliances;
mod cipher;
mod credit;
mod encryption;
mod fifth_release;
mod fourth_release;
mod frozen_sets;
mod goods;
mod imports;
mod key_change;
mod previous_docs;
mod reading;
mod rollback;
mod scripts;
mod second_release;
mod sixth_release;
mod stored_values;
mod third_release;
mod upgrade;
mod voids;

use crate::processes::sealroad_command;
use serde_json::Value;
use std::process::Output;
use test_support::TempFolder;

const PASSPHRASE: &str = "only to try it out";

/// Extracts a fresh copy of the fixtures of the first release.
fn extract_fixtures(name: &str) -> TempFolder {
    extract("302a253.zip", name)
}

fn extract(archive: &str, name: &str) -> TempFolder {
    let scratch = TempFolder::new(name);
    let archive = std::fs::File::open(format!("{}/fixtures/released/{archive}", env!("CARGO_MANIFEST_DIR"))).unwrap();
    zip::ZipArchive::new(archive).unwrap().extract(scratch.path()).unwrap();
    scratch
}

fn read_json(scratch: &TempFolder, file: &str) -> Value {
    serde_json::from_slice(&std::fs::read(scratch.join(file)).unwrap()).unwrap()
}

/// Runs the CLI in the fixture folder.
fn run(scratch: &TempFolder, line: &str) -> Output {
    let arguments: Vec<&str> = line.split_whitespace().collect();
    let mut command = sealroad_command(&[], &arguments);
    command.current_dir(scratch.path()).output().unwrap()
}

fn read_text(scratch: &TempFolder, file: &str) -> String {
    std::fs::read_to_string(scratch.join(file)).unwrap()
}

fn assert_runs(scratch: &TempFolder, line: &str) {
    let output = run(scratch, line);
    assert!(output.status.success(), "{line}: {output:?}");
}

/// Runs a command that must succeed and parses its JSON output.
fn run_json(scratch: &TempFolder, line: &str) -> Value {
    let output = run(scratch, line);
    assert!(output.status.success(), "{line}: {output:?}");
    serde_json::from_slice(&output.stdout).unwrap()
}

/// Lets commands sign in a folder whose newest record is over 60 days old. [`extract`] cannot do this: opening a folder
/// updates it, which the tests must see, and a repair forgets the confirmation.
fn confirm_clock(scratch: &TempFolder, folder: &str) {
    assert_runs(scratch, &format!("clock --confirm --data {folder}"));
}

/// Opens and unlocks a folder, and confirms its clock if it asks.
fn open_workspace(scratch: &TempFolder, folder: &str) -> app::App {
    let data = Some(scratch.join(folder));
    let app = app::App::open(app::Options { data }).unwrap();
    let unlock = serde_json::json!({ "call": "unlock", "passphrase": PASSPHRASE });
    if !app.call(unlock).unwrap()["clock_jump"].is_null() {
        app.call(serde_json::json!({ "call": "confirm-clock" })).unwrap();
    }
    app
}
