//! Benchmarks how long an open network takes to confirm a desktop's records, with and without a flood of unstamped ones.

use super::desktop::{Desktop, join_with};
use super::measure::{quantile, round_to_thousandths};
use super::network::{BenchNetwork, bench_error};
use super::solo::scratch_path;
use super::traffic::Traffic;
use super::workload::encode_request;
use app::UserError;
use bytes::Bytes;
use ledger::PublicKey;
use node::transport::Path as Route;
use node::{Clock, SystemClock};
use serde_json::{Value, json};
use std::path::Path;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::{Duration, Instant};
use systems::alliance::records::DEFAULT_DIFFICULTY;

/// Quiet and flooded phases alternate this often, so that a change in the machine's load affects both.
const PHASES: usize = 10;
/// The desktop's records in each phase.
const SAMPLES_PER_PHASE: usize = 15;
/// Shipments of twelve records in each request of the flood.
const SHIPMENTS_PER_REQUEST: usize = 5;
/// The flood's pace at each validator. Four validators are offered more records than they could commit.
const REQUEST_INTERVAL: Duration = Duration::from_millis(20);
/// The flood changes its key before a validator would throttle that.
const REQUESTS_PER_KEY: usize = 40;

/// The flood: one request of valid records, repeated.
struct Flood {
    body: Bytes,
    records: usize,
    is_over: AtomicBool,
    refused: AtomicU64,
    accepted: AtomicU64,
}

impl Flood {
    fn new(network: &BenchNetwork) -> Result<Self, UserError> {
        let mut traffic = Traffic::new(network.genesis.network(), SystemClock.now(), 2)?;
        let [mut records, products] = traffic.setup_records()?;
        records.extend(products);
        for number in 0..SHIPMENTS_PER_REQUEST {
            records.extend(traffic.shipment_records(number)?);
        }
        Ok(Self {
            body: encode_request(&records),
            records: records.len(),
            is_over: AtomicBool::new(false),
            refused: AtomicU64::new(0),
            accepted: AtomicU64::new(0),
        })
    }

    fn send_to(&self, network: &BenchNetwork, validator: PublicKey) -> Result<(), UserError> {
        let mut next = Instant::now();
        while !self.is_over.load(Ordering::Relaxed) {
            let client = network.start_client()?;
            for _ in (0..REQUESTS_PER_KEY).take_while(|_| !self.is_over.load(Ordering::Relaxed)) {
                let counter = match client.request_blocking(validator, Route::Records, "", self.body.clone()) {
                    Ok(_) => &self.accepted,
                    Err(_) => &self.refused,
                };
                counter.fetch_add(1, Ordering::Relaxed);
                next += REQUEST_INTERVAL;
                std::thread::sleep(next.saturating_duration_since(Instant::now()));
            }
            client.stop();
        }
        Ok(())
    }

    /// Floods every validator while `work` runs.
    fn during<T>(&self, network: &BenchNetwork, work: impl FnOnce() -> Result<T, UserError>) -> Result<T, UserError> {
        self.is_over.store(false, Ordering::Relaxed);
        std::thread::scope(|scope| {
            let validators = network.invitation().seats.into_iter().map(|seat| seat.node);
            let senders: Vec<_> = validators
                .map(|to| scope.spawn(move || self.send_to(network, to)))
                .collect();
            let result = work();
            self.is_over.store(true, Ordering::Relaxed);
            for sender in senders {
                sender.join().map_err(|_| bench_error("a sender has panicked"))??;
            }
            result
        })
    }
}

/// Runs `validators` validators in separate processes; this process is the desktop and the flood.
pub fn run(validators: usize) -> Result<Value, UserError> {
    let path = scratch_path("flood")?;
    let outcome = measure(&path, validators);
    // Best-effort cleanup: a failure does not affect the result.
    let _ignored = std::fs::remove_dir_all(&path);
    outcome
}

/// The milliseconds from *Sign* to *Confirmed*, stamping included, of the records of one phase.
fn time_phase(desktop: &Desktop, phase: usize) -> Result<Vec<f64>, UserError> {
    let numbers = phase * SAMPLES_PER_PHASE..(phase + 1) * SAMPLES_PER_PHASE;
    numbers.map(|number| Ok(desktop.sign_and_time(number)?.0)).collect()
}

fn measure(path: &Path, validators: usize) -> Result<Value, UserError> {
    let network = BenchNetwork::start_open(path, validators)?;
    let desktop = join_with(&network, path, |_| Ok(()))?;
    let flood = Flood::new(&network)?;
    let mut quiet = Vec::new();
    let mut flooded = Vec::new();
    let mut flooding = Duration::ZERO;
    for phase in 0..PHASES {
        quiet.extend(time_phase(&desktop, 2 * phase)?);
        let started = Instant::now();
        flooded.extend(flood.during(&network, || time_phase(&desktop, 2 * phase + 1))?);
        flooding += started.elapsed();
    }
    quiet.sort_by(f64::total_cmp);
    flooded.sort_by(f64::total_cmp);
    let figures = |sorted: &[f64]| {
        let [p50, p90] = [0.5, 0.9].map(|share| round_to_thousandths(quantile(sorted, share)));
        json!({ "records": sorted.len(), "p50_ms": p50, "p90_ms": p90 })
    };
    let refused = flood.refused.into_inner();
    let accepted = flood.accepted.into_inner();
    let offered = (refused + accepted) as f64 * flood.records as f64;
    Ok(json!({
        "validators": validators,
        "difficulty": DEFAULT_DIFFICULTY,
        "quiet": figures(&quiet),
        "flooded": figures(&flooded),
        "ratio": round_to_thousandths(quantile(&flooded, 0.5) / quantile(&quiet, 0.5)),
        "flood": {
            "records_per_s": round_to_thousandths(offered / flooding.as_secs_f64()),
            "refused_requests": refused,
            "accepted_requests": accepted,
        },
    }))
}
