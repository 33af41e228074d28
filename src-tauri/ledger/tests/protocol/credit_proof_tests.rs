//! Tests that a credit proof holds only if it is true, unchanged, current and made for its verifier.

use crate::testing::vectors::CountingRng;
use crate::testing::{MemoryLedger, alliance, certificate_of, changed_alliance, party, time, vote_key};
use ledger::anchor::Anchor;
use ledger::attestation::Domain;
use ledger::credit_proof::*;
use ledger::validators::Clock;
use ledger::{Attestation, Hash, Header, SetChange, canonical};
use std::collections::BTreeMap;

const SCORE: u16 = 640;
const BLINDING: Blinding = Blinding([9; 64]);
const DAY_SECONDS: i64 = ledger::DAY_MILLIS / 1_000;

fn binding() -> Binding {
    Binding {
        challenge: "tender 7".to_owned(),
        purpose: "finance".to_owned(),
        salt: Hash([3; 32]),
        verifier: "Silk Bank".to_owned(),
    }
}

fn newest_block(ledger: &MemoryLedger) -> ProvedBlock {
    let head = ledger.head().clone();
    let changes = (1..head.height).map(|height| ledger.set_change(height));
    ProvedBlock {
        commit: ledger.certificate(&head, usize::MAX),
        genesis: ledger.genesis.clone(),
        sets: changes.filter(SetChange::changes).collect(),
        head,
    }
}

fn sign(domain: Domain, head: &Header, statement: &ScoreStatement, signers: &[&str]) -> Attestation {
    let hash = Hash::of(&canonical::to_bytes(statement).unwrap());
    let signed = signers.iter().map(|name| domain.sign(&vote_key(name), head, &hash));
    let mut signatures: Vec<_> = signed.collect();
    signatures.sort_by_key(|one| one.key);
    Attestation {
        block: head.id(),
        signatures,
    }
}

/// The score of the exporter, which operates a validator in the first sets.
fn attested(block: ProvedBlock, score: u16, signers: &[&str]) -> AttestedScore {
    let statement = ScoreStatement {
        binding: binding().hash().unwrap(),
        commitment: ScoreCommitment::new(score, &BLINDING),
        firm: party("exporter"),
        model: "score-1".to_owned(),
        name: BTreeMap::from([("zh".to_owned(), "吉林纺织".to_owned())]),
        role: ScoreRole::Seller,
    };
    AttestedScore {
        attestation: sign(DOMAIN, &block.head, &statement, signers),
        block,
        statement,
    }
}

fn prove(attested: AttestedScore, at_least: u16) -> Result<CreditProof, ProveError> {
    CreditProof::prove(attested, binding(), &BLINDING, at_least, &mut CountingRng(0))
}

fn expectation(anchor: &Anchor) -> Expectation<'_> {
    Expectation {
        anchor,
        known: &[],
        now: time(100),
        verifier: "Silk Bank",
        firm: None,
        role: None,
        at_least: None,
        purpose: None,
        challenge: None,
    }
}

/// A proof of 600 points on an alliance of four, whose block has the time 50.
fn good_proof() -> (CreditProof, Anchor) {
    let ledger = alliance().ledger;
    let proof = prove(attested(newest_block(&ledger), SCORE, &["carrier", "port"]), 600);
    (proof.unwrap(), Anchor::of(ledger.genesis))
}

#[test]
fn only_a_true_threshold_can_be_proved() {
    let ledger = alliance().ledger;
    let anchor = Anchor::of(ledger.genesis.clone());
    let score = || attested(newest_block(&ledger), SCORE, &["carrier", "port"]);
    for at_least in [0, 200, SCORE] {
        let bytes = prove(score(), at_least).unwrap().to_bytes().unwrap();
        assert_eq!(CreditProof::parse(&bytes).unwrap().check(&expectation(&anchor)), Ok(()));
    }
    assert_eq!(prove(score(), 641), Err(ProveError::BelowThreshold { score: SCORE }));
    let mut proof = prove(score(), SCORE).unwrap();
    proof.at_least = 641;
    assert_eq!(proof.check(&expectation(&anchor)), Err(Refusal::Range));
}

