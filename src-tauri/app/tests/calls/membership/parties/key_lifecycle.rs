//! Tests the key lifecycle: creating, checking and using the recovery kit, replacing root keys, and clerks' mandates.

use crate::testing::{
    POLL_INTERVAL, TestFolder, app_with_firm, call_error_code, call_ok, product_payload, recovery_phrase,
};
use app::App;
use ledger::DAY_MILLIS;
use membership::parties::phrase;
use serde_json::{Value, json};
use std::path::Path;
use workspace::call::Host as _;
use workspace::records::compose::Composer;
use workspace::signing;

const PASSPHRASE: &str = "correct horse";

fn keys_page(app: &App) -> Value {
    call_ok(app, json!({ "call": "keys" }))
}

/// Reviews and signs a payload and returns its status.
fn sign(app: &App, payload: &Value) -> String {
    let review = call_ok(app, json!({ "call": "review", "payloads": [payload] }));
    assert_eq!(review["problems"], json!([]), "{review:#}");
    sign_review(app, &review)
}

fn sign_review(app: &App, review: &Value) -> String {
    let signed = call_ok(
        app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
    signed["records"][0][1].as_str().unwrap().to_owned()
}

/// The code of the first problem in a payload's review.
fn first_problem(app: &App, payload: &Value) -> Value {
    let review = call_ok(app, json!({ "call": "review", "payloads": [payload] }));
    review["problems"][0]["code"].clone()
}

/// Creates a kit in a folder and returns its key and recovery sheet.
fn make_kit(app: &App, folder: &Path) -> (String, String) {
    std::fs::create_dir_all(folder).unwrap();
    let created = call_ok(app, json!({ "call": "kit-make", "to": folder, "language": "de" }));
    assert_eq!(created["file"]["content"], "", "the reply does not contain the secret");
    let page = std::fs::read_to_string(created["file"]["path"].as_str().unwrap()).unwrap();
    (created["key"].as_str().unwrap().to_owned(), page)
}

fn activate_kit_payload(key: &str) -> Value {
    json!({ "kind": "parties.recovery-named.1", "body": { "key": key } })
}

/// Creates, checks and activates a kit, and returns its recovery phrase.
fn set_up_kit(app: &App, folder: &TestFolder) -> String {
    let (key, page) = make_kit(app, &folder.0.join("printer"));
    let kit_phrase = recovery_phrase(&page);
    call_ok(app, json!({ "call": "kit-try", "words": kit_phrase }));
    assert_eq!(sign(app, &activate_kit_payload(&key)), "confirmed");
    kit_phrase
}

fn write_backup(app: &App) -> String {
    call_ok(app, json!({ "call": "backup" }))["path"]
        .as_str()
        .unwrap()
        .to_owned()
}

fn recover_call(kit_phrase: &str, suspected: Option<&str>) -> Value {
    json!({ "call": "recover", "words": kit_phrase, "reason": "machine lost", "suspected_since": suspected,
            "passphrase": "another horse" })
}

#[test]
fn kit_is_activated_after_check_and_sheet_is_deleted() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    assert_eq!(keys_page(&app)["kit"], Value::Null);
    let (key, page) = make_kit(&app, &folder.0.join("printer"));
    assert!(page.contains("Notfallblatt") && page.contains("<svg") && !page.contains("<script"));
    assert!(page.contains(keys_page(&app)["party"].as_str().unwrap()));
    assert_eq!(
        call_error_code(
            &app,
            json!({ "call": "review", "payloads": [activate_kit_payload(&key)] })
        ),
        "keys.kit-untried"
    );
    let kit_phrase = recovery_phrase(&page);
    let other = phrase::to_mnemonic(&[5; 32]).unwrap().join(" ");
    assert_eq!(
        call_error_code(&app, json!({ "call": "kit-try", "words": other })),
        "keys.kit-other"
    );
    assert_eq!(keys_page(&app)["new_kit"]["tried"], Value::Null);
    let tried = call_ok(&app, json!({ "call": "kit-try", "words": kit_phrase }));
    assert_eq!((&tried["key"], &tried["named"]), (&json!(key), &json!(false)));
    // A second kit replaces the inactive first one, whose phrase does not match it.
    let (second, page) = make_kit(&app, &folder.0.join("other"));
    assert_eq!(keys_page(&app)["new_kit"]["key"], second.as_str());
    assert_eq!(
        call_error_code(&app, json!({ "call": "kit-try", "words": kit_phrase })),
        "keys.kit-other"
    );
    let key = second;
    let kit_phrase = recovery_phrase(&page);
    call_ok(&app, json!({ "call": "kit-try", "words": kit_phrase }));
    assert_eq!(sign(&app, &activate_kit_payload(&key)), "confirmed");
    let now = keys_page(&app);
    assert_eq!((&now["kit"]["key"], &now["new_kit"]), (&json!(key), &Value::Null));
    assert!(now["kit"]["tried"].is_string() && now["kit"]["named"].is_string() && now["kit"]["file"].is_string());
    let home = call_ok(&app, json!({ "call": "home" }));
    assert!(home["now"].to_string().contains("kit-file") && !home["watch"].to_string().contains("kit-"));
    assert_eq!(
        call_ok(&app, json!({ "call": "kit-forget" }))["kit"]["file"],
        Value::Null
    );
    assert!(
        !folder.0.join("printer").read_dir().unwrap().any(|_| true),
        "the page is gone"
    );
    assert!(!call_ok(&app, json!({ "call": "home" })).to_string().contains("kit-"));
    // No file on disk contains the phrase or the seed.
    drop(app);
    let seed = hex::encode(*phrase::parse(&kit_phrase).unwrap().seed);
    let first: String = kit_phrase.split(' ').take(3).collect::<Vec<_>>().join(" ");
    for entry in folder.0.read_dir().unwrap() {
        let path = entry.unwrap().path();
        let bytes = crate::testing::unlocked_content(&path).into_bytes();
        let text = String::from_utf8_lossy(&bytes);
        assert!(!text.contains(&seed) && !text.contains(&first), "{}", path.display());
    }
}

