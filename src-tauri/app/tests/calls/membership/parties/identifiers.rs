//! Tests `membership::parties::identifiers`.

use crate::testing::{TestFolder, app_with_firm, call_error_code, call_ok, test_profile};
use serde_json::{Value, json};
use workspace::signing::sign::sign_without_review;

fn profile(scheme: &str, value: &str) -> Value {
    let mut profile = json!(test_profile());
    profile["identifiers"] = json!([{ "scheme": scheme, "value": value }]);
    profile
}

fn partner(scheme: &str, value: &str) -> Value {
    let mut profile = profile(scheme, value);
    profile["visibility"] = json!("unlisted");
    json!({ "kind": "parties.partner-named.1", "body": { "number": "K1", "profile": profile } })
}

fn review(payload: Value) -> Value {
    json!({ "call": "review", "payloads": [payload] })
}

#[test]
fn cypriot_vat_number_since_2023_is_accepted() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    assert_eq!(
        call_ok(&app, review(partner("eu-vat", "CY60012345N")))["problems"],
        json!([])
    );
    assert_eq!(
        call_error_code(&app, review(partner("eu-vat", "CY60012345M"))),
        "parties.identifier"
    );
}

#[test]
fn vat_number_on_which_sources_disagree_is_not_called_invalid() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    // python-stdnum accepts each of the first, and none of the second.
    for (disputed, mistyped) in [
        ("MT11679149", "MT11679148"),
        ("SK7103192745", "SK7103192746"),
        ("XI100000047", "XI100000048"),
    ] {
        assert_eq!(
            call_error_code(&app, review(partner("eu-vat", disputed))),
            "vat-disputed"
        );
        let checked = call_ok(&app, json!({ "call": "check", "payload": partner("eu-vat", disputed) }));
        assert_eq!(checked["problems"][0]["code"], "vat-disputed");
        assert_eq!(
            call_error_code(&app, review(partner("eu-vat", mistyped))),
            "parties.identifier"
        );
    }
    for (number, is_doubtful) in [
        ("LV32867300679", false),
        ("LV32867300677", true),
        ("LV40003521600", false),
    ] {
        let seen = call_ok(&app, review(partner("eu-vat", number)));
        assert_eq!(seen["problems"], json!([]));
        assert_eq!(
            seen.to_string().contains("consequence.vat-doubtful"),
            is_doubtful,
            "{number}"
        );
    }
}

#[test]
fn new_eori_number_needs_a_country() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    assert_eq!(call_error_code(&app, review(partner("eori", "QQ1"))), "eori-country");
    assert_eq!(
        call_ok(&app, review(partner("eori", "XI123456789000")))["problems"],
        json!([])
    );
    let empty = TestFolder::new();
    let set_up = json!({ "call": "set-up", "profile": profile("eori", "QQ1"), "passphrase": "correct horse" });
    assert_eq!(call_error_code(&empty.open(), set_up), "eori-country");
}

#[test]
fn partner_with_a_stored_eori_number_without_a_country_opens_and_is_edited() {
    let folder = TestFolder::new();
    let app = app_with_firm(&folder);
    let stored = serde_json::from_value(partner("eori", "QQ1")).unwrap();
    sign_without_review(&app.workspace().unwrap(), vec![stored]).unwrap();
    let found = call_ok(&app, json!({ "call": "search", "text": "K1", "limit": 5 }));
    let mut edit = call_ok(&app, json!({ "call": "open", "subject": found["rows"][0]["subject"] }))["amendment"].take();
    let profile = &mut edit["body"]["details"]["profile"];
    assert_eq!(profile["identifiers"][0]["value"], "QQ1");
    profile["address"] = json!("Ring 1");
    assert_eq!(call_ok(&app, review(edit.clone()))["problems"], json!([]));
    edit["body"]["details"]["profile"]["identifiers"][0]["value"] = json!("QQ2");
    assert_eq!(call_error_code(&app, review(edit)), "eori-country");
}
