//! Tests how the plain folders of the releases become encrypted.

use super::{PASSPHRASE, assert_runs, confirm_clock, extract, read_text, run, run_json};
use crate::processes::sealroad_command;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Instant;
use test_support::TempFolder;

pub(super) const RELEASES: [&str; 5] = [
    "302a253.zip",
    "5fc36cd6.zip",
    "c9197422.zip",
    "536ddc57.zip",
    "70a205e07.zip",
];
const BEFORE_UPDATE: &str = "backups/before-update-1.sealroad-backup";

/// The files below `path` that begin as a plain database does, but for the votes.
fn plain_databases(path: &Path) -> Vec<PathBuf> {
    if let Ok(entries) = std::fs::read_dir(path) {
        return entries
            .flat_map(|entry| plain_databases(&entry.unwrap().path()))
            .collect();
    }
    let is_plain = std::fs::read(path).unwrap().starts_with(b"SQLite format 3") && !path.ends_with("votes.db");
    Vec::from_iter(is_plain.then(|| path.to_path_buf()))
}

fn command(scratch: &TempFolder, line: &str) -> Command {
    let mut command = sealroad_command(&[], &Vec::from_iter(line.split(' ')));
    command.current_dir(scratch.path());
    command
}

/// The root of a folder that lacks nothing. A restored one has no votes yet.
#[track_caller]
fn whole_root(scratch: &TempFolder, folder: &str) -> serde_json::Value {
    let output = run(scratch, &format!("fsck --json --data {folder}"));
    let mut report: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{output:?}"));
    let mut faults = report["faults"].as_array().unwrap().iter();
    let is_rebuilt = |file: &serde_json::Value| file == "votes.db" || file == "views.db";
    assert!(faults.all(|fault| is_rebuilt(&fault["file"])), "{folder}: {report}");
    report["root"].take()
}

#[test]
fn every_releases_folder_is_encrypted_whole_with_its_copy_and_its_backup_restores() {
    for release in RELEASES {
        let scratch = extract(release, "encrypted-release");
        assert!(!plain_databases(&scratch.join("firm")).is_empty());
        assert_runs(&scratch, "restore backup --only-whole --data restored");
        assert!(plain_databases(&scratch.join("restored")).is_empty(), "{release}");
        let root = whole_root(&scratch, "restored");
        for folder in ["firm", "restored"] {
            assert_runs(&scratch, &format!("status --data {folder}"));
            assert_eq!(
                plain_databases(&scratch.join(folder)),
                [""; 0].map(PathBuf::from),
                "{release}"
            );
            assert_eq!(whole_root(&scratch, folder), root, "{release}");
        }
        assert_runs(
            &scratch,
            &format!("restore firm/{BEFORE_UPDATE} --only-whole --data copy"),
        );
        assert_eq!(whole_root(&scratch, "copy"), root, "{release}");
    }
}

#[test]
fn the_kit_alone_opens_an_encrypted_folder_and_its_copy_from_before_the_update() {
    for release in &RELEASES[3..] {
        let scratch = extract(release, "encrypted-kit");
        assert_runs(&scratch, "status --data kit");
        std::fs::rename(scratch.join("kit").join(BEFORE_UPDATE), scratch.join("copy")).unwrap();
        let words = read_text(&scratch, "kit-words.txt");
        let open = |folder: &str, request: serde_json::Value| {
            let data = Some(scratch.join(folder));
            let app = app::App::open(app::Options { data }).unwrap();
            app.call(request).unwrap();
            app.call(serde_json::json!({ "call": "session" })).unwrap()["party_view"].take()
        };
        let firm = open("kit", serde_json::json!({ "call": "unlock-with-kit", "words": words }));
        let restore = serde_json::json!({ "call": "restore", "folder": scratch.join("copy"), "words": words });
        assert!(firm.is_object());
        assert_eq!(open("restored", restore), firm);
    }
}

