//! Tests validators and light nodes that receive data late or under heavy load.

use crate::preproposal::{confirm_batches, prepare_validators};
use bench::traffic::FIRM_COUNT;
use ledger::light::page::PageRequest;
use ledger::{Hash, Party, Record, RecordDraft, SecretKey, Subject, Time};
use node::sans_io::{Message, PeerMessage};
use sealroad_tests::sim_alliance::{Alliance, SimEvent, VALIDATOR_COUNT, alliance_genesis};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

/// The last validator receives a block's records only after the other three decided it, so it signed nothing at that
/// height. After a restart its vote is needed at once, because another validator is down.
#[test]
fn validator_that_skipped_a_vote_votes_after_restart() {
    let (folder, mut traffic, founding) = prepare_validators("late");
    let mut alliance = Alliance::new(&folder.0, 0, |_| {});
    (0..VALIDATOR_COUNT).for_each(|at| alliance.start(at));
    confirm_batches(&mut alliance, &founding);
    let late = VALIDATOR_COUNT - 1;
    let batch = traffic.shipment_records(0).unwrap();
    alliance.drop_messages(|to, message| {
        to == VALIDATOR_COUNT - 1 && matches!(message, PeerMessage::Records(_) | PeerMessage::Block(_))
    });
    alliance.submit(0, &batch);
    let last = batch.last().unwrap();
    alliance.run_until("the others have it", |all| (0..late).all(|at| all.has_record(at, last)));
    alliance.deliver_all();
    assert!(!alliance.has_record(late, last));
    alliance.submit(late, &batch);
    alliance.run_until("it has it too", |all| all.has_record(late, last));
    alliance.drop_messages(|_, _| false);
    alliance.stop_one(late);
    alliance.start(late);
    alliance.stop_one(0);
    let batch = traffic.shipment_records(1).unwrap();
    alliance.submit(1, &batch);
    let last = batch.last().unwrap();
    alliance.run_until("three go on", |all| {
        (1..VALIDATOR_COUNT).all(|at| all.has_record(at, last))
    });
}

#[test]
fn blocks_shrink_after_failed_rounds_and_grow_again() {
    let (folder, mut traffic, founding) = prepare_validators("shrinking");
    let sizes = RefCell::new(Vec::new());
    let mut alliance = Alliance::new(&folder.0, 0, |event| {
        if let SimEvent::MessageSent(_, PeerMessage::Preproposal(announced)) = event {
            sizes.borrow_mut().push(announced.leaves.len());
        }
    });
    (0..VALIDATOR_COUNT).for_each(|at| alliance.start(at));
    confirm_batches(&mut alliance, &founding);
    alliance.deliver_all();
    sizes.borrow_mut().clear();
    let height = alliance.driver(0).height();
    let shipments = (0..).flat_map(|number| traffic.shipment_records(number).unwrap());
    let records: Vec<Record> = shipments.take(1_750).collect();
    alliance.drop_messages(
        |_, message| matches!(message, PeerMessage::Engine(Message::Proposal(proposed)) if proposed.proposal.round < 3),
    );
    (0..VALIDATOR_COUNT).for_each(|at| alliance.submit(at, &records));
    alliance.run_until("the fourth round", |_| sizes.borrow().len() == 4);
    alliance.drop_messages(|_, _| false);
    alliance.run_until("three blocks", |all| all.driver(0).height() == height + 3);
    assert_eq!(*sizes.borrow(), [1_750, 1_750, 1_024, 512, 1_024, 214]);
    assert!(alliance.has_record(0, records.last().unwrap()));
}

