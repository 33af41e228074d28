//! Tests light nodes over real HTTPS: followed subjects are complete, submitted records are confirmed, and the node
//! never rolls back.

use crate::common::{Alliance, RunningNode};
use bench::traffic::RECORDS_PER_SHIPMENT;
use ledger::{Checkpoint, DAY_MILLIS, Record, RecordDraft, SecretKey, Subject, Time, Trust, Trusted, Verdict};
use node::transport::Limits;
use node::{Clock, DataFolder, Halt, Network, NetworkConfig, Node, Options, Outcome, SimulatedClock, SystemClock};
use sealroad_tests::peer_client::random_key;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use test_support::wait_until;

/// A trust root made from the alliance's latest header.
pub fn latest_trust_root(alliance: &Alliance) -> Trusted {
    let node = &alliance.running().next().unwrap().node;
    let block = node.blocks(None, 1).unwrap().pop().unwrap();
    let set = node.validators_of(block.header.height).unwrap();
    let checkpoint = Checkpoint::of(alliance.genesis.clone(), block.header, block.certificate.unwrap(), set);
    Trusted::from_checkpoint(&checkpoint).unwrap()
}

pub fn prepare_light_node(alliance: &Alliance, name: &str, trusted: &Trusted) -> PathBuf {
    let path = alliance.path(0).with_file_name(name);
    Node::prepare_light(&DataFolder::open(&path).unwrap(), trusted).unwrap();
    path
}

fn open(path: &Path, clock: Arc<dyn Clock>) -> (DataFolder, Arc<Node>) {
    let folder = DataFolder::open(path).unwrap();
    let node = Arc::new(Node::open_with(&folder, Options::new(None, clock)).unwrap());
    (folder, node)
}

/// Starts a desktop of the first firm, which owns the shipments whose numbers are multiples of 16.
pub fn start_light_node(alliance: &Alliance, path: &Path, clock: Arc<dyn Clock>) -> RunningNode {
    start_with_key(alliance, path, clock, random_key())
}

fn start_with_key(alliance: &Alliance, path: &Path, clock: Arc<dyn Clock>, key: SecretKey) -> RunningNode {
    let (folder, node) = open(path, clock);
    let membership = NetworkConfig {
        device: Some(alliance.traffic.certificate(0, key.public())),
        key,
        listen: None,
        validators: alliance.descriptors.clone(),
        party: Some(alliance.traffic.operators(1)[0]),
        workers: 1,
        limits: Limits::default(),
        proxy: None,
    };
    let network = Network::start(&node, membership).unwrap();
    RunningNode::new(node, network, folder)
}

pub fn subjects_of(records: &[Record]) -> Vec<Subject> {
    let mut subjects: Vec<Subject> = records.iter().flat_map(Record::subjects).cloned().collect();
    subjects.sort_unstable();
    subjects.dedup();
    subjects
}

/// Height, index and id of each record of a subject on a node.
fn subject_history(node: &Node, subject: &Subject) -> Vec<(u64, u32, ledger::Hash)> {
    let stored = node.history(subject, 0, 1_000).unwrap();
    stored
        .iter()
        .map(|one| (one.height, one.index, one.record.id()))
        .collect()
}

pub fn matches_validator(alliance: &Alliance, light: &Node, subject: &Subject) -> bool {
    let full_node = &alliance.running().next().unwrap().node;
    subject_history(full_node, subject) == subject_history(light, subject)
        && full_node.entry(subject).unwrap() == light.entry(subject).unwrap()
}

#[test]
fn syncs_followed_subjects_and_confirms_own_records() {
    let mut alliance = crate::start_alliance("light");
    let old = alliance.traffic.shipment_records(0).unwrap();
    alliance.submit_and_confirm(1, old.clone());
    alliance.wait_for_same_height(1);
    let path = prepare_light_node(&alliance, "newcomer", &latest_trust_root(&alliance));
    let light = start_light_node(&alliance, &path, Arc::new(SystemClock));
    light.node.follow(subjects_of(&old)).unwrap();
    wait_until("earlier records are synced", || {
        subjects_of(&old)
            .iter()
            .all(|subject| matches_validator(&alliance, &light.node, subject))
    });
    let fresh = alliance.traffic.shipment_records(16).unwrap();
    let receipts = light.node.submit(fresh.clone()).unwrap();
    let confirmed = |receipt: &node::Receipt| matches!(receipt.outcome, Outcome::Confirmed { .. });
    assert!(receipts.iter().all(confirmed), "{receipts:?}");
    assert!(light.node.outbox().unwrap().is_empty());
    wait_until("what it signed", || {
        subjects_of(&fresh)
            .iter()
            .all(|subject| matches_validator(&alliance, &light.node, subject))
    });
    light.node.wait_for_views();
    let bytes = light.node.evidence(&subjects_of(&fresh)[0], Vec::new()).unwrap();
    let report = ledger::verify(&bytes, &Trust::Expect(light.node.anchor()), None);
    assert_eq!(report.verdict(), Verdict::Accepted, "{report:?}");
    light.stop();
    let report = node::fsck(&path).unwrap();
    assert!(report.clean, "{:?}", report.faults);
    // After reopening, the history is available offline.
    let (_folder, node) = open(&path, Arc::new(SystemClock));
    assert_eq!(
        subject_history(&node, &subjects_of(&fresh)[0]).len(),
        count_records_of(&fresh, &subjects_of(&fresh)[0])
    );
    node.close();
}

