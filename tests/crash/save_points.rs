//! Tests recovery from a crash before and after each write of a block commit.

use crate::common::{create_ledger, open};
use crate::support::{assert_healthy, assert_records_stored, child_command, parse_acks, populate, query_rows};
use ledger::Hash;
use node::{Clock, SavePoint, SystemClock};
use rusqlite::types::Value;
use std::collections::BTreeMap;
use std::path::Path;
use test_support::TempFolder;

const SAVE_POINTS: [SavePoint; 4] = [
    SavePoint::BeforeBlock,
    SavePoint::AfterBlock,
    SavePoint::AfterVote,
    SavePoint::AfterCertificate,
];
/// Blocks at which the node aborts, counted from each start, in successive runs on the same ledger.
const ABORT_BLOCKS: [u64; 5] = [1, 2, 4, 1, 7];

type Rows = BTreeMap<i64, Vec<Value>>;

/// Block ids with certificates, and votes, by height.
#[derive(Debug)]
struct DiskState {
    blocks: Rows,
    votes: Rows,
}

fn rows_by_height(file: &Path, sql: &str) -> Rows {
    let rows = query_rows(file, sql).unwrap().into_iter();
    rows.map(|mut row| match row.remove(0) {
        Value::Integer(height) => (height, row),
        other => panic!("{other:?} is no height"),
    })
    .collect()
}

fn read_disk_state(ledger: &Path) -> DiskState {
    DiskState {
        blocks: rows_by_height(&ledger.join("ledger.db"), "SELECT height, id, certificate FROM blocks"),
        votes: rows_by_height(
            &ledger.join("votes.db"),
            "SELECT height, block, signature, round FROM votes",
        ),
    }
}

/// Aborts a node at a save point and returns the ids that it had acknowledged.
fn abort_at(ledger: &Path, seed: u64, point: SavePoint, block: u64) -> Vec<Hash> {
    let output = child_command()
        .arg("stop")
        .arg(ledger)
        .args([seed.to_string(), format!("{point:?}"), block.to_string()])
        .output()
        .unwrap();
    #[cfg(unix)]
    {
        use std::os::unix::process::ExitStatusExt;
        let stderr = String::from_utf8_lossy(&output.stderr);
        assert_eq!(output.status.signal(), Some(6), "not an abort: {stderr}");
    }
    assert!(!output.status.success());
    parse_acks(&String::from_utf8(output.stdout).unwrap())
}

/// Asserts that the disk holds exactly what the save point guarantees. `before` is the latest height at the start.
fn assert_state_at_save_point(after_crash: &DiskState, point: SavePoint, before: i64, block: u64) {
    let newest = after_crash.blocks.keys().last().copied().unwrap_or(0);
    let reached = before + i64::try_from(block).unwrap();
    let certified = after_crash.blocks.get(&newest).is_none_or(|row| row[1] != Value::Null);
    let voted = after_crash.votes.contains_key(&newest) || newest == 0;
    let expected = match point {
        SavePoint::BeforeBlock => (reached - 1, true, true),
        SavePoint::AfterBlock => (reached, false, false),
        SavePoint::AfterVote => (reached, true, false),
        SavePoint::AfterCertificate => (reached, true, true),
    };
    assert_eq!((newest, voted, certified), expected, "{point:?} at block {block}");
}

/// Asserts that no earlier vote, block or certificate was replaced.
fn assert_not_rewritten(earlier: &DiskState, later: &DiskState) {
    for (height, vote) in &earlier.votes {
        assert_eq!(later.votes.get(height), Some(vote), "another vote at height {height}");
    }
    for (height, block) in &earlier.blocks {
        let now = &later.blocks[height];
        assert_eq!(now[0], block[0], "another block at height {height}");
        if block[1] != Value::Null {
            assert_eq!(now[1], block[1], "another certificate at height {height}");
        }
    }
    for (height, vote) in &later.votes {
        assert_eq!(
            later.blocks[height][0], vote[0],
            "the vote at height {height} is for another block"
        );
    }
}

fn check_recovery_at(point: SavePoint) {
    let scratch = TempFolder::new("save-point");
    let ledger = scratch.join("ledger");
    create_ledger(&ledger);
    let mut logged = Vec::new();
    for (seed, block) in (1..).zip(ABORT_BLOCKS) {
        let before = read_disk_state(&ledger);
        let newest = before.blocks.keys().last().copied().unwrap_or(0);
        logged.extend(abort_at(&ledger, seed, point, block));
        let after_crash = read_disk_state(&ledger);
        assert_state_at_save_point(&after_crash, point, newest, block);
        assert_not_rewritten(&before, &after_crash);
        let report = node::fsck(&ledger).unwrap();
        assert!(report.clean, "{point:?} at block {block}: {:?}", report.faults);

        let opened = open(&ledger).unwrap();
        assert_healthy(&opened);
        assert_records_stored(&opened, &logged);
        logged.extend(populate(&opened.node, SystemClock.now(), 100 + seed, 1));
        assert_healthy(&opened);
        drop(opened);
        assert_not_rewritten(&after_crash, &read_disk_state(&ledger));
    }
}

#[test]
fn recovers_from_crash_at_every_save_point() {
    for point in SAVE_POINTS {
        check_recovery_at(point);
    }
    assert!(SAVE_POINTS.len() * ABORT_BLOCKS.len() >= 20);
    println!(
        "{} stops at save points survived",
        SAVE_POINTS.len() * ABORT_BLOCKS.len()
    );
}
