//! Simulates a validator that returns after the others have gone on.

use crate::preproposal::{confirm_batches, prepare_validators};
use node::sans_io::PeerMessage;
use sealroad_tests::sim_alliance::{Alliance, SimEvent, VALIDATOR_COUNT};
use std::cell::RefCell;

const LATE: usize = VALIDATOR_COUNT - 1;

#[test]
fn validator_skips_decided_heights_and_votes_again() {
    let (folder, mut traffic, founding) = prepare_validators("catch-up");
    let proposed = RefCell::new(Vec::new());
    let mut alliance = Alliance::new(&folder.0, 0, |event| {
        if let SimEvent::MessageSent(LATE, PeerMessage::Preproposal(announced)) = event {
            proposed.borrow_mut().push(announced.height);
        }
    });
    (0..VALIDATOR_COUNT).for_each(|at| alliance.start(at));
    confirm_batches(&mut alliance, &founding);
    let left_at = alliance.driver(LATE).height();
    alliance.stop_one(LATE);
    let mut shipments = (0..).map(|number| traffic.shipment_records(number).unwrap());
    let mut confirm_next = |alliance: &mut Alliance<'_>| {
        let batch = shipments.next().unwrap();
        alliance.submit(0, &batch);
        alliance.run_until("a block", |all| all.has_record(0, batch.last().unwrap()));
    };
    (0..12).for_each(|_| confirm_next(&mut alliance));

    // It collects records and the others' heights before its first block arrives.
    alliance.drop_messages(|to, message| to == LATE && matches!(message, PeerMessage::Block(_)));
    alliance.start(LATE);
    confirm_next(&mut alliance);
    alliance.drop_messages(|_, _| false);
    let target = alliance.driver(0).height();
    alliance.run_until("it is level", |all| all.driver(LATE).height() >= target);
    let long_decided = left_at + 2..target - 4;
    assert!(!proposed.borrow().iter().any(|height| long_decided.contains(height)));

    alliance.stop_one(1);
    confirm_next(&mut alliance);
}
