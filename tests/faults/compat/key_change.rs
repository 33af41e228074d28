//! Tests the replacement of the storage key in real processes: on the releases' folders, under kills and on a full disk.

use super::encryption::RELEASES;
use super::{PASSPHRASE, assert_runs, confirm_clock, extract, read_text, run_json};
use crate::processes::sealroad_command;
use serde_json::{Value, json};
use std::process::{Command, Output};
use test_support::TempFolder;

const NEXT: &str = "another horse";
const CHANGE: &str = "keys passphrase --new-file next.txt";
const BEFORE_UPDATE: &str = "backups/before-update-1.sealroad-backup";

fn command(scratch: &TempFolder, wrapper: &[String], passphrase: &str, line: &str) -> Command {
    let mut command = sealroad_command(wrapper, &Vec::from_iter(line.split(' ')));
    command.current_dir(scratch.path());
    command.env("SEALROAD_PASSPHRASE", passphrase);
    command
}

fn run_with(scratch: &TempFolder, passphrase: &str, line: &str) -> Output {
    command(scratch, &[], passphrase, line).output().unwrap()
}

#[track_caller]
fn assert_runs_with(scratch: &TempFolder, passphrase: &str, line: &str) -> Output {
    let output = run_with(scratch, passphrase, line);
    assert!(output.status.success(), "{line}: {output:?}");
    output
}

fn release(archive: &str, name: &str) -> TempFolder {
    let scratch = extract(archive, name);
    std::fs::write(scratch.join("next.txt"), NEXT).unwrap();
    scratch
}

/// The root of a folder that lacks nothing but what is rebuilt.
#[track_caller]
fn whole_root(scratch: &TempFolder, passphrase: &str, folder: &str) -> Value {
    let output = run_with(scratch, passphrase, &format!("fsck --json --data {folder}"));
    let mut report: Value = serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{folder}: {output:?}"));
    let is_rebuilt = |fault: &Value| fault["file"] == "votes.db" || fault["file"] == "views.db";
    assert!(
        report["faults"].as_array().unwrap().iter().all(is_rebuilt),
        "{folder}: {report}"
    );
    report["root"].take()
}

#[track_caller]
fn restored_root(scratch: &TempFolder, passphrase: &str, backup: &str) -> Value {
    node::fs::remove_folder(&scratch.join("restored")).unwrap();
    assert_runs_with(
        scratch,
        passphrase,
        &format!("restore {backup} --only-whole --data restored"),
    );
    whole_root(scratch, passphrase, "restored")
}

/// Whether the ledger or the local store of `place` opens with the first passphrase and the key files of `earlier`.
fn opens_with_earlier_keys(scratch: &TempFolder, earlier: &str, place: &str) -> bool {
    ["ledger.db", "desk.db"].iter().any(|name| {
        let mixed = scratch.join("mixed");
        node::fs::remove_folder(&mixed).unwrap();
        node::fs::copy_folder(&scratch.join(earlier), &mixed, &[]).unwrap();
        node::fs::copy(&scratch.join(place).join(name), &mixed.join(name)).unwrap();
        run_with(scratch, PASSPHRASE, "status --data mixed").status.success()
    })
}

fn opens_with_words(scratch: &TempFolder, folder: &str, words: &str) -> bool {
    let data = Some(scratch.join(folder));
    let app = app::App::open(app::Options { data }).unwrap();
    app.call(json!({ "call": "unlock-with-kit", "words": words })).is_ok()
}

fn opens_with_kit(scratch: &TempFolder, folder: &str) -> bool {
    opens_with_words(scratch, folder, &read_text(scratch, "kit-words.txt"))
}

/// A folder with a kit, an attached file, a copy from before the update and a backup in `earlier`. Returns its root.
fn prepare_firm(scratch: &TempFolder) -> Value {
    assert_runs(scratch, "backup --out earlier --data kit-protected");
    whole_root(scratch, PASSPHRASE, "kit-protected")
}

