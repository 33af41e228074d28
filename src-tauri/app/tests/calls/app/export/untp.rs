//! Has outside validators judge UNTP passports: `dppvalidator`, PyJWT and `@digitalbazaar/vc`.

use super::credentials::{exported_bytes, verify_externally};
use crate::testing::trade::{pieces, place};
use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok, sign};
use app::App;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use goods::labels::address::base_url_change;
use goods::passport::did_web::did_document;
use serde_json::{Value, json};
use std::io::Write;
use std::process::{Command, Stdio};

const LABEL: &str = "https://lamps.example/01/04006381333931/10/L1/21/A0007";

/// The errors that the outside validator finds in each passport.
fn validate_externally(passports: &[&Value], did_document: &Value) -> Vec<Vec<String>> {
    let root = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");
    let scripts = if cfg!(windows) { "Scripts" } else { "bin" };
    let mut python = Command::new(format!("{root}/target/python/{scripts}/python"));
    python
        .arg(format!("{root}/tests/python/validate_passport.py"))
        .arg(did_document.to_string());
    let python = python.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn();
    let mut python = python.expect("`cargo xtask test` makes target/python");
    let input = serde_json::to_vec(passports).unwrap();
    python.stdin.take().unwrap().write_all(&input).unwrap();
    serde_json::from_slice(&python.wait_with_output().unwrap().stdout).unwrap()
}

fn export_call(subject: &str, form: &str) -> Value {
    json!({ "call": "export", "subject": subject, "record": null, "as": form })
}

/// A certified lot of lamps with a GTIN and serial numbers, made of recalled brass, and a lot without HS code.
fn make_goods(app: &App) -> impl Fn(&str, &str) -> String {
    let workspace = app.workspace().unwrap();
    let party = workspace.party();
    let at = json!({ "time": workspace.clock.now(), "zone": "+08:00" });
    let own = move |of: &str, number: &str| ledger::Subject::owned(of, &party, number).unwrap().to_string();
    let put = |kind: &str, body: Value| sign(app, json!({ "kind": format!("supply-chain.{kind}.1"), "body": body }));
    let define = |number: &str, hs: Value, gtin: Value| {
        let body = json!({ "number": number, "name": { "en": number }, "unit": "H87", "hs": hs, "gtin": gtin });
        put("product-defined", body);
    };
    define("Lamp", json!("940521"), json!("4006381333931"));
    define("Brass", json!("740721"), Value::Null);
    define("Thing", Value::Null, Value::Null);
    let ningbo = place("Ningbo", "CNNBO");
    let lot = own("lot", "L1");
    for (number, product) in [("批次/7", "Brass"), ("T1", "Thing")] {
        let body = json!({ "number": number, "product": own("product", product), "quantity": pieces(777),
            "place": ningbo, "at": at, "origin": "CN" });
        put("lot-made", body);
    }
    let inputs = json!([{ "lot": own("lot", "批次/7"), "quantity": pieces(50) }]);
    let outputs = json!([{ "number": "L1", "product": own("product", "Lamp"), "quantity": pieces(50) }]);
    put(
        "processed",
        json!({ "inputs": inputs, "outputs": outputs, "place": ningbo, "at": at }),
    );
    let series = json!({ "count": 50, "range": { "prefix": "A", "first": 1, "digits": 4 } });
    put("series-made", json!({ "lot": lot, "series": series }));
    let certificate = json!({ "standard": "EN 60598-1", "number": "R 50", "issuer": "Test house",
        "valid_from": "2026-01-01T12:00:00.000Z", "valid_until": "2036-01-01T12:00:00.000Z" });
    put(
        "inspected",
        json!({ "about": lot, "outcome": "passed", "certificate": certificate, "at": at }),
    );
    let paper = json!({ "standard": "RoHS", "number": "7", "issuer": "Lab", "valid_from": null, "valid_until": null });
    put(
        "published",
        json!({ "about": own("product", "Lamp"), "topic": "certificate/1", "value": paper, "travels": false }),
    );
    let text = json!({ "en": "Lead" });
    put(
        "recalled",
        json!({ "about": [own("lot", "批次/7")], "hazard": "serious", "reason": text, "instruction": text }),
    );
    own
}

