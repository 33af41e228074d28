//! Tests repair of a solo ledger: data derived from blocks is rebuilt, and other damage is reported.

use crate::common::vote_key;
use crate::rebuild::{delete_database, dump_table};
use bench::traffic::Traffic;
use ledger::{Clock as GenesisClock, Genesis, Party, Profile, Record, Validator, ValidatorSet};
use node::{Clock, DataFolder, Halt, Node, RepairFailure, RepairReport, SystemClock};
use rusqlite::{Connection, params};
use std::path::Path;
use std::sync::Arc;
use test_support::TempFolder;

fn open(path: &Path) -> Node {
    let folder = DataFolder::open(path).unwrap();
    Node::open(&folder, Some(vote_key(0)), Arc::new(SystemClock)).unwrap()
}

/// Creates and closes a single-validator ledger with a few blocks.
fn solo_ledger(name: &str) -> (TempFolder, Traffic) {
    let temp = TempFolder::new(name);
    let folder = DataFolder::open(&temp.0).unwrap();
    let set = ValidatorSet::new(vec![Validator {
        key: vote_key(0).public(),
        party: Party::of(vote_key(1).public()),
        weight: 1,
    }]);
    let now = SystemClock.now();
    let genesis = Genesis::new(name, Profile::Solo, GenesisClock::System, now, [3; 16], set.unwrap()).unwrap();
    let node = Node::create(&folder, &genesis, vote_key(0), Arc::new(SystemClock)).unwrap();
    let mut traffic = Traffic::new(genesis.network(), now, 1).unwrap();
    let mut batches: Vec<Vec<Record>> = traffic.setup_records().unwrap().into();
    batches.extend((0..2).map(|number| traffic.shipment_records(number).unwrap()));
    for batch in batches {
        node.submit(batch).unwrap();
    }
    node.stop();
    (temp, traffic)
}

fn execute_sql(path: &Path, sql: &str) {
    let ledger = Connection::open(path.join("ledger.db")).unwrap();
    ledger.execute_batch(sql).unwrap();
}

fn repair(path: &Path) -> RepairReport {
    let folder = DataFolder::open(path).unwrap();
    node::repair(&folder, false, &mut |_, _| {}).unwrap()
}

#[test]
fn repair_rebuilds_derived_data_without_peers() {
    let (temp, mut traffic) = solo_ledger("derived");
    let path = &temp.0;
    let before = node::fsck(path).unwrap();
    assert!(before.clean, "{:?}", before.faults);
    let blocks = dump_table(path, "blocks");
    for damage in [
        "UPDATE subjects SET state = x'00' WHERE number = 1",
        "DELETE FROM touches",
        "DELETE FROM recent_records",
        "UPDATE recent_records SET prefix = prefix + 1 WHERE number = 1",
        "DELETE FROM recent_keys",
        "UPDATE subjects SET key = zeroblob(32) WHERE number = 1",
        "UPDATE history SET hash = zeroblob(32)",
        "UPDATE blocks SET first = first + 1 WHERE height = 2",
        "UPDATE blocks SET height = height + 1000000 WHERE height = 2",
        // The stored vote reproduces the same certificate.
        "UPDATE blocks SET certificate = x'7b7d' WHERE height = 2",
        "UPDATE blocks SET certificate = NULL WHERE height = 1",
    ] {
        execute_sql(path, damage);
        assert!(!node::fsck(path).unwrap().clean, "{damage}");
        let report = repair(path);
        assert!(
            report.after.clean,
            "{damage}: {:?} {:?}",
            report.failure, report.after.faults
        );
        assert_eq!(
            (report.after.height, report.after.root),
            (before.height, before.root),
            "{damage}"
        );
        assert_eq!(report.head_unchanged, Some(true), "{damage}");
        assert!(report.blocks_by_peer.is_empty() && !report.votes_reset);
        assert_eq!(dump_table(path, "blocks"), blocks, "{damage}");
    }
    let node = open(path);
    assert_eq!(node.halt_reason(), None);
    node.submit(traffic.shipment_records(2).unwrap()).unwrap();
    assert_eq!(node.head().map(|head| head.height), Some(before.height + 1));
}

#[test]
fn unrepairable_damage_is_reported_and_left_unchanged() {
    let (temp, _) = solo_ledger("backup");
    let path = &temp.0;
    let intact = std::fs::read(path.join("ledger.db")).unwrap();
    for (damage, expected) in [
        (
            "UPDATE bodies SET body = x'7b7d' WHERE first = 0",
            RepairFailure::NoOtherCopy(1),
        ),
        (
            "UPDATE blocks SET header = x'7b7d' WHERE height = 3",
            RepairFailure::NoOtherCopy(3),
        ),
        // The newest block is missing, but an index and the vote show that it existed.
        (
            "DELETE FROM blocks WHERE height = (SELECT max(height) FROM blocks)",
            RepairFailure::NoOtherCopy(4),
        ),
        ("DELETE FROM meta WHERE key = 'genesis'", RepairFailure::NoGenesis),
    ] {
        std::fs::write(path.join("ledger.db"), &intact).unwrap();
        execute_sql(path, damage);
        let damaged = std::fs::read(path.join("ledger.db")).unwrap();
        let report = repair(path);
        assert_eq!(report.failure, Some(expected), "{damage}");
        assert!(!report.rebuilt && !report.after.clean && report.quarantine.is_none());
        assert!(damaged == std::fs::read(path.join("ledger.db")).unwrap(), "{damage}");
        assert!(!path.join("repair.part").exists());
    }
    std::fs::write(path.join("ledger.db"), [0xaa; 8192]).unwrap();
    assert_eq!(repair(path).failure, Some(RepairFailure::NoGenesis));
    delete_database(path, "ledger.db");
    assert_eq!(repair(path).failure, Some(RepairFailure::NoGenesis));
}

