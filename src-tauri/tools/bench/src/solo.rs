//! Benchmarks the throughput of a solo node, against the baseline of the same threads on the same bytes.

use super::measure::{cpu_ms, file_size, quantile, resident_bytes, round_to_thousandths};
use super::traffic::Traffic;
use super::workload::{RECORDS_PER_REQUEST as REQUEST, Workload, count_kinds, encode_each};
use app::{ErrorCode, UserError};
use ledger::{
    Clock as GenesisClock, Genesis, Hash, Profile, Record, SecretKey, Trust, Validator, ValidatorSet, Verdict,
};
use node::{Clock, DataFolder, Node, Outcome, SystemClock};
use serde_json::{Value, json};
use std::collections::VecDeque;
use std::path::Path;
use std::sync::Arc;
use std::time::Instant;

/// Records per batch, as in an import. Several batches are in flight at once.
const BATCH_SIZE: usize = 240;
const MAX_BATCHES_IN_FLIGHT: usize = 48;
/// Number of single records whose latency is measured afterwards.
const LATENCY_SAMPLES: usize = 240;
/// Number of records, spread over the run, that are verified through evidence.
const EVIDENCE_SAMPLES: usize = 1000;

/// A node in a folder of its own, removed at the end.
pub struct BenchNode {
    pub folder: DataFolder,
    pub node: Arc<Node>,
}

/// Creates a ledger in a new folder, governed by the first firm of [`Traffic`] with seed 1.
pub fn create_ledger(path: &Path) -> Result<BenchNode, UserError> {
    let folder = DataFolder::open(path)?;
    let vote = SecretKey::from_seed(&node::random()?);
    let now = SystemClock.now();
    // Parties do not depend on the network id, so they can be derived before the genesis.
    let parties = Traffic::new(Hash::of(b""), now, 1)?.operators(1).into_iter();
    let validator = parties.map(|party| Validator {
        key: vote.public(),
        party,
        weight: 1,
    });
    let set = ValidatorSet::new(validator.collect());
    let set = set.map_err(|error| UserError::new(ErrorCode::BadRecord).with("what", error))?;
    let genesis = Genesis::new("Bench", Profile::Solo, GenesisClock::System, now, node::random()?, set)
        .map_err(|error| UserError::new(ErrorCode::BadRecord).with("what", error))?;
    let node = Node::create(&folder, &genesis, vote, Arc::new(SystemClock))?;
    Ok(BenchNode {
        folder,
        node: Arc::new(node),
    })
}

/// A unique temporary path for a benchmark.
pub fn scratch_path(name: &str) -> Result<std::path::PathBuf, UserError> {
    Ok(std::env::temp_dir().join(format!("sealroad-bench-{name}-{}", hex::encode(node::random::<8>()?))))
}

/// Registers the firms and submits the setup records that the workload needs.
pub fn set_up_firms(node: &Node, workload: Workload) -> Result<Traffic, UserError> {
    let mut traffic = Traffic::new(node.network(), SystemClock.now(), 1)?;
    let firms = traffic.setup_records()?;
    for batch in firms.into_iter().chain(workload.setup_records(&mut traffic, 1)?) {
        ensure_confirmed(node.submit(batch)?)?;
    }
    Ok(traffic)
}

/// Fails unless every receipt is confirmed.
pub fn ensure_confirmed(receipts: Vec<node::Receipt>) -> Result<(), UserError> {
    for receipt in receipts {
        match receipt.outcome {
            Outcome::Confirmed { .. } => {}
            Outcome::Signed => return Err(UserError::new(ErrorCode::BenchNotConfirmed).with("value", receipt.id)),
            Outcome::Refused(violation) => return Err(violation.into()),
        }
    }
    Ok(())
}

struct LoadResult {
    seconds: f64,
    cpu_ms: f64,
    latencies: Vec<f64>,
    memory: Vec<f64>,
}

/// Submits all records with a sliding window of batches. Each batch is parsed on arrival, as a peer's would be.
fn submit_all(node: &Node, signed: &[Vec<u8>]) -> Result<LoadResult, UserError> {
    let start = Instant::now();
    let cpu = cpu_ms();
    let batches = signed.chunks(BATCH_SIZE).count();
    let mut memory = Vec::with_capacity(batches);
    let mut latencies = Vec::with_capacity(batches);
    let mut waiting = VecDeque::new();
    for batch in signed.chunks(BATCH_SIZE) {
        let sent = Instant::now();
        let records = batch
            .iter()
            .map(|bytes| Record::parse(bytes))
            .collect::<Result<Vec<_>, _>>();
        let records = records.map_err(|error| UserError::new(ErrorCode::BadRecord).with("what", error))?;
        waiting.push_back((sent, node.submit_batch(records)?));
        if waiting.len() >= MAX_BATCHES_IN_FLIGHT {
            await_oldest_batch(&mut waiting, &mut latencies)?;
            memory.push(resident_bytes());
        }
    }
    while !waiting.is_empty() {
        await_oldest_batch(&mut waiting, &mut latencies)?;
    }
    Ok(LoadResult {
        seconds: start.elapsed().as_secs_f64(),
        cpu_ms: cpu_ms() - cpu,
        latencies,
        memory,
    })
}

fn await_oldest_batch(
    waiting: &mut VecDeque<(Instant, node::BatchTicket)>,
    latencies: &mut Vec<f64>,
) -> Result<(), UserError> {
    if let Some((sent, batch)) = waiting.pop_front() {
        ensure_confirmed(batch.wait()?)?;
        latencies.push(sent.elapsed().as_secs_f64() * 1000.0);
    }
    Ok(())
}

