//! Tests validator processes whose clocks are skewed by more than a year, using `faketime`.

use crate::processes::{
    VALIDATORS, ValidatorProcess, admit, create_network, query_height, validator_dir, vote_to_admit, wait_until,
};
use std::process::Command;
use test_support::TempFolder;

/// The command prefix that shifts a program's wall clock; monotonic timers are unaffected.
///
/// A killed `faketime` leaves shared memory named after its PID, and a later process with the same PID then fails to
/// start. The wrapper removes such leftovers first.
fn faketime_wrapper(offset: &str) -> Vec<String> {
    let start = r#"rm -f /dev/shm/sem.faketime_sem_$$ /dev/shm/faketime_shm_$$; exec faketime -f "$0" "$@""#;
    ["env", "FAKETIME_DONT_FAKE_MONOTONIC=1", "sh", "-c", start, offset]
        .map(str::to_owned)
        .to_vec()
}

fn unix_seconds(program: &[String]) -> i64 {
    let output = Command::new(&program[0])
        .args(&program[1..])
        .args(["date", "+%s"])
        .output()
        .unwrap();
    String::from_utf8(output.stdout).unwrap().trim().parse().unwrap_or(0)
}

/// Asserts that `faketime` works; otherwise the tests would pass without any skew.
fn require_faketime() {
    let plain = unix_seconds(&["env".to_owned()]);
    let days = (unix_seconds(&faketime_wrapper("+400d")) - plain) / 86_400;
    assert!(
        (399..=400).contains(&days),
        "faketime does not run here: please install Debian's package faketime"
    );
}

/// Starts an alliance in which the listed validators have the given clock offsets.
fn start_skewed_alliance(name: &str, offsets: &[(usize, &str)]) -> (TempFolder, Vec<ValidatorProcess>) {
    require_faketime();
    let scratch = TempFolder::new(name);
    create_network(scratch.path(), None);
    let start = |at: usize| {
        let offset = offsets.iter().find(|(who, _)| *who == at).map(|(_, offset)| *offset);
        let wrapper = offset.map(faketime_wrapper).unwrap_or_default();
        ValidatorProcess::start_wrapped(&wrapper, &validator_dir(scratch.path(), at))
    };
    let running = (0..VALIDATORS).map(start).collect();
    (scratch, running)
}

/// Offset of a validator's latest block time from now, in days.
fn block_time_offset_days(data: &str) -> i64 {
    let ledger = std::path::Path::new(data).join("ledger.db");
    let rows = crate::support::query_rows(&ledger, "SELECT header FROM blocks ORDER BY height DESC LIMIT 1").unwrap();
    let rusqlite::types::Value::Blob(header) = &rows[0][0] else {
        panic!("{rows:?}")
    };
    let header = ledger::Header::parse(header).unwrap();
    (header.time.millis() / 1_000 - unix_seconds(&["env".to_owned()])) / 86_400
}

fn check_one_skewed_clock(name: &str, offset: &str) {
    let (scratch, running) = start_skewed_alliance(name, &[(3, offset)]);
    let dir_of = |at: usize| validator_dir(scratch.path(), at);
    for newcomer in 101..104 {
        assert_eq!(
            admit(&[], &dir_of(0), newcomer),
            "confirmed",
            "with one clock at {offset}"
        );
    }
    let reached = query_height(&dir_of(0));
    wait_until(
        || (0..VALIDATORS).all(|at| query_height(&dir_of(at)) >= reached),
        || format!("awaited {reached}"),
    );
    assert!(
        (0..VALIDATORS).all(|at| block_time_offset_days(&dir_of(at)) == 0),
        "the wrong clock is in the blocks"
    );
    println!("{offset}: height {reached} with it");
    drop(running);
    assert!((0..VALIDATORS).all(|at| crate::processes::is_clean(dir_of(at))));
}

/// One of four is 400 days ahead: the others continue at the correct time, and it stays in sync.
#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: faketime")]
fn one_clock_400_days_ahead_does_not_stall() {
    check_one_skewed_clock("ahead", "+400d");
}

/// One of four is 400 days behind: it never votes, but stores the blocks that the others certify.
#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: faketime")]
fn one_clock_400_days_behind_does_not_stall() {
    check_one_skewed_clock("behind", "-400d");
}

/// With two of four clocks far behind, no block time reaches a quorum and nothing is confirmed.
#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: faketime")]
fn two_clocks_400_days_behind_stall_consensus() {
    let (scratch, _running) = start_skewed_alliance("two-behind", &[(2, "-400d"), (3, "-400d")]);
    let dir_of = |at: usize| validator_dir(scratch.path(), at);
    let output = vote_to_admit(&[], &dir_of(0), 101);
    let reply: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap_or_default();
    assert_ne!(reply["status"], "confirmed");
    assert!(
        (0..VALIDATORS).all(|at| query_height(&dir_of(at)) == 0),
        "a block with two wrong clocks"
    );
}

/// The clock is still shifted for a process that reuses the PID of a killed one.
#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: faketime")]
fn stale_faketime_semaphore_is_removed() {
    require_faketime();
    // Each stage `exec`s the next, so the PID stays the same.
    let leave = r#": > /dev/shm/sem.faketime_sem_$$; exec "$0" "$@""#;
    let mut program = ["sh", "-c", leave].map(str::to_owned).to_vec();
    program.extend(faketime_wrapper("+400d"));
    assert!(unix_seconds(&program) > unix_seconds(&["env".to_owned()]));
}