/// Checks a folder in which the change may have been cut short. Returns whether the new passphrase applies.
#[track_caller]
fn assert_one_passphrase_opens_all(scratch: &TempFolder, folder: &str, root: &Value) -> bool {
    let status = format!("status --data {folder}");
    let [first, next] = [PASSPHRASE, NEXT].map(|text| run_with(scratch, text, &status).status.success());
    assert!(first != next, "{folder}: the first opens it: {first}");
    let passphrase = if next { NEXT } else { PASSPHRASE };
    let copy = format!("{folder}/{BEFORE_UPDATE}");
    assert_eq!(whole_root(scratch, passphrase, folder), *root);
    assert_eq!(restored_root(scratch, passphrase, &copy), *root);
    for place in [folder, &copy] {
        assert_eq!(opens_with_earlier_keys(scratch, "earlier", place), first, "{place}");
    }
    next
}

#[test]
fn every_releases_folder_takes_a_new_passphrase_and_its_backups_open_whole() {
    for archive in RELEASES {
        let scratch = release(archive, "key-change-release");
        assert_runs(&scratch, "backup --out earlier --data firm");
        let root = whole_root(&scratch, PASSPHRASE, "firm");
        let told = assert_runs_with(&scratch, PASSPHRASE, &format!("{CHANGE} --lang en --data firm")).stderr;
        let told = String::from_utf8(told).unwrap();
        assert!(
            told.contains("still open with the former") && told.contains("A new backup has been made"),
            "{told}"
        );

        assert_eq!(whole_root(&scratch, NEXT, "firm"), root, "{archive}");
        assert_runs_with(&scratch, NEXT, "backup --out later --data firm");
        let copy = format!("firm/{BEFORE_UPDATE}");
        for (passphrase, backup) in [
            (PASSPHRASE, "earlier"),
            (NEXT, "earlier"),
            (NEXT, "later"),
            (NEXT, &copy),
        ] {
            assert_eq!(restored_root(&scratch, passphrase, backup), root, "{archive} {backup}");
        }
        for place in ["firm", "later", &copy] {
            assert!(
                !opens_with_earlier_keys(&scratch, "earlier", place),
                "{archive} {place}"
            );
        }
    }
}

#[test]
fn a_rollback_after_the_change_returns_to_the_earlier_release_and_can_be_undone() {
    let scratch = release(RELEASES[4], "key-change-rollback");
    let documents = |folder: &str| {
        let store = node::BlobStore::in_folder(&scratch.join(folder));
        let path = |hash: ledger::Hash| scratch.join(&format!("{folder}/documents/{:.2}/{hash}", hash.to_string()));
        Vec::from_iter(
            store
                .list()
                .unwrap()
                .into_iter()
                .map(|hash| std::fs::read(path(hash)).unwrap()),
        )
    };
    let original = documents("kit-protected");
    let root = prepare_firm(&scratch);
    assert_runs(&scratch, &format!("{CHANGE} --data kit-protected"));
    assert_ne!(documents("kit-protected"), original);

    assert_runs_with(&scratch, NEXT, "rollback --discard --data kit-protected");
    assert!(documents("kit-protected") == original && !node::is_encrypted(&scratch.join("kit-protected")));
    assert_eq!(whole_root(&scratch, NEXT, "kit-protected"), root);
    assert_runs_with(
        &scratch,
        NEXT,
        "rollback --to kit-protected/set-aside-1 --data kit-protected",
    );
    assert_eq!(whole_root(&scratch, NEXT, "kit-protected"), root);
}

