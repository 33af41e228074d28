//! Tests the calls allowed on a locked ledger, and the contents of the keystore.

use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok, list_table, product_payload};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

#[test]
fn locked_ledger_can_be_read_but_not_signed() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let review = call_ok(&app, json!({ "call": "review", "payloads": [product_payload("P-1")] }));
    call_ok(
        &app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
    let open = call_ok(&app, json!({ "call": "session" }));
    drop(app);
    let app = folder.open();
    let session = call_ok(&app, json!({ "call": "session" }));
    for same in ["party", "party_view", "network", "height", "time"] {
        assert_eq!(session[same], open[same], "{same}");
    }
    assert_eq!((&session["key"], &session["halted"]), (&Value::Null, &Value::Null));
    let subject = list_table(&app, "products", "all")["rows"][0]["subject"].clone();
    let found = call_ok(&app, json!({ "call": "search", "text": "P-1", "limit": 5 }));
    assert_eq!(found["rows"][0]["subject"], subject);
    call_ok(&app, json!({ "call": "open", "subject": subject }));
    let verdict = call_ok(&app, json!({ "call": "verify-code", "code": subject }));
    assert_eq!(verdict["report"]["verdict"], "accepted");
    assert_eq!(call_ok(&app, json!({ "call": "fsck" }))["clean"], true);
    call_ok(&app, json!({ "call": "home" }));
    for call in ["review", "check"] {
        let mut request = json!({ "call": call, "payloads": [product_payload("P-2")] });
        if call == "check" {
            request = json!({ "call": call, "payload": product_payload("P-2") });
        }
        assert_eq!(call_error_code(&app, request), "locked", "{call}");
    }
    let import = json!({ "call": "import-preview", "name": "x", "file": "U0tVLE5hbWUsVW5pdApBLEIscGNzCg==", "as": "products", "mapping": null });
    assert_eq!(call_error_code(&app, import), "locked");
    // A wrong passphrase changes nothing; the right one lets it sign.
    call_error_code(&app, json!({ "call": "unlock", "passphrase": "wrong horse!" }));
    assert_eq!(list_table(&app, "products", "all")["total"], 1);
    call_ok(&app, json!({ "call": "unlock", "passphrase": "correct horse" }));
    let unlock = json!({ "call": "unlock", "passphrase": "correct horse" });
    assert_eq!(call_ok(&app, unlock)["locked"], false);
    let review = call_ok(&app, json!({ "call": "review", "payloads": [product_payload("P-2")] }));
    let signed = call_ok(
        &app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
    assert_eq!(signed["records"][0][1], "confirmed");
    assert_eq!(list_table(&app, "products", "all")["total"], 2);
}

#[test]
fn the_validator_votes_with_a_key_of_its_own() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let anchor = call_ok(
        &app,
        json!({ "call": "export", "subject": null, "record": null, "as": "anchor" }),
    );
    let session = call_ok(&app, json!({ "call": "session" }));
    drop(app);
    let anchor = STANDARD.decode(anchor["content"].as_str().unwrap()).unwrap();
    let anchor = String::from_utf8(anchor).unwrap();
    let data = node::DataFolder::open(&folder.0).unwrap();
    let keys = node::Keystore::open(&data, &node::KeyLock::Passphrase("correct horse".to_owned())).unwrap();
    assert_eq!(keys.names(), ["reading", "root", "vote"]);
    let root = keys.get("root").unwrap().public();
    let vote = keys.get("vote").unwrap().public();
    assert_eq!(session["key"], root.to_string());
    assert!(root != vote && anchor.contains(&vote.to_string()), "{anchor}");
    // The vote key cannot be derived from a signature of the root key.
    let old = ledger::Hash::of(&keys.get("root").unwrap().sign(b"sealroad-vote-key.1"));
    assert_ne!(ledger::SecretKey::from_seed(old.as_bytes()).public(), vote);
}
