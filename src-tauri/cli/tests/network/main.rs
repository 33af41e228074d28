//! Tests an alliance of real processes through the CLI: founding, joining, voting and validator outages.

#![expect(clippy::unwrap_used, clippy::panic, reason = "tests")]

mod common;
mod credit_proof;
mod documents;
mod founding;
mod grants;
#[cfg(unix)]
mod guide;
mod https_port;
mod keys;
mod monitoring;
mod operators;
mod proxy;
mod solo_to_alliance;

use common::{
    Alliance, NodeProcess, has_name, member_status, node_status, run_json, sealroad, split_args, wait_for_status,
};
use serde_json::{Value, json};
use test_support::TempFolder;

#[test]
#[cfg_attr(not(unix), ignore = "needs Unix: signals")]
fn desktop_joins_is_admitted_and_gets_records_confirmed() {
    let alliance = Alliance::create(4);
    let ready = &alliance.validators[0].as_ref().unwrap().ready;
    let mut keys: Vec<&str> = ready.as_object().unwrap().keys().map(String::as_str).collect();
    keys.sort_unstable();
    assert_eq!(keys, ["height", "listen", "node", "party", "url"]);
    let party = alliance.join("jilin");
    let data = alliance.folder.path_of("jilin");
    let desktop = NodeProcess::start(&["serve", "--data", &data]);
    assert_eq!(alliance.admit(0, &party)["status"], "confirmed");
    // One vote of four is not more than a third.
    let current = wait_for_status(&data, "the first vote", |status| {
        member_status(status, &party).is_some()
    });
    assert_eq!(member_status(&current, &party), Some("proposed"));
    assert_eq!(alliance.admit(1, &party)["status"], "confirmed");
    let current = wait_for_status(&data, "the desktop has registered", |status| {
        has_name(status, &party, "jilin")
    });
    assert_eq!(
        (member_status(&current, &party), &current["operator"]),
        (Some("admitted"), &Value::from(false))
    );
    assert_eq!(current["quorum"]["of"], 4);
    assert!(current["quorum"]["weight"].as_u64() >= current["quorum"]["needed"].as_u64());
    let file = alliance.folder.path_of("products.csv");
    std::fs::write(&file, "SKU,Name,Unit\n001,Cover,pcs\n").unwrap();
    let report = run_json(&["import", &file, "--as", "products", "--data", &data, "--json"]);
    assert_eq!(
        (&report["accepted"], report["refused"].as_array().unwrap().len()),
        (&Value::from(1), 0)
    );
    let done = wait_for_status(&data, "nothing unsent", |status| status["unsent"] == 0);
    let height = done["height"].as_u64().unwrap();
    for index in 0..4 {
        wait_for_status(&alliance.data_dir(index), "the same height", |status| {
            status["height"].as_u64() >= Some(height)
        });
    }
    let (code, stderr) = desktop.terminate();
    assert_eq!(code, Some(0), "{stderr}");
    assert!(!stderr.contains("panicked"), "{stderr}");
}

#[test]
fn tolerates_one_outage_and_loses_nothing_with_two() {
    let mut alliance = Alliance::create(4);
    let first = alliance.join("first");
    let second = alliance.join("second");
    alliance.kill(3);
    assert_eq!(alliance.admit(0, &first)["status"], "confirmed");
    alliance.start(3);
    let height = node_status(&alliance.data_dir(0))["height"].as_u64().unwrap();
    wait_for_status(&alliance.data_dir(3), "the missed blocks", |status| {
        status["height"].as_u64() >= Some(height)
    });
    alliance.kill(2);
    alliance.kill(3);
    assert_eq!(alliance.admit(0, &second)["status"], "signed");
    assert_eq!(node_status(&alliance.data_dir(0))["unsent"], 1);
    // The author stops too; its signed record stays in its outbox.
    alliance.kill(0);
    alliance.start(0);
    alliance.start(2);
    wait_for_status(&alliance.data_dir(0), "confirmed at last", |status| {
        status["unsent"] == 0
    });
}

