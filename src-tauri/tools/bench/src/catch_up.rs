//! Benchmarks a validator that returns after an outage, first to an idle network and then to one under full load.

use super::measure::round_to_thousandths;
use super::network::{BenchNetwork, MAX_IN_FLIGHT, STALL_TIMEOUT, THROTTLE_SLEEP, bench_error, vote_key};
use super::solo::scratch_path;
use super::traffic::Traffic;
use super::workload::{RECORDS_PER_REQUEST, Workload, encode_request};
use app::UserError;
use bytes::Bytes;
use node::{Clock, DataFolder, Node, Options, SystemClock};
use serde_json::{Value, json};
use std::path::Path;
use std::sync::Arc;
use std::time::Instant;

const VALIDATORS: usize = 4;
/// The validator that is stopped. Clients submit only to those before it.
const ABSENT: usize = VALIDATORS - 1;
/// Fewer records would not give each phase several blocks.
const MIN_RECORDS: usize = 60_000;

/// Runs all phases with `records` records in total.
pub fn run(records: usize, workload: Workload) -> Result<Value, UserError> {
    if records < MIN_RECORDS {
        return Err(bench_error(format!("--records must be at least {MIN_RECORDS}")));
    }
    let path = scratch_path("catch-up")?;
    let outcome = measure(&path, records, workload);
    // Best-effort cleanup: a failure does not affect the result.
    let _ignored = std::fs::remove_dir_all(&path);
    outcome
}

fn measure(path: &Path, records: usize, workload: Workload) -> Result<Value, UserError> {
    let mut network = BenchNetwork::start(path, VALIDATORS)?;
    let mut traffic = Traffic::new(network.genesis.network(), SystemClock.now(), 1)?;
    let mut founding = traffic.alliance_setup_records(VALIDATORS)?;
    founding.extend(workload.setup_records(&mut traffic, VALIDATORS)?);
    network.submit_sequentially(&founding, 0)?;
    let requests = workload.sign(&traffic, records, encode_request)?;
    let (together, rest) = requests.split_at(requests.len() / 4);
    let (first_outage, rest) = rest.split_at(together.len());
    let (second_outage, after_return) = rest.split_at(rest.len() / 3);

    let started = Instant::now();
    commit_all(&network, together)?;
    let committed_per_s = record_count(together) as f64 / started.elapsed().as_secs_f64();

    let left_at = network.committed_records();
    network.stop_last()?;
    commit_all(&network, first_outage)?;
    let restarted = Instant::now();
    network.restart_last()?;
    let replayed_per_s = measure_replay(&network, left_at)?;
    let restart_to_level = restarted.elapsed();

    network.stop_last()?;
    commit_all(&network, second_outage)?;
    let returned_at = network.decided_records();
    network.restart_last()?;
    commit_all(&network, after_return)?;
    let signed = signed_blocks(&network.stop()?[ABSENT], returned_at)?;
    Ok(json!({
        "mix": workload.name(),
        "committed_per_s": round_to_thousandths(committed_per_s),
        "records_behind": record_count(first_outage),
        "replayed_per_s": round_to_thousandths(replayed_per_s),
        "replay_ratio": round_to_thousandths(replayed_per_s / committed_per_s),
        "restart_to_level_s": round_to_thousandths(restart_to_level.as_secs_f64()),
        "records_behind_under_load": record_count(second_outage),
        "blocks_after_return": signed.len(),
        "blocks_until_first_signature": signed.iter().position(|is_signed| *is_signed),
        "blocks_signed_after_return": signed.iter().filter(|is_signed| **is_signed).count(),
    }))
}

const fn record_count(requests: &[Bytes]) -> u64 {
    (requests.len() * RECORDS_PER_REQUEST) as u64
}

/// Submits as fast as blocks are decided, and waits until every running validator has all records.
fn commit_all(network: &BenchNetwork, requests: &[Bytes]) -> Result<(), UserError> {
    let client = network.start_client()?;
    let mut submitted = network.decided_records();
    for (number, request) in requests.iter().enumerate() {
        let throttled = Instant::now();
        while submitted >= network.decided_records() + MAX_IN_FLIGHT {
            if throttled.elapsed() > STALL_TIMEOUT {
                return Err(bench_error("no block is decided"));
            }
            std::thread::sleep(THROTTLE_SLEEP);
        }
        network.submit(&client, number % ABSENT, request)?;
        submitted += RECORDS_PER_REQUEST as u64;
    }
    client.stop();
    network.wait_for_records(submitted)
}

/// Records per second from the first replayed block to the last, which leaves out starting and connecting.
fn measure_replay(network: &BenchNetwork, left_at: u64) -> Result<f64, UserError> {
    network.wait_for_records(left_at + 1)?;
    let started = Instant::now();
    let first = network.committed_records();
    let last = network.decided_records();
    network.wait_for_records(last)?;
    Ok((last - first) as f64 / started.elapsed().as_secs_f64())
}

/// For each block with records beyond the first `skipped`, whether the returned validator's vote is in its certificate.
fn signed_blocks(folder: &Path, skipped: u64) -> Result<Vec<bool>, UserError> {
    let folder = DataFolder::open(folder)?;
    let options = Options {
        views: false,
        ..Options::new(None, Arc::new(SystemClock))
    };
    let node = Node::open_with(&folder, options)?;
    let key = vote_key(ABSENT).public();
    let mut records = 0;
    let mut signed = Vec::new();
    for height in 1..=node.head().map_or(0, |head| head.height) {
        let block = node.block(height)?.ok_or_else(|| bench_error("a block is missing"))?;
        records += block.header.records_count;
        if records > skipped && block.header.records_count > 0 {
            let mut votes = block.certificate.iter().flat_map(|certificate| &certificate.signatures);
            signed.push(votes.any(|vote| vote.key == key));
        }
    }
    Ok(signed)
}
