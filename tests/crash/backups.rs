//! Tests restoring a backup, both into an empty folder and next to votes that are newer than the backup.

use crate::common::{LoadGenerator, confirmed_ids, create_ledger, open};
use crate::support::{assert_healthy, assert_records_stored, populate, query_rows};
use node::{Clock, DataFolder, FRESH_VOTE_MARKER, Halt, LocalStore, NodeError, Outcome, SystemClock};
use rusqlite::types::Value;
use std::path::Path;
use test_support::TempFolder;

fn read_votes(ledger: &Path) -> Vec<Vec<Value>> {
    query_rows(
        &ledger.join("votes.db"),
        "SELECT height, round, block, signature FROM votes ORDER BY height",
    )
    .unwrap()
}

fn read_blocks(ledger: &Path) -> Vec<Vec<Value>> {
    query_rows(
        &ledger.join("ledger.db"),
        "SELECT height, id, certificate FROM blocks ORDER BY height",
    )
    .unwrap()
}

/// A vote key that was unused at backup time may have signed since. Treating it as fresh would risk double signing.
#[test]
fn restore_clears_fresh_vote_key_marker() {
    let scratch = TempFolder::new("fresh");
    let ledger = scratch.join("ledger");
    let backup = scratch.join("backup");
    let restored = scratch.join("restored");
    create_ledger(&ledger);
    let fresh_marker = |path: &Path| {
        let local_store = LocalStore::open(&DataFolder::open(path).unwrap()).unwrap();
        local_store.get("alliance", FRESH_VOTE_MARKER).unwrap()
    };
    let local_store = LocalStore::open(&DataFolder::open(&ledger).unwrap()).unwrap();
    local_store
        .put("alliance", FRESH_VOTE_MARKER, &serde_json::json!("a key"))
        .unwrap();
    drop(local_store);
    assert!(fresh_marker(&ledger).is_some());
    open(&ledger).unwrap().node.backup(&backup).unwrap();
    node::restore(&backup, &restored, None).unwrap();
    assert_eq!(fresh_marker(&restored), None);
}

#[test]
fn restored_node_halts_until_vote_loss_is_confirmed() {
    let scratch = TempFolder::new("backup");
    let ledger = scratch.join("ledger");
    let backup = scratch.join("backup");
    let restored = scratch.join("restored");
    create_ledger(&ledger);
    let opened = open(&ledger).unwrap();
    let logged = populate(&opened.node, SystemClock.now(), 1, 3);
    opened.node.backup(&backup).unwrap();
    assert!(matches!(opened.node.backup(&backup), Err(NodeError::LedgerExists(_))));
    drop(opened);
    assert!(!backup.join("votes.db").exists(), "votes are never backed up");

    node::restore(&backup, &restored, None).unwrap();
    assert!(matches!(
        node::restore(&backup, &restored, None),
        Err(NodeError::LedgerExists(_))
    ));
    let opened = open(&restored).unwrap();
    assert_eq!(opened.node.halt_reason(), Some(Halt::VotesMissing));
    assert_records_stored(&opened, &logged);
    let mut load = LoadGenerator::new(opened.node.network(), SystemClock.now(), 2);
    let [firms, products] = load.setup_batches();
    let receipts = opened.node.submit(firms.clone()).unwrap();
    assert!(receipts.iter().all(|receipt| receipt.outcome == Outcome::Signed));
    let height = opened.node.head().unwrap().height;
    opened.node.confirm_votes_lost().unwrap();
    // Records signed while the node was halted are confirmed now.
    assert!(opened.node.outbox().unwrap().is_empty());
    for record in &firms {
        assert_eq!(opened.node.record(&record.id()).unwrap().unwrap().height, height + 1);
    }
    confirmed_ids(&opened.node.submit(products).unwrap());
    assert_eq!(opened.node.head().unwrap().height, height + 2);
    assert!(opened.node.confirm_votes_lost().is_err(), "votes are there again");
    assert_healthy(&opened);
    drop(opened);
    let opened = open(&restored).unwrap();
    assert_healthy(&opened);
    assert_records_stored(&opened, &logged);
}