/// An envelope with another payload under the same signature.
fn altered_envelope(envelope: &Value) -> Value {
    let mut parts: Vec<String> = envelope["id"].as_str().unwrap().split('.').map(str::to_owned).collect();
    let payload = String::from_utf8(URL_SAFE_NO_PAD.decode(&parts[1]).unwrap()).unwrap();
    parts[1] = URL_SAFE_NO_PAD.encode(payload.replace("\"CN\"", "\"DE\""));
    json!({ "type": envelope["type"], "id": parts.join(".") })
}

#[test]
fn outside_validators_accept_passports_and_refuse_altered_ones() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let own = make_goods(&app);
    let export = |subject: &str, form: &str| -> Value {
        serde_json::from_slice(&exported_bytes(&app, export_call(subject, form))).unwrap()
    };
    let [lot, brass, unit] = [&own("lot", "L1"), &own("lot", "批次/7"), LABEL].map(|one| export(one, "untp"));
    let by_key = export(LABEL, "untp-jose");
    let workspace = app.workspace().unwrap();
    let (payload, private) = base_url_change(&workspace, "https://lamps.example").unwrap().unwrap();
    let review = call_ok(
        &app,
        json!({ "call": "review", "payloads": [payload], "private": [private] }),
    );
    call_ok(
        &app,
        json!({ "call": "sign", "review": review["review"], "draft": null }),
    );
    let by_domain = export(LABEL, "untp-jose");
    let did = did_document(&workspace, "https://lamps.example").unwrap();

    let product = &unit["credentialSubject"];
    assert_eq!(product["id"], "https://id.gs1.org/01/04006381333931/10/L1/21/A0007");
    let members = ["idGranularity", "modelNumber", "batchNumber", "itemNumber"].map(|name| &product[name]);
    assert_eq!(json!(members), json!(["item", "Lamp", "L1", "A0007"]));
    assert_eq!(product["performanceClaim"][0]["name"], "EN 60598-1");
    assert_eq!(product["performanceClaim"][1]["name"], "RoHS");
    assert_eq!(product["characteristics"]["materials"][0]["hsCode"], "740721");
    assert_eq!(product["characteristics"]["recalls"][0]["hazard"], "serious");
    assert!(!product.to_string().contains("批次"), "{product}");
    assert_eq!(brass["credentialSubject"]["batchNumber"], "批次/7");

    let mut cleared = lot.clone();
    let mut incomplete = lot.clone();
    cleared["credentialSubject"]["characteristics"]["recalls"] = json!([]);
    incomplete["credentialSubject"]
        .as_object_mut()
        .unwrap()
        .remove("countryOfProduction");
    let altered = [altered_envelope(&by_key), altered_envelope(&by_domain)];
    let all = [
        &lot,
        &brass,
        &unit,
        &by_key,
        &by_domain,
        &altered[0],
        &altered[1],
        &incomplete,
    ];
    let errors = validate_externally(&all, &did);
    assert!(errors[..5].iter().all(Vec::is_empty), "{errors:?}");
    assert_eq!(errors[5..7], [["signature"], ["signature"]]);
    assert!(errors[7].concat().contains("countryOfProduction"), "{errors:?}");
    assert_eq!(
        verify_externally(&[lot, brass, unit, cleared]),
        [true, true, true, false]
    );

    let never_made = LABEL.replace("A0007", "A0051");
    let refused = [own("lot", "T1"), own("product", "Lamp"), never_made];
    assert_eq!(
        refused.map(|subject| call_error_code(&app, export_call(&subject, "untp"))),
        ["export-untp-incomplete", "export-untp-subject", "export-untp-subject"]
    );
    // A lot is also found by its number.
    assert_eq!(
        call_error_code(&app, export_call("T1", "untp")),
        "export-untp-incomplete"
    );
}
