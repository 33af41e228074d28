//! Tests that the Rust and TypeScript verifiers refuse evidence with one flipped bit, for the same reason.

use std::collections::BTreeMap;
use std::thread;
use std::time::Instant;

use serde_json::Value;

use crate::demo::Demo;
use crate::{SeededRng, VerifyCase, verify_in_rust, verify_in_typescript};

/// Number of flips that both verifiers check, in the normal and in the long run.
const FLIP_COUNTS: [usize; 2] = [150, 2000];

/// A copy with one bit changed.
pub fn flip_bit(file: &[u8], byte: usize, bit: usize) -> Vec<u8> {
    let mut flipped = file.to_vec();
    flipped[byte] ^= 1 << bit;
    flipped
}

#[test]
fn both_verifiers_refuse_flipped_bits_for_same_reason() {
    let demo = Demo::run("flips");
    let mut rng = SeededRng(20_261_121);
    let flips = FLIP_COUNTS[usize::from(std::env::var("SEALROAD_LONG").is_ok_and(|value| value == "1"))];
    let positions: Vec<(usize, usize)> = (0..flips)
        .map(|_| (rng.below(demo.evidence.len()), rng.below(8)))
        .collect();
    let rust_result = verify_flips(&demo.evidence, &positions);
    let cases: Vec<VerifyCase> = positions
        .iter()
        .enumerate()
        .map(|(number, (byte, bit))| VerifyCase {
            file: demo.write_file(&format!("{number}.json"), &flip_bit(&demo.evidence, *byte, *bit)),
            anchor: None,
            not_before: None,
        })
        .collect();
    let typescript_result = verify_in_typescript(&cases);
    assert_eq!(typescript_result.len(), rust_result.len());
    for ((place, rust_result), typescript_result) in positions.iter().zip(&rust_result).zip(&typescript_result) {
        assert_eq!(typescript_result, rust_result, "byte and bit {place:?}");
    }
    println!("{flips} flipped bits refused, by both for the same reason");
}

#[test]
#[ignore = "long: verifies the evidence once for each of its bytes"]
fn flip_in_any_byte_is_refused() {
    let demo = Demo::run("every-byte");
    let mut rng = SeededRng(20_261_122);
    let positions: Vec<(usize, usize)> = (0..demo.evidence.len()).map(|byte| (byte, rng.below(8))).collect();
    let start = Instant::now();
    let found = verify_flips(&demo.evidence, &positions);
    let mut reasons: BTreeMap<&str, usize> = BTreeMap::new();
    for verdict in &found {
        *reasons.entry(verdict["first_failed"].as_str().unwrap()).or_default() += 1;
    }
    assert!(found.len() >= 100_000, "only {} bytes were changed", found.len());
    println!(
        "{} bytes changed and refused in {} s, one random bit in every byte; first failed: {reasons:?}",
        found.len(),
        start.elapsed().as_secs()
    );
}

/// `about` is a query parameter and is not signed. Subjects with the same closure, such as the items of one shipment,
/// are validly proved by the same file. The demo's serial numbers end in a Luhn check digit, so no single bit flip
/// turns one into another.
#[test]
fn same_evidence_proves_another_item_of_shipment() {
    let demo = Demo::run("next-piece");
    let text = String::from_utf8(demo.evidence.clone()).unwrap();
    let retargeted = text.replacen("DC1101-0014", "DC1101-0022", 1);
    assert!(text.starts_with("{\"about\":\"item:") && retargeted != text);
    let rust_result = verify_in_rust(retargeted.as_bytes(), Some(&demo.anchor), None);
    assert_eq!(rust_result["verdict"], "accepted");
    let case = VerifyCase {
        file: demo.write_file("next-piece.json", retargeted.as_bytes()),
        anchor: Some(demo.anchor_path.clone()),
        not_before: None,
    };
    assert_eq!(verify_in_typescript(&[case]), [rust_result]);
}

/// Verifies each flip in Rust, on all cores, and asserts that it is refused. Returns the reports.
fn verify_flips(file: &[u8], positions: &[(usize, usize)]) -> Vec<Value> {
    let threads = thread::available_parallelism().map_or(1, usize::from);
    let verify_chunk = |positions: &[(usize, usize)]| {
        let one = |(byte, bit): &(usize, usize)| {
            let verdict = verify_in_rust(&flip_bit(file, *byte, *bit), None, None);
            assert_eq!(verdict["verdict"], "refused", "byte {byte}, bit {bit}");
            verdict
        };
        positions.iter().map(one).collect::<Vec<_>>()
    };
    thread::scope(|scope| {
        let parts: Vec<_> = positions
            .chunks(positions.len().div_ceil(threads))
            .map(|part| scope.spawn(move || verify_chunk(part)))
            .collect();
        parts.into_iter().flat_map(|part| part.join().unwrap()).collect()
    })
}
