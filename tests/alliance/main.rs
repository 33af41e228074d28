//! Integration tests of several validators over real HTTPS on loopback.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod bit_flips;
mod catch_up;
mod common;
mod hints;
mod lag_and_overload;
mod light;
mod light_polling;
mod market;
mod preproposal;
mod rebuild;
mod repair;
mod rule_sets;
mod slow_proposals;
mod solo_repair;
mod sqlite_pages;

use bench::traffic::Traffic;
use common::{Alliance, POLL_INTERVAL};
use ledger::{Hash, Trust, Verdict};
use node::{Clock, SystemClock};
use std::sync::Arc;

/// Starts four validators, with firms registered and admitted and their products defined.
fn start_alliance(name: &str) -> Alliance {
    start_alliance_of(name, 4)
}

fn start_alliance_of(name: &str, count: usize) -> Alliance {
    let mut alliance = Alliance::create(name, count);
    let batches = alliance.traffic.alliance_setup_records(count).unwrap();
    for (index, batch) in batches.into_iter().enumerate() {
        alliance.submit_and_confirm(index % count, batch);
    }
    alliance
}

/// Asserts that all running validators have the same block at `height`, and returns its id.
fn assert_same_block(alliance: &Alliance, height: u64) -> Hash {
    let blocks = alliance
        .running()
        .map(|one| one.node.block(height).unwrap().unwrap().header.id());
    let blocks: Vec<Hash> = blocks.collect();
    assert!(
        blocks.iter().all(|block| *block == blocks[0]),
        "height {height}: {blocks:?}"
    );
    blocks[0]
}

/// Stops all validators and asserts that their ledgers pass fsck and agree.
fn assert_ledgers_consistent(mut alliance: Alliance) {
    alliance.wait_for_same_height(1);
    for index in 0..alliance.validators.len() {
        alliance.stop(index);
    }
    let reports: Vec<_> = (0..alliance.validators.len())
        .map(|index| node::fsck(&alliance.path(index)).unwrap())
        .collect();
    for report in &reports {
        assert!(report.clean, "{:?}", report.faults);
    }
    let low = reports.iter().min_by_key(|report| report.height).unwrap();
    let same = reports.iter().filter(|report| report.height == low.height);
    assert!(same.into_iter().all(|report| report.root == low.root));
}

#[test]
fn confirms_records_submitted_to_any_validator() {
    let mut alliance = start_alliance("four");
    for number in 0..8 {
        let records = alliance.traffic.shipment_records(number).unwrap();
        alliance.submit_and_confirm(number % 4, records);
    }
    let height = alliance.wait_for_same_height(1);
    assert_same_block(&alliance, height);
    assert_ledgers_consistent(alliance);
}

#[test]
fn stopped_validator_catches_up() {
    let mut alliance = start_alliance("three");
    let at = alliance.wait_for_same_height(1);
    alliance.stop(2);
    for number in 0..4 {
        let records = alliance.traffic.shipment_records(number).unwrap();
        alliance.submit_and_confirm([0, 1, 3][number % 3], records);
    }
    let height = alliance.wait_for_same_height(at + 1);
    alliance.start(2);
    let level = alliance.wait_for_same_height(height);
    assert_same_block(&alliance, level);
    // It votes again: with another validator stopped, the quorum needs it.
    alliance.stop(0);
    let records = alliance.traffic.shipment_records(4).unwrap();
    alliance.submit_and_confirm(2, records);
    alliance.start(0);
    assert_ledgers_consistent(alliance);
}

#[test]
fn validator_votes_after_learning_its_descriptor_without_restart() {
    let mut alliance = start_alliance("seated");
    alliance.stop(2);
    let mut others = alliance.descriptors.clone();
    let descriptor = others.remove(2);
    alliance.start_among(2, others);
    let network = &alliance.validators[2].as_ref().unwrap().network;
    network
        .listen(descriptor.addresses[0].to_string().parse().ok())
        .unwrap();
    network.set_validators(&alliance.descriptors).unwrap();
    // With another validator stopped, the quorum needs this one.
    alliance.stop(0);
    let records = alliance.traffic.shipment_records(0).unwrap();
    alliance.submit_and_confirm(2, records);
    alliance.start(0);
    assert_ledgers_consistent(alliance);
}