#[test]
fn recovery_sheet_needs_absolute_path_and_never_overwrites() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let file = folder.0.join("there.html");
    std::fs::write(&file, "mine").unwrap();
    let make = |to: &Path| json!({ "call": "kit-make", "to": to, "language": "en" });
    assert_eq!(call_error_code(&app, make(&file)), "keys.file-exists");
    assert_eq!(
        call_error_code(&app, make(Path::new("there.html"))),
        "keys.path-relative"
    );
    assert_eq!(std::fs::read_to_string(&file).unwrap(), "mine");
    assert_eq!(keys_page(&app)["new_kit"], Value::Null);
}

#[test]
fn firm_recovers_from_lost_disk_with_backup_and_kit() {
    let lost = TestFolder::new();
    let found = TestFolder::new();
    let app = app_with_firm(&lost);
    let before = keys_page(&app);
    let kit_phrase = set_up_kit(&app, &lost);
    let backup = write_backup(&app);
    drop(app);
    std::fs::remove_file(Path::new(&backup).join("keys.sealed")).unwrap();
    let app = found.open();
    assert_eq!(
        call_error_code(&app, json!({ "call": "restore", "folder": "nowhere" })),
        "keys.path-relative"
    );
    call_ok(
        &app,
        json!({ "call": "restore", "folder": backup, "words": kit_phrase }),
    );
    assert_eq!(
        call_error_code(&app, json!({ "call": "restore", "folder": backup })),
        "already-founded"
    );
    assert_eq!(call_ok(&app, json!({ "call": "session" }))["locked"], true);
    let short =
        json!({ "call": "recover", "words": kit_phrase, "reason": "lost", "suspected_since": null, "passphrase": "x" });
    assert_eq!(call_error_code(&app, short), "passphrase-short");
    let swapped = kit_phrase.replacen(kit_phrase.split(' ').next().unwrap(), "zzz", 1);
    let wrong = app.call(recover_call(&swapped, None)).unwrap_err();
    assert_eq!(
        (&wrong["code"], &wrong["values"]["position"]),
        (&json!("keys.word-unknown"), &json!("1"))
    );
    let review = call_ok(&app, recover_call(&kit_phrase, None));
    // A restored ledger confirms nothing until the user states that nothing later was signed; new records stay pending.
    assert_eq!(call_ok(&app, json!({ "call": "session" }))["key_standing"], "waiting");
    assert_eq!(sign_review(&app, &review), "signed");
    let waits = keys_page(&app);
    assert_eq!(waits["pending"][0]["kind"], "parties.root-replaced");
    call_ok(&app, json!({ "call": "confirm-votes-lost" }));
    while !keys_page(&app)["pending"].as_array().unwrap().is_empty() {
        std::thread::park_timeout(POLL_INTERVAL);
    }
    let after = keys_page(&app);
    assert_eq!(after["party"], before["party"], "the firm stays who it is");
    assert_ne!(after["root"]["key"], before["root"]["key"]);
    assert_eq!(
        (&after["ours"]["standing"], &after["root"]["here"]),
        (&json!("root"), &json!(true))
    );
    assert_eq!(sign(&app, &product_payload("P-1")), "confirmed");
    // The new keys still work after a restart.
    drop(app);
    let app = found.open();
    call_ok(&app, json!({ "call": "unlock", "passphrase": "another horse" }));
    assert_eq!(sign(&app, &product_payload("P-2")), "confirmed");
    assert_eq!(call_ok(&app, json!({ "call": "fsck" }))["clean"], true);
}

