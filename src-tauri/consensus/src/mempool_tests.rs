//! Tests that one party flooding the mempool cannot crowd out the others, and that removals keep the order.

use super::{MAX_EXCESS_GAPS, Mempool, MempoolError, MempoolLimits};
use ledger::{Hash, Party, SecretKey};

/// The size of a typical record, and the maximum record size.
const TYPICAL_RECORD_BYTES: usize = 4_000;
const MAX_RECORD_BYTES: usize = ledger::limits::RECORD_BYTES;
/// Block limits.
const MAX_BLOCK_RECORDS: usize = ledger::limits::BLOCK_RECORDS;
const MAX_BLOCK_BYTES: usize = ledger::limits::BLOCK_BYTES;

fn party(at: u8) -> Party {
    Party::of(SecretKey::from_seed(&[at; 32]).public())
}

fn record_id(party: u8, number: usize) -> Hash {
    Hash::of(format!("{party} {number}").as_bytes())
}

/// Returns a mempool that one party has flooded up to its limit, and to which each other party has added ten records.
fn flooded_mempool(flooder: u8, bytes: usize) -> Mempool<u8> {
    let mut mempool = Mempool::new(MempoolLimits::default());
    let mut number = 0;
    let refused = loop {
        number += 1;
        if let Err(refused) = mempool.add(record_id(flooder, number), party(flooder), bytes, flooder) {
            break refused;
        }
    };
    assert_eq!(refused, MempoolError::PartyFull);
    assert!(mempool.bytes() <= MempoolLimits::default().party_bytes);
    for other in (1..=4).filter(|other| *other != flooder) {
        for number in 0..10 {
            assert_eq!(
                mempool.add(record_id(other, number), party(other), TYPICAL_RECORD_BYTES, other),
                Ok(true)
            );
        }
    }
    mempool
}

/// Counts the other parties' records selected for the next block.
fn selected_from_others(flooder: u8, bytes: usize) -> usize {
    let mempool = flooded_mempool(flooder, bytes);
    mempool
        .select(MAX_BLOCK_RECORDS, MAX_BLOCK_BYTES)
        .into_iter()
        .filter(|one| **one != flooder)
        .count()
}

#[test]
fn flooding_party_fills_only_its_own_share() {
    for flooder in 1..=4 {
        assert_eq!(
            selected_from_others(flooder, TYPICAL_RECORD_BYTES),
            30,
            "member {flooder} floods"
        );
    }
}

#[test]
fn flooding_with_largest_records_excludes_no_other_party() {
    for flooder in 1..=4 {
        assert_eq!(
            selected_from_others(flooder, MAX_RECORD_BYTES),
            30,
            "member {flooder} floods"
        );
    }
}

#[test]
fn records_that_stay_keep_their_order_in_a_bounded_queue() {
    let mut mempool = Mempool::new(MempoolLimits::default());
    let author = party(1);
    let staying = [3, 5_000, 9_000, 19_999];
    for number in 0..20_000 {
        let id = record_id(1, number);
        assert_eq!(mempool.add(id, author, 10, number), Ok(true));
        if !staying.contains(&number) {
            assert_eq!(mempool.remove(&id), Some(number));
        }
    }
    assert!(mempool.queue.len() <= 2 * staying.len() + MAX_EXCESS_GAPS);
    assert_eq!(mempool.select(3, 100), [&3, &5_000, &9_000]);
    assert_eq!(mempool.select(3, 25), [&3, &5_000]);
    for number in staying {
        assert_eq!(mempool.get(&record_id(1, number)), Some(&number));
        assert_eq!(mempool.remove(&record_id(1, number)), Some(number));
    }
    assert!(mempool.queue.is_empty() && mempool.parties.is_empty());
    assert_eq!(mempool.bytes(), 0);
}
