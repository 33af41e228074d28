//! Tests of vote and proposal encoding and of double-vote proofs.

use crate::testing::vectors::alliance::NOT_OF_ITS_FORM;
use crate::testing::vote_key;
use ledger::Hash;
use ledger::block::DocumentError;
use ledger::limits::ROUND;
use ledger::vote::*;

fn network_id() -> Hash {
    Hash::of(b"network")
}

fn vote(kind: VoteKind, block: Option<Hash>) -> SignedVote {
    sign_vote(SignedVote {
        block,
        height: 7,
        key: vote_key("port").public(),
        kind,
        round: 2,
        signature: [0; 64],
    })
}

fn sign_vote(mut vote: SignedVote) -> SignedVote {
    vote.signature = vote_key("port").sign(&vote.signed_bytes(&network_id()));
    vote
}

fn proposal(block: Hash, proof_round: Option<u32>) -> SignedProposal {
    sign_proposal(SignedProposal {
        block,
        height: 7,
        key: vote_key("port").public(),
        proof_round,
        round: 2,
        signature: [0; 64],
    })
}

fn sign_proposal(mut proposal: SignedProposal) -> SignedProposal {
    proposal.signature = vote_key("port").sign(&proposal.signed_bytes(&network_id()));
    proposal
}

fn two_block_ids() -> (Hash, Hash) {
    (Hash::of(b"one"), Hash::of(b"other"))
}

