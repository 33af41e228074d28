//! Tests the lock, the encrypted databases and the backups of a firm's folder.

use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok, product_payload, recovery_phrase, sign};
use app::App;
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use workspace::call::Host as _;

const PASSPHRASE: &str = "correct horse";
const SIGNATORY: &str = "Zhao Minghui";

fn ask(app: &App, name: &str) -> Value {
    call_ok(app, json!({ "call": name }))
}

fn unlock(app: &App, passphrase: &str) {
    call_ok(app, json!({ "call": "unlock", "passphrase": passphrase }));
}

fn save_letterhead(app: &App) {
    call_ok(
        app,
        json!({ "call": "letterhead-save", "letterhead": { "signatory": SIGNATORY } }),
    );
}

fn assert_readable(app: &App) {
    assert_eq!(ask(app, "letterhead")["signatory"], SIGNATORY);
}

fn assert_locked(app: &App) {
    for name in [
        "letterhead",
        "home",
        "paper",
        "labels",
        "backup",
        "set-daily-backup",
        "sanctions-remove",
        "set-idle-time",
    ] {
        assert_eq!(call_error_code(app, json!({ "call": name })), "window-locked");
    }
    assert!(ask(app, "session")["party_view"].is_null());
}

fn firm_with_letterhead(folder: &TestFolder) -> App {
    let app = app_with_firm(folder);
    save_letterhead(&app);
    app
}

pub(crate) fn new_kit(app: &App, folder: &TestFolder) -> String {
    let kit = call_ok(app, json!({ "call": "kit-make", "to": folder.0, "language": "en" }));
    let words = recovery_phrase(&std::fs::read_to_string(kit["file"]["path"].as_str().unwrap()).unwrap());
    call_ok(app, json!({ "call": "kit-try", "words": words }));
    sign(
        app,
        json!({ "kind": "parties.recovery-named.1", "body": { "key": kit["key"] } }),
    );
    words
}

fn back_up(app: &App, to: PathBuf) -> PathBuf {
    let written = call_ok(app, json!({ "call": "backup", "to": to }));
    assert_eq!(written["losses"]["count"], 0);
    written["path"].as_str().unwrap().into()
}

/// Whether any file below `path` holds the text.
fn holds(path: &Path, text: &str) -> bool {
    match std::fs::read_dir(path) {
        Ok(mut entries) => entries.any(|entry| holds(&entry.unwrap().path(), text)),
        Err(_) => String::from_utf8_lossy(&std::fs::read(path).unwrap()).contains(text),
    }
}

#[test]
fn lock_refuses_calls_on_demand_and_after_a_start() {
    let folder = TestFolder::new();
    let app = firm_with_letterhead(&folder);
    let review = call_ok(&app, json!({ "call": "review", "payloads": [product_payload("P-1")] }));
    ask(&app, "lock");
    for wrong in [
        json!({ "call": "unlock", "passphrase": "x" }),
        json!({ "call": "home", "unlock_with": "x" }),
    ] {
        assert_eq!(call_error_code(&app, wrong), "node.wrong-passphrase");
    }
    call_ok(&app, json!({ "call": "home", "unlock_with": PASSPHRASE }));
    assert_locked(&app);
    assert!(!app.served_workspace().unwrap().is_locked());
    unlock(&app, PASSPHRASE);
    call_ok(
        &app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );

    drop(app);
    let app = folder.start();
    assert_locked(&app);
    assert!(app.served_workspace().is_err());
    unlock(&app, PASSPHRASE);
    assert_readable(&app);
}

#[test]
fn backup_opens_with_earlier_and_later_passphrase_and_kit() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let first_kit = new_kit(&app, &folder);
    save_letterhead(&app);
    let drive = TestFolder::new();
    std::fs::create_dir_all(&drive.0).unwrap();
    let backup = back_up(&app, drive.0.join("earlier"));
    assert!(!holds(&backup, "Test firm") && !holds(&backup, "SQLite"));

    ask(&app, "lock");
    call_ok(&app, json!({ "call": "unlock-with-kit", "words": first_kit }));
    let review = call_ok(
        &app,
        json!({ "call": "recover", "words": first_kit, "reason": "lost", "passphrase": "another horse" }),
    );
    call_ok(
        &app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
    let second_kit = new_kit(&app, &folder);
    back_up(&app, drive.0.join("later"));
    ask(&app, "lock");
    let replaced = json!({ "call": "unlock-with-kit", "words": first_kit });
    assert_eq!(call_error_code(&app, replaced), "protection.other-kit");

    for (call, member, secret) in [
        ("unlock", "passphrase", PASSPHRASE),
        ("unlock", "passphrase", "another horse"),
        ("unlock-with-kit", "words", first_kit.as_str()),
        ("unlock-with-kit", "words", second_kit.as_str()),
    ] {
        let other = TestFolder::new();
        let app = other.start();
        let mut restore = json!({ "call": "restore", "folder": backup, "only_whole": true });
        assert_eq!(call_error_code(&app, restore.clone()), "backup-encrypted");
        restore["passphrase"] = json!("wrong horse");
        assert_eq!(call_error_code(&app, restore.clone()), "backup-wrong-secret");
        restore["passphrase"] = Value::Null;
        restore[member] = json!(secret);
        call_ok(&app, restore);
        assert_readable(&app);
        drop(app);
        let app = other.start();
        assert_locked(&app);
        call_ok(&app, json!({ "call": call, member: secret }));
        assert_readable(&app);
    }
}

