//! Tests an author that signs one record twice, with two valid signatures and one RecordId, and sends each version to
//! half of the validators. Ed25519 lets a key holder do this; only the standard signing procedure is deterministic.

use crate::{describe_failure, simulate};
use bench::traffic::Traffic;
use curve25519_dalek::EdwardsPoint;
use curve25519_dalek::Scalar;
use ledger::{Hash, Record};
use sha2::{Digest, Sha512};
use sim::{Plan, Scenario, build_genesis, run_with};

/// Signs as in RFC 8032, but with a fixed nonce instead of the one derived from key and message.
fn sign_with_other_nonce(seed: &[u8; 32], public: &[u8; 32], message: &[u8]) -> [u8; 64] {
    let expanded: [u8; 64] = Sha512::digest(seed).into();
    let mut secret: [u8; 32] = expanded[..32].try_into().unwrap();
    secret[0] &= 248;
    secret[31] = (secret[31] & 63) | 64;
    let secret = Scalar::from_bytes_mod_order(secret);
    let nonce = Scalar::from_bytes_mod_order([7; 32]);
    let point = EdwardsPoint::mul_base(&nonce).compress().to_bytes();
    let challenge: [u8; 64] = Sha512::new()
        .chain_update(point)
        .chain_update(public)
        .chain_update(message)
        .finalize()
        .into();
    let scalar = nonce + Scalar::from_bytes_mod_order_wide(&challenge) * secret;
    let mut signature = [0; 64];
    signature[..32].copy_from_slice(&point);
    signature[32..].copy_from_slice(scalar.as_bytes());
    signature
}

/// Returns the same record with another valid signature.
fn with_other_signature(record: &Record, seed: &[u8; 32]) -> Record {
    let text = |signature: &[u8; 64]| format!("z{}", bs58::encode(signature).into_string());
    let signature = sign_with_other_nonce(seed, record.key().as_bytes(), record.signed_bytes());
    let other = record.text().replace(&text(record.signature()), &text(&signature));
    let other = Record::parse(other.as_bytes()).unwrap();
    assert!(other.verify_signature().is_ok());
    assert_eq!(other.id(), record.id());
    assert_ne!(other.bytes(), record.bytes());
    other
}

#[test]
fn record_with_two_signatures_does_not_stall_consensus() {
    for (validators, seed) in [(4, 1), (4, 2), (7, 3)] {
        let plan = Plan {
            validators,
            liveness_millis: 60_000,
            ..Plan::from_seed(seed).with_scenario(Scenario::Lossy)
        };
        // Use the first company's founding record, which has no dependencies.
        let genesis = build_genesis(validators).unwrap();
        let mut traffic = Traffic::new(genesis.network(), genesis.created(), 1).unwrap();
        let record = traffic.alliance_setup_records(validators).unwrap()[0][0].clone();
        let key = *Hash::of(b"sealroad-bench 1 0").as_bytes();
        let other = with_other_signature(&record, &key);
        let report = run_with(&plan, &[(record, other)]).unwrap();
        assert!(report.ok, "{}", describe_failure(&report));
        assert!(simulate(&plan).ok);
    }
}
