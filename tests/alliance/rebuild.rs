//! Tests that a node rebuilds a lost ledger from its peers.

use crate::common::{Alliance, POLL_INTERVAL, vote_key};
use crate::{assert_ledgers_consistent, assert_same_block, start_alliance, start_alliance_of};
use node::sans_io::{BftEvent, Driver, DriverConfig, Timeouts};
use node::{DataFolder, Halt, SystemClock};
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

/// Deletes a closed database together with its WAL and shared-memory files.
pub fn delete_database(folder: &Path, database: &str) {
    for part in ["", "-wal", "-shm"] {
        let path = folder.join(format!("{database}{part}"));
        if path.exists() {
            std::fs::remove_file(path).unwrap();
        }
    }
    assert!(!folder.join(database).exists());
}

/// All rows of a ledger table, formatted for comparison.
pub fn dump_table(folder: &Path, table: &str) -> Vec<String> {
    let ledger = rusqlite::Connection::open(folder.join("ledger.db")).unwrap();
    let mut statement = ledger.prepare(&format!("SELECT * FROM {table} ORDER BY 1, 2")).unwrap();
    let columns = statement.column_count();
    let rows = statement.query_map([], |row| {
        let values: Result<Vec<rusqlite::types::Value>, _> = (0..columns).map(|column| row.get(column)).collect();
        Ok(format!("{:?}", values?))
    });
    rows.unwrap().map(Result::unwrap).collect()
}

/// An alliance of four with some blocks, one of its validators stopped.
pub fn with_one_stopped(name: &str, stopped: usize) -> (Alliance, u64) {
    let mut alliance = start_alliance(name);
    for number in 0..3 {
        let records = alliance.traffic.shipment_records(number).unwrap();
        alliance.submit_and_confirm(number % 4, records);
    }
    let height = alliance.wait_for_same_height(1);
    alliance.stop(stopped);
    (alliance, height)
}

/// Whether any node's certificate of a block has this validator's signature.
fn has_signed(alliance: &Alliance, validator: usize, height: u64) -> bool {
    let blocks = alliance
        .running()
        .filter_map(|running| running.node.block(height).unwrap());
    let mut signatures = blocks.flat_map(|block| block.certificate.unwrap().signatures);
    signatures.any(|one| one.key == vote_key(validator).public())
}

/// Asserts that a validator votes again, by stopping another so that the quorum needs it.
fn assert_votes_again(alliance: &mut Alliance, at: usize, number: usize) {
    let other = (at + 1) % 4;
    let height = alliance.wait_for_same_height(1);
    alliance.stop(other);
    let records = alliance.traffic.shipment_records(number).unwrap();
    alliance.submit_and_confirm(at, records);
    assert!(alliance.wait_for_same_height(1) > height);
    alliance.start(other);
}

#[test]
fn validator_rebuilds_lost_ledger_from_peers() {
    let (mut alliance, height) = with_one_stopped("rebuild", 2);
    let before = dump_table(&alliance.path(2), "blocks");
    delete_database(&alliance.path(2), "ledger.db");
    let records = alliance.traffic.shipment_records(3).unwrap();
    alliance.submit_and_confirm(0, records);
    alliance.start(2);
    let level = alliance.wait_for_same_height(height + 1);
    assert_same_block(&alliance, level);
    assert_votes_again(&mut alliance, 2, 4);
    let after = dump_table(&alliance.path(2), "blocks");
    assert!(after.len() > before.len());
    // Certificates may have different signers; the blocks are identical.
    assert_ledgers_consistent(alliance);
}

#[test]
fn validator_without_ledger_and_votes_syncs_then_votes() {
    let (mut alliance, height) = with_one_stopped("disk", 1);
    delete_database(&alliance.path(1), "ledger.db");
    delete_database(&alliance.path(1), "votes.db");
    alliance.start(1);
    let level = alliance.wait_for_same_height(height);
    assert_same_block(&alliance, level);
    // It signs nothing for two heights after the last peer has reported, which may be long after it has synced.
    let started = std::time::Instant::now();
    let mut number = 3;
    let first_signed = loop {
        let records = alliance.traffic.shipment_records(number).unwrap();
        alliance.submit_and_confirm(0, records);
        number += 1;
        let newest = alliance.wait_for_same_height(1);
        if let Some(signed) = (height + 1..=newest).find(|at| has_signed(&alliance, 1, *at)) {
            break signed;
        }
        assert!(started.elapsed() < test_support::TIMEOUT, "no vote up to {newest}");
    };
    assert!(first_signed > height + 2, "{first_signed} after {height}");
    assert_votes_again(&mut alliance, 1, number);
    assert_ledgers_consistent(alliance);
}

#[test]
fn rebuilt_member_ledger_has_same_root() {
    let mut alliance = start_alliance("member");
    alliance.vote_in_follower();
    let height = alliance.wait_for_same_height(1);
    let member = alliance.prepare_full_node("member");
    alliance.sync_full_node(&member, height);
    let before = node::fsck(&member).unwrap();
    assert!(before.clean, "{:?}", before.faults);
    delete_database(&member, "ledger.db");
    alliance.sync_full_node(&member, height);
    let after = node::fsck(&member).unwrap();
    assert!(after.clean, "{:?}", after.faults);
    assert!(after.height >= before.height);
    let level = after.height;
    // The member may have got its last block from a validator that is ahead of the first.
    alliance.wait_for_same_height(level);
    let root = alliance.running().next().unwrap().node.block(level).unwrap().unwrap();
    assert_eq!(after.root, root.header.index_root);
    assert_ledgers_consistent(alliance);
}

