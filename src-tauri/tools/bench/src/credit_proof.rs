//! Benchmarks proving a minimum credit score on a light desktop, with the validators' part, and checking it offline.

use super::desktop::join;
use super::measure::{quantile, round_to_thousandths};
use super::network::{BenchNetwork, bench_error};
use super::solo::scratch_path;
use app::UserError;
use base::convert::decode_base64;
use finance::credit_proof::check;
use finance::credit_proof::types::CreditProofTerms;
use ledger::Anchor;
use node::{Clock, SystemClock};
use serde_json::{Value, json};
use std::path::Path;
use std::time::Instant;

/// Fewer than a validator answers in one burst.
const PROOFS: usize = 20;

/// Runs `validators` validators in separate processes; this process is the prover and the verifier.
pub fn run(validators: usize) -> Result<Value, UserError> {
    let path = scratch_path("credit-proof")?;
    let outcome = measure(&path, validators);
    let _ignored = std::fs::remove_dir_all(&path);
    outcome
}

fn measure(path: &Path, validators: usize) -> Result<Value, UserError> {
    let network = BenchNetwork::start(path, validators)?;
    let desktop = join(&network, path, validators)?;
    let anchor = Anchor::of(network.genesis.clone());
    let mut proving = Vec::new();
    let mut checking = Vec::new();
    let mut held = 0;
    let mut size = 0;
    for number in 0..PROOFS {
        // After a new block no validator has the score cached.
        desktop.sign_and_time(number)?;
        let terms = CreditProofTerms {
            at_least: Some(200),
            verifier: Some("Silk Bank".to_owned()),
            challenge: Some(number.to_string()),
            ..CreditProofTerms::default()
        };
        let start = Instant::now();
        let made = desktop.call(json!({ "call": "credit-prove", "terms": terms }))?;
        proving.push(start.elapsed().as_secs_f64() * 1_000.0);
        let content = made["file"]["content"].as_str();
        let bytes = decode_base64(content.ok_or_else(|| bench_error("no file"))?, "file")?;
        let start = Instant::now();
        held += usize::from(check(&bytes, (&anchor, &[]), &terms, SystemClock.now())?.holds);
        checking.push(start.elapsed().as_secs_f64() * 1_000.0);
        size = size.max(bytes.len());
    }
    proving.sort_by(f64::total_cmp);
    checking.sort_by(f64::total_cmp);
    let figure = |sorted: &[f64], share: f64| round_to_thousandths(quantile(sorted, share));
    Ok(json!({
        "validators": validators,
        "proofs": PROOFS,
        "held": held,
        "bytes": size,
        "prove_p50_ms": figure(&proving, 0.5),
        "prove_most_ms": figure(&proving, 1.0),
        "check_p50_ms": figure(&checking, 0.5),
        "check_most_ms": figure(&checking, 1.0),
    }))
}
