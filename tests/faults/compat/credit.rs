//! Tests that a member's desktop needs consent for another firm's credit score, before and after rule set 1.

use super::reading::switch_to_newest_set;
use super::upgrade::{alliance_fixture, fresh_invitation};
use super::{PASSPHRASE, run_json};
use crate::processes::{VALIDATORS, ValidatorProcess, validator_dir, wait_until};
use serde_json::{Value, json};

#[test]
fn scores_need_consent_under_every_rule_set() {
    let scratch = alliance_fixture("released-credit");
    let start = |at: usize| ValidatorProcess::start(&validator_dir(scratch.path(), at));
    let _running: Vec<ValidatorProcess> = (0..VALIDATORS).map(start).collect();
    let invitation = fresh_invitation(&scratch);
    let other = invitation.seats[0].party.to_string();
    let data = Some(scratch.join("member"));
    let app = app::App::open(app::Options { data }).unwrap();
    let profile = json!({ "name": { "en": "Member" }, "country": "DE", "identifiers": [], "roles": ["buyer"] });
    let file = ledger::bytes::to_base64(invitation.to_text().as_bytes());
    let set_up = json!({ "call": "set-up", "profile": profile, "passphrase": PASSPHRASE, "invitation": file });
    let us = app.call(set_up).unwrap()["party"].as_str().unwrap().to_owned();
    for at in 0..2 {
        let data = validator_dir(scratch.path(), at);
        run_json(
            &scratch,
            &format!("network admit {us} --reason known --json --data {data}"),
        );
    }
    let call = |request: &Value| app.call(request.clone()).unwrap_or_else(|error| error);
    let wait_for = |request: Value, condition: &dyn Fn(&Value) -> bool| {
        wait_until(
            || condition(&call(&request)),
            || format!("{request}: {:#}", call(&request)),
        );
    };
    let credit = |about: &str| json!({ "call": "credit", "about": about });
    let grant =
        json!({ "kind": "grants.given.1", "body": { "subject": format!("credit:{us}:self"), "reader": other } });
    let review = json!({ "call": "review", "payloads": [grant] });
    wait_for(json!({ "call": "session" }), &|session| {
        session["party_view"].is_object() && session["unsent"] == 0
    });

    assert_eq!(call(&credit(&other))["code"], "credit-no-consent");
    assert_eq!(call(&review)["code"], "rules-outdated");

    switch_to_newest_set(&scratch);
    wait_for(credit(&us), &|page| page["attested"]["current"] == true);
    assert_eq!(call(&credit(&other))["code"], "credit-no-consent");
    wait_for(review, &|review| review["problems"] == json!([]));
    assert_eq!(call(&json!({ "call": "grants" }))["available"], true);
}