/// The passphrase of `kit` was changed in release 0.5.0, which kept the storage key.
#[test]
fn the_update_ends_a_storage_key_that_has_outlived_its_passphrase() {
    let scratch = release("3c59a4466.zip", "key-change-update");
    let former = read_text(&scratch, "former-passphrase.txt");
    let former = former.trim();
    let root = whole_root(&scratch, PASSPHRASE, "kit");
    assert!(opens_with_earlier_keys(&scratch, "kit-backup", "kit"));
    assert_runs(&scratch, "backup --out later --data kit");

    let copies = std::fs::read_dir(scratch.join("kit/backups")).unwrap();
    let copies = copies.map(|copy| format!("kit/backups/{}", copy.unwrap().file_name().display()));
    for backup in Vec::from_iter(copies.chain(["later".to_owned()])) {
        assert!(!opens_with_earlier_keys(&scratch, "kit-backup", &backup), "{backup}");
        assert!(restored_root(&scratch, PASSPHRASE, &backup).is_string());
    }
    assert!(!opens_with_earlier_keys(&scratch, "kit-backup", "kit") && opens_with_kit(&scratch, "kit"));
    assert!(
        !run_with(&scratch, former, "restore later --data refused")
            .status
            .success()
    );
    assert!(restored_root(&scratch, former, "kit-earlier-backup").is_string());
    assert_eq!(restored_root(&scratch, PASSPHRASE, "kit-backup"), root);

    assert_runs(&scratch, "rollback --discard --data kit");
    assert!(opens_with_earlier_keys(&scratch, "kit-backup", "kit") && opens_with_kit(&scratch, "kit"));
    assert_eq!(whole_root(&scratch, PASSPHRASE, "kit"), root);
}

/// Backs the folder `kit` up to `earlier`, and makes and tries a new kit for it. Returns its words.
fn prepare_next_kit(scratch: &TempFolder) -> String {
    confirm_clock(scratch, "kit");
    assert_runs(scratch, "backup --out earlier --data kit");
    run_json(scratch, "keys kit make --out sheet.html --json --data kit");
    let app = super::open_workspace(scratch, "kit");
    let sheet = read_text(scratch, "sheet.html");
    let (_, list) = sheet.split_once("<ol class=\"words\">").unwrap();
    let items = list.split_once("</ol>").unwrap().0.split("<li>").skip(1);
    let words = Vec::from_iter(items.filter_map(|item| item.split('<').next())).join(" ");
    app.call(json!({ "call": "kit-try", "words": words })).unwrap();
    words
}

#[test]
fn a_kit_that_is_replaced_on_the_command_line_opens_nothing_later() {
    let scratch = release(RELEASES[4], "key-change-kit");
    prepare_next_kit(&scratch);
    assert!(opens_with_kit(&scratch, "kit") && opens_with_earlier_keys(&scratch, "earlier", "kit"));

    let told = assert_runs_with(&scratch, PASSPHRASE, "keys kit name --lang en --data kit").stderr;
    assert!(String::from_utf8(told).unwrap().contains("A new backup has been made"));
    assert!(!opens_with_kit(&scratch, "kit") && !opens_with_earlier_keys(&scratch, "earlier", "kit"));
}

/// Runs a command on copies of a folder, kills it before a rename, and has `check` say whether the change applies.
/// Every file is replaced by a rename, so the long run meets every state that the folder passes through.
fn kill_at_renames(scratch: &TempFolder, original: &str, line: &str, check: impl Fn(&str) -> bool) {
    const RENAMES: &str = "?rename,?renameat,?renameat2";
    const FOLDER: &str = "killed";
    let stride = std::env::var_os("SEALROAD_LONG").map_or(6, |_| 1);
    let mut outcomes = Vec::new();
    for step in (1..).step_by(stride) {
        node::fs::copy_folder(&scratch.join(original), &scratch.join(FOLDER), &[]).unwrap();
        let strace =
            format!("strace -f -qq -o /dev/null -e trace={RENAMES} -e inject={RENAMES}:signal=KILL:when={step}");
        let strace = Vec::from_iter(strace.split(' ').map(str::to_owned));
        let mut change = command(scratch, &strace, PASSPHRASE, &format!("{line} --data {FOLDER}"));
        let has_ended = change.output().unwrap().status.success();
        outcomes.push(check(FOLDER));
        node::fs::remove_folder(&scratch.join(FOLDER)).unwrap();
        if has_ended {
            break;
        }
        assert!(step < 200, "the change does not end");
    }
    assert!(
        outcomes.len() > 10 / stride && outcomes.is_sorted() && outcomes.ends_with(&[true]),
        "{outcomes:?}"
    );
    println!("killed at {} steps", outcomes.len() - 1);
}

