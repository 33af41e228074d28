//! Measures the time and the peak of memory of each phase of a move.

use crate::measure::{peak_resident_bytes, round_to_thousandths};
use serde::Serialize;
use serde_json::json;
use std::path::Path;
use std::sync::mpsc::{Receiver, RecvTimeoutError};
use std::time::{Duration, Instant};

const WATCH_INTERVAL: Duration = Duration::from_millis(50);

/// In order. One that is too short to be seen counts as part of the one before.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Phase {
    Opening,
    Preview,
    Plan,
    /// Submits the open business, and plans once more.
    Sending,
    /// Signs the finished deals into the archive.
    Signing,
    Switch,
    Tables,
    ReadModel,
    /// What is left of mailing the archive and the private fields, which begins beside the read model.
    Mail,
    Recall,
}

#[derive(Serialize)]
pub struct Measured {
    phase: Phase,
    seconds: f64,
    pub peak_mb: f64,
}

/// No call is answered while the ledger is closed, so these phases are told by the files in the folder.
fn phase_on_disk(folder: &Path) -> Phase {
    let moving = folder.join(node::MOVING_DIR);
    if folder.join(node::ARCHIVE_FILE).exists() && !moving.exists() {
        Phase::Tables
    } else if moving.join(node::ARCHIVE_FILE).exists() {
        Phase::Switch
    } else if moving.join(node::ARCHIVE_DRAFT_FILE).exists() {
        Phase::Signing
    } else {
        Phase::Opening
    }
}

fn end_phase(phase: Phase, started: Instant) -> Measured {
    let measured = Measured {
        phase,
        seconds: round_to_thousandths(started.elapsed().as_secs_f64()),
        peak_mb: (peak_resident_bytes() / 1e6).round(),
    };
    // Linux resets the peak. Where it refuses, each phase reports the highest so far.
    let _unsupported = std::fs::write("/proc/self/clear_refs", "5");
    // A long run that is interrupted keeps these figures.
    eprintln!("{}", json!(measured));
    measured
}

/// Follows the move in a folder, and the phases that are announced, until their sender is dropped.
pub fn watch(folder: &Path, announced: &Receiver<Phase>) -> Vec<Measured> {
    let mut phases = Vec::new();
    let mut current = Phase::Opening;
    let mut started = Instant::now();
    loop {
        let seen = match announced.recv_timeout(WATCH_INTERVAL) {
            Ok(phase) => phase,
            Err(RecvTimeoutError::Timeout) => phase_on_disk(folder),
            Err(RecvTimeoutError::Disconnected) => break,
        };
        if seen > current {
            phases.push(end_phase(current, started));
            current = seen;
            started = Instant::now();
        }
    }
    phases.push(end_phase(current, started));
    phases
}