#[test]
fn repair_keeps_outbox() {
    let (temp, mut traffic) = solo_ledger("outbox-kept");
    let path = &temp.0;
    let folder = DataFolder::open(path).unwrap();
    let reader = Node::open(&folder, None, Arc::new(SystemClock)).unwrap();
    assert_eq!(reader.halt_reason(), Some(Halt::NoVoteKey));
    reader.submit(traffic.shipment_records(2).unwrap()).unwrap();
    let waiting: Vec<_> = reader.outbox().unwrap().iter().map(Record::id).collect();
    assert!(waiting.len() > 1);
    reader.stop();
    drop(folder);
    execute_sql(
        path,
        "DELETE FROM touches; UPDATE pending SET record = x'00' WHERE place = (SELECT max(place) FROM pending)",
    );
    let report = repair(path);
    assert!(report.after.clean, "{:?} {:?}", report.failure, report.after.faults);
    assert_eq!(report.lost_records, 1);
    let folder = DataFolder::open(path).unwrap();
    let reader = Node::open(&folder, None, Arc::new(SystemClock)).unwrap();
    let remaining: Vec<_> = reader.outbox().unwrap().iter().map(Record::id).collect();
    assert_eq!(remaining, waiting[..waiting.len() - 1]);
}

#[test]
fn interrupted_repair_restarts() {
    let (temp, _) = solo_ledger("cut");
    let path = &temp.0;
    let root = node::fsck(path).unwrap().root;
    execute_sql(path, "DELETE FROM touches");
    std::fs::create_dir(path.join("repair.part")).unwrap();
    std::fs::write(path.join("repair.part/ledger.db"), b"half of one").unwrap();
    // Left over from an interrupted repair.
    std::fs::create_dir(path.join("damaged")).unwrap();
    std::fs::write(path.join("damaged/ledger.db"), b"older").unwrap();
    let report = repair(path);
    assert!(report.after.clean, "{:?} {:?}", report.failure, report.after.faults);
    assert_eq!(report.after.root, root);
    assert_eq!(std::fs::read(path.join("damaged/ledger.db")).unwrap(), b"older");
}

#[test]
fn undecided_block_is_discarded() {
    let (temp, mut traffic) = solo_ledger("voted-for");
    let path = &temp.0;
    let voted = traffic.shipment_records(2).unwrap();
    let lines: Vec<&[u8]> = voted.iter().map(Record::bytes).collect();
    let ledger = Connection::open(path.join("ledger.db")).unwrap();
    let next: i64 = ledger
        .query_row("SELECT max(first + count) FROM blocks", [], |row| row.get(0))
        .unwrap();
    let insert_body = |body: Vec<u8>| {
        ledger
            .execute("INSERT INTO bodies VALUES(?1, ?2)", params![next, body])
            .unwrap()
    };
    insert_body(lines.join(&b'\n'));
    let report = node::fsck(path).unwrap();
    assert!(
        report.faults[0]
            .description
            .contains("records exist after the newest block"),
        "{:?}",
        report.faults
    );
    ledger
        .execute("INSERT INTO meta VALUES('ahead', ?1)", [[7_u8; 32]])
        .unwrap();
    assert!(node::fsck(path).unwrap().clean);
    ledger.execute("DELETE FROM bodies WHERE first = ?1", [next]).unwrap();
    insert_body(lines.join(&b'\n').to_ascii_uppercase());
    let report = node::fsck(path).unwrap();
    assert!(
        report.faults[0]
            .description
            .contains("record 0 of the block that was voted for last"),
        "{:?}",
        report.faults
    );

    let node = open(path);
    node.submit(traffic.shipment_records(3).unwrap()).unwrap();
    let confirmed = traffic.shipment_records(4).unwrap();
    node.submit(confirmed.clone()).unwrap();
    for record in confirmed {
        assert_eq!(node.record(&record.id()).unwrap().unwrap().record, record);
    }
    node.stop();
    let report = node::fsck(path).unwrap();
    assert!(report.clean, "{:?}", report.faults);
    let remaining: i64 = ledger
        .query_row("SELECT count(*) FROM meta WHERE key = 'ahead'", [], |row| row.get(0))
        .unwrap();
    assert_eq!(remaining, 0);
}

#[test]
fn compressed_records_are_checked_and_rebuilt_from() {
    let (temp, mut traffic) = solo_ledger("compressed");
    let path = &temp.0;
    let node = open(path);
    let batch = (2..6).flat_map(|number| traffic.shipment_records(number).unwrap());
    node.submit(batch.collect()).unwrap();
    node.stop();
    let before = node::fsck(path).unwrap();
    assert!(before.clean, "{:?}", before.faults);
    execute_sql(path, "DELETE FROM touches");
    let rebuilt = repair(path).after;
    assert_eq!((rebuilt.clean, rebuilt.root), (true, before.root));
    execute_sql(
        path,
        "UPDATE bodies SET body = substr(body, 1, 999) WHERE substr(body, 1, 1) = x'00'",
    );
    assert_eq!(repair(path).failure, Some(RepairFailure::NoOtherCopy(before.height)));
}