#[test]
fn sync_progress_reaches_peer_height() {
    let (mut alliance, height) = with_one_stopped("count", 3);
    delete_database(&alliance.path(3), "ledger.db");
    alliance.start(3);
    let node = Arc::clone(&alliance.validators[3].as_ref().unwrap().node);
    let started = std::time::Instant::now();
    loop {
        // In this order, or the peers' heights could be older than our own.
        let here = node.head().map_or(0, |head| head.height);
        let others = node.peer_heights().unwrap().unwrap();
        if here >= height && others.reporting > 0 {
            assert!(others.highest >= height, "{others:?}");
            break;
        }
        assert!(started.elapsed() < test_support::TIMEOUT, "{others:?} {here}");
        std::thread::park_timeout(POLL_INTERVAL);
    }
    drop(node);
    assert_ledgers_consistent(alliance);
}

#[test]
fn rebuild_skips_folder_with_ledger_or_without_invitation() {
    let (alliance, _) = with_one_stopped("alone", 0);
    let folder = DataFolder::open(alliance.path(0)).unwrap();
    assert!(!node::recreate_missing_ledger(&folder).unwrap());
    drop(folder);
    let uninvited = alliance.path(9);
    let folder = DataFolder::open(&uninvited).unwrap();
    assert!(!node::recreate_missing_ledger(&folder).unwrap());
    assert!(!folder.has_ledger());
}

/// With three validators the quorum needs all of them, so one that lost its votes cannot wait for the others to
/// advance.
#[test]
fn needed_validator_with_lost_votes_awaits_operator_confirmation() {
    let mut alliance = start_alliance_of("word", 3);
    alliance.wait_for_same_height(1);
    alliance.stop(2);
    delete_database(&alliance.path(2), "votes.db");
    alliance.start(2);
    let node = Arc::clone(&alliance.validators[2].as_ref().unwrap().node);
    while node.halt_reason() != Some(Halt::VotesMissing) {
        std::thread::park_timeout(POLL_INTERVAL);
    }
    let records = alliance.traffic.shipment_records(0).unwrap();
    let last = records.last().unwrap().id();
    let other = &alliance.validators[0].as_ref().unwrap().node;
    let waiting = other.submit_batch(records).unwrap();
    while other.active_round().unwrap().is_none() {
        std::thread::park_timeout(POLL_INTERVAL);
    }
    assert!(node.record_position(&last).unwrap().is_none());
    node.confirm_votes_lost().unwrap();
    while node.record_position(&last).unwrap().is_none() {
        std::thread::park_timeout(POLL_INTERVAL);
    }
    assert_eq!(node.halt_reason(), None);
    drop((waiting, node));
    assert_ledgers_consistent(alliance);
}

/// Counts the blocks that a validator commits in ten minutes without peers, after the operator confirms that its votes
/// are lost.
fn blocks_committed_alone(alliance: &Alliance) -> u64 {
    let config = DriverConfig {
        folder: alliance.path(0),
        vote_key: Some(Arc::new(vote_key(0))),
        clock: Arc::new(SystemClock),
        failpoint: None,
        timeouts: Timeouts::default(),
        follow_only: true,
    };
    let mut driver = Driver::open(config).unwrap();
    let before = driver.height();
    driver.confirm_votes_lost().unwrap();
    for second in 1..600 {
        drop(driver.handle(driver.now(Duration::from_secs(second)), BftEvent::Tick));
    }
    driver.height() - before
}

/// A validator that also lost its ledger restarts from the genesis set, where it may have been the only member. It must
/// not decide those heights again, even after operator confirmation.
#[test]
fn operator_confirmation_does_not_redecide_old_heights() {
    let mut alliance = start_alliance_of("long-ago", 1);
    alliance.stop(0);
    delete_database(&alliance.path(0), "votes.db");
    assert!(blocks_committed_alone(&alliance) > 0);
    delete_database(&alliance.path(0), "votes.db");
    delete_database(&alliance.path(0), "ledger.db");
    assert!(node::recreate_missing_ledger(&DataFolder::open(alliance.path(0)).unwrap()).unwrap());
    assert_eq!(blocks_committed_alone(&alliance), 0);
}

/// One of four validators is permanently offline and another lost its votes: operator confirmation is enough here too.
#[test]
fn operator_confirmation_suffices_with_one_validator_offline() {
    let (mut alliance, _) = with_one_stopped("away", 3);
    alliance.stop(2);
    delete_database(&alliance.path(2), "votes.db");
    alliance.start(2);
    let node = Arc::clone(&alliance.validators[2].as_ref().unwrap().node);
    node.confirm_votes_lost().unwrap();
    drop(node);
    let records = alliance.traffic.shipment_records(5).unwrap();
    alliance.submit_and_confirm(0, records);
    alliance.start(3);
    assert_ledgers_consistent(alliance);
}
