//! Tests joining and using an alliance ledger from one installation.

use crate::testing::{
    TestFolder, app_with_firm, call_error_code, call_ok, offline_invitation, product_payload, test_profile,
};
use app::{App, Options};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use membership::alliance::{connect, setup};
use node::{DataFolder, KeyLock};
use serde_json::{Value, json};
use workspace::records::submit;
use workspace::signing::sign;

#[test]
fn unusable_invitation_gives_specific_error() {
    let folder = TestFolder::new();
    let good = STANDARD.decode(offline_invitation(&TestFolder::new())).unwrap();
    let changed = |change: fn(&mut Value)| {
        let mut document: Value = serde_json::from_slice(&good).unwrap();
        change(&mut document);
        document.to_string().into_bytes()
    };
    let cases = [
        (b"{}".to_vec(), "node.invitation-unreadable"),
        (good[..good.len() / 2].to_vec(), "node.invitation-unreadable"),
        (
            changed(|document| document["seats"][0]["addresses"] = json!([])),
            "node.invitation-no-address",
        ),
        (
            changed(|document| document["seats"] = vec![document["seats"][0].clone(); 1_000].into()),
            "node.invitation-too-many",
        ),
    ];
    let app = folder.open();
    for (document, code) in cases {
        let call = json!({ "call": "set-up", "profile": test_profile(), "passphrase": "correct horse", "invitation": STANDARD.encode(document) });
        assert_eq!(call_error_code(&app, call), code);
    }
}

#[test]
fn desktop_joins_on_first_run_and_awaits_admission() {
    let validator = TestFolder::new();
    let folder = TestFolder::new();
    let invitation = offline_invitation(&validator);
    let app = folder.open();
    let set_up = |invitation: &str| json!({ "call": "set-up", "profile": test_profile(), "passphrase": "correct horse", "invitation": invitation });
    let session = call_ok(&app, set_up(&invitation));
    assert_eq!(
        (&session["stage"], &session["party_view"]),
        (&json!("ready"), &json!(null))
    );
    assert_eq!(
        (&session["height"], &session["validators"]),
        (&json!(0), &json!([0, 1]))
    );
    let page = call_ok(&app, json!({ "call": "network" }));
    assert_eq!(
        (&page["profile"], &page["operator"], &page["listen"]),
        (&json!("alliance"), &json!(false), &json!(null))
    );
    assert_eq!(page["validators"][0]["name"]["en"], "Elsewhere");
    assert_eq!(page["party"], session["party"]);
    let checked = call_ok(&app, json!({ "call": "check", "payload": product_payload("P-1") }));
    assert_eq!(checked["problems"][0]["code"], "alliance.not-a-member");
    let invited = call_ok(&app, json!({ "call": "invite" }));
    assert_eq!(invited["file"]["content"], json!(invitation));
    assert!(invited["link"].is_string());
    drop(app);
    // The party is known even while the keys are locked.
    let app = folder.open();
    let locked = call_ok(&app, json!({ "call": "session" }));
    assert_eq!(
        (&locked["stage"], &locked["party"]),
        (&json!("locked"), &session["party"])
    );
    assert_eq!(call_ok(&app, json!({ "call": "network" }))["node"], json!(null));
    let open = call_ok(&app, json!({ "call": "unlock", "passphrase": "correct horse" }));
    assert_eq!(open["stage"], "ready");
    assert_eq!(call_ok(&app, json!({ "call": "network" }))["node"], page["node"]);
}

#[test]
fn copied_key_file_identifies_its_firm() {
    let first = TestFolder::new();
    let second = TestFolder::new();
    let invitation = offline_invitation(&TestFolder::new());
    let document: Value = serde_json::from_slice(&STANDARD.decode(&invitation).unwrap()).unwrap();
    let party = &document["seats"][0]["party"];
    let app = first.open();
    let known = json!({ "call": "join-firm", "invitation": invitation, "party": party, "passphrase": "correct horse" });
    assert_eq!(call_ok(&app, known)["party"], *party);
    drop(app);
    std::fs::create_dir_all(&second.0).unwrap();
    std::fs::copy(first.0.join("keys.sealed"), second.0.join("keys.sealed")).unwrap();
    let again =
        json!({ "call": "set-up", "profile": test_profile(), "passphrase": "correct horse", "invitation": invitation });
    assert_eq!(call_ok(&second.open(), again)["party"], *party);
}

#[test]
fn solo_ledger_has_network_page_but_cannot_invite() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let page = call_ok(&app, json!({ "call": "network" }));
    assert_eq!((&page["profile"], &page["operator"]), (&json!("solo"), &json!(true)));
    assert_eq!(page["quorum"], json!({ "weight": 1, "of": 1, "needed": 1 }));
    assert_eq!(page["validators"][0]["name"]["en"], "Test firm");
    assert_eq!(
        (&page["validators"][0]["mine"], &page["validators"][0]["agreed"]),
        (&json!(true), &json!(true))
    );
    assert_eq!((&page["peers"], &page["node"]), (&json!([]), &json!(null)));
    assert_eq!(call_error_code(&app, json!({ "call": "invite" })), "not-in-an-alliance");
    let change = json!({ "key": page["validators"][0]["key"], "party": page["party"], "weight": 2 });
    let proposed =
        json!({ "kind": "alliance.validators-proposed.1", "body": { "changes": [change], "reason": "to try it" } });
    assert_eq!(
        call_error_code(&app, json!({ "call": "review", "payloads": [proposed] })),
        "not-in-an-alliance"
    );
}

#[test]
fn record_without_quorum_is_signed_and_stays_in_outbox() {
    let validator = TestFolder::new();
    let folder = TestFolder::new();
    let file = STANDARD.decode(offline_invitation(&validator)).unwrap();
    let invitation = node::Invitation::parse(&file).unwrap();
    let lock = KeyLock::Passphrase("correct horse".to_owned());
    // An operator may submit before the network runs. Its record stays pending, because the other validator is offline.
    let other = DataFolder::open(&folder.0).unwrap();
    let second = setup::create_validator(&other, &lock, "Second", "127.0.0.1:2").unwrap();
    drop(other);
    let invitation = setup::create_network("Pair", vec![invitation.seats[0].clone(), second]).unwrap();
    let own = DataFolder::open(&validator.0).unwrap();
    let local_store = node::LocalStore::open(&own).unwrap();
    let profile = serde_json::from_value(test_profile()).unwrap();
    setup::join(&own, &local_store, &lock, &invitation, setup::JoinAs::New(&profile)).unwrap();
    drop((own, local_store));
    let node_options = connect::NodeOptions {
        port: Some(0),
        ..Default::default()
    };
    let app = App::open_with(
        Options {
            data: Some(validator.0.clone()),
        },
        node_options,
    )
    .unwrap();
    call_ok(&app, json!({ "call": "unlock", "passphrase": "correct horse" }));
    let firm = app.workspace().unwrap();
    let registered = systems::parties::records::Registered { profile };
    let records = sign::sign_payloads(&firm, &[systems::Payload::Registered(registered)]).unwrap();
    let receipts = submit::submit_with_timeout(&firm, records.clone()).unwrap();
    assert_eq!(receipts[0].outcome, node::Outcome::Signed);
    // The receipt came before any decision, and the record is still stored.
    assert!(firm.node.outbox().unwrap().contains(&records[0]));
}