#[test]
fn forgotten_passphrase_recovers_and_old_key_file_remains() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let kit_phrase = set_up_kit(&app, &folder);
    drop(app);
    let app = folder.open();
    let other = phrase::to_mnemonic(&[5; 32]).unwrap().join(" ");
    assert_eq!(call_error_code(&app, recover_call(&other, None)), "keys.kit-other");
    assert!(
        !folder.0.join("keys.sealed.lost-1").exists(),
        "nothing was touched for a wrong kit"
    );
    let review = call_ok(&app, recover_call(&kit_phrase, None));
    assert_eq!(sign_review(&app, &review), "confirmed");
    assert!(folder.0.join("keys.sealed.lost-1").exists());
    assert_eq!(sign(&app, &product_payload("P-1")), "confirmed");
    drop(app);
    let app = folder.open();
    assert_eq!(
        call_error_code(&app, json!({ "call": "unlock", "passphrase": PASSPHRASE })),
        "node.wrong-passphrase"
    );
    call_ok(&app, json!({ "call": "unlock", "passphrase": "another horse" }));
}

#[test]
fn kit_recovers_from_lost_keychain() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let kit_phrase = set_up_kit(&app, &folder);
    drop(app);
    let file = folder.0.join("keys.sealed");
    let sealed = std::fs::read_to_string(&file).unwrap();
    std::fs::write(&file, sealed.replace("\"argon2id\"", "\"keychain\"")).unwrap();
    let app = folder.start();
    let session = call_ok(&app, json!({ "call": "unlock-with-kit", "words": kit_phrase }));
    assert_eq!(
        (&session["locked"], &session["key_store"]),
        (&json!(true), &json!("keychain"))
    );
    let review = call_ok(&app, recover_call(&kit_phrase, None));
    assert_eq!(sign_review(&app, &review), "confirmed");
}

#[test]
fn recovery_without_vote_key_fails_without_side_effects() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let kit_phrase = set_up_kit(&app, &folder);
    let kit = keys_page(&app)["kit"]["key"].as_str().unwrap().to_owned();
    // First a corrupted sealed vote key, then none at all.
    let firm = app.workspace().unwrap();
    let mut escrow = firm.local_store.get("recovery-keys", &kit).unwrap().unwrap();
    let reversed: String = escrow["vote"]["sealed"].as_str().unwrap().chars().rev().collect();
    escrow["vote"]["sealed"] = json!(reversed);
    firm.local_store.put("recovery-keys", &kit, &escrow).unwrap();
    drop((firm, app));
    let app = folder.open();
    assert_eq!(call_error_code(&app, recover_call(&kit_phrase, None)), "keys.vote-lost");
    app.local_store().delete("recovery-keys", &kit).unwrap();
    assert_eq!(call_error_code(&app, recover_call(&kit_phrase, None)), "keys.vote-lost");
    assert!(!folder.0.join("keys.sealed.lost-1").exists());
    call_ok(&app, json!({ "call": "unlock", "passphrase": PASSPHRASE }));
    // Checking the kit with the keys unlocked seals the vote key again.
    call_ok(&app, json!({ "call": "kit-try", "words": kit_phrase }));
    assert!(app.local_store().get("recovery-keys", &kit).unwrap().is_some());
}

