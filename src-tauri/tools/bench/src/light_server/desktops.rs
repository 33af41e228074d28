//! `bench answers --desktops N`: the share of a core that a validator spends on polling desktops. Four validators
//! commit the same blocks, and three are compared with the one that no desktop asks.

use super::poller::{CONTROL, POLL_INTERVAL, Poller, Round, SERVES_ALL, SERVES_SCANS, SERVES_SYNC};
use super::schedule::Schedule;
use crate::measure::{quantile, round_to_thousandths};
use crate::network::{BenchNetwork, bench_error};
use crate::served_chain::VALIDATOR_COUNT;
use crate::traffic::{FIRM_COUNT, Traffic};
use crate::workload::encode_request;
use app::UserError;
use node::{Clock, SystemClock};
use serde_json::{Value, json};
use std::path::Path;
use std::time::{Duration, Instant};

/// Two rotations, in which the connections are made.
const WARM_UP: Duration = Duration::from_secs(16);
/// A run that commits less than nine tenths of its load understates every share.
const MIN_RECORDS_PER_S: f64 = 45.0;

/// The load of the validators after the warm-up.
struct Load {
    /// The share of a core that each took.
    core_shares: Vec<f64>,
    records_per_s: f64,
}

/// Runs one desktop for each firm, for `window` after the warm-up.
pub fn measure(path: &Path, desktops: usize, window: Duration) -> Result<Value, UserError> {
    let firms = desktops.max(FIRM_COUNT);
    let end = WARM_UP.saturating_add(window);
    let network = BenchNetwork::start_for_many_clients(path, VALIDATOR_COUNT)?;
    let mut traffic = Traffic::with_firms(network.genesis.network(), SystemClock.now(), 1, firms)?;
    let mut founding = traffic.alliance_setup_records(VALIDATOR_COUNT)?;
    founding.push(traffic.appoint_authorities(VALIDATOR_COUNT)?);
    let schedule = Schedule::sign(&traffic, firms, end)?;
    founding.extend_from_slice(&schedule.earlier);
    let committed = network.submit_sequentially(&founding, 0)?;
    let pollers = (0..desktops).map(|firm| Poller::new(&network, &traffic, &schedule, firm));
    let mut pollers = pollers.collect::<Result<Vec<_>, _>>()?;
    let start = Instant::now();
    let mut rounds = Vec::new();
    let load = std::thread::scope(|scope| -> Result<Load, UserError> {
        let mut polling = Vec::new();
        for (firm, poller) in pollers.iter_mut().enumerate() {
            let offset = POLL_INTERVAL.mul_f64(firm as f64 / desktops as f64);
            polling.push(scope.spawn(move || poller.run(start, offset, end)));
        }
        let submitting = scope.spawn(|| submit(&network, &schedule, start));
        let load = observe(&network, start, end);
        submitting.join().map_err(|_| bench_error("submitting stopped"))??;
        for thread in polling {
            rounds.extend(thread.join().map_err(|_| bench_error("polling stopped"))??);
        }
        Ok(load)
    })?;
    network.wait_for_records(committed + schedule.timed.len() as u64)?;
    rounds.retain(|round: &Round| round.validator == SERVES_SYNC && round.began >= WARM_UP);
    Ok(report(desktops, window, &load, &rounds))
}

/// Submits the records one by one, to the validators in turn.
fn submit(network: &BenchNetwork, schedule: &Schedule, start: Instant) -> Result<(), UserError> {
    let client = network.start_client()?;
    for (turn, (time, record)) in schedule.timed.iter().enumerate() {
        std::thread::sleep(time.saturating_sub(start.elapsed()));
        network.submit(&client, turn, &encode_request(std::slice::from_ref(record)))?;
    }
    client.stop();
    Ok(())
}

fn observe(network: &BenchNetwork, start: Instant, end: Duration) -> Load {
    std::thread::sleep(WARM_UP.saturating_sub(start.elapsed()));
    let began = Instant::now();
    let cpu_before = network.cpu_ms_of_each();
    let records_before = network.committed_records();
    std::thread::sleep(end.saturating_sub(start.elapsed()));
    let seconds = began.elapsed().as_secs_f64();
    let cpu = network.cpu_ms_of_each().into_iter().zip(cpu_before);
    Load {
        core_shares: cpu
            .map(|(after, before)| (after - before) / 1_000.0 / seconds)
            .collect(),
        records_per_s: (network.committed_records() - records_before) as f64 / seconds,
    }
}

/// `rounds` are those of one validator.
fn report(desktops: usize, window: Duration, load: &Load, rounds: &[Round]) -> Value {
    let per_s = |count: usize| round_to_thousandths(count as f64 / window.as_secs_f64());
    let extra_share = |validator: usize| round_to_thousandths(load.core_shares[validator] - load.core_shares[CONTROL]);
    let heads = || rounds.iter().map(|round| round.head);
    let blocks = heads().max().unwrap_or(0) - heads().min().unwrap_or(0);
    let mut millis: Vec<f64> = rounds.iter().map(|round| round.took.as_secs_f64() * 1_000.0).collect();
    millis.sort_by(f64::total_cmp);
    json!({
        "desktops": desktops,
        "seconds": window.as_secs(),
        "records_per_s": round_to_thousandths(load.records_per_s),
        "kept_pace": load.records_per_s >= MIN_RECORDS_PER_S,
        "blocks_per_s": per_s(blocks as usize),
        "rounds_per_s": per_s(rounds.len()),
        "proved_subjects_per_s": per_s(rounds.iter().map(|round| round.proved_subjects).sum()),
        "proved_records_per_s": per_s(rounds.iter().map(|round| round.proved_records).sum()),
        "max_unscanned_blocks": rounds.iter().map(|round| round.unscanned_blocks).max(),
        "round_p50_ms": round_to_thousandths(quantile(&millis, 0.5)),
        "round_p99_ms": round_to_thousandths(quantile(&millis, 0.99)),
        "core_share": {
            "consensus": round_to_thousandths(load.core_shares[CONTROL]),
            "headers_and_scans": extra_share(SERVES_SCANS),
            "with_proofs": extra_share(SERVES_SYNC),
            "with_proofs_and_mail": extra_share(SERVES_ALL),
        },
    })
}
