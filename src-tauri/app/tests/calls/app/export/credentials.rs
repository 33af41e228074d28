//! Verifies exported credentials with the independent library `@digitalbazaar/vc`. Needs Node.js and `npm ci` in `ui`.

use crate::testing::{
    TestFolder, app_with_firm, app_with_sample, call_error_code, call_ok, list_table, product_payload,
};
use app::App;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use std::io::Write;
use std::process::{Command, Stdio};
use workspace::keys;

/// Whether the outside library accepts each of them.
pub(super) fn verify_externally(credentials: &[Value]) -> Vec<bool> {
    let script = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/../../ui/src/verify/tests/verify-credentials.mjs"
    );
    let mut node = Command::new("node");
    let node = node.arg(script).stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut node = node.spawn().unwrap();
    let input = serde_json::to_vec(credentials).unwrap();
    node.stdin.take().unwrap().write_all(&input).unwrap();
    serde_json::from_slice(&node.wait_with_output().unwrap().stdout).unwrap()
}

fn export_call(subject: &Value, record: &Value, form: &str) -> Value {
    json!({ "call": "export", "subject": subject, "record": record, "as": form, "for": "full" })
}

pub(super) fn exported_bytes(app: &App, call: Value) -> Vec<u8> {
    STANDARD
        .decode(call_ok(app, call)["content"].as_str().unwrap())
        .unwrap()
}

fn export_credential(app: &App, subject: &Value, record: &Value) -> Value {
    serde_json::from_slice(&exported_bytes(app, export_call(subject, record, "credential"))).unwrap()
}

fn sign(app: &App, payload: &Value) -> Value {
    let review = call_ok(app, json!({ "call": "review", "payloads": [payload] }));
    let sign = json!({ "call": "sign", "review": review["review"], "draft": null });
    call_ok(app, sign)["records"][0][0].clone()
}

/// The issuer's mandate, as the credential's own evidence proves it against the anchor.
fn issuer_mandate(app: &App, credential: &Value) -> Value {
    let evidence = &credential["evidence"][0];
    let firm = app.workspace().unwrap();
    let (_, encoded) = evidence["id"].as_str().unwrap().split_once(',').unwrap();
    let file = STANDARD.decode(encoded).unwrap();
    let report = ledger::verify(&file, &ledger::Trust::Expect(firm.node.anchor()), None);
    assert_eq!(report.verdict(), ledger::Verdict::Accepted);
    let file: Value = serde_json::from_slice(&file).unwrap();
    assert_eq!(evidence["party"], json!(firm.party()));
    assert_eq!(file["about"], json!(ledger::Subject::party(&firm.party())));
    let mut keys = file["subjects"][0]["state"]["keys"].as_array().unwrap().iter();
    keys.find(|one| one["key"] == credential["issuer"]).unwrap().clone()
}

/// Removes a key from the keystore.
fn remove_key(app: &App, key: &Value) {
    let firm = app.workspace().unwrap();
    let mut ours = keys::local_keys(&firm).into_iter();
    let (name, _) = ours.find(|(_, public)| json!(public) == *key).unwrap();
    firm.keys().as_mut().unwrap().take(&name).unwrap();
}

#[test]
fn credentials_verify_after_key_change_and_from_clerk() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let record = sign(&app, &product_payload("P-1"));
    let subject = list_table(&app, "products", "all")["rows"][0]["subject"].clone();
    let mut all = Vec::new();
    let mut issued_by = |key: &Value, holder: Value| {
        for one in [
            export_credential(&app, &subject, &Value::Null),
            export_credential(&app, &Value::Null, &record),
        ] {
            let mandate = issuer_mandate(&app, &one);
            assert_eq!((&one["issuer"], &mandate["holder"]), (key, &holder));
            assert_eq!(mandate["revoked"], Value::Null);
            all.push(one);
        }
    };
    issued_by(&call_ok(&app, json!({ "call": "session" }))["party"], Value::Null);
    let root = call_ok(&app, json!({ "call": "next-root" }))["key"].clone();
    let body = json!({ "key": root, "reason": "yearly" });
    sign(&app, &json!({ "kind": "parties.root-replaced.1", "body": body }));
    issued_by(&root, Value::Null);
    let clerk = json!(
        app.workspace()
            .unwrap()
            .keys()
            .as_mut()
            .unwrap()
            .get_or_create("clerk")
            .unwrap()
    );
    let body = json!({ "key": clerk, "label": "Clerk 2", "holder": "clerk", "kinds": ["supply-chain.*"] });
    sign(&app, &json!({ "kind": "parties.mandate-granted.1", "body": body }));
    remove_key(&app, &root);
    issued_by(&clerk, json!("clerk"));
    assert_eq!(verify_externally(&all), [true; 6]);
    let alterations = [
        ("/credentialSubject/record/body/number", json!("P-2")),
        ("/credentialSubject/height", json!(1)),
        ("/issuer", root),
        ("/evidence/0/party", clerk.clone()),
        ("/validFrom", json!("2020-01-01T00:00:00Z")),
    ];
    let altered = alterations.map(|(path, value)| {
        let mut copy = all[5].clone();
        *copy.pointer_mut(path).unwrap() = value;
        copy
    });
    assert_eq!(verify_externally(&altered), [false; 5]);
    // Only the replaced founding key is left here.
    remove_key(&app, &clerk);
    assert_eq!(
        call_error_code(&app, export_call(&subject, &Value::Null, "credential")),
        "export-no-mandate"
    );
}

#[test]
fn credentials_of_every_subject_type_verify_externally() {
    let folder = TestFolder::new();
    let app = app_with_sample(&folder);
    let all = ["products", "lots", "items", "shipments", "orders"].map(|name| {
        let subject = list_table(&app, name, "all")["rows"][0]["subject"].clone();
        export_credential(&app, &subject, &Value::Null)
    });
    assert_eq!(verify_externally(&all), [true; 5]);
    let mut call = export_call(
        &list_table(&app, "items", "all")["rows"][0]["subject"],
        &Value::Null,
        "credential",
    );
    call["for"] = json!("public");
    let public: Value = serde_json::from_slice(&exported_bytes(&app, call)).unwrap();
    assert_eq!(public["evidence"][1]["type"], "DisclosureEvidence");
    assert_eq!(verify_externally(&[public]), [true]);
}

#[test]
fn vc_export_of_record_is_the_record_and_needs_no_key() {
    let folder = TestFolder::new();
    let record = sign(&app_with_firm(&folder), &product_payload("P-1"));
    let locked = folder.open();
    let file = exported_bytes(&locked, export_call(&Value::Null, &record, "vc"));
    assert_eq!(json!(ledger::Record::parse(&file).unwrap().id()), record);
    assert_eq!(
        call_error_code(&locked, export_call(&Value::Null, &record, "credential")),
        "locked"
    );
}
