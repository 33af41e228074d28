//! Tests key recovery and delegation in an alliance: a recovery kit restores a company on a second machine, and a clerk
//! works from a third.

use crate::common::{Alliance, NodeProcess, json_with_stdin, run_json, wait_for_status};
use serde_json::Value;

fn show_keys(data: &str) -> Value {
    run_json(&["keys", "show", "--json", "--data", data])
}

/// Polls the keys page until the condition holds.
fn wait_for_keys(data: &str, awaited: &str, condition: impl Fn(&Value) -> bool) -> Value {
    wait_for_status(data, awaited, |_| condition(&show_keys(data)));
    show_keys(data)
}

/// Extracts the mnemonic from a printed recovery sheet.
fn mnemonic_from_sheet(page: &str) -> String {
    let list = page
        .split("<ol class=\"words\">")
        .nth(1)
        .unwrap()
        .split("</ol>")
        .next()
        .unwrap();
    list.replace("</li>", " ").replace("<li>", "")
}

/// Creates, tests and registers a recovery kit through the running instance and returns its mnemonic.
fn set_up_kit(data: &str, out: &str) -> String {
    run_json(&["keys", "kit", "make", "--out", out, "--json", "--data", data]);
    let mnemonic = mnemonic_from_sheet(&std::fs::read_to_string(out).unwrap());
    let tried = json_with_stdin(&mnemonic, &["keys", "kit", "try", "--json", "--data", data]);
    assert_eq!(tried["named"], false);
    assert_eq!(
        run_json(&["keys", "kit", "name", "--json", "--data", data])["status"],
        "confirmed"
    );
    run_json(&["keys", "kit", "forget", "--json", "--data", data]);
    assert!(!std::path::Path::new(out).exists());
    mnemonic
}

/// Creates a key on a clerk's machine, grants it a mandate and imports a product with it.
fn assert_clerk_can_sign(alliance: &Alliance, party: &str, recovered: &str, clerk: &str) {
    let file = alliance.folder.path_of("lane/invitation.json");
    let joined = run_json(&["keys", "join", &file, "--party", party, "--json", "--data", clerk]);
    assert_eq!(joined["ours"]["standing"], "waiting");
    let key = joined["ours"]["key"].as_str().unwrap();
    let desktop = NodeProcess::start(&["serve", "--data", clerk]);
    let granted = run_json(&[
        "keys",
        "grant",
        key,
        "--label",
        "Clerk 2",
        "--kind",
        "supply-chain.*",
        "--json",
        "--data",
        recovered,
    ]);
    assert_eq!(granted["status"], "confirmed", "{granted}");
    wait_for_keys(clerk, "the mandate is seen", |page| {
        page["ours"]["standing"] == "granted"
    });
    let rows = alliance.folder.path_of("products.csv");
    std::fs::write(&rows, "SKU,Name,Unit\n001,Cover,pcs\n").unwrap();
    let report = run_json(&["import", &rows, "--as", "products", "--data", clerk, "--json"]);
    assert_eq!(report["accepted"], 1, "{report}");
    wait_for_status(clerk, "nothing unsent", |status| status["unsent"] == 0);
    desktop.kill();
}

#[test]
fn kit_recovers_company_and_clerk_signs_from_third_machine() {
    let alliance = Alliance::create(1);
    let party = alliance.join("jilin");
    let stolen = alliance.folder.path_of("jilin");
    let recovered = alliance.folder.path_of("found");
    let clerk = alliance.folder.path_of("clerk");
    let file = alliance.folder.path_of("lane/invitation.json");
    let out = alliance.folder.path_of("kit.html");
    let desktop = NodeProcess::start(&["serve", "--data", &stolen]);
    assert_eq!(alliance.admit(0, &party)["status"], "confirmed");
    let old = wait_for_keys(&stolen, "it has registered", |page| {
        page["ours"]["standing"] == "root" && page["root"].is_object()
    });
    let mnemonic = set_up_kit(&stolen, &out);
    // The machine is stolen; another one joins with only the recovery sheet.
    let since = old["root"]["since"].as_str().unwrap().to_owned();
    let receipt = json_with_stdin(
        &mnemonic,
        &[
            "keys",
            "recover",
            "--invitation",
            &file,
            "--party",
            &party,
            "--reason",
            "stolen",
            "--suspected-since",
            &since,
            "--json",
            "--data",
            &recovered,
        ],
    );
    assert_eq!(receipt["status"], "confirmed", "{receipt}");
    let page = show_keys(&recovered);
    assert_eq!(
        (&page["party"], &page["ours"]["standing"]),
        (&old["party"], &Value::from("root"))
    );
    assert_eq!(page["keys"][0]["suspected_since"], since);
    let shown = crate::common::sealroad(&["--lang", "en", "keys", "show", "--data", &recovered]);
    let shown = String::from_utf8(shown.stdout).unwrap();
    assert!(
        shown.contains("registered while the root key may have been stolen"),
        "{shown}"
    );
    let thief = wait_for_keys(&stolen, "the stolen key ends", |page| {
        page["ours"]["standing"] == "ended"
    });
    assert_eq!(thief["ours"]["key"], old["root"]["key"]);
    let refused = crate::common::sealroad(&["keys", "kit", "make", "--out", &out, "--data", &stolen]);
    assert_eq!(refused.status.code(), Some(2), "{refused:?}");
    desktop.kill();
    assert_clerk_can_sign(&alliance, &party, &recovered, &clerk);
}
