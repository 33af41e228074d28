//! Benchmarks start-up, search and evidence verification on a large ledger. Start-up is compared with an empty ledger
//! in the same run.

use super::measure::{quantile, round_to_thousandths};
use super::solo::{BenchNode, create_ledger, ensure_confirmed, scratch_path};
use super::traffic::{RECORDS_PER_SHIPMENT, Traffic};
use app::{ErrorCode, UserError};
use ledger::{Trust, Verdict};
use node::{Clock, DataFolder, Node, RowQuery, SystemClock};
use serde_json::{Value, json};
use std::path::Path;
use std::sync::Arc;
use std::time::Instant;

/// Number of start-ups measured; the median is reported.
const START_RUNS: usize = 7;
/// Number of search rounds measured.
const SEARCH_RUNS: usize = 100;
/// Shipments submitted per batch while filling the ledger.
const SHIPMENTS_PER_BATCH: usize = 400;

/// A ledger with about `records` records; filling it is not measured.
fn filled_ledger(path: &Path, records: usize) -> Result<BenchNode, UserError> {
    let bench = create_ledger(path)?;
    let mut traffic = Traffic::new(bench.node.network(), SystemClock.now(), 1)?;
    for batch in traffic.setup_records()? {
        ensure_confirmed(bench.node.submit(batch)?)?;
    }
    let shipments = records.div_ceil(RECORDS_PER_SHIPMENT);
    for first in (0..shipments).step_by(SHIPMENTS_PER_BATCH) {
        let mut batch = Vec::with_capacity(SHIPMENTS_PER_BATCH * RECORDS_PER_SHIPMENT);
        for shipment in first..shipments.min(first + SHIPMENTS_PER_BATCH) {
            batch.extend(traffic.shipment_records(shipment)?);
        }
        ensure_confirmed(bench.node.submit(batch)?)?;
    }
    bench.node.wait_for_views();
    Ok(bench)
}

fn first_page_query() -> RowQuery {
    let types = vec![systems::SubjectType::Shipment];
    let sort = "at".to_owned();
    let chip = "all".to_owned();
    RowQuery {
        type_filter: types,
        sort,
        chip,
        descending: true,
        limit: 100,
        now: SystemClock.now().to_string(),
        ..RowQuery::default()
    }
}

/// Sorted milliseconds from opening the folder to the first table page.
fn measure_starts(path: &Path) -> Result<Vec<f64>, UserError> {
    let mut latencies = Vec::with_capacity(START_RUNS);
    for _ in 0..START_RUNS {
        let start = Instant::now();
        let folder = DataFolder::open(path)?;
        let node = Node::open(&folder, None, Arc::new(SystemClock))?;
        let rows = node.rows(&first_page_query())?;
        latencies.push(elapsed_ms(start));
        drop((rows, node));
    }
    latencies.sort_by(f64::total_cmp);
    Ok(latencies)
}

pub fn elapsed_ms(start: Instant) -> f64 {
    start.elapsed().as_secs_f64() * 1000.0
}

/// `bench start`: compares a ledger of `records` records with an empty one.
pub fn bench_startup(records: usize) -> Result<Value, UserError> {
    let path = scratch_path("start")?;
    let outcome = (|| {
        drop(filled_ledger(&path.join("full"), records)?);
        drop(create_ledger(&path.join("empty"))?);
        let empty = measure_starts(&path.join("empty"))?;
        let full = measure_starts(&path.join("full"))?;
        let empty = quantile(&empty, 0.5);
        let full = quantile(&full, 0.5);
        Ok(
            json!({"records": records, "empty_ms": round_to_thousandths(empty), "full_ms": round_to_thousandths(full), "added_ms": round_to_thousandths(full - empty)}),
        )
    })();
    let _ignored = std::fs::remove_dir_all(&path);
    outcome
}

/// `bench search`: measures text and number searches, table pages, and opening a subject with its history.
pub fn bench_search(records: usize) -> Result<Value, UserError> {
    let path = scratch_path("search")?;
    let outcome = measure_search(&path, records);
    let _ignored = std::fs::remove_dir_all(&path);
    outcome
}

