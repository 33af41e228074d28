//! The fuzz target for credit proofs and the request for their statement, and its seeds.

use super::fixture::read_vector;
use super::{assert_exact_round_trip, assert_stable_round_trip, with_raw_and_canonical};
use ledger::credit_proof::{
    AttestedScore, Binding, Blinding, CreditProof, DOMAIN, ProvedBlock, ScoreCommitment, ScoreRole, ScoreStatement,
};
use ledger::{Anchor, Attestation, Evidence, Hash, Party, SecretKey};
use node::fuzzing::AttestRequest;
use rand::SeedableRng;
use rand::rngs::StdRng;
use serde_json::json;
use std::collections::BTreeMap;
use std::sync::LazyLock;

const BLINDING: Blinding = Blinding([9; 64]);

/// A key of the vectors.
fn key(name: &str) -> SecretKey {
    SecretKey::from_seed(Hash::of(format!("sealroad test key {name}").as_bytes()).as_bytes())
}

/// A proof across two changes of the validator set.
static GOOD: LazyLock<CreditProof> = LazyLock::new(|| {
    let file = Evidence::parse(&read_vector("evidence-sets-good.json")).unwrap();
    let binding = Binding {
        challenge: "tender 7".to_owned(),
        purpose: "finance".to_owned(),
        salt: Hash([3; 32]),
        verifier: "Silk Bank".to_owned(),
    };
    let statement = ScoreStatement {
        binding: binding.hash().unwrap(),
        commitment: ScoreCommitment::new(640, &BLINDING),
        firm: Party::of(key("exporter").public()),
        model: "score-1".to_owned(),
        name: BTreeMap::new(),
        role: ScoreRole::Seller,
    };
    let hash = Hash::of(&ledger::canonical::to_bytes(&statement).unwrap());
    let attested = AttestedScore {
        attestation: Attestation {
            block: file.head.id(),
            signatures: vec![DOMAIN.sign(&key("vote chamber"), &file.head, &hash)],
        },
        block: ProvedBlock {
            commit: file.commit,
            genesis: file.genesis,
            head: file.head,
            sets: file.sets,
        },
        statement,
    };
    CreditProof::prove(attested, binding, &BLINDING, 600, &mut StdRng::from_seed([1; 32])).unwrap()
});

/// Parses a request and a file. Only what the seed says is found authentic.
pub fn fuzz_credit_proof(bytes: &[u8]) {
    let request = |bytes: &[u8]| AttestRequest::parse(bytes).ok_or("malformed");
    assert_stable_round_trip("request", bytes, request, |read| serde_json::to_vec(read).unwrap());
    let anchor = Anchor::of(GOOD.block.genesis.clone());
    with_raw_and_canonical(bytes, |bytes| {
        let written = |proof: &CreditProof| proof.to_bytes().unwrap();
        let proof = assert_exact_round_trip("credit proof", bytes, CreditProof::parse(bytes), written);
        if let Some(proof) = proof.filter(|proof| proof.authenticate(&anchor, &[]).is_ok()) {
            assert_eq!(
                (proof.at_least, &proof.binding, &proof.statement, &proof.block.head),
                (GOOD.at_least, &GOOD.binding, &GOOD.statement, &GOOD.block.head)
            );
        }
    });
}

/// A valid file and a valid request.
pub fn seeds() -> Vec<Vec<u8>> {
    let binding = GOOD.statement.binding;
    let firm = GOOD.statement.firm;
    let question = json!({ "binding": binding, "blinding": BLINDING, "firm": firm, "role": "overall" });
    let request = json!({ "height": 7, "question": { "score": question } });
    vec![GOOD.to_bytes().unwrap(), request.to_string().into_bytes()]
}