#[test]
fn two_of_four_stall_without_losing_records() {
    let mut alliance = start_alliance("two");
    let level = alliance.wait_for_same_height(1);
    alliance.stop(1);
    alliance.stop(3);
    let records = alliance.traffic.shipment_records(0).unwrap();
    let ids: Vec<Hash> = records.iter().map(ledger::Record::id).collect();
    let waiting = alliance.validators[0]
        .as_ref()
        .unwrap()
        .node
        .submit_batch(records)
        .unwrap();
    // Both have started the next height, but two of four cannot commit or even advance the round.
    while alliance.running().any(|one| one.node.active_round().unwrap().is_none()) {
        std::thread::park_timeout(POLL_INTERVAL);
    }
    let node = &alliance.validators[0].as_ref().unwrap().node;
    assert!(alliance.running().all(|one| one.height() <= level + 1));
    let stuck = alliance.running().map(|one| one.height()).max().unwrap();
    assert!(ids.iter().all(|id| node.record_position(id).unwrap().is_none()));
    alliance.start(3);
    drop(waiting);
    alliance.wait_for_same_height(stuck + 1);
    let node = &alliance.validators[0].as_ref().unwrap().node;
    while ids.iter().any(|id| node.record_position(id).unwrap().is_none()) {
        std::thread::park_timeout(POLL_INTERVAL);
    }
    alliance.start(1);
    assert_ledgers_consistent(alliance);
}

/// A record is submitted before its dependency, with no caller waiting for the receipt. It is evicted from the
/// mempool, and is still confirmed once the dependency arrives.
#[test]
fn record_is_confirmed_after_its_dependency_arrives() {
    let mut alliance = start_alliance("early");
    let records = alliance.traffic.shipment_records(0).unwrap();
    let (first, rest) = records.split_at(1);
    let first = first.to_vec();
    let rest = rest.to_vec();
    alliance.wait_for_same_height(1);
    let node = Arc::clone(&alliance.validators[2].as_ref().unwrap().node);
    drop(node.submit_batch(rest.clone()).unwrap());
    // They enter the mempool and leave it after a few dry runs, again with each retry.
    for is_empty in [false, true] {
        while (node.metrics().mempool_len == 0) != is_empty {
            std::thread::park_timeout(POLL_INTERVAL);
        }
    }
    assert!(!node.outbox().unwrap().is_empty(), "everything is already confirmed");
    alliance.submit_and_confirm(0, first);
    while rest
        .iter()
        .any(|record| node.record_position(&record.id()).unwrap().is_none())
    {
        std::thread::park_timeout(POLL_INTERVAL);
    }
    drop(node);
    assert_ledgers_consistent(alliance);
}

/// A record that breaks a rule is submitted with no caller waiting for the receipt. It is rejected and triggers no
/// further blocks.
#[test]
fn record_that_breaks_a_rule_is_rejected() {
    let mut alliance = start_alliance("refused");
    let records = alliance.traffic.shipment_records(0).unwrap();
    alliance.submit_and_confirm(0, records);
    // Create the same lot again with a later timestamp.
    let later = SystemClock.now().plus_millis(1);
    let mut again = Traffic::new(alliance.genesis.network(), later, 1).unwrap();
    let refused = again.shipment_records(0).unwrap().swap_remove(0);
    let id = refused.id();
    let node = Arc::clone(&alliance.validators[1].as_ref().unwrap().node);
    drop(node.submit_batch(vec![refused]).unwrap());
    while node.rejected_records().unwrap().iter().all(|one| one.record.id() != id) {
        std::thread::park_timeout(POLL_INTERVAL);
    }
    assert!(node.outbox().unwrap().is_empty());
    drop(node);
    assert_ledgers_consistent(alliance);
}

#[test]
fn third_party_accepts_evidence_of_four_validators() {
    let mut alliance = start_alliance("evidence");
    let records = alliance.traffic.shipment_records(0).unwrap();
    let lot = records[0].subjects()[0].clone();
    alliance.submit_and_confirm(0, records);
    let node = &alliance.validators[1].as_ref().unwrap().node;
    alliance.wait_for_same_height(1);
    let evidence = node.evidence(&lot, Vec::new()).unwrap();
    let report = ledger::verify(&evidence, &Trust::Expect(node.anchor()), None);
    assert_eq!(report.verdict(), Verdict::Accepted, "{report:?}");
}

#[test]
fn outbox_is_confirmed_after_restart() {
    let mut alliance = start_alliance("outbox");
    alliance.wait_for_same_height(1);
    for index in 1..4 {
        alliance.stop(index);
    }
    let records = alliance.traffic.shipment_records(0).unwrap();
    let ids: Vec<Hash> = records.iter().map(ledger::Record::id).collect();
    let node = &alliance.validators[0].as_ref().unwrap().node;
    let waiting = node.submit_batch(records).unwrap();
    while node.outbox().unwrap().len() < ids.len() {
        std::thread::park_timeout(POLL_INTERVAL);
    }
    drop(waiting);
    // The records now exist only in this validator's outbox.
    alliance.stop(0);
    for index in 0..4 {
        alliance.start(index);
    }
    let node = &alliance.validators[1].as_ref().unwrap().node;
    let started = std::time::Instant::now();
    while ids.iter().any(|id| node.record_position(id).unwrap().is_none()) {
        assert!(started.elapsed() < test_support::TIMEOUT, "the outbox was forgotten");
        std::thread::park_timeout(POLL_INTERVAL);
    }
    assert_ledgers_consistent(alliance);
}
