//! Benchmarks a forwarder's board through the calls of the UI: opening and filtering it, a scan, and a milestone for
//! many shipments.

mod fill;

pub(super) use fill::container;

use super::BenchArgs;
use super::app_calls::{PASSPHRASE, call, open, timed};
use super::measure::{quantile, round_to_thousandths};
use super::network::bench_error;
use super::solo::scratch_path;
use app::{App, UserError};
use node::{Clock, SystemClock};
use serde_json::{Map, Value, json};
use std::path::Path;
use std::time::Instant;

/// How often each call is measured.
const RUNS: usize = 5;
const SCANS: usize = 100;
const MILESTONE_SHIPMENTS: usize = 500;
const CHIPS: [&str; 7] = ["all", "departing", "in-transit", "arriving", "in-house", "late", "held"];

/// `bench board`: fills a solo ledger, unless the folder of `--keep` has one already, and measures it.
pub fn run(bench: &BenchArgs) -> Result<Value, UserError> {
    if let Some(path) = &bench.keep {
        return measure(path, bench);
    }
    let path = scratch_path("board")?;
    let outcome = measure(&path, bench);
    let _ignored = std::fs::remove_dir_all(&path);
    outcome
}

fn median_ms(app: &App, request: &Value) -> Result<f64, UserError> {
    let runs = (0..RUNS).map(|_| Ok(timed(app, request.clone())?.1));
    let mut runs = runs.collect::<Result<Vec<f64>, UserError>>()?;
    runs.sort_by(f64::total_cmp);
    Ok(quantile(&runs, 0.5))
}

/// The board's first page, with some members replaced.
fn page(changes: Value) -> Value {
    let mut request = json!({ "call": "list", "table": "shipments", "text": "", "chip": "open", "sort": "at",
        "descending": true, "offset": 0, "limit": 100, "trade": true });
    for (name, value) in changes.as_object().into_iter().flatten() {
        request[name] = value.clone();
    }
    request
}

fn subjects(app: &App, chip: &str, limit: usize) -> Result<Vec<Value>, UserError> {
    let found = call(app, page(json!({ "chip": chip, "sort": "number", "limit": limit })))?;
    let rows = found["rows"].as_array().into_iter().flatten();
    Ok(rows.map(|row| row["subject"].clone()).collect())
}

/// The median milliseconds of each filter. One that is meant to find rows and finds none is an error.
fn measure_filters(app: &App, shipments: usize) -> Result<Map<String, Value>, UserError> {
    let train = call(app, json!({ "call": "train-page", "offset": 0, "limit": 1 }))?["trains"][0]["run"].take();
    let pasted: Vec<String> = (0..200).map(|n| fill::container(n * shipments / 200)).collect();
    let run = json!({ "conveyance": train["conveyance"], "run": train["day"] });
    let container = fill::container(shipments / 2);
    let mut times = Map::new();
    for chip in CHIPS {
        times.insert(chip.to_owned(), median_ms(app, &page(json!({ "chip": chip })))?.into());
    }
    for (name, changes) in [
        ("container_part", json!({ "chip": "all", "text": container.get(4..10) })),
        ("common_word", json!({ "text": "Duisburg" })),
        ("train", json!({ "filter": run })),
        ("customer", json!({ "filter": { "party": fill::partner(app, 1)? } })),
        ("pasted_200", json!({ "chip": "all", "filter": { "numbers": pasted } })),
        ("by_eta", json!({ "sort": "expected", "descending": false })),
    ] {
        let request = page(changes);
        if call(app, request.clone())?["total"] == 0 {
            return Err(bench_error(format!("the filter {name} finds nothing")));
        }
        times.insert(name.to_owned(), median_ms(app, &request)?.into());
    }
    Ok(times)
}

