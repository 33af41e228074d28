//! Tests, in simulated time, what slow and offline proposers cost with timeouts that adapt and with fixed ones.

use crate::preproposal::{confirm_batches, prepare_validators};
use consensus::Engine;
use node::sans_io::{Message, PeerMessage, Timeouts};
use sealroad_tests::sim_alliance::{Alliance, SimEvent, VALIDATOR_COUNT, alliance_genesis, vote_key};
use std::cell::RefCell;
use std::time::Duration;

/// Each validator has three turns in a phase.
const BLOCKS_PER_PHASE: usize = 3 * VALIDATOR_COUNT;
const LAST: usize = VALIDATOR_COUNT - 1;

/// Some blocks under the same conditions.
#[derive(Clone, Copy)]
struct Phase {
    proposal_delays: [u64; VALIDATOR_COUNT],
    is_last_offline: bool,
}

impl Phase {
    const fn delayed(millis: u64) -> Self {
        Self {
            proposal_delays: [millis; VALIDATOR_COUNT],
            is_last_offline: false,
        }
    }

    const fn without_last(mut self) -> Self {
        self.is_last_offline = true;
        self
    }
}

#[derive(Debug, PartialEq, Eq)]
struct Cost {
    failed_rounds: u32,
    millis_per_block: u64,
}

/// Runs the phases one after another, and returns the cost of the last.
fn run(name: &str, timeouts: Timeouts, phases: &[Phase]) -> Cost {
    let (folder, mut traffic, founding) = prepare_validators(name);
    let mut alliance = Alliance::new(&folder.0, 0, |_| {});
    alliance.timeouts = timeouts;
    (0..VALIDATOR_COUNT).for_each(|at| alliance.start(at));
    confirm_batches(&mut alliance, &founding);
    let mut lots = (0..).map(|number| traffic.shipment_records(number).unwrap().remove(0));
    let mut costs = Vec::new();
    for phase in phases {
        alliance.proposal_delays = phase.proposal_delays;
        if phase.is_last_offline {
            alliance.stop_one(LAST);
        }
        let started = alliance.millis();
        let mut failed_rounds = 0;
        for lot in lots.by_ref().take(BLOCKS_PER_PHASE) {
            let height = alliance.driver(0).height() + 1;
            alliance.submit(0, &[lot]);
            alliance.run_until("the next block", |all| all.driver(0).height() == height);
            alliance.deliver_all();
            let block = alliance.driver(0).block(height).unwrap().unwrap();
            failed_rounds += block.certificate.unwrap().round;
        }
        costs.push(Cost {
            failed_rounds,
            millis_per_block: (alliance.millis() - started) / BLOCKS_PER_PHASE as u64,
        });
    }
    costs.pop().unwrap()
}

/// The cost with fixed timeouts, and with those that adapt.
fn compare(name: &str, phases: &[Phase]) -> [Cost; 2] {
    let fixed = Timeouts {
        max_adapted: Duration::ZERO,
        ..Timeouts::default()
    };
    let costs = [fixed, Timeouts::default()].map(|timeouts| run(name, timeouts, phases));
    println!("{name}: {costs:?}");
    costs
}

#[test]
fn slow_validators_fail_rounds_only_at_first() {
    let [fixed, adapted] = compare("slow", &[Phase::delayed(2_400)]);
    assert_eq!((fixed.failed_rounds, adapted.failed_rounds), (24, 2));
    assert!(2 * adapted.millis_per_block < fixed.millis_per_block);
}

#[test]
fn offline_proposer_costs_no_more_among_quick_validators() {
    let [fixed, adapted] = compare("offline", &[Phase::delayed(300).without_last()]);
    assert_eq!(adapted.failed_rounds, 3);
    assert_eq!(adapted, fixed);
}

/// Its worst case: the others are as slow as fixed timeouts allow.
#[test]
fn offline_proposer_costs_little_more_among_slow_validators() {
    let [fixed, adapted] = compare("offline-slow", &[Phase::delayed(1_400).without_last()]);
    assert_eq!(adapted.failed_rounds, fixed.failed_rounds);
    assert!(4 * adapted.millis_per_block < 5 * fixed.millis_per_block);
}

#[test]
fn timeouts_return_to_normal_after_an_overload() {
    let quick = Phase::delayed(0);
    let [fixed, adapted] = compare("recovered", &[Phase::delayed(2_400), quick, quick.without_last()]);
    assert_eq!(adapted, fixed);
}

#[test]
fn one_slow_proposer_cannot_lengthen_the_timeouts() {
    let mut one_slow = Phase::delayed(0);
    one_slow.proposal_delays[LAST] = 1_400;
    let [fixed, adapted] = compare("one-slow", &[one_slow, Phase::delayed(0).without_last()]);
    assert_eq!(adapted, fixed);
}

#[test]
fn valid_block_of_a_failed_round_is_proposed_once_more() {
    let (folder, mut traffic, founding) = prepare_validators("repeated");
    let proposed = RefCell::new(Vec::new());
    let mut alliance = Alliance::new(&folder.0, 0, |event| {
        if let SimEvent::MessageSent(_, PeerMessage::Engine(Message::Proposal(sent))) = event {
            proposed.borrow_mut().push(sent.header.id());
        }
    });
    (0..VALIDATOR_COUNT).for_each(|at| alliance.start(at));
    confirm_batches(&mut alliance, &founding);
    proposed.borrow_mut().clear();
    // The proposals of three rounds reach only the next proposer.
    alliance.drop_messages(|to, message| {
        let PeerMessage::Engine(Message::Proposal(sent)) = message else {
            return false;
        };
        let round = sent.proposal.round;
        let next = Engine::proposer(alliance_genesis().validators(), sent.header.height, round + 1);
        round < 3 && vote_key(to).public() != next
    });
    confirm_batches(&mut alliance, &[traffic.shipment_records(0).unwrap()]);
    let [first, second] = [0, 2].map(|round| proposed.borrow()[round]);
    assert_ne!(first, second);
    assert_eq!(*proposed.borrow(), [first, first, second, second]);
    let driver = alliance.driver(0);
    assert_eq!(driver.block(driver.height()).unwrap().unwrap().header.id(), second);
}
