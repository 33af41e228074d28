//! Tests block times when the system clock is set back.

use crate::common::{LoadGenerator, confirmed_ids, genesis, vote_key};
use ledger::{Clock as GenesisClock, DAY_MILLIS, Time};
use node::{Clock, DataFolder, Node, SystemClock};
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use test_support::TempFolder;

struct ManualClock(AtomicI64);

impl Clock for ManualClock {
    fn now(&self) -> Time {
        Time::from_millis(self.0.load(Ordering::SeqCst)).unwrap()
    }
}

#[test]
fn witnessed_time_increases_when_clock_goes_back() {
    const HOUR_MILLIS: i64 = 3_600_000;
    let scratch = TempFolder::new("clock");
    let folder = DataFolder::open(scratch.join("ledger")).unwrap();
    let start = SystemClock.now();
    let clock = Arc::new(ManualClock(AtomicI64::new(start.millis())));
    let mut node = Node::create(
        &folder,
        &genesis(GenesisClock::System, start),
        vote_key(),
        clock.clone(),
    )
    .unwrap();
    let mut load = LoadGenerator::new(node.network(), start, 1);
    let [firms, products] = load.setup_batches();
    let mut batches = vec![firms, products];
    batches.extend((0..8).map(|_| load.next_shipments(1)));
    let offsets = [
        0,
        0,
        1,
        -HOUR_MILLIS,
        -DAY_MILLIS,
        0,
        5 * HOUR_MILLIS,
        -365 * DAY_MILLIS,
        1,
        2 * HOUR_MILLIS,
    ];
    let mut times = Vec::new();
    for (batch, offset) in batches.into_iter().zip(offsets) {
        clock.0.store(start.millis() + offset, Ordering::SeqCst);
        node.confirm_clock().unwrap();
        confirmed_ids(&node.submit(batch).unwrap());
        times.push(node.head().unwrap().time);
        if offset == -DAY_MILLIS {
            node.stop();
            node = Node::open(&folder, Some(vote_key()), clock.clone()).unwrap();
        }
    }
    assert_eq!(times.len(), offsets.len());
    assert!(times.is_sorted_by(|one, next| one < next), "{times:?}");
    // Block time follows the clock when it jumps ahead.
    assert_eq!(times[6], start.plus_millis(5 * HOUR_MILLIS));
    let report = node.fsck().unwrap();
    assert!(report.clean, "{:?}", report.faults);
}
