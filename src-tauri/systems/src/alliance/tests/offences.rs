//! Scenarios for reporting double votes of validators.

use super::{
    AllianceScenario, FOUR_OPERATORS, activate_set, admits, alliance_scenario, expect_decided_size, expect_value,
    proposes, registers, updates_profile, votes_on_proposal,
};
use crate::testing::{Step, key};
use ledger::vote::{proposal_bytes, vote_bytes};
use ledger::{DoubleVote, Hash, SignedProposal, SignedVote, VoteKind};
use serde_json::{Value, json};

const NETWORK: &[u8] = b"world";

/// A vote of the validator of that name on the ledger `network`.
fn vote(name: &str, network: &[u8], kind: VoteKind, round: u32, block: Option<&[u8]>) -> SignedVote {
    let block = block.map(Hash::of);
    let signed = vote_bytes(kind, &Hash::of(network), 7, round, block.as_ref());
    SignedVote {
        block,
        height: 7,
        key: key(name).public(),
        kind,
        round,
        signature: key(name).sign(&signed),
    }
}

fn votes(name: &str, network: &[u8], kind: VoteKind, round: u32) -> Value {
    let one = vote(name, network, kind, round, Some(b"one"));
    let other = vote(name, network, kind, round, None);
    json!({"proof": DoubleVote::of_votes(one, other)})
}

fn proposals(name: &str, round: u32) -> Value {
    let proposal = |block: &[u8]| {
        let block = Hash::of(block);
        let signed = proposal_bytes(&Hash::of(NETWORK), 7, round, &block, None);
        let signature = key(name).sign(&signed);
        SignedProposal {
            block,
            height: 7,
            key: key(name).public(),
            proof_round: None,
            round,
            signature,
        }
    };
    json!({"proof": DoubleVote::of_proposals(proposal(b"one"), proposal(b"other"))})
}

fn reports(who: &'static str, body: Value, rule: &'static str) -> Step {
    Step("caught", who, "alliance.double-voted", body, rule)
}

fn precommits(name: &str, round: u32) -> Value {
    votes(name, NETWORK, VoteKind::Precommit, round)
}

fn valid_proofs() -> Vec<AllianceScenario> {
    let caught = "alliance:validator/^VD";
    vec![
        alliance_scenario(
            &FOUR_OPERATORS,
            "a double vote is reported once",
            vec![
                reports("M", precommits("VD", 0), ""),
                expect_value(caught, "/offences/0/kind", json!("precommit")),
                expect_value(caught, "/offences/0/height", json!(7)),
                expect_value(caught, "/offences/0/record", json!("#caught")),
                reports("C", precommits("VD", 0), "alliance.offence-known"),
                reports("C", votes("VD", NETWORK, VoteKind::Prevote, 0), ""),
                reports("C", proposals("VD", 0), ""),
                reports("C", precommits("VD", 1), ""),
                expect_value(caught, "/offences/1/kind", json!("prevote")),
                expect_value(caught, "/offences/2/kind", json!("proposal")),
                expect_value(caught, "/offences/3/round", json!(1)),
            ],
        ),
        alliance_scenario(
            &FOUR_OPERATORS,
            "any member can report it, a non-member cannot",
            vec![
                reports("S", precommits("VD", 0), "alliance.not-a-member"),
                admits("M", "S", ""),
                admits("C", "S", ""),
                registers("S", ""),
                reports("S", precommits("VD", 0), ""),
                // Even the offender may report it.
                reports("D", precommits("VD", 1), ""),
            ],
        ),
        alliance_scenario(&FOUR_OPERATORS, "sixteen offences are stored", {
            let mut steps: Vec<Step> = (0..16).map(|round| reports("M", precommits("VD", round), "")).collect();
            steps.push(reports("M", precommits("VD", 16), "alliance.offences-full"));
            steps
        }),
        alliance_scenario(
            &FOUR_OPERATORS,
            "the set is changed without the offender, however it votes",
            vec![
                reports("M", precommits("VD", 0), ""),
                proposes("p", "M", &[("VD", "D", 0)], ""),
                votes_on_proposal("D", false, "p", ""),
                votes_on_proposal("C", true, "p", ""),
                votes_on_proposal("B", true, "p", ""),
                expect_decided_size(Some(3)),
                activate_set(),
                updates_profile("D", "alliance.not-a-member"),
                // The removed validator is already listed, so later evidence is still accepted.
                reports("M", precommits("VD", 3), ""),
                reports("M", precommits("VE", 0), "alliance.not-a-validator"),
            ],
        ),
    ]
}

/// Invalid proofs are rejected.
fn invalid_proofs() -> Vec<AllianceScenario> {
    let twice = |mut body: Value| {
        body["proof"]["second"] = body["proof"]["first"].clone();
        body
    };
    let mut swapped = precommits("VD", 0);
    let first = swapped["proof"]["first"].clone();
    swapped["proof"]["first"] = swapped["proof"]["second"].clone();
    swapped["proof"]["second"] = first;
    let mut imputed = precommits("VE", 0);
    for vote in ["first", "second"] {
        imputed["proof"][vote]["key"] = json!("@VD");
    }
    let one = vote("VD", NETWORK, VoteKind::Precommit, 0, Some(b"one"));
    let two_rounds = DoubleVote::of_votes(one.clone(), vote("VD", NETWORK, VoteKind::Precommit, 1, None));
    let two_kinds = DoubleVote::of_votes(one.clone(), vote("VD", NETWORK, VoteKind::Prevote, 0, None));
    let two_keys = DoubleVote::of_votes(one, vote("VM", NETWORK, VoteKind::Precommit, 0, None));
    let other_network = votes("VD", b"elsewhere", VoteKind::Precommit, 0);
    vec![
        alliance_scenario(
            &FOUR_OPERATORS,
            "a proof needs the accused validator's signatures",
            vec![
                reports("M", imputed, "alliance.proof"),
                reports("M", other_network, "alliance.proof"),
                reports("M", twice(precommits("VD", 0)), "alliance.proof"),
                reports("M", swapped, "alliance.proof"),
                reports("M", json!({"proof": two_rounds}), "alliance.proof"),
                reports("M", json!({"proof": two_kinds}), "alliance.proof"),
                reports("M", json!({"proof": two_keys}), "alliance.proof"),
                reports("M", json!({"proof": {"form": "sealroad-double-vote.1"}}), "shared.body"),
                expect_value("alliance:validator/^VD", "", Value::Null),
            ],
        ),
        alliance_scenario(
            &FOUR_OPERATORS,
            "unknown keys cannot fill the ledger",
            vec![
                reports("M", precommits("VE", 0), "alliance.not-a-validator"),
                reports("M", precommits("S", 0), "alliance.not-a-validator"),
                expect_value("alliance:validator/^VE", "", Value::Null),
            ],
        ),
    ]
}

pub(super) fn scenarios() -> Vec<AllianceScenario> {
    [valid_proofs(), invalid_proofs()].into_iter().flatten().collect()
}