pub fn run(records: usize, workload: Workload) -> Result<Value, UserError> {
    let path = scratch_path("solo")?;
    let outcome = measure(&path, records, workload);
    // Best-effort cleanup: a failure does not affect the result.
    let _ignored = std::fs::remove_dir_all(&path);
    outcome
}

fn measure(path: &Path, records: usize, workload: Workload) -> Result<Value, UserError> {
    let bench = create_ledger(&path.join("ledger"))?;
    let mut traffic = set_up_firms(&bench.node, workload)?;
    let signed = workload.sign(&traffic, records, encode_each)?;
    let mut signed: Vec<Vec<u8>> = signed.into_iter().flatten().collect();
    signed.truncate(records);
    let bytes: f64 = signed.iter().map(|record| record.len() as f64).sum();
    let bound = node::measure_baseline(&path.join("bound"), &signed)?;
    let sent = submit_all(&bench.node, &signed)?;
    let again = node::measure_baseline(&path.join("bound-after"), &signed)?;
    let best = bound.per_s.max(again.per_s);
    bench.node.wait_for_views();
    let lone = workload.batch(&mut traffic, records.div_ceil(REQUEST))?;
    let lone = single_record_latencies(&bench.node, lone)?;
    let fsck = bench.node.fsck()?;
    let verified = verify_sample(&bench.node, &signed)?;
    let data = bench.folder.path().to_path_buf();
    drop(bench);
    let ledger = checkpointed_size(&data.join("ledger.db"))?;
    let views = checkpointed_size(&data.join("views.db"))?;
    let mut latencies = sent.latencies;
    latencies.sort_by(f64::total_cmp);
    let quarter = sent.memory.len() / 4;
    let mean = |range: &[f64]| range.iter().sum::<f64>() / (range.len().max(1) as f64);
    let rss_ratio = match quarter {
        0 => 0.0,
        _ => mean(&sent.memory[3 * quarter..]) / mean(&sent.memory[quarter..2 * quarter]),
    };
    let per_s = records as f64 / sent.seconds;
    Ok(json!({
        "records": records,
        "mix": workload.name(),
        "kinds": count_kinds(&signed),
        "bytes_per_record": round_to_thousandths(bytes / records as f64),
        "committed_per_s": round_to_thousandths(per_s),
        "bound_per_s": round_to_thousandths(best),
        "bound_ratio": round_to_thousandths(per_s / best),
        "bound_parts": {
            "verify_batch_256_one_thread_per_s": round_to_thousandths(bound.verify_per_s.max(again.verify_per_s)),
            "insert_indexed_full_groups_1000_per_s": round_to_thousandths(bound.insert_per_s.max(again.insert_per_s)),
            "engine_md_6": {"verify_batch_256_per_s": 77000, "insert_batch_1000_indexed_per_s": 89000},
            "engine_md_10": {"verify_batch_256_per_s": 77500, "insert_groups_1000_per_s": 64900},
        },
        "cpu_ms_per_record": round_to_thousandths(sent.cpu_ms / records as f64),
        "disk_ratio": round_to_thousandths(ledger / bytes),
        "views_ratio": round_to_thousandths(views / bytes),
        "rss_ratio": round_to_thousandths(rss_ratio),
        "batch_p50_ms": round_to_thousandths(quantile(&latencies, 0.5)),
        "batch_p99_ms": round_to_thousandths(quantile(&latencies, 0.99)),
        "p50_ms": round_to_thousandths(quantile(&lone, 0.5)),
        "p99_ms": round_to_thousandths(quantile(&lone, 0.99)),
        "fsck_clean": fsck.clean,
        "verified_by_evidence": verified,
    }))
}

/// Sorted milliseconds from submitting a single record to its certificate, measured after the load.
fn single_record_latencies(node: &Node, records: Vec<Record>) -> Result<Vec<f64>, UserError> {
    let mut latencies = Vec::with_capacity(LATENCY_SAMPLES);
    for record in records.into_iter().take(LATENCY_SAMPLES) {
        let start = Instant::now();
        ensure_confirmed(node.submit(vec![record])?)?;
        latencies.push(start.elapsed().as_secs_f64() * 1000.0);
    }
    latencies.sort_by(f64::total_cmp);
    Ok(latencies)
}

/// Records spread over the run, each checked through the evidence about a subject it wrote.
pub fn verify_sample(node: &Node, signed: &[Vec<u8>]) -> Result<usize, UserError> {
    let step = (signed.len() / EVIDENCE_SAMPLES).max(1);
    let mut verified = 0;
    for bytes in signed.iter().step_by(step).take(EVIDENCE_SAMPLES) {
        let record = Record::parse(bytes).map_err(|error| UserError::new(ErrorCode::BadRecord).with("what", error))?;
        // A credit file's history covers all its party's trade and is too long for one evidence file.
        let Some(subject) = record.subjects().iter().find(|one| !systems::is_sink(one)) else {
            continue;
        };
        let evidence = node.evidence(subject, Vec::new())?;
        let report = ledger::verify(&evidence, &Trust::Expect(node.anchor()), None);
        let shown = std::str::from_utf8(bytes).is_ok_and(|text| String::from_utf8_lossy(&evidence).contains(text));
        if report.verdict() == Verdict::Accepted && shown {
            verified += 1;
        }
    }
    Ok(verified)
}

/// Checkpoints the write-ahead log and returns the file size.
fn checkpointed_size(path: &Path) -> Result<f64, UserError> {
    node::checkpoint(path)?;
    Ok(file_size(path))
}
