//! Founds a network of four from the terminal with one invitation, and adds a second computer, passing no id.

use crate::common::{NodeProcess, run_json, sealroad, split_args, wait_for_status};
use serde_json::{Value, json};
use std::time::{Duration, Instant};
use test_support::ports::reserve_address;
use test_support::{TIMEOUT, TempFolder};

const POLL_INTERVAL: Duration = Duration::from_millis(200);

fn command(line: &str, data: &str) -> Value {
    run_json(&split_args(&format!("{line} --json --data {data}")))
}

/// Starts a command that goes on to run a validator, and waits until that serves. `ready` is the command's output.
fn start_validator(line: &str, data: &str) -> NodeProcess {
    let process = NodeProcess::start(&split_args(&format!("{line} --country DE --run --json --data {data}")));
    let started = Instant::now();
    while node::DataFolder::running_instance(data.as_ref()).is_none() {
        assert!(started.elapsed() < TIMEOUT, "{line}");
        std::thread::sleep(POLL_INTERVAL);
    }
    process
}

fn wait_for_pending(data: &str, count: usize) -> Vec<Value> {
    let started = Instant::now();
    loop {
        let page = command("network pending", data);
        let entries = page["pending"].as_array().unwrap();
        if entries.len() == count {
            return entries.clone();
        }
        assert!(started.elapsed() < TIMEOUT, "{page:#}");
        std::thread::sleep(POLL_INTERVAL);
    }
}

#[test]
fn four_operators_found_a_network_with_one_invitation() {
    let folder = TempFolder::new("founding");
    let [bern, invitation] = ["bern", "invitation.json"].map(|name| folder.path_of(name));
    let found = format!(
        "network found --name Bern --address {} --out {invitation}",
        reserve_address()
    );
    let _founder = start_validator(&found, &bern);
    let others = ["Wien", "Graz", "Linz"].map(|name| {
        let join = format!(
            "network join {invitation} --name {name} --validator {}",
            reserve_address()
        );
        (name, start_validator(&join, &folder.path_of(name)))
    });
    let pending = wait_for_pending(&bern, 3);
    let entry_of = |name: &str| pending.iter().find(|entry| entry["name"]["en"] == name).unwrap();
    for (name, process) in &others {
        assert_eq!(entry_of(name)["code"], process.ready["code"]);
    }
    let admit = format!("network admit wien Graz {}", entry_of("Linz")["number"]);
    command(&admit, &bern);

    let products = folder.path_of("products.csv");
    std::fs::write(&products, "SKU,Name,Unit\n001,Cover,pcs\n").unwrap();
    let four = |status: &Value| status["validators"].as_array().unwrap().len() == 4;
    wait_for_status(&bern, "the set in force", four);
    assert_eq!(
        command(&format!("import {products} --as products"), &bern)["accepted"],
        1
    );
    let certified = |status: &Value| status["unsent"] == 0 && status["quorum"]["of"] == json!(4);
    for name in ["bern", "Wien", "Graz", "Linz"] {
        wait_for_status(&folder.path_of(name), "a block of the four", certified);
    }
}

#[test]
fn second_computer_gets_its_mandate_by_name() {
    let folder = TempFolder::new("founding");
    let [bern, sales, invitation] = ["bern", "sales", "invitation.json"].map(|name| folder.path_of(name));
    let found = format!(
        "network found --name Bern --address {} --out {invitation}",
        reserve_address()
    );
    command(&format!("{found} --country CH"), &bern);
    let _founder = NodeProcess::start(&["validator", "--data", &bern]);
    command(&format!("network invite --device --out {invitation}"), &bern);
    command(&format!("keys join {invitation} --label Sales"), &sales);
    let _second = NodeProcess::start(&["serve", "--data", &sales]);
    let pending = wait_for_pending(&bern, 1);
    assert_eq!(pending[0]["code"], command("network pending", &sales)["own"]["code"]);
    let unscoped = sealroad(&["network", "admit", "Sales", "--data", &bern]);
    assert!(!unscoped.status.success(), "{unscoped:?}");
    command("keys grant Sales --label Sales --kind marketplace.*", &bern);
    wait_for_pending(&bern, 0);
    assert_eq!(command("keys show", &bern)["keys"][0]["key"], pending[0]["key"]);
}

#[test]
fn firm_joins_an_open_network_whose_founder_sets_the_difficulty() {
    let folder = TempFolder::new("founding");
    let [bern, wien, invitation] = ["bern", "wien", "invitation.json"].map(|name| folder.path_of(name));
    let address = reserve_address();
    let found = format!("network found --name Bern --address {address} --out {invitation} --open --difficulty 9");
    let _founder = start_validator(&found, &bern);
    assert_eq!(command("network difficulty", &bern)["difficulty"], 9);
    assert_eq!(command("network difficulty 11", &bern)["status"], "confirmed");
    let joined = command(&format!("network join {invitation} --name Wien --country AT"), &wien);
    assert_eq!(joined["code"], Value::Null);
    let member = NodeProcess::start(&["serve", "--data", &wien]);
    wait_for_status(&wien, "it registers", |status| {
        let session = member.call(&json!({ "call": "session" }));
        status["stamps"]["difficulty"] == 11 && session["party_view"].is_object() && session["unsent"] == 0
    });
}