#[test]
fn forged_and_altered_proofs_are_refused() {
    let (good, anchor) = good_proof();
    let ledger = alliance().ledger;
    let better = prove(attested(newest_block(&ledger), 990, &["exporter"]), 950).unwrap();
    let altered = |change: &dyn Fn(&mut CreditProof)| {
        let mut proof = good.clone();
        change(&mut proof);
        proof.check(&expectation(&anchor)).unwrap_err()
    };
    let signed_by = |domain: Domain, signers: &[&str]| {
        altered(&|proof| proof.attestation = sign(domain, &good.block.head, &good.statement, signers))
    };
    let unsigned = [
        altered(&|proof| (proof.statement, proof.range) = (better.statement.clone(), better.range)),
        altered(&|proof| *proof = better.clone()),
        altered(&|proof| proof.statement.firm = party("shell")),
        altered(&|proof| proof.statement.role = ScoreRole::Buyer),
        altered(&|proof| proof.statement.name.clear()),
        signed_by(DOMAIN, &["carrier"]),
        signed_by(DOMAIN, &["carrier", "stranger"]),
        signed_by(Domain::EVIDENCE, &["carrier", "port"]),
    ];
    assert_eq!(unsigned, [Refusal::Attestation; 8]);
    assert_eq!(altered(&|proof| proof.binding.verifier.push('s')), Refusal::Binding);
    assert_eq!(altered(&|proof| proof.binding.challenge.clear()), Refusal::Binding);
    assert_eq!(altered(&|proof| proof.block.head.time = time(99)), Refusal::Block);
    assert_eq!(altered(&|proof| proof.range = better.range), Refusal::Range);
    // The same commitment, attested for another verifier, does not take over the range proof.
    let moved = altered(&|proof| {
        proof.binding.verifier.push('s');
        proof.statement.binding = proof.binding.hash().unwrap();
        proof.attestation = sign(DOMAIN, &proof.block.head, &proof.statement, &["carrier", "port"]);
    });
    assert_eq!(moved, Refusal::Range);
}

#[test]
fn a_changed_byte_is_refused() {
    let (good, anchor) = good_proof();
    let bytes = good.to_bytes().unwrap();
    for at in (0..bytes.len()).step_by(23) {
        let mut changed = bytes.clone();
        changed[at] ^= 1;
        let holds = CreditProof::parse(&changed).is_ok_and(|proof| proof.authenticate(&anchor, &[]).is_ok());
        assert!(!holds, "byte {at}");
    }
    assert!(CreditProof::parse(&[&bytes[..], b"\n"].concat()).is_err());
}

#[test]
fn proof_holds_only_for_its_verifier_occasion_time_and_network() {
    let (proof, anchor) = good_proof();
    let exact = Expectation {
        firm: Some(party("exporter")),
        role: Some(ScoreRole::Seller),
        at_least: Some(600),
        purpose: Some("finance"),
        challenge: Some("tender 7"),
        ..expectation(&anchor)
    };
    let other =
        Anchor::of(MemoryLedger::new("Other", &["carrier", "chamber", "exporter", "port"], Clock::System).genesis);
    #[rustfmt::skip]
    let cases = [
        (exact, Ok(())),
        (Expectation { now: time(50 + 30 * DAY_SECONDS), ..exact }, Ok(())),
        (Expectation { now: time(51 + 30 * DAY_SECONDS), ..exact }, Err(Refusal::Expired)),
        (Expectation { now: time(50).plus_millis(-300_000), ..exact }, Ok(())),
        (Expectation { now: time(50).plus_millis(-300_001), ..exact }, Err(Refusal::Future)),
        (Expectation { verifier: "Other Bank", ..exact }, Err(Refusal::Verifier)),
        (Expectation { challenge: Some("tender 8"), ..exact }, Err(Refusal::Challenge)),
        (Expectation { purpose: Some("trade"), ..exact }, Err(Refusal::Purpose)),
        (Expectation { firm: Some(party("shell")), ..exact }, Err(Refusal::Firm)),
        (Expectation { role: Some(ScoreRole::Buyer), ..exact }, Err(Refusal::Role)),
        (Expectation { at_least: Some(601), ..exact }, Err(Refusal::Threshold)),
        (Expectation { anchor: &other, ..exact }, Err(Refusal::Network)),
    ];
    for (at, (expected, outcome)) in cases.iter().enumerate() {
        assert_eq!(proof.check(expected), *outcome, "case {at}");
    }
}

