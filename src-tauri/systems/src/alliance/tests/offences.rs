//! Scenarios for reporting double votes of validators.

use super::{
    AllianceScenario, FOUR_OPERATORS, activate_set, admit_step, alliance_scenario, expect_decided_size, expect_value,
    propose_step, register_step, updates_profile, votes_on_proposal,
};
use crate::testing::{Step, secret_key};
use ledger::vote::{proposal_bytes, vote_bytes};
use ledger::{DoubleVote, Hash, SignedProposal, SignedVote, VoteKind};
use serde_json::{Value, json};

const NETWORK: &[u8] = b"world";

/// A vote of the validator of that name on the ledger `network`.
fn signed_vote(name: &str, network: &[u8], kind: VoteKind, round: u32, block: Option<&[u8]>) -> SignedVote {
    let block = block.map(Hash::of);
    let signed = vote_bytes(kind, &Hash::of(network), 7, round, block.as_ref());
    SignedVote {
        block,
        height: 7,
        key: secret_key(name).public(),
        kind,
        round,
        signature: secret_key(name).sign(&signed),
    }
}

fn conflicting_votes(name: &str, network: &[u8], kind: VoteKind, round: u32) -> Value {
    let one = signed_vote(name, network, kind, round, Some(b"one"));
    let other = signed_vote(name, network, kind, round, None);
    json!({"proof": DoubleVote::of_votes(one, other)})
}

fn conflicting_proposals(name: &str, round: u32) -> Value {
    let proposal = |block: &[u8]| {
        let block = Hash::of(block);
        let signed = proposal_bytes(&Hash::of(NETWORK), 7, round, &block, None);
        let signature = secret_key(name).sign(&signed);
        SignedProposal {
            block,
            height: 7,
            key: secret_key(name).public(),
            proof_round: None,
            round,
            signature,
        }
    };
    json!({"proof": DoubleVote::of_proposals(proposal(b"one"), proposal(b"other"))})
}

fn report_step(who: &'static str, body: Value, rule: &'static str) -> Step {
    Step("caught", who, "alliance.double-voted", body, rule)
}

fn conflicting_precommits(name: &str, round: u32) -> Value {
    conflicting_votes(name, NETWORK, VoteKind::Precommit, round)
}

fn valid_proofs() -> Vec<AllianceScenario> {
    let caught = "alliance:validator/^VD";
    vec![
        alliance_scenario(
            &FOUR_OPERATORS,
            "a double vote is reported once",
            vec![
                report_step("M", conflicting_precommits("VD", 0), ""),
                expect_value(caught, "/offences/0/kind", json!("precommit")),
                expect_value(caught, "/offences/0/height", json!(7)),
                expect_value(caught, "/offences/0/record", json!("#caught")),
                report_step("C", conflicting_precommits("VD", 0), "alliance.offence-known"),
                report_step("C", conflicting_votes("VD", NETWORK, VoteKind::Prevote, 0), ""),
                report_step("C", conflicting_proposals("VD", 0), ""),
                report_step("C", conflicting_precommits("VD", 1), ""),
                expect_value(caught, "/offences/1/kind", json!("prevote")),
                expect_value(caught, "/offences/2/kind", json!("proposal")),
                expect_value(caught, "/offences/3/round", json!(1)),
            ],
        ),
        alliance_scenario(
            &FOUR_OPERATORS,
            "any member can report it, a non-member cannot",
            vec![
                report_step("S", conflicting_precommits("VD", 0), "alliance.not-a-member"),
                admit_step("M", "S", ""),
                admit_step("C", "S", ""),
                register_step("S", ""),
                report_step("S", conflicting_precommits("VD", 0), ""),
                // Even the offender may report it.
                report_step("D", conflicting_precommits("VD", 1), ""),
            ],
        ),
        alliance_scenario(&FOUR_OPERATORS, "sixteen offences are stored", {
            let mut steps: Vec<Step> = (0..16)
                .map(|round| report_step("M", conflicting_precommits("VD", round), ""))
                .collect();
            steps.push(report_step(
                "M",
                conflicting_precommits("VD", 16),
                "alliance.offences-full",
            ));
            steps
        }),
        alliance_scenario(
            &FOUR_OPERATORS,
            "the set is changed without the offender, however it votes",
            vec![
                report_step("M", conflicting_precommits("VD", 0), ""),
                propose_step("p", "M", &[("VD", "D", 0)], ""),
                votes_on_proposal("D", false, "p", ""),
                votes_on_proposal("C", true, "p", ""),
                votes_on_proposal("B", true, "p", ""),
                expect_decided_size(Some(3)),
                activate_set(),
                updates_profile("D", "alliance.not-a-member"),
                // The removed validator is already listed, so later evidence is still accepted.
                report_step("M", conflicting_precommits("VD", 3), ""),
                report_step("M", conflicting_precommits("VE", 0), "alliance.not-a-validator"),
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
    let mut swapped = conflicting_precommits("VD", 0);
    let first = swapped["proof"]["first"].clone();
    swapped["proof"]["first"] = swapped["proof"]["second"].clone();
    swapped["proof"]["second"] = first;
    let mut imputed = conflicting_precommits("VE", 0);
    for vote in ["first", "second"] {
        imputed["proof"][vote]["key"] = json!("@VD");
    }
    let one = signed_vote("VD", NETWORK, VoteKind::Precommit, 0, Some(b"one"));
    let two_rounds = DoubleVote::of_votes(one.clone(), signed_vote("VD", NETWORK, VoteKind::Precommit, 1, None));
    let two_kinds = DoubleVote::of_votes(one.clone(), signed_vote("VD", NETWORK, VoteKind::Prevote, 0, None));
    let two_keys = DoubleVote::of_votes(one, signed_vote("VM", NETWORK, VoteKind::Precommit, 0, None));
    let other_network = conflicting_votes("VD", b"elsewhere", VoteKind::Precommit, 0);
    vec![
        alliance_scenario(
            &FOUR_OPERATORS,
            "a proof needs the accused validator's signatures",
            vec![
                report_step("M", imputed, "alliance.proof"),
                report_step("M", other_network, "alliance.proof"),
                report_step("M", twice(conflicting_precommits("VD", 0)), "alliance.proof"),
                report_step("M", swapped, "alliance.proof"),
                report_step("M", json!({"proof": two_rounds}), "alliance.proof"),
                report_step("M", json!({"proof": two_kinds}), "alliance.proof"),
                report_step("M", json!({"proof": two_keys}), "alliance.proof"),
                report_step("M", json!({"proof": {"form": "sealroad-double-vote.1"}}), "shared.body"),
                expect_value("alliance:validator/^VD", "", Value::Null),
            ],
        ),
        alliance_scenario(
            &FOUR_OPERATORS,
            "unknown keys cannot fill the ledger",
            vec![
                report_step("M", conflicting_precommits("VE", 0), "alliance.not-a-validator"),
                report_step("M", conflicting_precommits("S", 0), "alliance.not-a-validator"),
                expect_value("alliance:validator/^VE", "", Value::Null),
            ],
        ),
    ]
}

pub(super) fn scenarios() -> Vec<AllianceScenario> {
    [valid_proofs(), invalid_proofs()].into_iter().flatten().collect()
}
