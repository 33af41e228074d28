//! Benchmarks the import of a forwarder's sheet through the calls of the UI, from reading the file until the list shows
//! its rows, which waits for the read model. Each import has a process of its own, so that the peak of memory is its own.

mod sheet;

use super::BenchArgs;
use super::measure::{cpu_ms, file_size, in_own_process, peak_resident_bytes, round_to_thousandths};
use super::network::bench_error;
use super::solo::scratch_path;
use app::{App, Options, UserError};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use sheet::Sheet;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

const PASSPHRASE: &str = "only to measure";
const SHEET_FILE: &str = "sheet";
const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// `bench import`: imports `records` shipments as CSV, the same sheet with changes, a tenth of it, and it as XLSX.
pub fn run(bench: &BenchArgs) -> Result<Value, UserError> {
    if let Some(folder) = &bench.folder {
        return import(folder);
    }
    let path = scratch_path("import")?;
    let outcome = measure(&path, bench.records);
    let _ignored = std::fs::remove_dir_all(&path);
    outcome
}

fn measure(path: &Path, rows: usize) -> Result<Value, UserError> {
    let sheet = |rows: usize, is_next_day: bool| Sheet { rows, is_next_day };
    let tenth = import_apart(&path.join("tenth"), sheet(rows.div_ceil(10), false).csv())?;
    let mut report = import_apart(&path.join("csv"), sheet(rows, false).csv())?;
    report["next_day"] = import_apart(&path.join("csv"), sheet(rows, true).csv())?;
    report["xlsx"] = import_apart(&path.join("xlsx"), sheet(rows, false).xlsx()?)?;
    let seconds = |report: &Value| report["seconds"].as_f64().unwrap_or_default();
    report["ratio"] = json!(round_to_thousandths(seconds(&report) / seconds(&tenth)));
    report["tenth"] = tenth;
    Ok(report)
}

fn import_apart(folder: &Path, file: Vec<u8>) -> Result<Value, UserError> {
    std::fs::create_dir_all(folder).map_err(bench_error)?;
    std::fs::write(folder.join(SHEET_FILE), file).map_err(bench_error)?;
    let mut report = in_own_process(&["import"], folder)?;
    let files = files_in(&folder.join("data"))?;
    report["disk_mb"] = json!(megabytes(&files));
    node::Keystore::open_in(&folder.join("data"), &node::KeyLock::Passphrase(PASSPHRASE.to_owned()))?;
    for file in files
        .iter()
        .filter(|file| file.extension().is_some_and(|end| end == "db"))
    {
        let name = file.file_name().unwrap_or_default().to_string_lossy();
        for (table, bytes) in node::table_bytes(file)? {
            let sum = &mut report["table_bytes"][&*name][table];
            *sum = json!(sum.as_i64().unwrap_or(0) + bytes);
        }
    }
    Ok(report)
}

/// The files in a folder and below it.
fn files_in(folder: &Path) -> Result<Vec<PathBuf>, UserError> {
    let mut files = Vec::new();
    for entry in std::fs::read_dir(folder).map_err(bench_error)? {
        match entry.map_err(bench_error)?.path() {
            path if path.is_dir() => files.extend(files_in(&path)?),
            path => files.push(path),
        }
    }
    Ok(files)
}

fn megabytes(files: &[PathBuf]) -> f64 {
    (files.iter().map(|file| file_size(file)).sum::<f64>() / 1e6).round()
}

/// Imports the sheet in a folder into the ledger beside it, which is created if there is none.
fn import(folder: &Path) -> Result<Value, UserError> {
    let app = App::open(Options {
        data: Some(folder.join("data")),
    })?;
    let call = |request: Value| app.call(request).map_err(bench_error);
    let profile = json!({"name": {"en": "Bench"}, "country": "CN", "identifiers": [], "roles": ["exporter"]});
    call(if call(json!({"call": "session"}))?["stage"] == "first-run" {
        json!({"call": "set-up", "profile": profile, "passphrase": PASSPHRASE})
    } else {
        json!({"call": "unlock", "passphrase": PASSPHRASE})
    })?;
    let start = Instant::now();
    let cpu_before = cpu_ms();
    let elapsed = || round_to_thousandths(start.elapsed().as_secs_f64());
    let options = json!({"max_problems": 2000});
    let mut request = json!({"call": "import-preview", "name": SHEET_FILE, "options": options});
    let file = STANDARD.encode(std::fs::read(folder.join(SHEET_FILE)).map_err(bench_error)?);
    request["file"] = Value::String(file);
    let preview = call(request)?;
    let preview_seconds = elapsed();
    let preview_peak = peak_resident_bytes();
    let id = &preview["import"];
    let mapping = &preview["mapping"];
    let mut progress = call(json!({"call": "import-start", "import": id, "mapping": mapping, "mended": []}))?;
    while progress["state"] == "running" {
        std::thread::sleep(POLL_INTERVAL);
        progress = call(json!({"call": "import-progress", "import": id}))?;
    }
    app.workspace()?.node.wait_for_views();
    let stored_seconds = elapsed();
    let stored_cpu_seconds = (cpu_ms() - cpu_before) / 1e3;
    let list = call(
        json!({"call": "list", "table": "shipments", "text": "", "chip": "all", "sort": "at",
        "descending": true, "offset": 0, "limit": 100}),
    )?;
    Ok(json!({
        "rows": progress["report"]["rows"],
        "columns_read": mapping["columns"].as_object().map(serde_json::Map::len),
        "accepted": progress["report"]["accepted"],
        "listed": list["total"],
        "state": progress["state"],
        "seconds": elapsed(),
        "stored_seconds": stored_seconds,
        "stored_cpu_seconds": stored_cpu_seconds,
        "cpu_seconds": (cpu_ms() - cpu_before) / 1e3,
        "peak_mb": (peak_resident_bytes() / 1e6).round(),
        // With the write-ahead logs, which closing empties.
        "open_disk_mb": megabytes(&files_in(&folder.join("data"))?),
        "preview_seconds": preview_seconds,
        "preview_peak_mb": (preview_peak / 1e6).round(),
        "preview_bytes": preview.to_string().len(),
    }))
}
