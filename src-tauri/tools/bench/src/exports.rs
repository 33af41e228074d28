//! Benchmarks the confirmation of single records while large evidence files and lists are exported, against the same
//! without exports.

use super::app_calls::call;
use super::large_ledger::elapsed_ms;
use super::market::filled_app;
use super::measure::{quantile, round_to_thousandths};
use super::network::bench_error;
use super::solo::{ensure_confirmed, scratch_path};
use super::traffic::{RECORDS_PER_SHIPMENT, Traffic};
use app::{App, UserError};
use ledger::{Record, Subject};
use node::{Clock, Node, SystemClock};
use serde_json::{Value, json};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

/// Records of the lot whose evidence is exported, and rows of the exported list.
const EXPORT_SIZE: usize = 10_000;
/// Quiet phases, and as many with exports.
const PAIRS: usize = 5;
const SHIPMENTS_PER_PHASE: usize = 20;
const MIN_INTERVAL: Duration = Duration::from_millis(10);
/// The interval between two records, as a multiple of what one takes alone. Any closer, and they queue behind each other.
const PACE: f64 = 3.0;

/// `bench exports`.
pub fn run() -> Result<Value, UserError> {
    let path = scratch_path("exports")?;
    let outcome = measure(&path);
    let _ignored = std::fs::remove_dir_all(&path);
    outcome
}

/// The interval for this disk, from records that are confirmed one after the other.
fn find_interval(node: &Node, records: Vec<Record>) -> Result<Duration, UserError> {
    let mut latencies = Vec::new();
    for record in records {
        let start = Instant::now();
        ensure_confirmed(node.submit(vec![record])?)?;
        latencies.push(elapsed_ms(start));
    }
    let [median_ms, ..] = percentiles(latencies.into_iter());
    Ok(Duration::from_secs_f64(PACE * median_ms / 1000.0).max(MIN_INTERVAL))
}

/// The milliseconds from when each record was due until it was confirmed, so that a stall counts for every record that
/// it delays.
fn confirm_on_schedule(node: &Node, records: Vec<Record>, interval: Duration) -> Result<Vec<f64>, UserError> {
    let mut due = Instant::now();
    let mut latencies = Vec::new();
    for record in records {
        due += interval;
        std::thread::sleep(due.saturating_duration_since(Instant::now()));
        ensure_confirmed(node.submit(vec![record])?)?;
        latencies.push(elapsed_ms(due));
    }
    Ok(latencies)
}

/// Exports the evidence and the list in turn until told to stop. Returns the milliseconds of each.
fn export_until(app: &App, lot: &Subject, stop: &AtomicBool) -> Result<Vec<[f64; 2]>, UserError> {
    let query = json!({ "table": "products", "text": "", "chip": "all", "sort": "number", "descending": false });
    let list = json!({ "call": "export-list", "query": query, "format": "xlsx", "language": "en" });
    let mut times = Vec::new();
    while !stop.load(Ordering::Relaxed) {
        let start = Instant::now();
        app.workspace()?.node.evidence(lot, Vec::new())?;
        let evidence_ms = elapsed_ms(start);
        call(app, list.clone())?;
        times.push([evidence_ms, elapsed_ms(start) - evidence_ms]);
    }
    Ok(times)
}

fn percentiles(times: impl Iterator<Item = f64>) -> [f64; 3] {
    let mut times: Vec<f64> = times.collect();
    times.sort_by(f64::total_cmp);
    [0.5, 0.9, 0.99].map(|share| round_to_thousandths(quantile(&times, share)))
}

fn measure(path: &Path) -> Result<Value, UserError> {
    let app = filled_app(path, EXPORT_SIZE)?;
    let workspace = app.workspace()?;
    let node: &Node = &workspace.node;
    let mut traffic = Traffic::new(node.network(), SystemClock.now(), 1)?;
    let (lot, history) = traffic.long_history(EXPORT_SIZE)?;
    for batch in history.chunks(500) {
        ensure_confirmed(node.submit(batch.to_vec())?)?;
    }
    node.wait_for_views();
    let mut shipments = 1..;
    let mut phase = || -> Result<Vec<Record>, UserError> {
        let mut records = Vec::with_capacity(SHIPMENTS_PER_PHASE * RECORDS_PER_SHIPMENT);
        for number in shipments.by_ref().take(SHIPMENTS_PER_PHASE) {
            records.extend(traffic.shipment_records(number)?);
        }
        Ok(records)
    };
    let interval = find_interval(node, phase()?)?;
    let mut quiet = Vec::new();
    let mut busy = Vec::new();
    let mut exports = Vec::new();
    for _ in 0..PAIRS {
        quiet.extend(confirm_on_schedule(node, phase()?, interval)?);
        let records = phase()?;
        let stop = AtomicBool::new(false);
        let (latencies, times) = std::thread::scope(|scope| {
            let exporter = scope.spawn(|| export_until(&app, &lot, &stop));
            let latencies = confirm_on_schedule(node, records, interval);
            stop.store(true, Ordering::Relaxed);
            (latencies, exporter.join())
        });
        busy.extend(latencies?);
        exports.extend(times.map_err(|_| bench_error("the exporter panicked"))??);
    }
    let quiet = percentiles(quiet.into_iter());
    let busy = percentiles(busy.into_iter());
    let report = |[p50, p90, p99]: [f64; 3]| json!({ "p50_ms": p50, "p90_ms": p90, "p99_ms": p99 });
    let [evidence_ms, list_ms] = [0, 1].map(|kind| percentiles(exports.iter().map(|times| times[kind]))[0]);
    Ok(json!({
        "interval_ms": round_to_thousandths(interval.as_secs_f64() * 1000.0),
        "quiet": report(quiet),
        "exporting": report(busy),
        "ratio": round_to_thousandths(busy[1] / quiet[1]),
        "exports": exports.len(),
        "evidence_ms": evidence_ms,
        "list_ms": list_ms,
    }))
}
