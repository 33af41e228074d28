//! Benchmarks the latency from *Sign* to *Confirmed* for a single record on its author's light node, using the same
//! calls as the UI.

use super::measure::{quantile, round_to_thousandths};
use super::network::{BenchNetwork, LATENCY_SAMPLES, STALL_TIMEOUT, bench_error};
use super::solo::scratch_path;
use super::traffic::Traffic;
use app::{App, Options, UserError};
use base::convert::encode_base64;
use ledger::Party;
use node::{Clock, SystemClock};
use serde_json::{Value, json};
use std::path::Path;
use std::sync::mpsc::{Receiver, channel};
use std::time::{Duration, Instant};

/// Fallback polling interval, because no event signals a delay.
const POLL_INTERVAL: Duration = Duration::from_millis(250);

/// Runs `validators` validators in separate processes; this process is the desktop.
pub fn run(validators: usize) -> Result<Value, UserError> {
    let path = scratch_path("desktop")?;
    let outcome = measure(&path, validators);
    // Best-effort cleanup: a failure does not affect the result.
    let _ignored = std::fs::remove_dir_all(&path);
    outcome
}

/// Drives the application as the UI does: it queries again after each change event.
pub(super) struct Desktop {
    app: App,
    changes: Receiver<()>,
}

impl Desktop {
    fn open(folder: &Path) -> Result<Self, UserError> {
        let app = App::open(Options {
            data: Some(folder.to_path_buf()),
        })?;
        let (sender, changes) = channel();
        app.subscribe(Box::new(move |_| {
            // The receiver is gone once the benchmark is over.
            let _ignored = sender.send(());
        }));
        Ok(Self { app, changes })
    }

    pub(super) fn call(&self, call: Value) -> Result<Value, UserError> {
        self.app.call(call).map_err(bench_error)
    }

    /// Repeats a call after each change until the reply satisfies the predicate.
    fn wait_until(&self, call: &Value, predicate: impl Fn(&Value) -> bool) -> Result<(), UserError> {
        let started = Instant::now();
        while started.elapsed() < STALL_TIMEOUT {
            if predicate(&self.call(call.clone())?) {
                return Ok(());
            }
            // Query again on an event or on timeout.
            let _changed = self.changes.recv_timeout(POLL_INTERVAL);
        }
        Err(bench_error(format!("nothing comes of {call}")))
    }

    /// Reviews and signs a product. Returns the milliseconds from *Sign* to *Confirmed*, and whether the sign call
    /// itself returned *Confirmed*.
    pub(super) fn sign_and_time(&self, number: usize) -> Result<(f64, bool), UserError> {
        let name = json!({ "en": format!("Duvet cover {number}") });
        let body = json!({ "number": format!("DUVET-{number}"), "name": name, "unit": "H87" });
        let payload = json!({ "kind": "supply-chain.product-defined.1", "body": body });
        let review = self.call(json!({ "call": "review", "payloads": [payload] }))?;
        let start = Instant::now();
        let signed = self.call(json!({ "call": "sign", "review": review["review"], "draft": null }))?;
        let at_once = signed["records"][0][1] == "confirmed";
        if !at_once {
            let ask = json!({ "call": "record", "id": signed["records"][0][0] });
            self.wait_until(&ask, |record| record["entry"]["status"] == "confirmed")?;
        }
        Ok((start.elapsed().as_secs_f64() * 1000.0, at_once))
    }
}

/// Sets up the alliance and has it admit a desktop.
pub(super) fn join(network: &BenchNetwork, path: &Path, validators: usize) -> Result<Desktop, UserError> {
    let mut traffic = Traffic::new(network.genesis.network(), SystemClock.now(), 1)?;
    let committed = network.submit_sequentially(&traffic.alliance_setup_records(validators)?, 0)?;
    join_with(network, path, |party| {
        let votes = traffic.admission_votes(validators, party)?;
        network.submit_sequentially(&[votes], committed).map(drop)
    })
}

/// Opens a desktop that joins by invitation, has `admit` deal with its firm, and waits until that is registered.
pub(super) fn join_with(
    network: &BenchNetwork,
    path: &Path,
    admit: impl FnOnce(&Party) -> Result<(), UserError>,
) -> Result<Desktop, UserError> {
    let desktop = Desktop::open(&path.join("desktop"))?;
    let profile =
        json!({ "name": { "en": "Rheinbett Trading" }, "country": "DE", "identifiers": [], "roles": ["buyer"] });
    let invitation = encode_base64(network.invitation().to_text().as_bytes());
    let session = desktop.call(json!({
        "call": "set-up", "profile": profile, "passphrase": "only to measure", "invitation": invitation,
    }))?;
    let party: Party = serde_json::from_value(session["party"].clone()).map_err(bench_error)?;
    admit(&party)?;
    desktop.wait_until(&json!({ "call": "session" }), |session| {
        !session["party_view"].is_null() && session["unsent"] == 0
    })?;
    Ok(desktop)
}

fn measure(path: &Path, validators: usize) -> Result<Value, UserError> {
    let network = BenchNetwork::start(path, validators)?;
    let desktop = join(&network, path, validators)?;
    let mut latencies = Vec::with_capacity(LATENCY_SAMPLES);
    let mut at_once = 0;
    for number in 0..LATENCY_SAMPLES {
        let (ms, now) = desktop.sign_and_time(number)?;
        latencies.push(ms);
        at_once += usize::from(now);
    }
    latencies.sort_by(f64::total_cmp);
    Ok(json!({
        "validators": validators,
        "records": latencies.len(),
        "p50_ms": round_to_thousandths(quantile(&latencies, 0.5)),
        "p99_ms": round_to_thousandths(quantile(&latencies, 0.99)),
        "most_ms": round_to_thousandths(quantile(&latencies, 1.0)),
        "confirmed_by_sign": at_once,
    }))
}
