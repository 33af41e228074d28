//! Tests that a replaced passphrase or recovery kit opens nothing later, and that the present ones open everything.

use super::protection::new_kit;
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok, product_payload, recovery_phrase, sign};
use app::App;
use base::convert::encode_base64;
use ledger::sealing::RecipientSecret;
use node::{KeyLock, Keystore};
use serde_json::{Value, json};
use std::path::{Path, PathBuf};

const FIRST: &str = "correct horse";
const SECOND: &str = "another horse";
const REPORT: &[u8] = b"%PDF-1.7 test report";

/// A member of the call `restore` with its value.
type Secret<'a> = (&'static str, &'a str);

fn passphrase(text: &str) -> Secret<'_> {
    ("passphrase", text)
}

fn kit(words: &str) -> Secret<'_> {
    ("words", words)
}

fn ask(app: &App, name: &str) -> Value {
    call_ok(app, json!({ "call": name }))
}

/// A firm with a recovery kit, and a drive for its backups.
struct Firm {
    app: App,
    first_kit: String,
    folder: TestFolder,
    drive: TestFolder,
}

impl Firm {
    fn new() -> Self {
        let folder = TestFolder::new();
        let drive = TestFolder::new();
        std::fs::create_dir_all(&drive.0).unwrap();
        let app = app_with_firm(&folder);
        let first_kit = new_kit(&app, &drive);
        Self {
            app,
            first_kit,
            folder,
            drive,
        }
    }

    fn back_up(&self, name: &str) -> PathBuf {
        back_up(&self.app, self.drive.0.join(name))
    }

    fn change_passphrase(&self) {
        let change = json!({ "call": "passphrase-change", "current": FIRST, "passphrase": SECOND });
        call_ok(&self.app, change);
    }

    /// Returns the record of a note with [`REPORT`].
    fn attach_report(&self, product: &str) -> Value {
        sign(&self.app, product_payload(product));
        let subject = format!("product:{}:{product}", self.app.workspace().unwrap().party());
        let file = json!({ "call": "document-attach", "name": "report.pdf", "media_type": "",
            "file": encode_base64(REPORT) });
        let attached = [call_ok(&self.app, file)["id"].take()];
        let note = json!({ "call": "note-add", "subject": subject, "text": "", "attached": attached, "shared": false });
        call_ok(&self.app, note)["records"][0][0].take()
    }
}

fn back_up(app: &App, to: PathBuf) -> PathBuf {
    assert_eq!(
        call_ok(app, json!({ "call": "backup", "to": to }))["losses"]["count"],
        0
    );
    to
}

fn restore_call(backup: &Path, (member, secret): Secret<'_>) -> Value {
    json!({ "call": "restore", "folder": backup, "only_whole": true, member: secret })
}

#[track_caller]
fn opens(backup: &Path, secret: Secret<'_>) -> bool {
    let other = TestFolder::new();
    let restored = other.start().call(restore_call(backup, secret));
    let refusal = restored.err().map(|mut error| error["code"].take());
    assert!(
        refusal.as_ref().is_none_or(|code| code == "backup-wrong-secret"),
        "{refusal:?}"
    );
    refusal.is_none()
}

fn saved_report(app: &App, record: &Value) -> Vec<u8> {
    let downloads = TestFolder::new();
    std::fs::create_dir_all(&downloads.0).unwrap();
    let save = json!({ "call": "document-save", "record": record, "place": "document.1", "to": downloads.0 });
    std::fs::read(call_ok(app, save)["path"].as_str().unwrap()).unwrap()
}

fn files_below(path: &Path) -> Vec<PathBuf> {
    match std::fs::read_dir(path) {
        Ok(entries) => entries.flat_map(|entry| files_below(&entry.unwrap().path())).collect(),
        Err(_) => vec![path.to_path_buf()],
    }
}

fn files_opened_by(reading_key: &RecipientSecret, folder: &Path) -> usize {
    let opens = |file: &PathBuf| ledger::sealing::open(&std::fs::read(file).unwrap(), reading_key).is_ok();
    files_below(folder).into_iter().filter(opens).count()
}

#[test]
fn the_former_passphrase_opens_no_later_backup_and_the_kit_opens_all() {
    let firm = Firm::new();
    let earlier = firm.back_up("earlier");
    firm.change_passphrase();
    sign(&firm.app, product_payload("P-1"));
    let later = firm.back_up("later");
    let secrets = [passphrase(FIRST), passphrase(SECOND), kit(&firm.first_kit)];
    assert_eq!(secrets.map(|secret| opens(&later, secret)), [false, true, true]);
    assert_eq!(secrets.map(|secret| opens(&earlier, secret)), [true, true, true]);
}

#[test]
fn a_replaced_kit_opens_no_later_backup_and_the_passphrase_opens_all() {
    let firm = Firm::new();
    let earlier = firm.back_up("earlier");
    let second_kit = new_kit(&firm.app, &firm.drive);
    sign(&firm.app, product_payload("P-1"));
    let later = firm.back_up("later");
    let secrets = [kit(&firm.first_kit), kit(&second_kit), passphrase(FIRST)];
    assert_eq!(secrets.map(|secret| opens(&later, secret)), [false, true, true]);
    assert_eq!(secrets.map(|secret| opens(&earlier, secret)), [true, true, true]);
}

