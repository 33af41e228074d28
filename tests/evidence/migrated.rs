//! Tests that all verifiers accept evidence containing a record migrated from another ledger.

use crate::{VerifyCase, verify_in_python, verify_in_rust, verify_in_typescript, without_checks};
use app::{App, Options};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use ledger::Subject;
use serde_json::{Value, json};
use test_support::TempFolder;

#[test]
fn all_verifiers_accept_migrated_record() {
    let folder = TempFolder::new("migrated");
    let options = Options {
        data: Some(folder.0.join("ledger")),
    };
    let app = App::open(options).unwrap();
    let call = |request: Value| {
        app.call(request.clone())
            .unwrap_or_else(|error| panic!("{request}: {error}"))
    };
    let profile = json!({ "name": { "en": "Firm" }, "country": "DE", "identifiers": [], "roles": ["exporter"] });
    let session = call(json!({ "call": "set-up", "profile": profile, "passphrase": "correct horse" }));
    let hash = |digit: &str| digit.repeat(64);
    let provenance = json!({
        "evidence": hash("a"), "network": hash("b"), "record": hash("c"), "time": "2026-01-01T08:00:00.000Z",
    });
    let body = json!({ "number": "P-1", "name": { "en": "Cover" }, "unit": "H87", "brought": provenance });
    let payload = json!({ "kind": "supply-chain.product-defined.1", "body": body });
    let review = call(json!({ "call": "review", "payloads": [payload] }));
    assert_eq!(review["problems"], json!([]));
    call(json!({ "call": "sign", "review": review["review"], "draft": null }));
    let party = session["party"].as_str().unwrap().parse().unwrap();
    let subject = Subject::owned("product", &party, "P-1").unwrap().to_string();
    let export = |subject: Option<&str>, kind: &str| {
        let file = call(json!({ "call": "export", "subject": subject, "record": null, "as": kind, "for": "full" }));
        STANDARD.decode(file["content"].as_str().unwrap()).unwrap()
    };
    let evidence = export(Some(&subject), "evidence");
    let anchor = export(None, "anchor");
    assert!(evidence.windows(10).any(|some| some == b"\"brought\":"));
    let [file, anchor_file] = ["evidence.json", "anchor.json"].map(|name| folder.0.join(name));
    std::fs::write(&file, &evidence).unwrap();
    std::fs::write(&anchor_file, &anchor).unwrap();
    let cases = [VerifyCase {
        file,
        anchor: Some(anchor_file),
        not_before: None,
    }];
    let rust_reports = [verify_in_rust(&evidence, Some(&anchor), None)];
    assert_eq!(rust_reports[0]["verdict"], "accepted");
    assert_eq!(verify_in_typescript(&cases), rust_reports);
    assert_eq!(verify_in_python(&cases), without_checks(&rust_reports));
}