fn measure_search(path: &Path, records: usize) -> Result<Value, UserError> {
    let bench = filled_ledger(path, records)?;
    let shipments = records.div_ceil(RECORDS_PER_SHIPMENT);
    let mut searches = Vec::new();
    let mut openings = Vec::new();
    let mut pages = Vec::new();
    for round in 0..SEARCH_RUNS {
        // A prime stride spreads the samples over the ledger.
        let number = round.wrapping_mul(7919) % shipments;
        for text in [
            format!("S-{number}"),
            format!("L-{number}"),
            "duisburg".to_owned(),
            "被套".to_owned(),
            "Jilin 7".to_owned(),
        ] {
            let start = Instant::now();
            let rows = bench.node.search(&text, 20)?;
            searches.push(elapsed_ms(start));
            let Some(subject) = rows.first().map(|row| row.subject.clone()) else {
                return Err(UserError::new(ErrorCode::BenchNotFound).with("value", text));
            };
            let start = Instant::now();
            let entry = bench.node.entry(&subject)?;
            let history = bench.node.history(&subject, 0, 200)?;
            openings.push(elapsed_ms(start));
            if entry.is_none() || history.is_empty() {
                return Err(UserError::new(ErrorCode::BenchNotFound).with("value", subject));
            }
        }
    }
    for (sort, text) in [
        ("at", ""),
        ("number", ""),
        ("name", ""),
        ("at", "duisburg"),
        ("at", "S-1234"),
        ("due", "被套"),
    ] {
        let query = RowQuery {
            sort: sort.to_owned(),
            text: text.to_owned(),
            ..first_page_query()
        };
        let start = Instant::now();
        bench.node.rows(&query)?;
        pages.push(elapsed_ms(start));
    }
    let pages: Vec<f64> = pages.into_iter().map(round_to_thousandths).collect();
    searches.sort_by(f64::total_cmp);
    openings.sort_by(f64::total_cmp);
    Ok(json!({
        "records": records, "pages_ms": pages,
        "search_p50_ms": round_to_thousandths(quantile(&searches, 0.5)), "search_p99_ms": round_to_thousandths(quantile(&searches, 0.99)),
        "open_p50_ms": round_to_thousandths(quantile(&openings, 0.5)), "open_p99_ms": round_to_thousandths(quantile(&openings, 0.99)),
    }))
}

/// `bench verify`: repeatedly verifies the evidence of a subject with `records` records.
pub fn bench_verify(records: usize) -> Result<Value, UserError> {
    let path = scratch_path("verify")?;
    let outcome = (|| {
        let bench = create_ledger(&path)?;
        let mut traffic = Traffic::new(bench.node.network(), SystemClock.now(), 1)?;
        for batch in traffic.setup_records()? {
            ensure_confirmed(bench.node.submit(batch)?)?;
        }
        let subject = traffic.long_history(records)?;
        for record in subject.1 {
            ensure_confirmed(bench.node.submit(vec![record])?)?;
        }
        let start = Instant::now();
        let evidence = bench.node.evidence(&subject.0, Vec::new())?;
        let build_ms = elapsed_ms(start);
        let trust = Trust::Expect(bench.node.anchor());
        let mut latencies = Vec::new();
        for _ in 0..25 {
            let start = Instant::now();
            let report = ledger::verify(&evidence, &trust, None);
            latencies.push(elapsed_ms(start));
            if report.verdict() != Verdict::Accepted {
                return Err(UserError::new(ErrorCode::BenchNotConfirmed).with("value", &subject.0));
            }
        }
        latencies.sort_by(f64::total_cmp);
        Ok(
            json!({"records": records, "bytes": evidence.len(), "make_ms": round_to_thousandths(build_ms),
            "p50_ms": round_to_thousandths(quantile(&latencies, 0.5)), "p99_ms": round_to_thousandths(quantile(&latencies, 0.99))}),
        )
    })();
    let _ignored = std::fs::remove_dir_all(&path);
    outcome
}
