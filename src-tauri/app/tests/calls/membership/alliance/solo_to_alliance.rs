//! Tests opening a solo ledger to other companies, which turns it into an alliance.

use crate::testing::{
    POLL_INTERVAL, TestFolder, app_with_firm, call_error_code, call_ok, offline_invitation, product_payload,
    recovery_phrase, test_profile,
};
use app::App;
use ledger::Subject;
use serde_json::{Value, json};
use std::net::TcpListener;
use test_support::ports;

fn network_page(app: &App) -> Value {
    call_ok(app, json!({ "call": "network" }))
}

fn open_to_others_call(address: impl ToString) -> Value {
    json!({ "call": "open-to-others", "address": address.to_string() })
}

/// Signs a review, waits for confirmation and returns the record id.
fn sign_and_wait(app: &App, review: &Value) -> Value {
    assert_eq!(review["problems"], json!([]));
    let sign = json!({ "call": "sign", "review": review["review"], "draft": null });
    let record = call_ok(app, sign)["records"][0][0].clone();
    while call_ok(app, json!({ "call": "session" }))["unsent"] != 0 {
        std::thread::park_timeout(POLL_INTERVAL);
    }
    record
}

fn define_product(app: &App, number: &str) -> Value {
    sign_and_wait(
        app,
        &call_ok(app, json!({ "call": "review", "payloads": [product_payload(number)] })),
    )
}

fn restart(app: App, folder: &TestFolder) -> App {
    drop(app);
    let app = folder.open();
    call_ok(&app, json!({ "call": "unlock", "passphrase": "correct horse" }));
    app
}

#[test]
fn opened_ledger_keeps_its_identity_and_evidence() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let record = define_product(&app, "P-1");
    let export = json!({ "call": "export", "subject": null, "record": record, "as": "evidence", "for": "full" });
    let before = call_ok(&app, export);
    let solo_page = network_page(&app);
    assert_eq!(call_error_code(&app, open_to_others_call("here")), "bad-address");
    let taken = TcpListener::bind("127.0.0.1:0").unwrap();
    assert_eq!(
        call_error_code(&app, open_to_others_call(taken.local_addr().unwrap())),
        "no-port"
    );
    // Files left over from the failed attempt do no harm.
    let app = restart(app, &folder);
    assert_eq!(
        (&network_page(&app)["profile"], &network_page(&app)["listen"]),
        (&json!("solo"), &json!(null))
    );
    define_product(&app, "P-2");

    let address = ports::reserve_address();
    let open = call_ok(&app, open_to_others_call(address));
    assert_eq!(
        (&open["profile"], &open["listen"]),
        (&json!("alliance"), &json!(address))
    );
    for same in ["network", "party", "name"] {
        assert_eq!(open[same], solo_page[same]);
    }
    assert_eq!(call_error_code(&app, open_to_others_call(address)), "open-already");
    let session = call_ok(&app, json!({ "call": "session" }));
    assert_eq!((&session["stage"], &session["shared"]), (&json!("ready"), &json!(true)));
    assert!(call_ok(&app, json!({ "call": "invite" }))["link"].is_string());
    define_product(&app, "P-3");
    let unlisten = json!({ "call": "desk-listen", "port": null });
    assert_eq!(call_error_code(&app, unlisten), "desk.validator-listens");

    let app = restart(app, &folder);
    assert_eq!(network_page(&app)["listen"], json!(address));
    define_product(&app, "P-4");
    let verify = json!({ "call": "verify", "file": before["content"], "anchor": null, "not_before": null });
    assert_eq!(call_ok(&app, verify)["report"]["verdict"], "accepted");
    assert_eq!(call_ok(&app, json!({ "call": "fsck" }))["clean"], true);
}

#[test]
fn interrupted_opening_leaves_a_solo_ledger() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let address = ports::reserve_address();
    // Make the last write fail.
    let obstacle = folder.0.join("network.new");
    std::fs::create_dir(&obstacle).unwrap();
    app.call(open_to_others_call(address)).unwrap_err();
    assert_eq!(network_page(&app)["profile"], "solo");
    define_product(&app, "P-1");
    let app = restart(app, &folder);
    define_product(&app, "P-2");
    std::fs::remove_dir(&obstacle).unwrap();
    assert_eq!(call_ok(&app, open_to_others_call(address))["listen"], json!(address));
    let validators_entry = app.workspace().unwrap().node.entry(&Subject::validators()).unwrap();
    assert_eq!(validators_entry.unwrap().count, 1, "the validator set is recorded once");
    define_product(&app, "P-3");
}

