//! Tests pre-proposals, which announce a block's records before it is built. Validators can vote from the pre-proposal
//! alone, and also without it.

use bench::traffic::Traffic;
use ledger::Record;
use node::sans_io::PeerMessage;
use node::{DataFolder, Node};
use sealroad_tests::sim_alliance::{self, Alliance, SimEvent, VALIDATOR_COUNT};
use std::cell::Cell;
use test_support::TempFolder;

/// Prepares the data folders of four new validators and the batches that register their firms.
pub fn prepare_validators(name: &str) -> (TempFolder, Traffic, Vec<Vec<Record>>) {
    let folder = TempFolder::new(name);
    let genesis = sim_alliance::alliance_genesis();
    for at in 0..VALIDATOR_COUNT {
        let folder = DataFolder::open(folder.0.join(sim_alliance::validator_folder(at))).unwrap();
        Node::prepare(&folder, &genesis).unwrap();
    }
    let mut traffic = sim_alliance::traffic_generator(genesis.network());
    let founding = traffic.alliance_setup_records(VALIDATOR_COUNT).unwrap();
    (folder, traffic, founding)
}

/// Submits the batches in order, each after all validators have committed the previous one.
pub fn confirm_batches(alliance: &mut Alliance<'_>, batches: &[Vec<Record>]) {
    for (number, batch) in batches.iter().enumerate() {
        alliance.submit(number % VALIDATOR_COUNT, batch);
        let last = batch.last().unwrap();
        alliance.run_until("all validators committed the batch", |all| {
            (0..VALIDATOR_COUNT).all(|at| all.has_record(at, last))
        });
    }
}

/// Commits two shipments on four validators while dropping the messages that `is_dropped` matches. Returns the number
/// of pre-proposals sent.
fn run_consensus(name: &str, is_dropped: fn(usize, &PeerMessage) -> bool) -> usize {
    let (folder, mut traffic, mut batches) = prepare_validators(name);
    let plans = Cell::new(0);
    let mut alliance = Alliance::new(&folder.0, 0, |event| {
        if let SimEvent::MessageSent(_, PeerMessage::Preproposal(_)) = event {
            plans.set(plans.get() + 1);
        }
    });
    alliance.drop_messages(is_dropped);
    (0..VALIDATOR_COUNT).for_each(|at| alliance.start(at));
    batches.extend((0..2).map(|number| traffic.shipment_records(number).unwrap()));
    confirm_batches(&mut alliance, &batches);
    alliance.stop_all();
    plans.get()
}

#[test]
fn preproposal_makes_block_body_message_unnecessary() {
    let plans = run_consensus("planned", |_, message| matches!(message, PeerMessage::Body { .. }));
    assert!(plans >= 6, "{plans} plans for six batches");
}

#[test]
fn validators_vote_without_preproposals() {
    run_consensus("unplanned", |_, message| matches!(message, PeerMessage::Preproposal(_)));
}

#[test]
fn missing_records_are_requested_once_and_late_copies_are_not_proposed() {
    const LATE: usize = VALIDATOR_COUNT - 1;
    let (folder, mut traffic, founding) = prepare_validators("copies");
    let requests = Cell::new(0);
    let announced = Cell::new(0);
    let mut alliance = Alliance::new(&folder.0, 0, |event| match event {
        SimEvent::MessageSent(LATE, PeerMessage::GetRecords(_)) => requests.set(requests.get() + 1),
        SimEvent::MessageSent(_, PeerMessage::Preproposal(next)) => announced.set(next.leaves.len()),
        _ => {}
    });
    (0..VALIDATOR_COUNT).for_each(|at| alliance.start(at));
    confirm_batches(&mut alliance, &founding);
    let copy = PeerMessage::Records(founding.last().unwrap().clone()).to_bytes();
    (0..VALIDATOR_COUNT).for_each(|to| alliance.deliver((to + 1) % VALIDATOR_COUNT, to, &copy));
    alliance.drop_messages(|to, message| to == LATE && matches!(message, PeerMessage::Records(_)));
    let batch = traffic.shipment_records(0).unwrap();
    alliance.submit(0, &batch);
    alliance.run_until("the request", |_| requests.get() > 0);
    alliance.submit(LATE, &batch[..1]);
    assert_eq!((requests.get(), announced.get()), (1, batch.len()));
}
