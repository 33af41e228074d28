//! Uses `strace` to kill the process at its n-th write or sync, or to make a sync fail.

use crate::common::{create_ledger, open};
use crate::support::{
    SeededRng, assert_healthy, assert_records_stored, child_command, is_long_run, parse_acks, query_rows,
};
use ledger::Hash;
use rusqlite::types::Value;
use std::path::Path;
use std::process::{Command, Output};
use test_support::TempFolder;

/// The kill hits one of this many first writes of the driver thread, which does thousands during a test.
const MAX_WRITE_INDEX: usize = 800;
/// The same bound for syncs, of which there are two per block.
const MAX_SYNC_INDEX: usize = 24;

/// Runs the child on a ledger with a fault injected into the given system calls.
fn run_with_fault(calls: &str, fault: &str, task: &[&str], ledger: &Path) -> Output {
    let can = Command::new("strace").args(["-qq", "-o", "/dev/null", "true"]).status();
    assert!(
        can.is_ok_and(|status| status.success()),
        "strace does not run here: please install Debian's package strace, or allow ptrace"
    );
    let mut strace = Command::new("strace");
    strace.args(["-f", "-qq", "-o", "/dev/null", "-e", &format!("trace={calls}")]);
    strace.args(["-e", &format!("inject={calls}:{fault}")]);
    strace
        .arg(child_command().get_program())
        .arg(task[0])
        .arg(ledger)
        .args(&task[1..])
        .output()
        .unwrap()
}

fn read_votes(ledger: &Path) -> Vec<Vec<Value>> {
    query_rows(
        &ledger.join("votes.db"),
        "SELECT height, block, signature FROM votes ORDER BY height",
    )
    .unwrap()
}

/// Asserts that all acknowledged records are stored, that earlier votes are unchanged, and that every vote matches its
/// block.
fn assert_recovered(ledger: &Path, logged: &[Hash], before: &[Vec<Value>]) {
    let opened = open(ledger).unwrap();
    assert_healthy(&opened);
    assert_records_stored(&opened, logged);
    drop(opened);
    let after = read_votes(ledger);
    assert_eq!(&after[..before.len()], before, "a vote was changed or forgotten");
    for vote in &after {
        let Value::Integer(height) = vote[0] else {
            panic!("{vote:?}")
        };
        let block = query_rows(
            &ledger.join("ledger.db"),
            &format!("SELECT id FROM blocks WHERE height = {height}"),
        )
        .unwrap();
        assert_eq!(block[0][0], vote[1], "the vote at height {height} is for another block");
    }
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: strace")]
fn kill_at_any_write_or_sync_loses_nothing_acknowledged() {
    // Each recovery checks the whole ledger, so that one ledger for all would take quadratic time.
    const KILLS_PER_LEDGER: usize = 10;
    let mut rng = SeededRng::new("system calls");
    let kills = if is_long_run() { 200 } else { 6 };
    let mut logged = Vec::new();
    let scratch = TempFolder::new("system-calls");
    for kill in 0..kills {
        let ledger = scratch.join(&format!("ledger-{}", kill / KILLS_PER_LEDGER));
        if kill % KILLS_PER_LEDGER == 0 {
            create_ledger(&ledger);
            logged.clear();
        }
        let (calls, end) = if kill % 2 == 0 {
            ("pwrite64", MAX_WRITE_INDEX)
        } else {
            ("fsync,fdatasync", MAX_SYNC_INDEX)
        };
        let fault = format!("signal=KILL:when={}", 1 + rng.below(end));
        let before = read_votes(&ledger);
        let output = run_with_fault(calls, &fault, &["load", &rng.next_u64().to_string()], &ledger);
        assert!(!output.status.success(), "{calls} {fault}: it was not killed");
        logged.extend(parse_acks(&String::from_utf8(output.stdout).unwrap()));
        assert_recovered(&ledger, &logged, &before);
    }
    println!("killed at {kills} system calls");
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs Linux: strace")]
fn failed_sync_is_reported_and_confirms_nothing() {
    // All syncs fail from this one on, because the driver's first may be a directory sync, whose failure SQLite
    // ignores.
    for when in [1, 2, 4, 7, 12] {
        let scratch = TempFolder::new("sync");
        let ledger = scratch.join("ledger");
        create_ledger(&ledger);
        let fault = format!("error=EIO:when={when}+");
        let output = run_with_fault("fsync,fdatasync", &fault, &["until-refused"], &ledger);
        let stdout = String::from_utf8_lossy(&output.stdout).into_owned();
        let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
        // The error is reported at startup or at the block whose sync failed, and that block is never confirmed.
        assert!(
            stdout.contains("disk I/O error") || stderr.contains("disk I/O error"),
            "{fault}: {stdout} {stderr}"
        );
        assert_recovered(&ledger, &parse_acks(&stdout), &read_votes(&ledger));
        println!(
            "{fault}: {}",
            stdout.lines().last().unwrap_or("the ledger did not open")
        );
    }
}
