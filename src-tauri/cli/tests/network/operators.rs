//! Tests what operators are told while they add a validator, remove a dead one and lose their quorum.

use crate::common::{Alliance, NodeProcess, node_status, run_json, sealroad, split_args, wait_for_status};
use crate::monitoring::{http_get, read_logs};
use serde_json::{Value, json};
use std::path::Path;
use test_support::ports::reserve_address;

/// Runs a command as an operator, and returns all that it prints.
fn run_as(alliance: &Alliance, operator: usize, arguments: &[&str]) -> String {
    let data = alliance.data_dir(operator);
    let output = sealroad(&[arguments, &["--lang", "en", "--data", &data]].concat());
    assert!(output.status.success(), "{output:?}");
    String::from_utf8([output.stdout, output.stderr].concat()).unwrap()
}

#[track_caller]
fn assert_says(text: &str, expected: &str) {
    assert!(text.contains(expected), "{expected} in {text}");
}

/// Answers an entry once the operator's list shows `awaited`.
fn answer(alliance: &Alliance, operator: usize, awaited: &str, command: &str, who: &str) -> String {
    wait_for_status(&alliance.data_dir(operator), awaited, |_| {
        run_as(alliance, operator, &["network", "pending"]).contains(awaited)
    });
    run_as(alliance, operator, &["network", command, who])
}

fn wait_for_validators(data: &str, count: usize) -> Value {
    wait_for_status(data, "the new set", |status| {
        status["readiness"]["total_weight"] == count && status["readiness"]["status"] == "ready"
    })
}

/// A proposal to remove a living validator comes with a warning, and is withdrawn.
fn propose_wrong_removal(alliance: &Alliance) {
    let proposed = run_as(alliance, 0, &["network", "set-validators", "--remove", "Rail lane 2"]);
    assert_says(&proposed, "would have no quorum");
    assert_says(&run_as(alliance, 0, &["network", "pending"]), " · can be reached");
    assert_says(
        &answer(alliance, 0, "− Rail lane 2", "decline", "Rail lane 2"),
        "Withdrawn.",
    );
}

/// Three operators admit a validator. The second votes only on its firm, and is told what is left.
fn add_fifth(alliance: &Alliance) -> NodeProcess {
    let invitation = alliance.folder.path_of("lane/invitation.json");
    let data = alliance.folder.path_of("fifth");
    let address = reserve_address();
    let join =
        format!("network join {invitation} --name Fifth --country DE --validator {address} --data {data} --json");
    run_json(&split_args(&join));
    let fifth = NodeProcess::start(&["validator", "--data", &data, "--metrics-port", "0"]);
    wait_for_status(&data, "it listens", |status| status["listen"].is_string());
    assert_says(&http_get(&fifth, "/ready", None).1, "not-a-validator");
    let first = answer(alliance, 1, "Fifth", "admit", "Fifth");
    assert_says(&first, "Fifth · Admission · Open: 1 of the 2 votes needed.");
    assert_says(
        &first,
        "+ Fifth · Change of validators · Open: 1 of the 3 votes needed.",
    );
    let second = answer(alliance, 2, "+ Fifth", "admit", "Fifth");
    assert_says(&second, "Fifth · Admission · Passed.");
    assert_says(&second, "+ Fifth. Vote with:");
    let completed = run_as(alliance, 2, &["network", "admit", "Fifth", "--with-validator"]);
    assert_says(&completed, "Open: 2 of the 3 votes needed.");
    let repeated = sealroad(&["network", "admit", "+ Fifth", "--data", &alliance.data_dir(2)]);
    assert_eq!(repeated.status.code(), Some(2));
    let third = answer(alliance, 0, "Votes: 2 of 3", "admit", "Fifth");
    assert_says(&third, "+ Fifth · Change of validators · Passed.");
    assert_says(
        &third,
        "− Rail lane 4 · Change of validators · Lapsed: another change passed first.",
    );
    fifth
}

fn renew_lapsed_removal(alliance: &Alliance) {
    let data = alliance.data_dir(0);
    let status = wait_for_validators(&data, 5);
    let lapsed = status["proposal_results"][1]["id"].as_str().unwrap();
    wait_for_validators(&alliance.data_dir(1), 5);
    assert_says(&run_as(alliance, 1, &["network", "pending"]), lapsed);
    run_as(alliance, 1, &["network", "set-validators", "--dismiss", lapsed]);
    assert!(!run_as(alliance, 1, &["network", "pending"]).contains(lapsed));
    run_as(alliance, 0, &["network", "set-validators", "--again", lapsed]);
    let status = wait_for_status(&data, "the new proposal", |status| {
        status["proposal_results"][3].is_object()
    });
    assert_eq!(status["proposal_results"][1]["outstanding"], json!([]));
    let renewed = &status["proposal_results"][3]["tally"];
    assert_eq!(renewed["name"]["en"], "− Rail lane 4");
    assert_eq!(renewed["needed"], 4);
    assert_eq!(renewed["endangers_quorum"], false);
}

fn lose_and_regain_quorum(alliance: &mut Alliance, fifth: &NodeProcess) {
    let data = alliance.folder.path_of("fifth");
    wait_for_validators(&data, 5);
    alliance.kill(2);
    let lost = json!({ "status": "no-quorum", "reachable_weight": 3, "quorum_weight": 4, "total_weight": 5 });
    wait_for_status(&data, "no quorum", |status| status["readiness"] == lost);
    let (code, body) = http_get(fifth, "/ready", None);
    assert_eq!(code, 503);
    assert_eq!(serde_json::from_str::<Value>(&body).unwrap(), lost);
    assert_eq!(http_get(fifth, "/health", None).0, 200);
    assert_says(&http_get(fifth, "/metrics", None).1, "\nsealroad_quorum 0\n");
    wait_for_status(&data, "the log", |_| read_logs(&data).contains("no quorum"));
    wait_for_status(&alliance.data_dir(0), "no quorum", |status| status["readiness"] == lost);
    let status = run_as(alliance, 0, &["status"]);
    assert_says(&status, "No quorum: weight 3 of 5");
    assert_says(&status, "✗ Rail lane 3");
    assert_eq!(node_status(&alliance.data_dir(3))["readiness"]["status"], "offline");
    let restored = alliance.data_dir(2);
    for name in ["votes.db", "votes.db-wal", "votes.db-shm"] {
        let _absent = node::fs::remove_file(&Path::new(&restored).join(name));
    }
    alliance.start(2);
    wait_for_status(&restored, "its withheld vote", |status| {
        status["readiness"]["status"] == "not-voting"
    });
    assert_says(&run_as(alliance, 2, &["status"]), "--nothing-later");
    alliance.kill(2);
    let _confirmed = NodeProcess::start(&["validator", "--data", &restored, "--nothing-later"]);
    wait_for_validators(&restored, 5);
    wait_for_status(&data, "readiness", |_| http_get(fifth, "/ready", None).0 == 200);
}

#[test]
fn operators_see_tallies_lapsed_proposals_and_a_lost_quorum() {
    let mut alliance = Alliance::create(4);
    for operator in 0..4 {
        wait_for_validators(&alliance.data_dir(operator), 4);
    }
    alliance.kill(3);
    wait_for_status(&alliance.data_dir(0), "the outage", |status| {
        status["readiness"]["reachable_weight"] == 3
    });
    propose_wrong_removal(&alliance);
    run_as(&alliance, 0, &["network", "set-validators", "--remove", "Rail lane 4"]);
    let fifth = add_fifth(&alliance);
    renew_lapsed_removal(&alliance);
    lose_and_regain_quorum(&mut alliance, &fifth);
}
