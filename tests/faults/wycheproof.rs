//! Runs the Project Wycheproof Ed25519 vectors against the ledger's verifier. `tests/python/test_wycheproof.py` and
//! `ui/src/verify/tests/wycheproof.test.ts` do the same for the other two verifiers.

use ledger::{PublicKey, verify_zip215};
use serde::Deserialize;

#[derive(Deserialize)]
struct Vector {
    id: u32,
    did: String,
    key: String,
    message: String,
    signature: String,
    result: String,
    comment: String,
}

/// The vector that ZIP-215 accepts and RFC 8032 rejects: R is y = 1 with the sign bit of x set.
const ONLY_ZIP_215: u32 = 151;

fn decode_hex(hex: &str) -> Vec<u8> {
    let byte = |at: usize| u8::from_str_radix(&hex[at..at + 2], 16).unwrap();
    (0..hex.len()).step_by(2).map(byte).collect()
}

/// Verifies a vector. A signature of the wrong length is invalid, since no record or certificate can hold it.
fn is_accepted(vector: &Vector) -> bool {
    let Ok(signature) = <[u8; 64]>::try_from(decode_hex(&vector.signature)) else {
        return false;
    };
    let key: PublicKey = vector.did.parse().unwrap();
    assert_eq!(key.as_bytes().as_slice(), decode_hex(&vector.key), "{}", vector.id);
    verify_zip215(&key, &decode_hex(&vector.message), &signature)
}

#[test]
fn wycheproof_vectors_yield_expected_verdicts() {
    let path = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures/wycheproof/ed25519.json");
    let vectors: Vec<Vector> = serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap();
    assert_eq!(vectors.len(), 151);
    let mut valid = 0;
    for vector in &vectors {
        let expected = vector.result == "valid" || vector.id == ONLY_ZIP_215;
        assert_eq!(is_accepted(vector), expected, "{}: {}", vector.id, vector.comment);
        valid += usize::from(expected);
    }
    println!("{valid} of {} are valid", vectors.len());
    // Each valid vector becomes invalid when its message or its s is changed.
    for vector in vectors.iter().filter(|vector| vector.result == "valid") {
        let signature = <[u8; 64]>::try_from(decode_hex(&vector.signature)).unwrap();
        let key: PublicKey = vector.did.parse().unwrap();
        let mut message = decode_hex(&vector.message);
        let mut other = signature;
        message.push(0);
        other[40] ^= 1;
        assert!(!verify_zip215(&key, &message, &signature), "{}", vector.id);
        assert!(
            !verify_zip215(&key, &decode_hex(&vector.message), &other),
            "{}",
            vector.id
        );
    }
}
