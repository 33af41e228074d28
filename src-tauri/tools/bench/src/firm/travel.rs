//! Benchmarks a laptop: its write-ahead logs after much work, and its first sorted list in another time zone.

use super::{fill, in_folder, list};
use crate::BenchArgs;
use crate::app_calls::{call, open, timed};
use crate::measure::{file_size, in_own_process_with, round_to_thousandths};
use crate::network::bench_error;
use app::{App, UserError};
use serde_json::{Value, json};
use std::path::Path;
use std::time::Duration;

/// Three of the intervals at which the logs are checked.
const IDLE_TIME: Duration = Duration::from_secs(15);

/// `bench travel`.
pub fn run(bench: &BenchArgs) -> Result<Value, UserError> {
    match &bench.folder {
        Some(folder) => {
            let app = open(folder)?;
            app.unlock_for_reading(crate::app_calls::PASSPHRASE)?;
            Ok(json!({ "list_ms": sorted_list_ms(&app)? }))
        }
        None => in_folder(bench, "travel", measure),
    }
}

/// This list waits for the read model.
fn sorted_list_ms(app: &App) -> Result<f64, UserError> {
    Ok(timed(app, list("invoices", "balance", true))?.1)
}

fn logs_mb(folder: &Path) -> Result<f64, UserError> {
    let mut bytes = 0.0;
    for entry in std::fs::read_dir(folder).map_err(bench_error)? {
        let path = entry.map_err(bench_error)?.path();
        if path.extension().is_some_and(|ending| ending == "db-wal") {
            bytes += file_size(&path);
        }
    }
    Ok(round_to_thousandths(bytes / 1e6))
}

fn measure(folder: &Path, orders: usize) -> Result<Value, UserError> {
    let app = open(folder)?;
    fill::fill(&app, orders, false)?;
    let after_work_mb = logs_mb(folder)?;
    call(&app, json!({ "call": "change-time-zone", "zone": "Asia/Shanghai" }))?;
    let rebuilt_ms = sorted_list_ms(&app)?;
    std::thread::sleep(IDLE_TIME);
    let idle_mb = logs_mb(folder)?;
    drop(app);

    let at_home = in_own_process_with(&["travel"], folder, &[("TZ", "CST-8")])?;
    let abroad = in_own_process_with(&["travel"], folder, &[("TZ", "CET-1")])?;
    let share = abroad["list_ms"]
        .as_f64()
        .map(|ms| round_to_thousandths(ms / rebuilt_ms));
    Ok(json!({
        "orders": orders,
        "logs_mb": { "after_work": after_work_mb, "idle": idle_mb },
        "list_ms": { "rebuilt": rebuilt_ms, "at_home": at_home["list_ms"], "abroad": abroad["list_ms"] },
        "abroad_to_rebuilt": share,
    }))
}