#[test]
fn own_validators_do_not_count() {
    let check = |ledger: &MemoryLedger, signers: &[&str]| {
        let proof = prove(attested(newest_block(ledger), SCORE, signers), 600).unwrap();
        proof.check(&expectation(&Anchor::of(ledger.genesis.clone())))
    };
    let four = alliance().ledger;
    assert_eq!(check(&four, &["exporter", "port"]), Err(Refusal::SelfAttested));
    assert_eq!(check(&four, &["exporter", "port", "chamber"]), Ok(()));
    // Exactly a third is not enough.
    for weights in [&[("exporter", 1)][..], &[("exporter", 2), ("port", 1)]] {
        let mut ledger = MemoryLedger::weighted("Own", weights, Clock::System);
        ledger.commit(time(10), Vec::new(), &[]);
        assert_eq!(check(&ledger, &ledger.validators(1)), Err(Refusal::SelfAttested));
    }
}

#[test]
fn proof_follows_set_changes_and_retired_validators_do_not_count() {
    let ledger = changed_alliance().ledger;
    let anchor = Anchor::of(ledger.genesis.clone());
    let known = [2, 4, 6, 7].map(|height| ledger.header(height).clone());
    let check = |block: ProvedBlock, signers: &[&str], known: &[Header]| {
        let bytes = prove(attested(block, SCORE, signers), 600).unwrap().to_bytes().unwrap();
        let expected = expectation(&anchor);
        CreditProof::parse(&bytes)
            .unwrap()
            .check(&Expectation { known, ..expected })
    };
    let block = newest_block(&ledger);
    assert_eq!(block.sets.len(), 2);
    assert_eq!(check(block.clone(), &["insurer", "bank"], &known), Ok(()));
    assert_eq!(
        check(block.clone(), &["carrier", "bank"], &[]),
        Err(Refusal::Attestation)
    );
    let mut withheld = block.clone();
    withheld.sets.pop();
    assert_eq!(check(withheld, &["insurer", "bank"], &[]), Err(Refusal::Block));
    // A quorum of the first set invents a recent block. Only a verifier that knows of a change can tell.
    for height in [1, 9] {
        let mut head = ledger.header(1).clone();
        (head.height, head.time) = (height, time(90));
        let invented = ProvedBlock {
            commit: certificate_of(&head, 0, &["carrier", "exporter", "port"]),
            head,
            sets: Vec::new(),
            ..block.clone()
        };
        assert_eq!(check(invented.clone(), &["carrier", "port"], &[]), Ok(()));
        assert_eq!(
            check(invented, &["carrier", "port"], &known[..1]),
            Err(Refusal::Retired)
        );
    }
}

#[test]
fn file_differs_with_the_score_only_in_blinded_bytes() {
    let ledger = alliance().ledger;
    let proof = |score: u16| prove(attested(newest_block(&ledger), score, &["carrier", "port"]), 200).unwrap();
    let newcomer = proof(200);
    let mut best = proof(1_000);
    assert_eq!(newcomer.to_bytes().unwrap().len(), best.to_bytes().unwrap().len());
    let commitment = best.statement.commitment;
    assert_eq!(
        (commitment.open(&BLINDING), commitment.open(&Blinding([8; 64]))),
        (Some(1_000), None)
    );
    assert_ne!(commitment, ScoreCommitment::new(1_000, &Blinding([8; 64])));
    best.statement.commitment = newcomer.statement.commitment;
    (best.attestation, best.range) = (newcomer.attestation.clone(), newcomer.range);
    assert_eq!(best, newcomer);
}