#[test]
fn a_kill_at_any_time_of_the_encryption_loses_nothing() {
    const KILLS: u32 = 12;
    let scratch = extract(RELEASES[4], "encrypted-kills");
    let start = |folder: &str| {
        node::fs::copy_folder(&scratch.join("typed"), &scratch.join(folder), &[]).unwrap();
        let mut command = command(&scratch, &format!("status --data {folder}"));
        command.stdout(Stdio::null()).stderr(Stdio::null()).spawn().unwrap()
    };
    let started = Instant::now();
    assert!(start("whole").wait().unwrap().success());
    let duration = started.elapsed();
    let root = whole_root(&scratch, "whole");
    for kill in 1..=KILLS {
        let folder = format!("killed-{kill}");
        let mut process = start(&folder);
        std::thread::park_timeout(duration * kill / KILLS);
        process.kill().unwrap();
        process.wait().unwrap();
        assert_runs(&scratch, &format!("status --data {folder}"));
        assert_eq!(whole_root(&scratch, &folder), root);
        assert_eq!(plain_databases(&scratch.join(&folder)), [""; 0].map(PathBuf::from));
    }
}

#[test]
fn a_passphrase_beside_the_keys_gives_way_to_a_chosen_one() {
    let scratch = extract(RELEASES[4], "encrypted-stored");
    let stored = scratch.join("firm/terminal-passphrase");
    std::fs::write(&stored, PASSPHRASE).unwrap();
    for line in [
        "keys kit forget",
        "status --passphrase-file firm/terminal-passphrase",
        "backup",
    ] {
        let mut without = command(&scratch, &format!("{line} --data firm"));
        let output = without.env_remove("SEALROAD_PASSPHRASE").output().unwrap();
        assert_eq!(output.status.code(), Some(2), "{line}: {output:?}");
    }
    let with_chosen = |line: &str| {
        let output = command(&scratch, line)
            .env("SEALROAD_PASSPHRASE", "my own words")
            .output()
            .unwrap();
        assert!(output.status.success(), "{line}: {output:?}");
        String::from_utf8(output.stderr).unwrap()
    };
    assert!(
        with_chosen("clock --confirm --data firm").contains(PASSPHRASE),
        "earlier backups need it"
    );
    assert!(!stored.exists());
    let restore = format!("restore firm/{BEFORE_UPDATE} --only-whole --nothing-later --data copy");
    for line in ["status --data firm", &restore] {
        assert_eq!(run(&scratch, line).status.code(), Some(2), "{line}");
        with_chosen(line);
    }
}

#[test]
fn an_erasure_reaches_the_copy_from_before_the_update_and_the_daily_backups() {
    let scratch = extract(RELEASES[2], "encrypted-erasure");
    confirm_clock(&scratch, "shop");
    assert_runs(&scratch, "keys kit forget --data shop");
    let copies_with_person = || {
        let copies = std::fs::read_dir(scratch.join("shop/backups")).unwrap();
        let stores = copies.map(|copy| copy.unwrap().path().join("desk.db"));
        let sql = "SELECT count(*) > 0 FROM desk WHERE value LIKE '%ben@example.org%'";
        let holds = |store: PathBuf| {
            node::open_connection(store)
                .unwrap()
                .query_row(sql, [], |row| row.get(0))
        };
        Vec::<bool>::from_iter(stores.filter(|store| store.exists()).map(|store| holds(store).unwrap()))
    };
    let lock = node::KeyLock::Passphrase(PASSPHRASE.to_owned());
    node::Keystore::open_in(&scratch.join("shop"), &lock).unwrap();
    assert_eq!(copies_with_person(), [true, true]);
    assert_runs(&scratch, "parcels erase SHOPIFY-2 --yes --data shop");
    let after = copies_with_person();
    assert!(!after.is_empty() && !after.contains(&true), "{after:?}");
    assert_eq!(run_json(&scratch, "fsck --json --data shop")["clean"], true);
}