#[test]
fn stolen_root_key_is_refused_and_its_records_flagged() {
    let stolen = TestFolder::new();
    let found = TestFolder::new();
    let app = app_with_firm(&stolen);
    let kit_phrase = set_up_kit(&app, &stolen);
    let theft = call_ok(&app, json!({ "call": "session" }))["time"].clone();
    assert_eq!(sign(&app, &product_payload("P-1")), "confirmed");
    let backup = write_backup(&app);
    drop(app);
    // The owner continues on another machine; the stolen key file is unchanged.
    node::restore(Path::new(&backup), &found.0, None).unwrap();
    let app = found.open();
    let old = keys_page(&app)["root"]["key"].clone();
    let review = call_ok(&app, recover_call(&kit_phrase, theft.as_str()));
    call_ok(&app, json!({ "call": "confirm-votes-lost" }));
    assert_eq!(sign_review(&app, &review), "confirmed");
    let page = keys_page(&app);
    let former = &page["keys"][0];
    assert_eq!(
        (&former["key"], &former["standing"], &former["suspected_since"]),
        (&old, &json!("revoked"), &theft)
    );
    let party = format!("party:{}:self", page["party"].as_str().unwrap());
    let timeline = call_ok(&app, json!({ "call": "open", "subject": party }))["timeline"].clone();
    assert_eq!(timeline[0]["suspected"], false, "it registered before the theft");
    let records = call_ok(
        &app,
        json!({ "call": "records", "from": null, "to": null, "height": null, "offset": 0, "limit": 10 }),
    );
    let created = records["records"]
        .as_array()
        .unwrap()
        .iter()
        .find(|one| one["payload"]["kind"] == "supply-chain.product-defined.1");
    assert_eq!(created.unwrap()["suspected"], true, "{records:#}");
    // A record signed with the stolen key file is refused on this ledger.
    let firm = app.workspace().unwrap();
    let thief = node::DataFolder::open(&stolen.0).unwrap();
    let thief = node::Keystore::open(&thief, &node::KeyLock::Passphrase(PASSPHRASE.to_owned())).unwrap();
    let identity = firm.identity();
    let payload = serde_json::from_value(product_payload("P-9")).unwrap();
    let draft = Composer::new(&firm).draft(&identity.party, &payload).unwrap();
    let record = draft.sign(thief.get("root").unwrap()).unwrap();
    let refused = signing::sign::find_problems(&firm, &[record]).unwrap();
    assert_eq!(refused[0].code, "shared.mandate");
    assert_eq!(sign(&app, &product_payload("P-2")), "confirmed");
}

#[test]
fn root_key_can_be_rotated() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let old = keys_page(&app)["root"]["key"].clone();
    let next = call_ok(&app, json!({ "call": "next-root" }))["key"].clone();
    assert_eq!(
        call_ok(&app, json!({ "call": "next-root" }))["key"],
        next,
        "one that was not used is offered again"
    );
    let replaced = json!({ "kind": "parties.root-replaced.1", "body": { "key": next, "reason": "yearly" } });
    assert_eq!(sign(&app, &replaced), "confirmed");
    let page = keys_page(&app);
    assert_eq!((&page["root"]["key"], &page["keys"][0]["key"]), (&next, &old));
    assert_eq!(call_ok(&app, json!({ "call": "session" }))["key"], next);
    assert_eq!(sign(&app, &product_payload("P-1")), "confirmed");
    assert_eq!(first_problem(&app, &replaced), "parties.key-used");
    drop(app);
    let app = folder.open();
    call_ok(&app, json!({ "call": "unlock", "passphrase": PASSPHRASE }));
    assert_eq!(sign(&app, &product_payload("P-2")), "confirmed");
    assert_ne!(call_ok(&app, json!({ "call": "next-root" }))["key"], next);
}

#[test]
fn grants_since_suspected_theft_are_flagged_as_doubtful() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let grant = |seed: u8, until: Option<&str>| {
        let clerk = ledger::SecretKey::from_seed(&[seed; 32]).public().to_string();
        let mut body = json!({ "key": clerk, "label": seed.to_string(), "holder": "clerk", "kinds": ["*"] });
        if let Some(until) = until {
            body["until"] = json!(until);
        }
        assert_eq!(
            sign(&app, &json!({ "kind": "parties.mandate-granted.1", "body": body })),
            "confirmed"
        );
    };
    grant(0, Some("2098-12-31T00:00:00.000Z"));
    grant(1, None);
    grant(2, None);
    grant(0, Some("2099-12-31T00:00:00.000Z"));
    set_up_kit(&app, &folder);
    let theft = keys_page(&app)["keys"][0]["since"].clone();
    assert_eq!(
        keys_page(&app)["keys"][0]["doubtful"],
        false,
        "no theft is reported yet"
    );
    let next = call_ok(&app, json!({ "call": "next-root" }))["key"].clone();
    let body = json!({ "key": next, "reason": "stolen", "suspected_since": theft });
    sign(&app, &json!({ "kind": "parties.root-replaced.1", "body": body }));
    grant(3, None);
    let page = keys_page(&app);
    let lines = page["keys"].as_array().unwrap().iter();
    let doubtful = lines.filter(|line| line["doubtful"] == true);
    let labels: Vec<&str> = doubtful.map(|line| line["label"].as_str().unwrap()).collect();
    assert_eq!(labels, ["2", "0"], "granted since then, or prolonged");
    assert_eq!(page["kit"]["doubtful"], true);
}