#[test]
fn encrypted_backup_mends_a_secret_and_shows_its_own_damage() {
    let folder = TestFolder::new();
    let stick = TestFolder::new();
    let other = TestFolder::new();
    let app = firm_with_letterhead(&folder);
    call_ok(&app, json!({ "call": "set-daily-backup", "folder": stick.0 }));
    let backup = std::fs::read_dir(&stick.0).unwrap().next().unwrap().unwrap().path();
    assert!(!holds(&stick.0, "Test firm"));
    for (record, stored, _) in app.local_store().list("openings").unwrap() {
        let changed = stored.to_string().replace(SIGNATORY, "Somebody else");
        app.local_store()
            .put("openings", &record, &changed.parse().unwrap())
            .unwrap();
    }
    let losses = app.workspace().unwrap().node.fsck().unwrap().losses;
    let needed = node::BackupSources::open(std::slice::from_ref(&backup)).needed_for(&losses);
    assert!(needed.contains(&backup), "rotation keeps the good copy");
    assert_eq!(ask(&app, "repair")["recovered"], 1);
    assert_readable(&app);

    let app = other.start();
    let restore = json!({ "call": "restore", "folder": backup, "only_whole": true, "passphrase": PASSPHRASE });
    for (name, code) in [("desk.db", "backup-incomplete"), ("ledger.db", "node.damaged")] {
        let bytes = std::fs::read(backup.join(name)).unwrap();
        std::fs::write(backup.join(name), &bytes[..bytes.len() / 2]).unwrap();
        assert_eq!(call_error_code(&app, restore.clone()), code);
    }
}

#[test]
fn changed_passphrase_replaces_the_old_one_and_keeps_the_kit() {
    let folder = TestFolder::new();
    let app = firm_with_letterhead(&folder);
    let kit = new_kit(&app, &folder);
    let change =
        |old: Option<&str>, new: &str| json!({ "call": "passphrase-change", "current": old, "passphrase": new });
    for wrong in [None, Some("wrong horse")] {
        assert_eq!(
            call_error_code(&app, change(wrong, "another horse")),
            "node.wrong-passphrase"
        );
    }
    assert_eq!(
        call_error_code(&app, change(Some(PASSPHRASE), "short")),
        "passphrase-short"
    );
    call_ok(&app, change(Some(PASSPHRASE), "another horse"));
    drop(app);
    let app = folder.start();
    let old = json!({ "call": "unlock", "passphrase": PASSPHRASE });
    assert_eq!(call_error_code(&app, old), "node.wrong-passphrase");
    unlock(&app, "another horse");
    sign(&app, product_payload("P-1"));
    ask(&app, "lock");
    call_ok(&app, json!({ "call": "unlock-with-kit", "words": kit }));
    assert_readable(&app);
}

#[test]
fn keys_from_the_keychain_get_a_passphrase_and_then_a_lock() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    save_letterhead(&app);
    // Tests have no keychain. This is the state after it has opened the keys.
    let file = folder.0.join(node::KEYSTORE_FILE);
    std::fs::write(
        &file,
        std::fs::read_to_string(&file).unwrap().replace("argon2id", "keychain"),
    )
    .unwrap();
    assert_eq!(call_error_code(&app, json!({ "call": "lock" })), "protection.off");
    call_ok(
        &app,
        json!({ "call": "passphrase-change", "passphrase": "another horse" }),
    );
    drop(app);
    let app = folder.start();
    assert_locked(&app);
    unlock(&app, "another horse");
    assert_readable(&app);
}

#[test]
fn backup_goes_to_the_chosen_drive_and_is_found_there() {
    let folder = TestFolder::new();
    let stick = TestFolder::new();
    let other = TestFolder::new();
    let app = firm_with_letterhead(&folder);
    let chosen = stick.0.join("Sicherungen");
    call_ok(&app, json!({ "call": "set-daily-backup", "folder": chosen }));
    let back_up = json!({ "call": "backup", "to_daily_folder": true });
    let newest = call_ok(&app, back_up.clone())["path"].take();
    assert!(Path::new(newest.as_str().unwrap()).starts_with(&chosen));

    let new = other.start();
    for folder in [&stick.0, &chosen] {
        let found = call_ok(&new, json!({ "call": "backups-in", "folder": folder }));
        assert_eq!((found.as_array().unwrap().len(), &found[0]["path"]), (2, &newest));
        assert_eq!(
            call_error_code(&new, json!({ "call": "restore", "folder": folder })),
            "backup-choose"
        );
    }
    call_ok(
        &new,
        json!({ "call": "restore", "folder": newest, "passphrase": PASSPHRASE }),
    );
    assert_readable(&new);
    node::fs::remove_folder(&chosen).unwrap();
    assert_eq!(call_error_code(&app, back_up), "backup-drive-missing");
}