fn count_records_of(records: &[Record], subject: &Subject) -> usize {
    records
        .iter()
        .filter(|record| record.subjects().contains(subject))
        .count()
}

#[test]
fn dependent_offline_records_are_confirmed_later() {
    let mut alliance = crate::start_alliance("reach");
    let path = prepare_light_node(&alliance, "away", &latest_trust_root(&alliance));
    let light = start_light_node(&alliance, &path, Arc::new(SystemClock));
    let shipment_subjects = subjects_of(&alliance.traffic.shipment_records(0).unwrap());
    wait_until("the firms it depends on", || {
        let party = alliance.traffic.operators(1)[0];
        let product = &shipment_subjects;
        let products = light
            .node
            .follow(vec![Subject::owned("product", &party, "DUVET-220").unwrap()]);
        products.unwrap();
        !product.is_empty()
            && matches_validator(
                &alliance,
                &light.node,
                &Subject::owned("product", &party, "DUVET-220").unwrap(),
            )
    });
    light.stop();
    let (folder, node) = open(&path, Arc::new(SystemClock));
    let records = alliance.traffic.shipment_records(16).unwrap();
    assert_eq!(records.len(), RECORDS_PER_SHIPMENT);
    for record in &records {
        // Each record depends on the earlier ones, none of which is confirmed.
        let checked = node.check(std::slice::from_ref(record)).unwrap();
        assert_eq!(checked, [Ok(())]);
        drop(node.submit_later(record.clone()).unwrap());
        wait_until("the record is in the outbox", || {
            node.outbox().unwrap().iter().any(|pending| pending.id() == record.id())
        });
    }
    node.close();
    drop((node, folder));
    let light = start_light_node(&alliance, &path, Arc::new(SystemClock));
    wait_until("all of it", || light.node.outbox().unwrap().is_empty());
    wait_until("the history is synced", || {
        subjects_of(&records)
            .iter()
            .all(|subject| matches_validator(&alliance, &light.node, subject))
    });
    light.stop();
}

#[test]
fn older_ledger_copy_halts_until_resynced() {
    let mut alliance = crate::start_alliance("older");
    let path = prepare_light_node(&alliance, "older", &latest_trust_root(&alliance));
    let copy = path.with_file_name("older-copy");
    std::fs::copy(path.join("ledger.db"), &copy).unwrap();
    let light = start_light_node(&alliance, &path, Arc::new(SystemClock));
    let records = alliance.traffic.shipment_records(0).unwrap();
    alliance.submit_and_confirm(0, records);
    let height = alliance.wait_for_same_height(1);
    wait_until("it is up to date", || light.height() >= height);
    light.stop();
    for name in ["ledger.db-wal", "ledger.db-shm"] {
        let _none = std::fs::remove_file(path.join(name));
    }
    std::fs::copy(&copy, path.join("ledger.db")).unwrap();
    let (folder, node) = open(&path, Arc::new(SystemClock));
    assert_eq!(node.halt_reason(), Some(Halt::RestoredBackup));
    node.close();
    drop((node, folder));
    let light = start_light_node(&alliance, &path, Arc::new(SystemClock));
    wait_until("it is where it was", || {
        light.height() >= height && light.node.halt_reason().is_none()
    });
    light.stop();
}

#[test]
fn expired_trust_halts_until_checkpoint_is_pinned() {
    let mut alliance = crate::start_alliance("expired");
    let path = prepare_light_node(&alliance, "expired", &latest_trust_root(&alliance));
    let records = alliance.traffic.shipment_records(0).unwrap();
    alliance.submit_and_confirm(0, records);
    let height = alliance.wait_for_same_height(1);
    let late = SimulatedClock::new(SystemClock.now().plus_millis(31 * DAY_MILLIS));
    let light = start_light_node(&alliance, &path, Arc::new(late));
    wait_until("it says so", || light.node.halt_reason() == Some(Halt::TrustExpired));
    assert!(light.height() < height);
    light.stop();
    let light = start_light_node(&alliance, &path, Arc::new(SystemClock));
    light.node.trust_checkpoint(latest_trust_root(&alliance)).unwrap();
    wait_until("it goes on", || {
        light.height() >= height && light.node.halt_reason().is_none()
    });
    let other = Alliance::create("other", 1);
    assert!(
        light
            .node
            .trust_checkpoint(Trusted::from_anchor(&ledger::Anchor::of(other.genesis)))
            .is_err()
    );
    light.stop();
}