/// Whether a kit opens a folder as it is. Unlocking would go on with a change, so a copy is tried.
fn copy_opens_with_words(scratch: &TempFolder, folder: &str, words: &str) -> bool {
    node::fs::remove_folder(&scratch.join("by-kit")).unwrap();
    node::fs::copy_folder(&scratch.join(folder), &scratch.join("by-kit"), &[]).unwrap();
    opens_with_words(scratch, "by-kit", words)
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: strace")]
fn a_kill_at_any_step_of_the_change_leaves_one_passphrase_that_opens_everything() {
    let scratch = release(RELEASES[4], "key-change-kills");
    let root = prepare_firm(&scratch);
    let words = read_text(&scratch, "kit-protected-words.txt");
    kill_at_renames(&scratch, "kit-protected", CHANGE, |folder| {
        assert!(copy_opens_with_words(&scratch, folder, &words));
        assert_one_passphrase_opens_all(&scratch, folder, &root)
    });
}

/// Checks a folder in which the replacement of its kit may have been cut short. Returns whether the new kit applies.
#[track_caller]
fn assert_one_kit_opens_all(scratch: &TempFolder, folder: &str, next_words: &str) -> bool {
    let first_words = read_text(scratch, "kit-words.txt");
    let opening = || [first_words.as_str(), next_words].map(|words| copy_opens_with_words(scratch, folder, words));
    assert!(opening().contains(&true), "no kit opens it");
    assert_runs(scratch, &format!("status --data {folder}"));
    assert!(whole_root(scratch, PASSPHRASE, folder).is_string());
    let [first, next] = opening();
    assert!(first || next);
    assert_eq!(opens_with_earlier_keys(scratch, "earlier", folder), first);
    !first
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: strace")]
fn a_kill_at_any_step_of_naming_a_kit_leaves_a_kit_that_opens_everything() {
    let scratch = release(RELEASES[4], "key-change-kit-kills");
    let words = prepare_next_kit(&scratch);
    kill_at_renames(&scratch, "kit", "keys kit name", |folder| {
        assert_one_kit_opens_all(&scratch, folder, &words)
    });
}

#[test]
#[ignore = "needs mount namespaces"]
fn a_disk_that_fills_during_the_change_leaves_one_passphrase_that_opens_everything() {
    let scratch = release(RELEASES[4], "key-change-full");
    let root = prepare_firm(&scratch);
    std::fs::create_dir(scratch.join("disk")).unwrap();
    let mut unfinished = 0;
    for free_kib in [0, 64, 128, 192, 256, 320, 384, 512, 768, 1024, 2048] {
        let folder = format!("full-{free_kib}");
        let script = format!(
            "mount -t tmpfs -o size=32m sealroad disk && cp -r kit-protected disk/data \
            && head -c {free_kib}K /dev/zero > disk/room && {{ cat /dev/zero > disk/filler; rm disk/room; \"$@\"; }}; \
            cp -r disk/data {folder}"
        );
        let wrapper = [
            "unshare",
            "--user",
            "--map-root-user",
            "--mount",
            "sh",
            "-c",
            &script,
            "sh",
        ]
        .map(str::to_owned);
        let mut change = command(
            &scratch,
            &wrapper,
            PASSPHRASE,
            &format!("{CHANGE} --lang en --data disk/data"),
        );
        let output = change.output().unwrap();
        let is_changed = assert_one_passphrase_opens_all(&scratch, &folder, &root);
        let says_changed = String::from_utf8_lossy(&output.stdout).contains("The new passphrase now applies");
        assert_eq!(says_changed, is_changed, "{free_kib} KiB: {output:?}");
        unfinished +=
            usize::from(String::from_utf8_lossy(&output.stderr).contains("not encrypted with its current key"));
    }
    assert!(unfinished > 0, "the disk never filled during the encryption");
}