#[test]
fn signed_bytes_are_canonical_and_domain_separated() {
    let (one, _) = two_block_ids();
    let id = network_id();
    let mut all = Vec::new();
    for kind in [VoteKind::Prevote, VoteKind::Precommit] {
        all.push(vote_bytes(kind, &id, 7, 2, Some(&one)));
        all.push(vote_bytes(kind, &id, 7, 2, None));
    }
    all.push(proposal_bytes(&id, 7, 2, &one, None));
    all.push(proposal_bytes(&id, 7, 2, &one, Some(1)));
    for bytes in &all {
        assert_eq!(ledger::canonical::check(bytes, 2), Ok(()));
    }
    assert_eq!(all[2], ledger::commit::precommit_bytes(&id, 7, 2, &one));
    let text = |bytes: &[u8]| String::from_utf8(bytes.to_vec()).unwrap();
    assert_eq!(
        text(&all[1]),
        format!(r#"{{"block":null,"domain":"sealroad-prevote.1","height":7,"network":"{id}","round":2}}"#)
    );
    assert_eq!(
        text(&all[5]),
        format!(
            r#"{{"block":"{one}","domain":"sealroad-proposal.1","height":7,"network":"{id}","proof_round":1,"round":2}}"#
        )
    );
    all.sort();
    all.dedup();
    assert_eq!(all.len(), 6);
}

#[test]
fn votes_and_proposals_round_trip_and_are_network_bound() {
    let (one, _) = two_block_ids();
    for vote in [
        vote(VoteKind::Prevote, Some(one)),
        vote(VoteKind::Prevote, None),
        vote(VoteKind::Precommit, Some(one)),
        vote(VoteKind::Precommit, None),
    ] {
        assert!(vote.verify(&network_id()) && !vote.verify(&one));
        let bytes = vote.to_bytes();
        assert_eq!(SignedVote::parse(&bytes).as_ref(), Ok(&vote));
        let canonical = ledger::canonical::to_bytes(&serde_json::to_value(&vote).unwrap());
        assert_eq!(canonical.unwrap(), bytes);
        assert!(
            !SignedVote {
                round: 3,
                ..vote.clone()
            }
            .verify(&network_id())
        );
        assert!(!SignedVote { height: 8, ..vote }.verify(&network_id()));
    }
    for proposal in [proposal(one, None), proposal(one, Some(1))] {
        assert!(proposal.verify(&network_id()) && !proposal.verify(&one));
        let bytes = proposal.to_bytes();
        assert_eq!(SignedProposal::parse(&bytes).as_ref(), Ok(&proposal));
        let canonical = ledger::canonical::to_bytes(&serde_json::to_value(&proposal).unwrap());
        assert_eq!(canonical.unwrap(), bytes);
        let moved = SignedProposal {
            proof_round: Some(0),
            ..proposal
        };
        assert!(!moved.verify(&network_id()));
    }
    let text = String::from_utf8(vote(VoteKind::Prevote, None).to_bytes()).unwrap();
    for (from, to) in [
        (r#""block":null,"#, ""),
        (r#""height":7"#, r#""height":0"#),
        (r#""round":2"#, r#""round":1000001"#),
        ("prevote", "vote"),
        (r#","round":2"#, r#","note":"","round":2"#),
    ] {
        assert!(
            SignedVote::parse(text.replacen(from, to, 1).as_bytes()).is_err(),
            "{to}"
        );
    }
    let text = String::from_utf8(proposal(one, Some(1)).to_bytes()).unwrap();
    for to in [
        "",
        r#""proof_round":2,"#,
        r#""proof_round":3,"#,
        r#""proof_round":1000001,"#,
    ] {
        let changed = text.replacen(r#""proof_round":1,"#, to, 1);
        assert!(SignedProposal::parse(changed.as_bytes()).is_err(), "{to}");
    }
}

fn assert_round_trip(double: &DoubleVote) {
    let bytes = double.to_bytes();
    assert_eq!(DoubleVote::parse(&bytes).as_ref(), Ok(double));
    let canonical = ledger::canonical::to_bytes(&serde_json::to_value(double).unwrap());
    assert_eq!(canonical.unwrap(), bytes);
}

#[test]
fn double_vote_proof_is_independent_of_argument_order() {
    let (one, other) = two_block_ids();
    for kind in [VoteKind::Prevote, VoteKind::Precommit] {
        let one = vote(kind, Some(one));
        let other = vote(kind, Some(other));
        let nil = vote(kind, None);
        for (left, right) in [(&one, &other), (&one, &nil), (&other, &nil)] {
            let double = DoubleVote::of_votes(left.clone(), right.clone());
            assert_eq!(double.verify(&network_id()), Ok(()));
            assert_eq!(double, DoubleVote::of_votes(right.clone(), left.clone()));
            assert_eq!(double.key(), &vote_key("port").public());
            assert_eq!((double.height(), double.round()), (7, 2));
            assert_round_trip(&double);
        }
    }
    let left = proposal(one, None);
    let right = proposal(one, Some(0));
    let double = DoubleVote::of_proposals(left.clone(), right.clone());
    assert_eq!(double.verify(&network_id()), Ok(()));
    assert_eq!(double, DoubleVote::of_proposals(right, left));
    assert_round_trip(&double);
}

#[test]
fn proof_round_must_precede_round() {
    let (one, other) = two_block_ids();
    let parsed = |proof_round| {
        let double = DoubleVote::of_proposals(proposal(one, None), proposal(other, proof_round));
        DoubleVote::parse(&double.to_bytes()).map(|double| double.verify(&network_id()))
    };
    for proof_round in [None, Some(0), Some(1)] {
        assert_eq!(parsed(proof_round), Ok(Ok(())));
    }
    for proof_round in [Some(2), Some(3), Some(ROUND)] {
        assert!(
            matches!(parsed(proof_round), Err(DocumentError::Structure(_))),
            "{proof_round:?}"
        );
    }
}

#[test]
fn invalid_double_vote_reports_reason() {
    let (one, other) = two_block_ids();
    let first = vote(VoteKind::Prevote, Some(one));
    let second = vote(VoteKind::Prevote, Some(other));
    let verdict = |second: SignedVote| DoubleVote::of_votes(first.clone(), second).verify(&network_id());
    let other_key = vote_key("stranger");
    let mut other_signer = second.clone();
    other_signer.key = other_key.public();
    other_signer.signature = other_key.sign(&other_signer.signed_bytes(&network_id()));
    assert_eq!(verdict(other_signer), Err(DoubleVoteError::TwoKeys));
    let later = sign_vote(SignedVote {
        height: 8,
        ..second.clone()
    });
    assert_eq!(verdict(later), Err(DoubleVoteError::TwoHeights));
    let later = sign_vote(SignedVote {
        round: 3,
        ..second.clone()
    });
    assert_eq!(verdict(later), Err(DoubleVoteError::TwoRounds));
    let precommit = vote(VoteKind::Precommit, Some(other));
    assert_eq!(verdict(precommit), Err(DoubleVoteError::TwoKinds));
    assert_eq!(verdict(first.clone()), Err(DoubleVoteError::SameBytes));
    let mut forged = second.clone();
    forged.signature[40] ^= 1;
    assert_eq!(verdict(forged), Err(DoubleVoteError::BadSignature));
    let good = DoubleVote::of_votes(first, second);
    assert_eq!(good.verify(&other), Err(DoubleVoteError::BadSignature));
    let DoubleVote::Votes { first, second } = good else {
        panic!("two votes");
    };
    let swapped = DoubleVote::Votes {
        first: second,
        second: first.clone(),
    };
    assert_eq!(swapped.verify(&network_id()), Err(DoubleVoteError::Order));
    let mixed = format!(
        r#"{{"first":{},"form":"sealroad-double-vote.1","second":{}}}"#,
        String::from_utf8(first.to_bytes()).unwrap(),
        String::from_utf8(proposal(one, None).to_bytes()).unwrap()
    );
    assert!(DoubleVote::parse(mixed.as_bytes()).is_err());
}

#[test]
fn matches_test_vectors() {
    let files = crate::testing::vectors::files();
    let bytes = &files.iter().find(|(file, _)| *file == "votes.json").unwrap().1;
    let vectors: serde_json::Value = serde_json::from_slice(bytes).unwrap();
    let network: Hash = serde_json::from_value(vectors["network"].clone()).unwrap();
    for case in vectors["double_votes"].as_array().unwrap() {
        let document = serde_json::from_value::<DoubleVote>(case["document"].clone());
        let error = match document {
            Err(_) => Some(NOT_OF_ITS_FORM.to_owned()),
            Ok(document) => document.verify(&network).err().map(|error| error.to_string()),
        };
        assert_eq!(error.as_deref(), case["error"].as_str(), "{}", case["name"]);
    }
    for case in vectors["signed"].as_array().unwrap() {
        let signed = match &case["vote"] {
            serde_json::Value::Null => {
                let proposal: SignedProposal = serde_json::from_value(case["proposal"].clone()).unwrap();
                proposal.verify(&network).then(|| proposal.signed_bytes(&network))
            }
            vote => {
                let vote: SignedVote = serde_json::from_value(vote.clone()).unwrap();
                vote.verify(&network).then(|| vote.signed_bytes(&network))
            }
        };
        assert_eq!(signed.unwrap(), case["bytes"].as_str().unwrap().as_bytes());
    }
}
