//! Tests that damaged and missing local data is noticed on reading, by the check, and in backups, and is brought back.

use crate::testing::network::Machine;
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok, product_payload, sign};
use base::convert::encode_base64;
use ledger::DAY_MILLIS;
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use trade::sales::order::order_changes;
use workspace::backup::daily::run_if_due;
use workspace::signing::review::sign_changes;

const IBAN: &str = "DE89370400440532013000";
const REPORT: &[u8] = b"%PDF-1.7 test report";

fn request(firm: &Machine, call: &str) -> Value {
    firm.call(json!({ "call": call }))
}

fn sign_reviewed(firm: &Machine, call: Value) {
    let review = firm.call(call);
    firm.call(json!({ "call": "sign", "review": review["review"], "draft": null }));
}

fn in_days(firm: &Machine, days: i64) -> ledger::Time {
    let now = firm.app().workspace().unwrap().clock.now();
    now.plus_millis(days * DAY_MILLIS)
}

fn attach(firm: &Machine, name: &str, content: &[u8]) {
    let file = json!({ "call": "document-attach", "name": name, "media_type": "application/pdf",
        "file": encode_base64(content) });
    let subject = firm.subject("product", "A");
    let attached = [firm.call(file)["id"].take()];
    firm.call(
        json!({ "call": "note-add", "subject": subject, "text": "Tested", "attached": attached, "shared": false }),
    );
}

/// A firm with a bank account, a sealed customer, an order of 9,876.54 and an attached report.
fn firm() -> Machine {
    let folder = TestFolder::new();
    let firm = Machine::new(app_with_firm(&folder), folder);
    sign(firm.app(), product_payload("A"));
    let profile = json!({ "name": { "en": "Rhine" }, "country": "DE", "identifiers": [], "roles": ["buyer"],
        "address": "Kai 17", "visibility": "unlisted" });
    firm.sign(
        "parties.partner-named.1",
        json!({ "number": "K1", "profile": profile }),
        json!({}),
    );
    let line =
        json!({ "product": { "known": firm.subject("product", "A") }, "quantity": pieces(1), "price": 98_765_400 });
    let input = json!({ "purpose": "sale", "number": "SO-1", "party": { "partner": customer(&firm)["subject"] },
        "currency": "USD", "freight": 0, "lines": [line], "terms": {},
        "delivery": { "incoterm": "CFR", "place": place("Hamburg", "DEHAM"), "by": in_days(&firm, 60) } });
    let workspace = firm.app().workspace().unwrap();
    let changes = order_changes(&workspace, serde_json::from_value(input).unwrap()).unwrap();
    sign_changes(&workspace, changes).unwrap();
    // After the order, which would otherwise hold a second copy of it.
    let account = json!({ "holder": "Lamps", "bank": "Harbour", "number": IBAN, "bic": "COBADEFF", "currency": "USD" });
    sign_reviewed(
        &firm,
        json!({ "call": "bank-account-review", "account": account, "withdraws": null }),
    );
    attach(&firm, "report.pdf", REPORT);
    firm
}

fn customer(firm: &Machine) -> Value {
    firm.app().workspace().unwrap().node.wait_for_views();
    firm.call(json!({ "call": "search", "text": "K1", "limit": 1 }))["rows"][0].take()
}

fn alter(folder: &Path, from: &str, to: &str) {
    let store = node::open_connection(folder.join("desk.db")).unwrap();
    let sql = "UPDATE desk SET value = replace(value, ?1, ?2) WHERE instr(value, ?1)";
    assert!(store.execute(sql, [from, to]).unwrap() > 0, "{from}");
}

fn damage_report(firm: &Machine) {
    let attachments = firm.app().workspace().unwrap().attachments().unwrap().all();
    let hash = attachments.last().unwrap().document.hash.to_string();
    std::fs::write(firm.folder.0.join("documents").join(&hash[..2]).join(&hash), "rot").unwrap();
}

