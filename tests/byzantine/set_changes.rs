//! Tests light nodes across a validator set change, with honest and Byzantine peers.

use crate::byzantine_peer::{ByzantinePeer, Tamper, certify_header, fake_successor, sign_certificate, tamper_headers};
use crate::testnet::{Testnet, vote_key};
use ledger::light::Certified;
use node::{Clock as _, SystemClock};
use serde_json::json;
use test_support::TempFolder;

/// Votes a validator out of the set.
pub fn remove_validator(testnet: &Testnet, leaver: usize) {
    let others: Vec<usize> = (0..crate::testnet::VALIDATORS).filter(|at| *at != leaver).collect();
    let changes = json!([{ "key": vote_key(leaver).public(), "party": testnet.parties[leaver], "weight": 0 }]);
    let proposal = testnet.sign(
        others[0],
        "alliance.validators-proposed.1",
        &json!({ "changes": changes, "reason": "as agreed" }),
    );
    testnet.submit_and_confirm(others[0], vec![proposal.clone()]);
    for voter in &others[1..] {
        let vote = testnet.sign(
            *voter,
            "alliance.validators-voted.1",
            &json!({ "proposal": proposal.id(), "approve": true }),
        );
        testnet.submit_and_confirm(*voter, vec![vote]);
    }
    // Produce a block that the new set certifies.
    let at = others[1];
    let kind = "supply-chain.inspected.1";
    let now = SystemClock.now();
    let body = |note: &str| json!({"about": testnet.lot, "outcome": "passed", "at": {"time": now, "zone": "+08:00"}, "note": note});
    for note in ["after the change", "and once more"] {
        testnet.submit_and_confirm(at, vec![testnet.sign(0, kind, &body(note))]);
    }
    let set = testnet.validator(at).node.validators_of(u64::MAX).unwrap();
    assert_eq!(set.validators().len(), others.len());
}

fn tamper_head(tamper: impl Fn(Certified) -> Certified + Send + Sync + 'static) -> Tamper {
    tamper_headers(move |_, response| response.head = response.head.take().map(&tamper))
}

/// A light node that starts at genesis refuses each forgery of a set change with its error code.
#[test]
fn refuses_old_set_and_forged_set_changes() {
    let testnet = Testnet::create("old-set");
    remove_validator(&testnet, 3);
    let old = testnet.genesis.validators().hash();
    let genesis = testnet.genesis.validators().clone();
    let cases: Vec<(&str, &str, Tamper)> = vec![
        (
            "old set",
            "light.wrong-set",
            tamper_head(move |head| {
                let mut header = fake_successor(&head.header);
                (header.validators, header.next_validators) = (old, old);
                certify_header(header, &[0, 1, 2, 3])
            }),
        ),
        (
            "a signer of the old set",
            "light.bad-certificate",
            tamper_head(|head| certify_header(fake_successor(&head.header), &[0, 1, 3])),
        ),
        (
            "the change left out",
            "light.wrong-set",
            tamper_headers(|_, response| response.changes.clear()),
        ),
        (
            "another set after the change",
            "light.wrong-next-set",
            tamper_headers(|_, response| {
                let Some(change) = response.changes.first_mut() else {
                    return;
                };
                let mut set = change.validators.validators().to_vec();
                set.pop();
                change.validators = ledger::ValidatorSet::new(set).unwrap();
            }),
        ),
        (
            "a change by too few",
            "light.bad-certificate",
            tamper_headers(|_, response| {
                let Some(change) = response.changes.first_mut() else {
                    return;
                };
                let keys: Vec<_> = [0, 1].map(vote_key).into();
                change.commit = sign_certificate(&change.header, &keys);
            }),
        ),
        (
            "a change that is none",
            "light.wrong-next-set",
            tamper_headers(move |_, response| {
                let Some(change) = response.changes.first_mut() else {
                    return;
                };
                let mut header = change.header.clone();
                header.next_validators = header.validators;
                let changed = certify_header(header, &[0, 1, 2, 3]);
                (change.header, change.commit) = (changed.header, changed.commit);
                change.validators = genesis.clone();
            }),
        ),
    ];
    for (name, code, tamper) in cases {
        crate::assert_refused_in(
            &testnet,
            &name.replace(' ', "-"),
            code,
            ByzantinePeer::start(&testnet, tamper),
        );
    }
}

/// A light node that followed the change uses the new set and converges.
#[test]
fn light_node_follows_set_change() {
    let testnet = Testnet::create("new-set");
    let folder = TempFolder::new("new-set-light");
    let light = testnet.start_light(&folder, vec![testnet.descriptors[1].clone()]);
    testnet.assert_converges(&light);
    remove_validator(&testnet, 3);
    testnet.assert_converges(&light);
    assert_eq!(light.node.validators_of(u64::MAX).unwrap().validators().len(), 3);
    light.stop();
}