#[test]
#[cfg_attr(not(unix), ignore = "needs Unix: signals")]
fn founds_network_from_validator_files_and_stops_cleanly() {
    let folder = TempFolder::new("main");
    let mut validator_files = Vec::new();
    for name in ["bern", "wien"] {
        let data = folder.path_of(name);
        let out = folder.path_of(&format!("{name}.json"));
        // No peer connects to this address: only one of the two validators is started, on another port.
        let seat = format!("network seat --name {name} --address 127.0.0.1:4747 --data {data} --out {out}");
        let output = sealroad(&split_args(&seat));
        assert!(output.status.success(), "{output:?}");
        validator_files.push(out);
    }
    let dir = folder.path_of("founded");
    run_json(&[
        "network",
        "new",
        "--name",
        "Pair",
        "--seat",
        &validator_files[0],
        "--seat",
        &validator_files[1],
        "--dir",
        &dir,
        "--json",
    ]);
    let file = folder.path_of("founded/invitation.json");
    let data = folder.path_of("bern");
    let join = [
        "network",
        "join",
        &file,
        "--data",
        &data,
        "--name",
        "Bern AG",
        "--country",
        "CH",
    ];
    let joined = run_json(&[&join[..], &["--json"]].concat());
    let descriptor: Value = serde_json::from_slice(&std::fs::read(&validator_files[0]).unwrap()).unwrap();
    assert_eq!(joined["party"], descriptor["party"]);
    let again = sealroad(&join);
    assert_eq!(again.status.code(), Some(2));
    let validator = NodeProcess::start(&["validator", "--data", &data, "--port", "0"]);
    assert_eq!(
        (&validator.ready["node"], &validator.ready["height"]),
        (&descriptor["node"], &Value::from(0))
    );
    let current = node_status(&data);
    assert_eq!(
        (&current["operator"], &current["quorum"]["needed"]),
        (&Value::from(true), &Value::from(2))
    );
    let (code, stderr) = validator.terminate();
    assert_eq!(code, Some(0), "{stderr}");
    assert!(!stderr.contains("panicked"), "{stderr}");
    let out = folder.path_of("invited.json");
    let invited = run_json(&["network", "invite", "--data", &data, "--out", &out, "--json"]);
    let id = |invitation: &str| {
        node::Invitation::parse(invitation.as_bytes())
            .unwrap()
            .genesis
            .network()
    };
    assert_eq!(
        id(invited["link"].as_str().unwrap()),
        id(&std::fs::read_to_string(&out).unwrap())
    );
    assert_eq!(std::fs::read(&out).unwrap(), std::fs::read(&file).unwrap());
}

#[test]
fn fifth_validator_is_voted_in_and_replaces_stopped_one() {
    let mut alliance = Alliance::create(4);
    let [file, data, descriptor] =
        ["lane/invitation.json", "fifth", "fifth.json"].map(|name| alliance.folder.path_of(name));
    let command_line = format!(
        "network seat --name fifth --address {} --data {data} --out {descriptor}",
        test_support::ports::reserve_address()
    );
    assert!(sealroad(&split_args(&command_line)).status.success(), "{command_line}");
    let joined = format!("network join {file} --data {data} --name Fifth --country DE --json");
    let party = run_json(&split_args(&joined))["party"].as_str().unwrap().to_owned();
    let change = |index: usize, flags: &str| {
        let line = format!(
            "network set-validators --json --data {} {flags}",
            alliance.data_dir(index)
        );
        run_json(&split_args(&line))
    };
    let proposed = change(0, &format!("--add {descriptor} --reason needed"));
    assert_eq!(proposed["status"], "confirmed");
    let id = proposed["record"].as_str().unwrap();
    let open = wait_for_status(&alliance.data_dir(1), "the proposal", |status| {
        status["proposals"][0]["id"] == id
    });
    assert_eq!(open["proposals"][0]["changes"][0]["party"], party);
    change(1, &format!("--vote {id} yes"));
    change(2, &format!("--vote {id} yes"));
    wait_for_status(&alliance.data_dir(3), "the decision", |status| {
        status["proposals"][0].is_null()
    });
    let late = format!("network set-validators --vote {id} yes --data {}", alliance.data_dir(3));
    assert_eq!(sealroad(&split_args(&late)).status.code(), Some(2));
    // Each vote makes a block, and the new set takes effect two blocks after the decision.
    for (index, name) in [(0, "one"), (1, "two"), (2, "three")] {
        assert_eq!(alliance.admit(index, &alliance.join(name))["status"], "confirmed");
    }
    let grown = |status: &Value| status["validators"].as_array().unwrap().len() == 5;
    wait_for_status(&alliance.data_dir(3), "the set in force", grown);
    let _fifth = NodeProcess::start(&split_args(&format!("validator --data {data}")));
    wait_for_status(&data, "it listens once the set is in force", |status| {
        grown(status) && status["listen"].is_string()
    });
    // The other nodes need no reconfiguration or restart: the proposal record carries the new validator's address.
    let desktop = alliance.folder.path_of("one");
    let _desktop = NodeProcess::start(&["serve", "--data", &desktop]);
    for data in (0..4).map(|index| alliance.data_dir(index)).chain([desktop]) {
        wait_for_status(&data, "the new validator", |status| {
            let peers = status["peers"].as_array().unwrap();
            peers.iter().any(|peer| peer["name"] == "fifth")
        });
    }
    alliance.kill(0);
    // The first validator is down, and four of five are needed.
    let last = alliance.join("last");
    // The others backed off while the fifth was unreachable, so connecting may take half a minute.
    alliance.admit(1, &last);
    wait_for_status(&alliance.data_dir(1), "four of five agree", |status| {
        status["unsent"] == 0
    });
    let current = wait_for_status(&data, "its own signature", |status| {
        let validators = status["validators"].as_array().unwrap();
        validators
            .iter()
            .any(|one| one["party"] == party && one["agreed"] == true)
    });
    assert_eq!(current["quorum"], json!({ "weight": 4, "of": 5, "needed": 4 }));
}