#[test]
fn clerk_mandate_warns_expires_and_is_revoked_without_lockout() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let clerk = ledger::SecretKey::from_seed(&[3; 32]).public().to_string();
    let now: ledger::Time = call_ok(&app, json!({ "call": "session" }))["time"]
        .as_str()
        .unwrap()
        .parse()
        .unwrap();
    let grant = |until: ledger::Time| {
        json!({ "kind": "parties.mandate-granted.1", "body": { "key": clerk, "label": "Clerk 2", "holder": "clerk",
                "kinds": ["logistics.*"], "until": until.to_string() } })
    };
    let past = grant(now.plus_millis(-1));
    assert_eq!(first_problem(&app, &past), "parties.until-past");
    assert_eq!(sign(&app, &grant(now.plus_millis(20 * DAY_MILLIS))), "confirmed");
    let line = keys_page(&app)["keys"][0].clone();
    assert_eq!(
        (&line["standing"], &line["here"], &line["label"]),
        (&json!("expiring"), &json!(false), &json!("Clerk 2"))
    );
    let home = call_ok(&app, json!({ "call": "home" }));
    let watched: Vec<&str> = home["watch"]
        .as_array()
        .unwrap()
        .iter()
        .map(|one| one["code"].as_str().unwrap())
        .collect();
    assert_eq!(watched, ["key-expiring", "kit-missing"]);
    let revoked = json!({ "kind": "parties.mandate-revoked.1", "body": { "key": clerk, "reason": "left" } });
    assert_eq!(sign(&app, &grant(now.plus_millis(29 * DAY_MILLIS))), "confirmed");
    assert_eq!(keys_page(&app)["keys"][1], Value::Null, "the same mandate goes on");
    let line = keys_page(&app)["keys"][0].clone();
    assert_eq!(line["standing"], "expiring");
    assert!(line["until"].as_str() > Some(now.plus_millis(28 * DAY_MILLIS).to_string().as_str()));
    assert_eq!(sign(&app, &revoked), "confirmed");
    let line = keys_page(&app)["keys"][0].clone();
    assert_eq!(line["standing"], "revoked");
    assert!(line["revoked"].is_string() && line["suspected_since"].is_null());
    let soon = now.plus_millis(1_500);
    assert_eq!(sign(&app, &grant(soon)), "confirmed");
    while node::Clock::now(&node::SystemClock) <= soon {
        std::thread::park_timeout(POLL_INTERVAL);
    }
    assert_eq!(keys_page(&app)["keys"][0]["standing"], "expired");
    let home = call_ok(&app, json!({ "call": "home" }));
    assert_eq!(home["watch"][0]["code"], "key-expired");
    assert_eq!(sign(&app, &product_payload("P-1")), "confirmed");
    assert_eq!(sign(&app, &grant(now.plus_millis(365 * DAY_MILLIS))), "confirmed");
    assert_eq!(keys_page(&app)["keys"][0]["standing"], "in-force");
    assert!(
        !call_ok(&app, json!({ "call": "home" }))
            .to_string()
            .contains("key-expired")
    );
}

#[test]
fn sample_refuses_key_rotation_and_recovery() {
    let folder = TestFolder::new();
    let app = folder.open();
    call_ok(&app, json!({ "call": "load-sample" }));
    assert_eq!(
        call_error_code(&app, json!({ "call": "next-root" })),
        "not-in-the-sample"
    );
    let kit_phrase = phrase::to_mnemonic(&[5; 32]).unwrap().join(" ");
    assert_eq!(
        call_error_code(&app, recover_call(&kit_phrase, None)),
        "not-in-the-sample"
    );
    assert!(keys_page(&app)["root"]["key"].is_string());
}