fn save_report(firm: &Machine) -> Value {
    let attachments = firm.app().workspace().unwrap().attachments().unwrap().all();
    let record = attachments.last().unwrap().opening.record;
    json!({ "call": "document-save", "record": record, "place": "document.1", "to": firm.folder.0 })
}

fn back_up(firm: &Machine) -> PathBuf {
    request(firm, "backup")["path"].as_str().unwrap().into()
}

fn back_up_on_day(firm: &Machine, day: i64) {
    run_if_due(&firm.app().workspace().unwrap(), in_days(firm, day)).unwrap();
}

fn lost_names(reply: &Value) -> Vec<&str> {
    let items = reply["losses"]["first"].as_array().into_iter().flatten();
    items.map(|item| item["name"].as_str().unwrap()).collect()
}

fn entries(folder: &Path) -> Vec<PathBuf> {
    let mut paths: Vec<PathBuf> = std::fs::read_dir(folder)
        .unwrap()
        .map(|entry| entry.unwrap().path())
        .collect();
    paths.sort();
    paths
}

#[test]
fn changed_private_value_is_never_shown_and_comes_back_from_a_backup() {
    let firm = firm();
    let order = json!({ "call": "billing", "subject": firm.subject("order", "SO-1") });
    let partner = json!({ "call": "open", "subject": customer(&firm)["subject"] });
    let accounts = json!({ "call": "bank-accounts" });
    back_up(&firm);
    for (read, signed, changed) in [
        (&order, ":[987654]", ":[187654]"),
        (&accounts, IBAN, "DE89370400440532013001"),
        (&accounts, IBAN, "\"no JSON"),
        (&partner, "Kai 17", "Kai 77"),
    ] {
        alter(&firm.folder.0, signed, changed);
        assert_eq!(call_error_code(firm.app(), read.clone()), "node.damaged", "{changed}");
        assert_eq!(request(&firm, "fsck")["faults"][0]["file"], "desk.db");
        assert_eq!(request(&firm, "backup")["losses"]["count"], 1);
        let repaired = request(&firm, "repair");
        assert_eq!(json!([repaired["recovered"], repaired["left"]]), json!([1, []]));
        assert!(
            firm.call(read.clone())
                .to_string()
                .contains(signed.trim_matches([':', '[', ']']))
        );
        assert_eq!(request(&firm, "daily-backup")["losses"]["count"], 0);
    }
}

#[test]
fn what_no_backup_holds_stays_an_error_until_it_is_given_up() {
    let mut firm = firm();
    alter(&firm.folder.0, IBAN, "DE89370400440532013001");
    damage_report(&firm);
    assert_eq!(request(&firm, "repair")["losses"]["count"], 2);
    let mistyped = json!({ "call": "repair", "backup": firm.folder.0.join("documents"), "give_up": true });
    assert_eq!(call_error_code(firm.app(), mistyped), "backup-not-found");
    assert_eq!(
        firm.call(json!({ "call": "repair", "give_up": true }))["left"],
        json!([])
    );
    firm.start();
    assert!(!request(&firm, "bank-accounts").to_string().contains("DE89"));
    assert_eq!(request(&firm, "fsck")["faults"], json!([]));
    alter(&firm.folder.0, "Kai 17", "Kai 77");
    assert_eq!(request(&firm, "fsck")["clean"], false);
}

#[test]
fn restore_names_what_a_backup_lacks_with_or_without_its_list() {
    let firm = firm();
    let whole = back_up(&firm);
    for (left_out, named) in [
        (&["desk.db"][..], &["desk.db"][..]),
        (&["documents"], &["report.pdf"]),
        (&["contents.json", "desk.db"], &["desk.db"]),
        (
            &["contents.json", "documents", "keys.sealed"],
            &["keys.sealed", "report.pdf"],
        ),
        (&["format.json"], &["format.json"]),
        (&["contents.json"], &[]),
    ] {
        let half = TestFolder::new();
        let folder = TestFolder::new();
        node::fs::copy_folder(&whole, &half.0, left_out).unwrap();
        let app = folder.open();
        let restored = call_ok(
            &app,
            json!({ "call": "restore", "folder": half.0, "passphrase": "correct horse" }),
        );
        assert_eq!(lost_names(&restored), named, "{left_out:?}");
        assert_eq!(lost_names(&call_ok(&app, json!({ "call": "daily-backup" }))), named);
    }
}

