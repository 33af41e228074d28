//! Tests a validator whose process is suspended for a while, as on a sleeping machine.

use crate::processes::{
    VALIDATORS, ValidatorProcess, create_network, query_height, run_json, validator_dir, wait_until,
};
use test_support::TempFolder;

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: /proc")]
fn paused_validator_does_not_stall_others_and_catches_up() {
    let scratch = TempFolder::new("paused");
    create_network(scratch.path(), None);
    let running: Vec<ValidatorProcess> = (0..VALIDATORS)
        .map(|at| ValidatorProcess::start(&validator_dir(scratch.path(), at)))
        .collect();
    let invitation = scratch.join("lane/invitation.json").display().to_string();
    running[3].signal("-STOP");
    for name in ["first", "second", "third"] {
        let desktop = scratch.join(name).display().to_string();
        let joined = run_json(&[
            "network",
            "join",
            &invitation,
            "--data",
            &desktop,
            "--name",
            name,
            "--country",
            "DE",
            "--json",
        ]);
        let party = joined["party"].as_str().unwrap();
        let vote = &[
            "network",
            "admit",
            party,
            "--reason",
            "known to us",
            "--data",
            &validator_dir(scratch.path(), 0),
            "--json",
        ];
        assert_eq!(run_json(vote)["status"], "confirmed", "with one of four paused");
    }
    let reached = query_height(&validator_dir(scratch.path(), 0));
    running[3].signal("-CONT");
    let caught_up = || query_height(&validator_dir(scratch.path(), 3)) >= reached;
    wait_until(caught_up, || format!("it does not catch up with height {reached}"));
    let peak_kib = running.iter().map(ValidatorProcess::peak_memory_kib).max().unwrap();
    assert!(peak_kib < 300 * 1024, "{peak_kib} KiB");
    println!("height {reached} without it and then with it, at most {peak_kib} KiB");
}