#[test]
fn occupied_port_does_not_block_the_ledger() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let address = ports::reserve_address();
    call_ok(&app, open_to_others_call(address));
    drop(app);
    let taken = TcpListener::bind(address).unwrap();
    let app = folder.open();
    call_ok(&app, json!({ "call": "unlock", "passphrase": "correct horse" }));
    assert_eq!(network_page(&app)["listen"], json!(null));
    define_product(&app, "P-1");
    drop(taken);
    while network_page(&app)["listen"] != json!(address) {
        std::thread::park_timeout(POLL_INTERVAL);
    }
}

#[test]
fn backup_from_before_opening_restores_a_solo_ledger() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let backup = call_ok(&app, json!({ "call": "backup" }))["path"].clone();
    let address = ports::reserve_address();
    call_ok(&app, open_to_others_call(address));
    drop(app);
    for lost in ["ledger.db", "votes.db"] {
        std::fs::remove_file(folder.0.join(lost)).unwrap();
    }
    let app = folder.open();
    call_ok(
        &app,
        json!({ "call": "restore", "folder": backup, "passphrase": "correct horse" }),
    );
    call_ok(&app, json!({ "call": "confirm-votes-lost" }));
    assert_eq!(network_page(&app)["profile"], "solo");
    assert_eq!(call_ok(&app, open_to_others_call(address))["listen"], json!(address));
    let validators_entry = app.workspace().unwrap().node.entry(&Subject::validators()).unwrap();
    assert!(validators_entry.is_some(), "the validator set is recorded");
    define_product(&app, "P-1");
}

#[test]
fn halted_light_node_cannot_become_a_validator() {
    let folder = TestFolder::new();
    let app = folder.open();
    let invitation = offline_invitation(&TestFolder::new());
    let set_up =
        json!({ "call": "set-up", "profile": test_profile(), "passphrase": "correct horse", "invitation": invitation });
    call_ok(&app, set_up);
    // The stored high-water mark is above the chain's height.
    let seen = json!({ "block": "00".repeat(32), "height": 5 });
    std::fs::write(folder.0.join("head.json"), seen.to_string()).unwrap();
    let app = restart(app, &folder);
    let make_validator = json!({ "call": "seat-make", "name": "Test firm", "address": "127.0.0.1:1" });
    assert_eq!(call_error_code(&app, make_validator), "node.halted");
    assert!(!folder.0.join("seat.json").exists());
}

#[test]
fn recovery_kit_restores_sole_validator_of_opened_ledger() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let address = ports::reserve_address();
    call_ok(&app, open_to_others_call(address));
    let node = network_page(&app)["node"].clone();
    let kit = call_ok(
        &app,
        json!({ "call": "kit-make", "to": folder.0.join("kit.html"), "language": "en" }),
    );
    let mnemonic = recovery_phrase(&std::fs::read_to_string(folder.0.join("kit.html")).unwrap());
    call_ok(&app, json!({ "call": "kit-try", "words": mnemonic }));
    let named = json!({ "kind": "parties.recovery-named.1", "body": { "key": kit["key"] } });
    sign_and_wait(&app, &call_ok(&app, json!({ "call": "review", "payloads": [named] })));
    // The validator changes its address; the recovery kit already covers all its keys.
    let address = ports::reserve_address();
    let make_validator = json!({ "call": "seat-make", "name": "Test firm", "address": address.to_string() });
    call_ok(&app, make_validator);
    assert_eq!(network_page(&app)["listen"], json!(address));
    assert!(call_ok(&app, json!({ "call": "keys" }))["kit"]["tried"].is_string());
    drop(app);
    let app = folder.open();
    let recover = json!({ "call": "recover", "words": mnemonic, "reason": "passphrase lost", "suspected_since": null,
        "passphrase": "another horse" });
    sign_and_wait(&app, &call_ok(&app, recover));
    assert_eq!(
        (&network_page(&app)["node"], &network_page(&app)["listen"]),
        (&node, &json!(address))
    );
    define_product(&app, "P-1");
}
