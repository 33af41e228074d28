//! The soak: four validators and three trading desktops, all as processes, under steady load and repeated kills.
//! Nothing that was acknowledged may be lost, and memory must stay flat.

mod alliance;
mod check;
mod faults;
mod link;
mod load;
mod memory;
mod process;
mod trade;

use crate::BenchArgs;
use crate::measure::round_to_thousandths;
use crate::network::bench_error;
use crate::solo::scratch_path;
use alliance::{Alliance, eventually};
use app::UserError;
use load::Load;
use process::{Process, lock};
use serde_json::{Value, json};
use std::path::Path;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};
use trade::{Clerk, Journal};

/// Runs the soak. Its folders are deleted unless `--keep` names a place for them.
pub fn run(bench: &BenchArgs) -> Result<Value, UserError> {
    if let Some(path) = &bench.keep {
        return measure(path, bench);
    }
    let path = scratch_path("soak")?;
    let outcome = measure(&path, bench);
    // Best-effort cleanup: a failure does not affect the result.
    let _ignored = std::fs::remove_dir_all(&path);
    outcome
}

fn measure(path: &Path, bench: &BenchArgs) -> Result<Value, UserError> {
    let started = Instant::now();
    let alliance = Alliance::start(&std::path::absolute(path).map_err(bench_error)?)?;
    let mut load = Load::start(&alliance)?;
    let journal = Mutex::new(Journal::default());
    let is_over = AtomicBool::new(false);
    let (faults, memory) = std::thread::scope(|scope| {
        let alliance = &alliance;
        let journal = &journal;
        let is_over = &is_over;
        for own in 0..alliance.firms.len() {
            let firms = &alliance.firms;
            scope.spawn(move || Clerk { firms, own, journal }.run(is_over));
        }
        let load = &mut load;
        let loading = scope.spawn(move || load.run(bench.rate, is_over));
        let watching = scope.spawn(move || memory::watch(alliance, is_over));
        let faults = faults::inject(alliance, bench.seed, Duration::from_secs(bench.seconds));
        is_over.store(true, Ordering::Relaxed);
        loading.join().map_err(|_| bench_error("the load stopped"))??;
        let memory = watching.join().map_err(|_| bench_error("sampling stopped"))??;
        Ok::<_, UserError>((faults?, memory))
    })?;

    let drained = eventually(|| load.advance() == 0 && alliance.processes().all(Process::has_sent_all));
    let journal = lock(&journal);
    let sealed = check::sealed_items(&alliance, &journal.sealed);
    let rejections = check::rejections(&alliance)?;
    let double_votes = check::double_votes(&alliance)?;
    let cpu_ms = faults.cpu_ms + alliance.processes().map(Process::kill).sum::<f64>();
    let cores = cpu_ms / 1_000.0 / started.elapsed().as_secs_f64();
    let placed = load.acknowledged.iter().map(|(id, position)| (*id, Some(*position)));
    let records: Vec<_> = placed.chain(journal.records.iter().map(|id| (*id, None))).collect();
    Ok(json!({
        "seconds": bench.seconds,
        "rate": bench.rate,
        "seed": bench.seed,
        "cores": round_to_thousandths(cores),
        "faults": faults,
        "acknowledged": { "load": load.acknowledged.len(), "desktops": journal.records.len() },
        "drained": drained,
        "call_errors": journal.errors,
        "rejections": rejections,
        "sealed": sealed,
        "double_votes": double_votes,
        "checked": check::ledgers(&alliance, &records)?,
        "memory": memory,
    }))
}