/// A light node that was offline learns every subject of a block, however large.
#[test]
fn large_block_is_reported_completely_across_pages() {
    let (folder, mut traffic, founding) = prepare_validators("many");
    let mut alliance = Alliance::new(&folder.0, 0, |_| {});
    (0..VALIDATOR_COUNT).for_each(|at| alliance.start(at));
    confirm_batches(&mut alliance, &founding);
    // An imported product list: each record has its own subject.
    let all: Vec<Record> = (0..2_500)
        .map(|number| traffic.shipment_records(number * FIRM_COUNT).unwrap().remove(0))
        .collect();
    alliance.submit(0, &all);
    let last = all.last().unwrap();
    alliance.run_until("they stand", |one| one.has_record(0, last));
    let driver = alliance.driver_mut(0);
    let blocks = (1..=driver.height()).map(|height| (height, driver.records(height).unwrap()));
    let (height, records) = blocks.max_by_key(|(_, records)| records.len()).unwrap();
    let subjects: BTreeSet<Subject> = records
        .iter()
        .flat_map(|record| record.subjects().iter().cloned())
        .collect();
    assert!(subjects.len() > 2_000, "{} subjects in block {height}", subjects.len());
    let keys: Vec<u8> = subjects
        .iter()
        .flat_map(|subject| subject.index_key().0.into_iter().take(4))
        .collect();
    let mut from = height - 1;
    let mut after = None;
    let mut named = BTreeSet::new();
    let mut requests = 0;
    while from < height {
        let request = PageRequest {
            after,
            from: Some(from),
            keys: keys.iter().map(|byte| format!("{byte:02x}")).collect(),
            ..PageRequest::default()
        };
        let changes = driver
            .page_for_reader(Some(last.party()), &request)
            .unwrap()
            .unwrap()
            .page
            .heard;
        after = changes.touched.last().cloned();
        named.extend(changes.touched);
        from = changes.until;
        requests += 1;
        assert!(requests < 20, "paging makes no progress");
    }
    assert!(named == subjects && requests > 1);
}

/// A full per-party mempool quota of records from a non-member, each of about `bytes` bytes.
fn flood_records(seed: u8, created: Time, bytes: usize) -> Vec<Record> {
    let key = SecretKey::from_seed(&[seed; 32]);
    let party = Party::of(key.public());
    let record = |number: u16| {
        let [high, low] = number.to_be_bytes();
        let draft = RecordDraft {
            network: alliance_genesis().network(),
            kind: "parties.updated.1".parse().unwrap(),
            party,
            subjects: vec![Subject::party(&party)],
            reads: Vec::new(),
            seen: BTreeMap::new(),
            refers: Vec::new(),
            claimed: created,
            until: created.plus_millis(60_000),
            nonce: [[high; 8], [low; 8]].concat().try_into().unwrap(),
            body: serde_json::json!({ "text": "x".repeat(bytes) }),
            commits: Vec::new(),
        };
        draft.sign(&key).unwrap()
    };
    (0..262).map(record).collect()
}

/// Keys are free, so all non-members share the mempool quota of one party.
#[test]
fn non_members_cannot_exhaust_mempool() {
    let (folder, mut traffic, _) = prepare_validators("strangers");
    let relayed: RefCell<BTreeSet<Hash>> = RefCell::default();
    let mut alliance = Alliance::new(&folder.0, 0, |seen| {
        if let SimEvent::MessageSent(_, PeerMessage::Records(records)) = seen {
            relayed.borrow_mut().extend(records.iter().map(Record::id));
        }
    });
    alliance.start(0);
    // The small records fill the space that the large ones leave.
    for (seed, bytes) in [
        (200, 64_000),
        (201, 64_000),
        (202, 64_000),
        (203, 64_000),
        (204, 64_000),
        (205, 1),
    ] {
        alliance.submit(0, &flood_records(seed, alliance_genesis().created(), bytes));
    }
    assert!(relayed.borrow().len() > 200);
    let member_record = traffic.shipment_records(0).unwrap().remove(0);
    assert!(member_record.bytes().len() > flood_records(205, alliance_genesis().created(), 1)[0].bytes().len());
    alliance.submit(0, std::slice::from_ref(&member_record));
    assert!(relayed.borrow().contains(&member_record.id()));
}