#[test]
fn slow_clock_halts_until_corrected() {
    let mut alliance = crate::start_alliance("slow");
    let path = prepare_light_node(&alliance, "slow", &latest_trust_root(&alliance));
    let records = alliance.traffic.shipment_records(0).unwrap();
    alliance.submit_and_confirm(0, records);
    let height = alliance.wait_for_same_height(1);
    let clock = Arc::new(SimulatedClock::new(SystemClock.now().plus_millis(-3_600_000)));
    let light = start_light_node(&alliance, &path, Arc::clone(&clock) as Arc<dyn Clock>);
    wait_until("it says so", || light.node.halt_reason() == Some(Halt::ClockBehind));
    assert!(light.height() < height);
    clock.set(SystemClock.now());
    wait_until("it goes on", || {
        light.height() >= height && light.node.halt_reason().is_none()
    });
    light.stop();
}

/// Re-signs a record of the first firm with another expiry time.
fn resign_with_expiry(record: &Record, until: Time) -> Record {
    // Same key derivation as the traffic generator.
    let key = SecretKey::from_seed(ledger::Hash::of(b"sealroad-bench 1 0").as_bytes());
    let draft = RecordDraft {
        network: record.network(),
        kind: record.kind().clone(),
        party: *record.party(),
        subjects: record.subjects().to_vec(),
        reads: record.reads().to_vec(),
        seen: record.seen().clone(),
        refers: record.refers().to_vec(),
        claimed: record.claimed(),
        until,
        nonce: *record.nonce(),
        body: serde_json::from_str(record.body_json()).unwrap(),
        commits: Vec::new(),
    };
    draft.sign(&key).unwrap()
}

#[test]
fn expired_record_is_removed_from_outbox() {
    let mut alliance = crate::start_alliance("lapsed");
    let path = prepare_light_node(&alliance, "lapsed", &latest_trust_root(&alliance));
    let light = start_light_node(&alliance, &path, Arc::new(SystemClock));
    let records = alliance.traffic.shipment_records(0).unwrap();
    // Its lot was never created, so no block can include it, however often it is retried.
    let orphan = records[4].clone();
    let expiry = SystemClock.now().plus_millis(1_500);
    let orphan = resign_with_expiry(&orphan, expiry);
    drop(light.node.submit_later(orphan.clone()).unwrap());
    wait_until("it waits", || {
        light.node.outbox().unwrap().iter().any(|one| one.id() == orphan.id())
    });
    let mut number = 1;
    wait_until("it is given up", || {
        // Keep producing blocks until one is later than the record's expiry.
        let others = alliance.traffic.shipment_records(number).unwrap();
        number += 1;
        alliance.submit_and_confirm(0, others);
        light.node.outbox().unwrap().is_empty()
    });
    assert!(light.node.record(&orphan.id()).unwrap().is_none());
    light.stop();
}

#[test]
fn upgrade_to_full_node_preserves_outbox() {
    let mut alliance = crate::start_alliance("whole");
    let path = prepare_light_node(&alliance, "whole", &latest_trust_root(&alliance));
    let (folder, node) = open(&path, Arc::new(SystemClock));
    let records = alliance.traffic.shipment_records(0).unwrap();
    for record in &records {
        drop(node.submit_later(record.clone()).unwrap());
    }
    wait_until("they wait", || node.outbox().unwrap().len() == records.len());
    node.close();
    drop(node);
    Node::convert_to_full_node(&folder, true).unwrap();
    assert!(
        path.join("votes.db").exists(),
        "a new key needs no operator confirmation"
    );
    drop(folder);
    let (folder, node) = open(&path, Arc::new(SystemClock));
    assert!(!node.is_light().unwrap());
    let waiting: Vec<_> = node.outbox().unwrap().iter().map(Record::id).collect();
    assert_eq!(waiting, records.iter().map(Record::id).collect::<Vec<_>>());
    node.close();
    drop((node, folder));
    let key = alliance.vote_in_follower();
    let full_node = start_with_key(&alliance, &path, Arc::new(SystemClock), key);
    wait_until("its outbox is confirmed", || {
        full_node.node.outbox().unwrap().is_empty()
    });
    let height = alliance.wait_for_same_height(1);
    wait_until("it has every block", || full_node.height() >= height);
    assert!(full_node.node.block(1).unwrap().is_some());
    full_node.stop();
    let report = node::fsck(&path).unwrap();
    assert!(report.clean, "{:?}", report.faults);
}
