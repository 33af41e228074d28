//! Runs the fuzz targets without a fuzzer: on their seeds, on earlier findings, and on randomly mutated seeds. `cargo
//! xtask fuzz` adds coverage-guided fuzzing.

use crate::support::{SeededRng, is_long_run};
use sealroad_tests::fuzz_targets::{TARGETS, Target, seeds};
use serde::Deserialize;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicUsize, Ordering};

/// Mutations per seed; the whole run takes a second or two.
const MUTATIONS_PER_SEED: usize = 12;

fn repo_root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap().to_path_buf()
}

/// Loads the saved findings of fuzzing campaigns from the folder named after the target.
fn saved_findings(target: &Target) -> Vec<(String, Vec<u8>)> {
    let folder = repo_root().join("tests/fuzz_targets/finds").join(target.name);
    let entries = std::fs::read_dir(folder).into_iter().flatten();
    entries
        .map(|entry| {
            let path = entry.unwrap().path();
            (path.display().to_string(), std::fs::read(&path).unwrap())
        })
        .collect()
}

/// Feeds each target its inputs, one thread per target; a panic reports the input. Returns the number of inputs.
fn run_targets(inputs: impl Fn(&'static Target) -> Vec<(String, Vec<u8>)> + Sync) -> usize {
    let read = AtomicUsize::new(0);
    std::thread::scope(|scope| {
        for target in TARGETS {
            let inputs = &inputs;
            let read = &read;
            scope.spawn(move || {
                for (name, bytes) in inputs(target) {
                    let outcome = std::panic::catch_unwind(|| target.run(&bytes));
                    assert!(
                        outcome.is_ok(),
                        "{}: {name}: {}",
                        target.name,
                        String::from_utf8_lossy(&bytes[..bytes.len().min(300)]).escape_debug()
                    );
                    read.fetch_add(1, Ordering::Relaxed);
                }
            });
        }
    });
    read.into_inner()
}

#[test]
fn seeds_and_saved_findings_do_not_panic() {
    let read = run_targets(|target| {
        let seed_inputs = seeds::for_target(target.name).into_iter().enumerate();
        let mut inputs: Vec<_> = seed_inputs.map(|(at, seed)| (format!("seed {at}"), seed)).collect();
        assert!(!inputs.is_empty(), "{} has no seeds", target.name);
        inputs.extend(saved_findings(target));
        inputs.push(("nothing".to_owned(), Vec::new()));
        inputs
    });
    println!("{read} inputs of {} targets", TARGETS.len());
}

#[test]
fn mutated_seeds_do_not_panic() {
    let times = if is_long_run() {
        40 * MUTATIONS_PER_SEED
    } else {
        MUTATIONS_PER_SEED
    };
    let read = run_targets(|target| {
        let mut rng = SeededRng::new(target.name);
        let mut inputs = Vec::new();
        for (at, seed) in seeds::for_target(target.name).iter().enumerate().take(60) {
            for time in 0..times {
                inputs.push((format!("seed {at}, damage {time}"), mutate(seed, &mut rng)));
            }
        }
        inputs
    });
    println!("{read} inputs of {} targets", TARGETS.len());
}

#[test]
fn dictionary_tokens_are_valid_for_libfuzzer() {
    for target in TARGETS {
        let tokens = seeds::fuzzer_dictionary(target.name);
        let is_valid = |token: &&String| {
            token
                .bytes()
                .all(|byte| matches!(byte, b' '..=b'~') && !b"\"\\".contains(&byte))
        };
        assert_eq!(tokens.iter().find(|token| !is_valid(token)), None, "{}", target.name);
    }
}

/// Applies one to three mutations: flip a bit, replace a byte, delete, duplicate or move a range, or truncate.
fn mutate(seed: &[u8], rng: &mut SeededRng) -> Vec<u8> {
    let mut bytes = seed.to_vec();
    for _ in 0..=rng.below(3) {
        if bytes.is_empty() {
            bytes.push(0);
        }
        let at = rng.below(bytes.len());
        let end = at + rng.below((bytes.len() - at).min(64) + 1);
        match rng.below(6) {
            0 => bytes[at] ^= 1 << rng.below(8),
            1 => bytes[at] = [0, 0xff, b'"', b'\\', b'0', b'9', b'{', b'\n'][rng.below(8)],
            2 => drop(bytes.drain(at..end)),
            3 => {
                let part = bytes[at..end].to_vec();
                drop(bytes.splice(at..at, part));
            }
            4 => {
                let part: Vec<u8> = bytes.drain(at..end).collect();
                let to = rng.below(bytes.len() + 1);
                drop(bytes.splice(to..to, part));
            }
            _ => bytes.truncate(at),
        }
    }
    bytes
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PlantedFault {
    name: String,
    target: String,
    breaks: String,
    file: String,
    find: String,
    put: String,
    says: String,
}

#[test]
fn every_planted_fault_applies_to_current_source() {
    let text = std::fs::read_to_string(repo_root().join("tests/fuzz_targets/planted.json")).unwrap();
    let planted: Vec<PlantedFault> = serde_json::from_str(&text).unwrap();
    assert!(planted.len() >= 4);
    let targets: BTreeSet<&str> = planted.iter().map(|fault| fault.target.as_str()).collect();
    assert_eq!(
        targets.len(),
        planted.len(),
        "one in each target, so that each is found by itself"
    );
    for fault in &planted {
        assert!(
            Target::by_name(&fault.target).is_some(),
            "{}: no target {}",
            fault.name,
            fault.target
        );
        let source = std::fs::read_to_string(repo_root().join(&fault.file)).unwrap();
        let times = source.matches(&fault.find).count();
        assert_eq!(times, 1, "{}: {:?} in {}", fault.name, fault.find, fault.file);
        assert_ne!(fault.find, fault.put, "{}", fault.name);
        assert!(!fault.breaks.is_empty() && !fault.says.is_empty());
    }
}