#[test]
fn a_kit_that_was_tested_and_never_registered_opens_no_later_backup() {
    let firm = Firm::new();
    let make = json!({ "call": "kit-make", "to": firm.drive.0, "language": "en" });
    let sheet = call_ok(&firm.app, make.clone())["file"]["path"].take();
    let discarded = recovery_phrase(&std::fs::read_to_string(sheet.as_str().unwrap()).unwrap());
    call_ok(&firm.app, json!({ "call": "kit-try", "words": discarded }));
    assert!(opens(&firm.back_up("earlier"), kit(&discarded)));
    call_ok(&firm.app, make);
    let later = firm.back_up("later");
    assert!(!opens(&later, kit(&discarded)) && opens(&later, kit(&firm.first_kit)));
}

#[test]
fn the_passphrase_from_before_a_recovery_opens_no_later_backup() {
    let firm = Firm::new();
    firm.back_up("earlier");
    ask(&firm.app, "lock");
    call_ok(&firm.app, json!({ "call": "unlock-with-kit", "words": firm.first_kit }));
    let recover = json!({ "call": "recover", "words": firm.first_kit, "reason": "lost", "passphrase": SECOND });
    let review = call_ok(&firm.app, recover)["review"].take();
    call_ok(&firm.app, json!({ "call": "sign", "review": review, "draft": null }));
    let later = firm.back_up("later");
    let secrets = [passphrase(FIRST), passphrase(SECOND), kit(&firm.first_kit)];
    assert_eq!(secrets.map(|secret| opens(&later, secret)), [false, true, true]);
    assert!(ask(&firm.app, "daily-backup")["key_change"].is_object());
}

#[test]
fn the_reading_key_of_an_earlier_backup_opens_no_attached_file() {
    let firm = Firm::new();
    let earlier = firm.back_up("earlier");
    let keys = Keystore::open_in(&earlier, &KeyLock::Passphrase(FIRST.to_owned())).unwrap();
    let reading_key = keys.recipient_secret("reading").unwrap();
    let before = firm.attach_report("P-1");
    ask(&firm.app, "backup");
    assert!(files_opened_by(&reading_key, &firm.folder.0) >= 2);

    firm.change_passphrase();
    let after = firm.attach_report("P-2");
    let later = firm.back_up("later");
    for folder in [&firm.folder.0, &later] {
        assert_eq!(files_opened_by(&reading_key, folder), 0, "{folder:?}");
    }
    let other = TestFolder::new();
    let restored = other.start();
    call_ok(&restored, restore_call(&later, passphrase(SECOND)));
    for app in [&firm.app, &restored] {
        assert_eq!([&before, &after].map(|note| saved_report(app, note)), [REPORT; 2]);
    }
    assert_eq!(ask(&firm.app, "fsck")["clean"], true);
}

#[test]
fn the_backups_in_the_data_folder_get_the_new_key() {
    let firm = Firm::new();
    firm.attach_report("P-1");
    let earlier = firm.back_up("earlier");
    let own = PathBuf::from(ask(&firm.app, "backup")["path"].as_str().unwrap());
    let second_kit = new_kit(&firm.app, &firm.drive);
    firm.change_passphrase();

    let beside_earlier = earlier.with_file_name("taken");
    node::fs::copy_folder(&own, &beside_earlier, &[]).unwrap();
    let secrets = [
        passphrase(FIRST),
        kit(&firm.first_kit),
        passphrase(SECOND),
        kit(&second_kit),
    ];
    assert_eq!(
        secrets.map(|secret| opens(&beside_earlier, secret)),
        [false, false, true, true]
    );
}

#[test]
fn a_restored_ledger_that_still_names_the_replaced_kit_gives_it_no_key() {
    let firm = Firm::new();
    let earlier = firm.back_up("earlier");
    let own = PathBuf::from(ask(&firm.app, "backup")["path"].as_str().unwrap());
    new_kit(&firm.app, &firm.drive);
    firm.change_passphrase();
    firm.back_up("later");
    for (backup, name) in [(&earlier, "after-earlier"), (&own, "after-own")] {
        let other = TestFolder::new();
        let restored = other.start();
        call_ok(&restored, restore_call(backup, passphrase(SECOND)));
        let test = json!({ "call": "kit-try", "words": firm.first_kit });
        assert_eq!(call_error_code(&restored, test), "protection.kit-replaced");
        let after = back_up(&restored, firm.drive.0.join(name));
        assert!(!opens(&after, kit(&firm.first_kit)) && !opens(&after, passphrase(FIRST)));
    }
}

