//! Tests that a solo ledger can be opened, joined by a second company and validated by both.

use crate::common::{
    NodeProcess, has_name, member_status, node_status, run_json, sealroad, split_args, wait_for_status,
};
use serde_json::{Value, json};
use test_support::{TempFolder, ports};

/// Imports a product, through the running instance if there is one.
fn import_product(folder: &TempFolder, data: &str, number: &str) {
    let file = folder.path_of("products.csv");
    std::fs::write(&file, format!("SKU,Name,Unit\n{number},Cover,pcs\n")).unwrap();
    let report = run_json(&["import", &file, "--as", "products", "--data", data, "--json"]);
    assert_eq!(report["accepted"], 1, "{report}");
}

/// Exports the evidence of the first product from a desktop.
fn export_evidence(desktop: &NodeProcess) -> Value {
    let list = json!({ "call": "list", "table": "products", "text": "", "chip": "all", "sort": "number",
        "descending": false, "offset": 0, "limit": 1 });
    let subject = desktop.call(&list)["rows"][0]["subject"].clone();
    let export = json!({ "call": "export", "subject": subject, "record": null, "as": "evidence", "for": "full" });
    desktop.call(&export)["content"].clone()
}

fn verify_evidence(desktop: &NodeProcess, evidence: &Value) -> Value {
    let verify = json!({ "call": "verify", "file": evidence, "anchor": null, "not_before": null });
    desktop.call(&verify)["report"]["verdict"].clone()
}

#[test]
fn second_company_joins_opened_ledger_as_validator() {
    let folder = TempFolder::new("solo-to-alliance");
    let [bern, wien, validator_file, invitation] =
        ["bern", "wien", "wien.json", "invitation.json"].map(|name| folder.path_of(name));
    let founded = sealroad(&["set-up", "--name", "Bern", "--country", "CH", "--data", &bern]);
    assert!(founded.status.success(), "{founded:?}");
    import_product(&folder, &bern, "001");
    let first = NodeProcess::start(&["serve", "--data", &bern]);
    let before = export_evidence(&first);
    let address = ports::reserve_address();
    let opened = sealroad(&split_args(&format!("network open --address {address} --data {bern}")));
    assert!(opened.status.success(), "{opened:?}");
    assert_eq!(node_status(&bern)["listen"], json!(address));
    run_json(&split_args(&format!(
        "network invite --out {invitation} --json --data {bern}"
    )));

    let make_validator = format!(
        "network seat --name wien --address {} --out {validator_file} --data {wien}",
        ports::reserve_address()
    );
    assert!(
        sealroad(&split_args(&make_validator)).status.success(),
        "{make_validator}"
    );
    let joined = run_json(&split_args(&format!(
        "network join {invitation} --name Wien --country AT --json --data {wien}"
    )));
    let party = joined["party"].as_str().unwrap();
    let second = NodeProcess::start(&["serve", "--data", &wien]);
    wait_for_status(&wien, "the existing blocks", |current| {
        current["height"].as_u64() >= Some(3) && current["unsent"] == 0
    });
    assert_eq!(
        member_status(&node_status(&bern), party),
        None,
        "a party cannot write before it is admitted"
    );
    let admits = format!("network admit {party} --reason known --json --data {bern}");
    assert_eq!(run_json(&split_args(&admits))["status"], "confirmed");
    wait_for_status(&bern, "it has registered", |current| has_name(current, party, "Wien"));

    let adds = format!("network set-validators --add {validator_file} --reason asked --json --data {bern}");
    assert_eq!(run_json(&split_args(&adds))["status"], "confirmed");
    let two = |current: &Value| current["validators"].as_array().unwrap().len() == 2;
    wait_for_status(&wien, "the set in force", two);
    import_product(&folder, &bern, "002");
    let both = json!({ "weight": 2, "of": 2, "needed": 2 });
    let agreed = |current: &Value| current["unsent"] == 0 && current["quorum"] == both;
    wait_for_status(&bern, "both certify", agreed);
    wait_for_status(&wien, "both certify", agreed);
    for desktop in [&first, &second] {
        assert_eq!(
            verify_evidence(desktop, &before),
            "accepted",
            "earlier evidence stays valid"
        );
        assert_eq!(verify_evidence(desktop, &export_evidence(&first)), "accepted");
    }
}
