//! Tests that a validator's double vote is detected and recorded, over real HTTPS.

use crate::testnet::{Testnet, VALIDATORS, node_key, vote_key, wait};
use bytes::Bytes;
use ledger::vote::vote_bytes;
use ledger::{DoubleVote, Hash, SecretKey, SignedVote, Subject, VoteKind};
use node::sans_io::{Message, PeerMessage};
use node::transport::{Path, encode_frames};
use sealroad_tests::peer_client::PeerClient;
use serde_json::json;
use std::collections::BTreeMap;
use test_support::TempFolder;

const OFFENDER: usize = 3;

fn encoded_vote(key: &SecretKey, network: &Hash, kind: VoteKind, height: u64, block: &Hash) -> Bytes {
    let signature = key.sign(&vote_bytes(kind, network, height, 0, Some(block)));
    let vote = SignedVote {
        block: Some(*block),
        height,
        key: key.public(),
        kind,
        round: 0,
        signature,
    };
    Bytes::from(PeerMessage::Engine(Message::Vote(vote)).to_bytes())
}

/// Sends two conflicting votes for one height and round to every other validator.
pub fn vote_twice(key: &SecretKey, network: &Hash, clients: &[PeerClient], kind: VoteKind, height: u64) {
    let votes = [b"this block", b"that block"].map(|block| encoded_vote(key, network, kind, height, &Hash::of(block)));
    let body = encode_frames(votes.iter());
    for client in clients {
        client.request(Path::Consensus, "", body.clone()).unwrap();
    }
}

fn offences_on_record(testnet: &Testnet, at: usize) -> serde_json::Value {
    let subject = Subject::validator(&vote_key(OFFENDER).public());
    let entry = testnet.validator(at).node.entry(&subject).unwrap();
    entry.map_or(json!([]), |entry| {
        serde_json::to_value(&*entry.state).unwrap()["offences"].clone()
    })
}

/// Repeats `send` until every honest validator has a double-vote proof, and returns the proofs.
fn collect_proofs(testnet: &Testnet, send: impl Fn()) -> Vec<DoubleVote> {
    let mut seen: BTreeMap<usize, DoubleVote> = BTreeMap::new();
    wait(
        || {
            send();
            for at in 0..OFFENDER {
                let network = &testnet.validator(at).network;
                seen.extend(network.take_offences().into_iter().map(|proof| (at, proof)));
            }
            seen.len() == OFFENDER
        },
        || "not every validator has seen the double vote".to_owned(),
    );
    seen.into_values().collect()
}

fn assert_double_vote_recorded(kind: VoteKind) {
    let testnet = Testnet::create("double");
    testnet.stop(OFFENDER);
    let network = testnet.genesis.network();
    let client = |at: usize| PeerClient::with_key(node_key(OFFENDER), network, &testnet.descriptors[at]);
    let clients: Vec<PeerClient> = (0..OFFENDER).map(client).collect();
    let proofs = collect_proofs(&testnet, || {
        vote_twice(
            &vote_key(OFFENDER),
            &network,
            &clients,
            kind,
            testnet.validator(0).height() + 1,
        )
    });
    for proof in &proofs {
        assert_eq!(proof.key(), &vote_key(OFFENDER).public());
        proof.verify(&network).unwrap();
    }
    // A member records the offence: every node lists it, including the offender's, also after a restart.
    testnet.submit_and_confirm(
        0,
        vec![testnet.sign(0, "alliance.double-voted.1", &json!({ "proof": proofs[0] }))],
    );
    testnet.start(OFFENDER);
    let listed = |testnet: &Testnet| {
        (0..VALIDATORS).all(|at| {
            offences_on_record(testnet, at)
                .as_array()
                .is_some_and(|all| all.len() == 1)
        })
    };
    wait(
        || listed(&testnet),
        || {
            format!(
                "{:?}",
                (0..VALIDATORS)
                    .map(|at| offences_on_record(&testnet, at))
                    .collect::<Vec<_>>()
            )
        },
    );
    for at in 0..VALIDATORS {
        testnet.stop(at);
        testnet.start(at);
    }
    assert!(listed(&testnet));
    // The others continue without the offender.
    crate::set_changes::remove_validator(&testnet, OFFENDER);
    testnet.stop(OFFENDER);
    testnet.recall_lot("dyes");
    let descriptors = vec![testnet.descriptors[0].clone(), testnet.descriptors[1].clone()];
    let folder = TempFolder::new("double-light");
    let light = testnet.start_light(&folder, descriptors);
    let subject = Subject::validator(&vote_key(OFFENDER).public());
    light.node.follow(vec![subject.clone()]).unwrap();
    testnet.assert_converges(&light);
    let entry = || light.node.entry(&subject).unwrap();
    wait(|| entry().is_some(), || light.describe_peers());
    assert_eq!(entry(), testnet.validator(1).node.entry(&subject).unwrap());
    light.stop();
}

#[test]
fn detects_and_records_double_prevote() {
    assert_double_vote_recorded(VoteKind::Prevote);
}

#[test]
fn detects_and_records_double_precommit() {
    assert_double_vote_recorded(VoteKind::Precommit);
}