#[test]
fn backup_older_than_votes_never_signs() {
    let scratch = TempFolder::new("older");
    let ledger = scratch.join("ledger");
    let backup = scratch.join("backup");
    create_ledger(&ledger);
    let opened = open(&ledger).unwrap();
    let logged = populate(&opened.node, SystemClock.now(), 1, 2);
    opened.node.backup(&backup).unwrap();
    populate(&opened.node, SystemClock.now(), 2, 1);
    drop(opened);
    let signed = read_votes(&ledger);
    let longer = read_blocks(&ledger);
    for name in ["ledger.db", "ledger.db-wal", "ledger.db-shm"] {
        let _absent = std::fs::remove_file(ledger.join(name));
    }
    node::restore(&backup, &ledger, None).unwrap();
    let shorter = read_blocks(&ledger);
    assert!(shorter.len() < longer.len());

    let mut load = None;
    for start in 0..2 {
        let opened = open(&ledger).unwrap();
        assert_eq!(opened.node.halt_reason(), Some(Halt::RestoredBackup), "start {start}");
        assert_records_stored(&opened, &logged);
        let load = load.get_or_insert_with(|| LoadGenerator::new(opened.node.network(), SystemClock.now(), 3));
        let batch = if start == 0 {
            load.setup_batches()[0].clone()
        } else {
            load.next_shipments(1)
        };
        let receipts = opened.node.submit(batch).unwrap();
        assert!(receipts.iter().all(|receipt| receipt.outcome == Outcome::Signed));
        assert!(
            matches!(
                opened.node.confirm_votes_lost(),
                Err(NodeError::Halted(Halt::RestoredBackup))
            ),
            "operator confirmation cannot override existing votes"
        );
        let report = opened.node.fsck().unwrap();
        assert!(report.clean, "{:?}", report.faults);
        assert_eq!(
            opened.node.outbox().unwrap().len(),
            if start == 0 { 16 } else { 16 + 12 }
        );
    }
    assert_eq!(read_votes(&ledger), signed, "something was signed, or forgotten");
    assert_eq!(read_blocks(&ledger), shorter, "a block was made");
    for (restored_block, before) in shorter.iter().zip(&longer) {
        assert_eq!(restored_block, before);
    }
}

/// The backup is fully copied but its ledger is not yet moved into place. Either the next open or a second restore
/// finishes the move.
#[test]
fn interrupted_restore_is_completed() {
    let scratch = TempFolder::new("cut-restore");
    let ledger = scratch.join("ledger");
    let backup = scratch.join("backup");
    let restored = scratch.join("restored");
    create_ledger(&ledger);
    let opened = open(&ledger).unwrap();
    let logged = populate(&opened.node, SystemClock.now(), 1, 2);
    opened.node.backup(&backup).unwrap();
    drop(opened);
    node::restore(&backup, &restored, None).unwrap();
    let staging = restored.join("restored");
    for restore_again in [false, true] {
        std::fs::create_dir(&staging).unwrap();
        std::fs::rename(restored.join("ledger.db"), staging.join("ledger.db")).unwrap();
        if restore_again {
            node::restore(&backup, &restored, None).unwrap();
        }
        let opened = open(&restored).unwrap();
        assert_records_stored(&opened, &logged);
        assert!(!staging.exists());
    }
}

#[test]
fn damaged_backup_is_not_restored() {
    let scratch = TempFolder::new("bad-backup");
    let ledger = scratch.join("ledger");
    let backup = scratch.join("backup");
    create_ledger(&ledger);
    let opened = open(&ledger).unwrap();
    populate(&opened.node, SystemClock.now(), 1, 1);
    opened.node.backup(&backup).unwrap();
    let file = node::open_connection(backup.join("ledger.db")).unwrap();
    file.execute("UPDATE bodies SET body = replace(body, 'Jilin', 'Jilan')", [])
        .unwrap();
    drop(file);
    let target = scratch.join("restored");
    assert!(matches!(
        node::restore(&backup, &target, None),
        Err(NodeError::Damaged { .. })
    ));
    assert!(!target.join("ledger.db").exists());
}
