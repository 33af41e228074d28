//! Measurement helpers for benchmarks: CPU time, memory, file size and quantiles.

use super::network::bench_error;
use app::UserError;
use serde_json::Value;
use std::path::Path;
use std::process::{Command, Stdio};

/// Processor time of this process so far, in milliseconds. Linux counts in hundredths of a second; elsewhere it is
/// NaN, which reports show as `null`.
pub fn cpu_ms() -> f64 {
    process_cpu_ms(std::process::id())
}

/// As [`cpu_ms`], of another process.
pub fn process_cpu_ms(process: u32) -> f64 {
    if !cfg!(target_os = "linux") {
        return f64::NAN;
    }
    let text = std::fs::read_to_string(format!("/proc/{process}/stat")).unwrap_or_default();
    // The second field is a name in brackets that may hold spaces; utime and stime are the 14th and 15th.
    let fields: Vec<&str> = text.rsplit(')').next().unwrap_or("").split_whitespace().collect();
    let ticks = |at: usize| fields.get(at).and_then(|text| text.parse::<f64>().ok()).unwrap_or(0.0);
    (ticks(11) + ticks(12)) * 10.0
}

/// Bytes that a process has written to storage so far (Linux; NaN elsewhere).
pub fn process_written_bytes(process: u32) -> f64 {
    let text = std::fs::read_to_string(format!("/proc/{process}/io")).unwrap_or_default();
    let bytes = text
        .lines()
        .find_map(|line| line.strip_prefix("write_bytes: ")?.parse().ok());
    bytes.unwrap_or(f64::NAN)
}

/// Resident memory of this process in bytes.
pub fn resident_bytes() -> f64 {
    memory_stats::memory_stats().map_or(f64::NAN, |memory| memory.physical_mem as f64)
}

/// The most resident memory that this process has had, in bytes (Linux; 0 elsewhere).
pub fn peak_resident_bytes() -> f64 {
    let text = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let line = text.lines().find_map(|line| line.strip_prefix("VmHWM:"));
    let kibibytes = line.and_then(|line| line.split_whitespace().next()?.parse::<f64>().ok());
    kibibytes.unwrap_or(0.0) * 1024.0
}

/// As [`resident_bytes`], of another process (Linux; 0 elsewhere).
pub fn process_resident_bytes(process: u32) -> f64 {
    let text = std::fs::read_to_string(format!("/proc/{process}/statm")).unwrap_or_default();
    text.split_whitespace()
        .nth(1)
        .and_then(|pages| pages.parse::<f64>().ok())
        .unwrap_or(0.0)
        * 4096.0
}

/// Runs a benchmark on a folder in a new process, whose peak of memory is then its own.
pub fn in_own_process(args: &[&str], folder: &Path) -> Result<Value, UserError> {
    in_own_process_with(args, folder, &[])
}

/// Like [`in_own_process`], with these environment variables.
pub fn in_own_process_with(args: &[&str], folder: &Path, variables: &[(&str, &str)]) -> Result<Value, UserError> {
    let output = Command::new(std::env::current_exe().map_err(bench_error)?)
        .arg("bench")
        .args(args)
        .args(["--json", "--folder"])
        .arg(folder)
        // The allocator's default, which `sealroad import` has too.
        .env("MIMALLOC_PURGE_DELAY", "1000")
        .envs(variables.iter().copied())
        .stderr(Stdio::inherit())
        .output()
        .map_err(bench_error)?;
    if !output.status.success() {
        return Err(bench_error(String::from_utf8_lossy(&output.stdout)));
    }
    serde_json::from_slice(&output.stdout).map_err(bench_error)
}

/// The size of a file in bytes, 0 if it is not there.
pub fn file_size(path: &Path) -> f64 {
    std::fs::metadata(path).map_or(0.0, |data| data.len() as f64)
}

/// The quantile `share` of sorted values.
pub fn quantile(sorted: &[f64], share: f64) -> f64 {
    let at = (share * (sorted.len().saturating_sub(1)) as f64).round() as usize;
    sorted.get(at).copied().unwrap_or(0.0)
}

/// Rounds to three decimal places.
pub fn round_to_thousandths(value: f64) -> f64 {
    (value * 1000.0).round() / 1000.0
}