#[test]
fn half_copied_backup_is_refused_on_request_or_completed_from_another() {
    let firm = firm();
    let folder = TestFolder::new();
    let whole = back_up(&firm);
    let half = back_up(&firm);
    std::fs::write(half.join("desk.db"), "SQLite format 3").unwrap();
    std::fs::remove_dir_all(half.join("documents")).unwrap();
    let app = folder.open();
    let strict = json!({ "call": "restore", "folder": half, "only_whole": true, "passphrase": "correct horse" });
    assert_eq!(call_error_code(&app, strict), "backup-incomplete");
    call_ok(
        &app,
        json!({ "call": "restore", "folder": half, "passphrase": "correct horse" }),
    );
    let mut restored = Machine::new(app, folder);
    assert!(request(&restored, "fsck")["faults"].to_string().contains("SO-1"));
    assert_eq!(
        restored.call(json!({ "call": "repair", "backup": whole }))["losses"]["count"],
        0
    );
    restored.start();
    assert_eq!(customer(&restored)["name"]["en"], "Rhine");
    assert_eq!(restored.call(save_report(&restored))["size"], REPORT.len());
}

#[test]
fn repair_does_not_bring_back_what_was_erased() {
    let firm = firm();
    back_up(&firm);
    let workspace = firm.app().workspace().unwrap();
    let account = |opening: &ledger::Opening| opening.value.to_string().contains(IBAN).then(|| opening.clone());
    let erased = workspace
        .private
        .find_own(&workspace.party(), account)
        .unwrap()
        .remove(0);
    workspace.private.erase(&erased.record, &erased.name).unwrap();
    alter(&firm.folder.0, "\"openings\":[]", "\"opanings\":[]");
    let private = std::sync::Arc::clone(&workspace.private);
    drop(workspace);
    assert_eq!(request(&firm, "fsck")["clean"], false);
    assert_eq!(request(&firm, "repair")["left"], json!([]));
    assert_eq!(private.openings(&erased.record).unwrap(), []);
}

#[test]
fn damaged_attachment_is_reported_at_once_and_its_last_good_copy_is_kept() {
    let mut firm = firm();
    let drive = TestFolder::new();
    firm.call(json!({ "call": "set-daily-backup", "folder": drive.0 }));
    damage_report(&firm);
    back_up_on_day(&firm, 1);
    assert_eq!(lost_names(&request(&firm, "daily-backup")), ["report.pdf"]);
    assert_eq!(lost_names(&request(&firm, "backup")), ["report.pdf"]);
    (2..=15).for_each(|day| back_up_on_day(&firm, day));
    assert_eq!(entries(&drive.0).len(), 15);
    assert_eq!(request(&firm, "repair")["left"], json!([]));
    firm.start();
    let saved = firm.call(save_report(&firm));
    assert_eq!(std::fs::read(saved["path"].as_str().unwrap()).unwrap(), REPORT);
    back_up_on_day(&firm, 16);
    assert_eq!(entries(&drive.0).len(), 14);
    alter(&firm.folder.0, "report.pdf", "report.exe");
    firm.start();
    assert_eq!(call_error_code(firm.app(), save_report(&firm)), "node.damaged");
}

#[test]
fn check_finds_no_fault_while_records_are_written() {
    let firm = firm();
    std::thread::scope(|scope| {
        let writing = scope.spawn(|| (0..60).for_each(|number| attach(&firm, &format!("{number}.pdf"), REPORT)));
        let mut is_last = false;
        while !is_last {
            is_last = writing.is_finished();
            assert_eq!(request(&firm, "fsck")["faults"], json!([]));
        }
    });
}

