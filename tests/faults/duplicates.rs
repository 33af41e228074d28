//! Tests that records resubmitted repeatedly and concurrently are committed exactly once.

use crate::common::{LoadGenerator, confirmed_ids, create_ledger, open};
use crate::support::assert_healthy;
use ledger::Hash;
use node::{Clock, Outcome, SystemClock};
use std::collections::BTreeMap;
use test_support::TempFolder;

/// Simulates clients that retry: the number of concurrent senders, and the attempts of each.
const SENDERS: usize = 4;
const ATTEMPTS: usize = 6;

#[test]
fn resubmitted_records_are_committed_once() {
    let scratch = TempFolder::new("again");
    let ledger = scratch.join("ledger");
    create_ledger(&ledger);
    let opened = open(&ledger).unwrap();
    let node = &opened.node;
    let mut load = LoadGenerator::new(node.network(), SystemClock.now(), 1);
    for batch in load.setup_batches() {
        confirmed_ids(&node.submit(batch).unwrap());
    }
    let records = load.next_shipments(3);
    let places: Vec<BTreeMap<Hash, (u64, u32)>> = std::thread::scope(|scope| {
        let send = || -> BTreeMap<Hash, (u64, u32)> {
            let receipts = (0..ATTEMPTS).flat_map(|_| node.submit(records.clone()).unwrap());
            let mut places = BTreeMap::new();
            for receipt in receipts {
                let Outcome::Confirmed { height, index } = receipt.outcome else {
                    panic!("{receipt:?}");
                };
                assert_eq!(*places.entry(receipt.id).or_insert((height, index)), (height, index));
            }
            places
        };
        let threads: Vec<_> = (0..SENDERS).map(|_| scope.spawn(send)).collect();
        threads.into_iter().map(|thread| thread.join().unwrap()).collect()
    });
    assert!(places.iter().all(|one| *one == places[0]), "one record has two places");
    let head = node.head().unwrap().height;
    let committed_counts = (1..=head).map(|height| {
        let (found, total) = node.records_between(None, None, Some(height), 0, 1_000).unwrap();
        assert_eq!(found.len() as u64, total);
        found
            .iter()
            .filter(|stored| places[0].contains_key(&stored.record.id()))
            .count()
    });
    assert_eq!(committed_counts.sum::<usize>(), records.len());
    assert_healthy(&opened);
    println!("{} records sent {} times stand once", records.len(), SENDERS * ATTEMPTS);
}
