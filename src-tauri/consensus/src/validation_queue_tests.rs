//! Tests which of a validator's proposed blocks the engine asks to validate.

use super::{network_id, next_header, validator_key, validator_set};
use crate::context::Timeouts;
use crate::engine::{Effect, Engine, Input, ValidationRequest};
use crate::message::{Message, ProposedHeader};
use ledger::vote::{SignedProposal, SignedVote, VoteKind, proposal_bytes, vote_bytes};
use ledger::{Hash, Header, ValidatorSet};
use std::sync::Arc;

/// Builds a validator's proposal of this header, optionally claiming prevotes of an earlier round.
fn proposal_input(by: usize, header: &Header, round: u32, proof_round: Option<u32>) -> Input {
    let block = header.id();
    let bytes = proposal_bytes(&network_id(), header.height, round, &block, proof_round);
    Input::Received(Message::Proposal(Box::new(ProposedHeader {
        header: header.clone(),
        proposal: SignedProposal {
            block,
            height: header.height,
            key: validator_key(by).public(),
            proof_round,
            round,
            signature: validator_key(by).sign(&bytes),
        },
    })))
}

fn prevote_input(by: usize, block: Hash, round: u32) -> Input {
    let bytes = vote_bytes(VoteKind::Prevote, &network_id(), 1, round, Some(&block));
    Input::Received(Message::Vote(SignedVote {
        block: Some(block),
        height: 1,
        key: validator_key(by).public(),
        kind: VoteKind::Prevote,
        round,
        signature: validator_key(by).sign(&bytes),
    }))
}

/// Returns a started engine in a set of four, the set, and the proposer index of each round.
fn started_engine() -> (Engine, ValidatorSet, impl Fn(u32) -> usize) {
    let set = validator_set(&[1, 1, 1, 1]);
    let turns = set.clone();
    let proposer = move |round| {
        let turn = Engine::proposer(&turns, 1, round);
        (0..4).find(|at| validator_key(*at).public() == turn).unwrap()
    };
    // Pick a validator that does not propose in the first two rounds.
    let own = (0..4).find(|at| (0..2).all(|round| proposer(round) != *at)).unwrap();
    let mut engine = Engine::new(
        network_id(),
        Arc::new(validator_key(own)),
        set.clone(),
        Timeouts::default(),
    );
    engine.step(Input::Start {
        height: 1,
        validators: set.clone(),
        log: Vec::new(),
    });
    (engine, set, proposer)
}

fn validation_requests(effects: Vec<Effect>) -> Vec<ValidationRequest> {
    let checks = effects.into_iter().filter_map(|effect| match effect {
        Effect::Validate(check) => Some(check),
        _ => None,
    });
    checks.collect()
}

/// Otherwise a proposer could choose any block time: it is compared with the local clock unless a polka shows that
/// others did so.
#[test]
fn claimed_polka_counts_only_once_prevotes_arrive() {
    let (mut engine, set, proposer) = started_engine();
    let header = next_header(&set, &[], 1);
    let claimed = proposal_input(proposer(4), &header, 4, Some(0));
    assert_eq!(
        validation_requests(engine.step(claimed.clone())),
        [],
        "it has no prevotes"
    );
    let fresh = validation_requests(engine.step(proposal_input(proposer(0), &header, 0, None)));
    assert!(
        matches!(&fresh[..], [check] if !check.has_polka),
        "its time is compared"
    );
    let mut with_polka = Vec::new();
    for by in 0..4 {
        with_polka.extend(validation_requests(engine.step(prevote_input(by, header.id(), 0))));
    }
    assert!(
        matches!(&with_polka[..], [check] if check.has_polka && check.round == 4),
        "{with_polka:?}"
    );
    assert_eq!(
        validation_requests(engine.step(claimed)),
        [],
        "validation is requested once"
    );
}

/// Validating a block costs as much as building it.
#[test]
fn validates_only_first_block_of_each_round() {
    let (mut engine, set, proposer) = started_engine();
    let headers: Vec<Header> = (0..50).map(|salt| next_header(&set, &[], salt)).collect();
    let mut requests = Vec::new();
    for round in [0, 1, 5, 10, 11, 999_999] {
        for header in &headers {
            requests.extend(validation_requests(engine.step(proposal_input(
                proposer(round),
                header,
                round,
                None,
            ))));
        }
    }
    let rounds: Vec<u32> = requests.iter().map(|check| check.round).collect();
    assert_eq!(rounds, [0, 1, 5, 10], "one each, and none of rounds that are far");
    let second = headers[1].id();
    let mut with_polka = Vec::new();
    for by in 0..4 {
        with_polka.extend(validation_requests(engine.step(prevote_input(by, second, 0))));
    }
    assert!(matches!(&with_polka[..], [check] if check.has_polka && check.header.id() == second));
}
