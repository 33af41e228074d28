//! Tests consensus over validator links that are cut in one direction or that break constantly.

use crate::proxy::LinkMode;
use crate::testnet::{Testnet, VALIDATORS, wait};
use ledger::{Hash, Record};

/// Blocks traffic for exactly these (sender, receiver) pairs.
fn cut_links(testnet: &Testnet, pairs: &[(usize, usize)]) {
    let is_cut = |from: usize, to: usize| pairs.contains(&(from, to));
    let mode = |cut: bool| if cut { LinkMode::Hold } else { LinkMode::Pass };
    for from in 0..VALIDATORS {
        for to in (0..VALIDATORS).filter(|to| *to != from) {
            // Requests travel one way and responses the other.
            testnet.proxies[from][to].set_modes(mode(is_cut(from, to)), mode(is_cut(to, from)));
        }
    }
}

fn recall_records(testnet: &Testnet, count: usize) -> Vec<Record> {
    let sign_recall = |number| {
        let text = format!("reason {number}");
        let localised = serde_json::json!({"en": text, "zh": "召回", "de": "Rückruf"});
        let body = serde_json::json!({"about": [testnet.lot], "hazard": "serious", "reason": localised, "instruction": localised});
        testnet.sign(0, "supply-chain.recalled.1", &body)
    };
    (0..count).map(sign_recall).collect()
}

/// Asserts that all four validators have the same blocks.
fn assert_single_chain(testnet: &Testnet) {
    let height = testnet.wait_for_equal_heights(1);
    let blocks = |at: usize| -> Vec<Hash> {
        let node = &testnet.validator(at).node;
        (1..=height)
            .map(|height| node.block(height).unwrap().unwrap().header.id())
            .collect()
    };
    let first = blocks(0);
    assert!((1..VALIDATORS).all(|at| blocks(at) == first), "more than one chain");
}

fn all_confirmed(testnet: &Testnet, at: usize, ids: &[Hash]) -> bool {
    let node = &testnet.validator(at).node;
    ids.iter().all(|id| node.record_position(id).unwrap().is_some())
}

/// Asserts that the first three make progress despite these cuts, and that all four agree once the links are restored.
fn assert_progress_despite_cuts(name: &str, pairs: &[(usize, usize)]) {
    let testnet = Testnet::create_with_proxies(name);
    cut_links(&testnet, pairs);
    for record in recall_records(&testnet, 3) {
        testnet.submit_and_confirm(1, vec![record]);
    }
    let reached = testnet.validator(1).height();
    cut_links(&testnet, &[]);
    testnet.wait_for_equal_heights(reached);
    assert_single_chain(&testnet);
}

/// The fourth receives from all others, but none receives from it.
#[test]
fn tolerates_validator_that_cannot_send() {
    assert_progress_despite_cuts("mute", &[(3, 0), (3, 1), (3, 2)]);
}

/// All others receive from the fourth, but it receives from none.
#[test]
fn tolerates_validator_that_cannot_receive() {
    assert_progress_despite_cuts("deaf-validator", &[(0, 3), (1, 3), (2, 3)]);
}

/// The fourth reaches one validator and receives from another.
#[test]
fn tolerates_validator_with_one_link_each_way() {
    assert_progress_despite_cuts("crossed", &[(3, 0), (3, 1), (0, 3), (2, 3)]);
}

/// One fault too many: two of four cannot send. Nothing is confirmed until the links are restored, and then everything
/// is, in one chain.
#[test]
fn two_silent_validators_stall_until_links_return() {
    let testnet = Testnet::create_with_proxies("two-mute");
    let level = testnet.wait_for_equal_heights(1);
    let mut pairs = Vec::new();
    for mute in [2, 3] {
        pairs.extend((0..VALIDATORS).filter(|to| *to != mute).map(|to| (mute, to)));
    }
    cut_links(&testnet, &pairs);
    let records = recall_records(&testnet, 3);
    let ids: Vec<Hash> = records.iter().map(Record::id).collect();
    let waiting = testnet.validator(0).node.submit_batch(records).unwrap();
    // The first two have started a height that they cannot decide.
    wait(
        || {
            [0, 1]
                .iter()
                .all(|at| testnet.validator(*at).node.active_round().unwrap().is_some())
        },
        || "no height was started".to_owned(),
    );
    assert!(testnet.running().iter().all(|one| one.height() <= level + 1));
    assert!(
        (0..VALIDATORS).all(|at| !all_confirmed(&testnet, at, &ids)),
        "two of four confirmed it"
    );
    drop(waiting);
    cut_links(&testnet, &[]);
    wait(
        || (0..VALIDATORS).all(|at| all_confirmed(&testnet, at, &ids)),
        || {
            format!(
                "{:?}",
                testnet.running().iter().map(|one| one.height()).collect::<Vec<_>>()
            )
        },
    );
    assert_single_chain(&testnet);
}

/// Every connection breaks mid-message, each link after a different number of bytes; every record is still confirmed,
/// once.
#[test]
fn tolerates_constantly_breaking_connections() {
    let testnet = Testnet::create_with_proxies("breaking");
    for (from, links) in testnet.proxies.iter().enumerate() {
        for (to, link) in links.iter().enumerate() {
            let after = 6_000 + 1_700 * (3 * from + to);
            link.set_modes(LinkMode::CutAfter(after), LinkMode::CutAfter(2 * after));
        }
    }
    for record in recall_records(&testnet, 12) {
        testnet.submit_and_confirm(1, vec![record]);
    }
    testnet
        .proxies
        .iter()
        .flatten()
        .for_each(|link| link.set_modes(LinkMode::Pass, LinkMode::Pass));
    assert_single_chain(&testnet);
}