/// The sorted milliseconds of scans into one shipment; every tenth is the container of another.
fn measure_scans(app: &App) -> Result<Vec<f64>, UserError> {
    let of = json!({ "shipment": subjects(app, "under-way", 1)?.pop() });
    call(app, json!({ "call": "count", "of": of }))?;
    let mut times = Vec::with_capacity(SCANS);
    let series = SystemClock.now().millis();
    for scan in 0..SCANS {
        let code = match scan % 10 {
            0 => fill::container(scan),
            _ => format!("CTN-{series}-{scan}"),
        };
        times.push(timed(app, json!({ "call": "count-scan", "of": of, "code": code }))?.1);
    }
    times.sort_by(f64::total_cmp);
    Ok(times)
}

/// An arrival, until it is confirmed and in the tables. It is undone after each run; the slowest run counts.
fn measure_milestone(app: &App) -> Result<Value, UserError> {
    let shipments = subjects(app, "under-way", MILESTONE_SHIPMENTS)?;
    let mut preview_ms = 0.0_f64;
    let mut sign_ms = 0.0_f64;
    let mut changed = u64::MAX;
    for _ in 0..RUNS {
        let at = json!({ "time": SystemClock.now(), "zone": "+05:00" });
        let input = json!({ "shipments": shipments, "action": { "arrive": { "at": at, "at_next_stop": true } } });
        let (preview, previewed) = timed(app, json!({ "call": "bulk-preview", "input": input }))?;
        let sign = json!({ "call": "bulk-sign", "input": input, "fingerprint": preview["fingerprint"] });
        let (result, signed) = timed(app, sign)?;
        (preview_ms, sign_ms) = (preview_ms.max(previewed), sign_ms.max(signed));
        changed = changed.min(result["changed"].as_u64().unwrap_or(0));
        fill::sign_for_all(app, &shipments, &json!({ "undo": { "note": "Measured" } }))?;
    }
    Ok(json!({ "shipments": changed, "preview_ms": preview_ms, "sign_ms": sign_ms }))
}

fn measure(path: &Path, bench: &BenchArgs) -> Result<Value, UserError> {
    let start = Instant::now();
    let is_new = !path.join("ledger.db").exists();
    if is_new {
        fill::fill(&open(path)?, bench.shipments.max(1), bench.events)?;
    }
    let fill_s = is_new.then(|| start.elapsed().as_secs());
    let app = open(path)?;
    call(&app, json!({ "call": "unlock", "passphrase": PASSPHRASE }))?;
    app.workspace()?.node.wait_for_views();
    let catch_up_ms = timed(&app, json!({ "call": "home" }))?.1;
    let board = page(json!({}));
    let trains = json!({ "call": "train-page", "offset": 0, "limit": 8 });
    let (first, first_ms) = timed(&app, board.clone())?;
    let first_ms = first_ms + timed(&app, trains.clone())?.1;
    let shipments = first["chips"]["all"].as_u64().unwrap_or(0);
    let records = json!({ "call": "records", "from": null, "to": null, "height": null, "offset": 0, "limit": 1 });
    let records = call(&app, records)?["total"].take();
    let open_ms = median_ms(&app, &board)? + median_ms(&app, &trains)?;
    let filters = measure_filters(&app, shipments as usize)?;
    let scans = measure_scans(&app)?;
    let milestone = measure_milestone(&app)?;
    let home = json!({ "call": "home", "limit": 10 });
    let home_after_milestone_ms = timed(&app, home.clone())?.1;
    Ok(json!({
        "shipments": shipments,
        "open_shipments": first["total"],
        "records": records,
        "fill_s": fill_s,
        "first_open_ms": round_to_thousandths(first_ms),
        "open_ms": round_to_thousandths(open_ms),
        "slowest_filter_ms": filters.values().filter_map(Value::as_f64).fold(0.0, f64::max),
        "filter_ms": filters,
        "scan_p50_ms": quantile(&scans, 0.5),
        "scan_p99_ms": quantile(&scans, 0.99),
        "milestone": milestone,
        "catch_up_ms": catch_up_ms,
        "home_after_milestone_ms": home_after_milestone_ms,
        "home_ms": median_ms(&app, &home)?,
    }))
}