#[test]
fn a_fresh_backup_follows_and_the_earlier_ones_are_named() {
    let changes: [fn(&Firm); 2] = [Firm::change_passphrase, |firm| drop(new_kit(&firm.app, &firm.drive))];
    for change in changes {
        let firm = Firm::new();
        let daily = firm.drive.0.join("daily");
        call_ok(&firm.app, json!({ "call": "set-daily-backup", "folder": daily }));
        let backups = || {
            let found = call_ok(&firm.app, json!({ "call": "backups-in", "folder": daily }));
            Vec::from_iter(found.as_array().unwrap().iter().map(|backup| backup["path"].clone()))
        };
        let earlier = backups();
        assert_eq!(ask(&firm.app, "daily-backup")["key_change"], Value::Null);
        change(&firm);
        let status = ask(&firm.app, "daily-backup");
        assert_eq!(status["key_change"]["earlier"], json!(earlier));
        assert_eq!((backups().len(), &status["is_due"]), (2, &Value::Null));
        assert_eq!(ask(&firm.app, "session")["unencrypted"], Value::Null);
        assert_eq!(ask(&firm.app, "key-change-close")["key_change"], Value::Null);
    }
}

#[test]
fn a_folder_that_has_lost_its_ledger_takes_an_earlier_backup() {
    let firm = Firm::new();
    let note = firm.attach_report("P-1");
    let earlier = firm.back_up("earlier");
    firm.change_passphrase();
    drop(firm.app);
    node::fs::remove_file(&firm.folder.0.join("ledger.db")).unwrap();
    let app = firm.folder.start();
    call_ok(&app, restore_call(&earlier, passphrase(SECOND)));
    assert_eq!(saved_report(&app, &note), REPORT);
    let later = back_up(&app, firm.drive.0.join("later"));
    assert!(!opens(&later, passphrase(FIRST)) && opens(&later, kit(&firm.first_kit)));
}

#[test]
fn a_repair_takes_a_lost_file_from_an_earlier_backup() {
    let firm = Firm::new();
    let note = firm.attach_report("P-1");
    let earlier = firm.back_up("earlier");
    firm.change_passphrase();
    for lost in ["documents", "backups"] {
        node::fs::remove_folder(&firm.folder.0.join(lost)).unwrap();
    }
    let repaired = call_ok(&firm.app, json!({ "call": "repair", "backup": earlier }));
    assert_eq!(repaired["clean"], true);
    call_ok(&firm.app, json!({ "call": "unlock", "passphrase": SECOND }));
    assert_eq!(saved_report(&firm.app, &note), REPORT);
}

#[test]
fn a_colleagues_computer_replaces_its_key_with_the_firms_kit() {
    let main = super::restored_main::main_computer();
    let replaced = new_kit(main.app(), &main.folder);
    let colleague = main.add_colleague("Li Na");
    let drive = TestFolder::new();
    std::fs::create_dir_all(&drive.0).unwrap();
    let wait_for_kit = || {
        let current = ask(main.app(), "keys")["kit"]["key"].take();
        colleague.wait_until(&json!({ "call": "keys" }), "the kit", |keys| {
            keys["kit"]["key"] == current
        });
    };
    wait_for_kit();
    assert!(opens(
        &back_up(colleague.app(), drive.0.join("earlier")),
        kit(&replaced)
    ));

    let current = new_kit(main.app(), &main.folder);
    wait_for_kit();
    let later = back_up(colleague.app(), drive.0.join("later"));
    assert!(!opens(&later, kit(&replaced)) && opens(&later, kit(&current)));
    let is_encrypted = |session: &Value| session["unencrypted"].is_null();
    colleague.wait_until(&json!({ "call": "session" }), "the new key", is_encrypted);
    test_support::wait_until("the folder has it", || !node::has_data_to_encrypt(&colleague.folder.0));
}

#[test]
fn a_changed_digit_of_the_noted_key_locks_nobody_out() {
    let firm = Firm::new();
    let backup = firm.back_up("monday");
    drop(firm.app);
    for folder in [&firm.folder.0, &backup] {
        let file = folder.join("storage.json");
        let mut note: Value = serde_json::from_slice(&std::fs::read(&file).unwrap()).unwrap();
        let key = note["key"].as_str().unwrap();
        note["key"] = json!(format!("{}{}", if key.starts_with('0') { '1' } else { '0' }, &key[1..]));
        std::fs::write(file, note.to_string()).unwrap();
    }
    let app = firm.folder.start();
    call_ok(&app, json!({ "call": "unlock", "passphrase": FIRST }));
    assert_eq!(ask(&app, "fsck")["faults"], json!([]));
    let other = TestFolder::new();
    call_ok(
        &other.start(),
        json!({ "call": "restore", "folder": backup, "passphrase": FIRST }),
    );
}

#[test]
fn copies_of_backups_are_ordered_by_when_they_were_made() {
    let firm = Firm::new();
    let made = ["first", "second"].map(|name| firm.back_up(name));
    // Copying gives a folder the present time.
    std::fs::write(made[0].join("copied"), "").unwrap();
    std::fs::remove_file(made[0].join("copied")).unwrap();
    let found = workspace::backup::search::backups_in(&firm.drive.0);
    let paths = Vec::from_iter(found.iter().map(|backup| Path::new(&backup.path)));
    assert_eq!(paths, [&made[1], &made[0]]);
}