#[test]
#[cfg(unix)]
fn only_the_owner_reads_new_folders_and_backups() {
    use std::os::unix::fs::PermissionsExt as _;
    let mut firm = firm();
    let mode = |path: &Path| path.metadata().unwrap().permissions().mode() & 0o777;
    for folder in [firm.folder.0.clone(), back_up(&firm)] {
        assert_eq!(mode(&folder), 0o700);
        for file in entries(&folder).iter().filter(|path| path.is_file()) {
            assert_eq!(mode(file), 0o600, "{file:?}");
        }
    }
    // An operator may have opened the folder to a group.
    std::fs::set_permissions(&firm.folder.0, std::fs::Permissions::from_mode(0o750)).unwrap();
    firm.start();
    assert_eq!(mode(&firm.folder.0), 0o750);
    assert_eq!(request(&firm, "session")["exposed_folder"], Value::Null);
    for (owner_only, expected) in [(true, 0o700), (false, 0o755)] {
        std::fs::set_permissions(&firm.folder.0, std::fs::Permissions::from_mode(0o755)).unwrap();
        assert_eq!(request(&firm, "session")["exposed_folder"], json!(firm.folder.0));
        let session = firm.call(json!({ "call": "set-folder-access", "owner_only": owner_only }));
        assert_eq!(
            (mode(&firm.folder.0), &session["exposed_folder"]),
            (expected, &Value::Null)
        );
    }
}

fn fill_drive_with_backups(drive: &Path) {
    let firm = firm();
    firm.call(json!({ "call": "set-daily-backup", "folder": drive }));
    let only_good_copy = entries(drive).remove(0);
    damage_report(&firm);
    let interrupted = only_good_copy.with_extension("sealroad-backup.part");
    std::fs::create_dir(&interrupted).unwrap();
    for day in 1..=10 {
        back_up_on_day(&firm, day);
        assert_eq!(request(&firm, "daily-backup")["failed"], Value::Null, "day {day}");
    }
    let kept = entries(drive);
    assert!((3..10).contains(&kept.len()), "{kept:?}");
    assert!(only_good_copy.exists() && !interrupted.exists());
    // No deletion would make room for this.
    attach(&firm, "scan.pdf", &vec![0; 2 << 20]);
    back_up_on_day(&firm, 11);
    assert_eq!(request(&firm, "daily-backup")["failed"]["code"], "backup-drive-full");
    assert_eq!(entries(drive), kept);
}

/// Runs itself again in a mount namespace with a drive of 2 MiB.
#[test]
#[ignore = "needs mount namespaces"]
fn full_drive_loses_the_oldest_backups_that_can_be_spared() {
    if let Some(drive) = std::env::var_os("SMALL_DRIVE") {
        return fill_drive_with_backups(Path::new(&drive));
    }
    let drive = TestFolder::new();
    std::fs::create_dir(&drive.0).unwrap();
    let script = "mount -t tmpfs -o size=2m sealroad \"$SMALL_DRIVE\" && \"$0\" --ignored full_drive_loses_the_oldest";
    let output = std::process::Command::new("unshare")
        .args(["--user", "--map-root-user", "--mount", "sh", "-c", script])
        .arg(std::env::current_exe().unwrap())
        .env("SMALL_DRIVE", &drive.0)
        .output()
        .unwrap();
    assert!(
        String::from_utf8_lossy(&output.stdout).contains("ok. 1 passed"),
        "{output:?}"
    );
}

#[test]
fn a_missing_local_store_is_reported_at_the_start() {
    let mut firm = firm();
    firm.stop();
    std::fs::remove_file(firm.folder.0.join("desk.db")).unwrap();
    for _start in 0..2 {
        firm.start();
        assert_eq!(request(&firm, "daily-backup")["losses"]["first"][0]["name"], "desk.db");
    }
}
