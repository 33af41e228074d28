//! Benchmarks the cost of serving light nodes, and the bandwidth that an idle light node uses.

mod desktops;
mod poller;
mod schedule;

use super::light::{CountingProxy, serve_chain, wait_until};
use super::measure::{cpu_ms, round_to_thousandths};
use super::network::{bench_error, vote_key};
use super::served_chain::{BYSTANDER, READER, ServedChain};
use super::solo::scratch_path;
use app::UserError;
use ledger::light::page::{HeadersRequest, Known, PageRequest};
use ledger::{Anchor, Party, Subject, Trusted};
use node::sans_io::{Driver, DriverConfig, Timeouts};
use node::{Clock, DataFolder, Node, Options, SystemClock};
use serde_json::{Value, json};
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

/// Minimum CPU time spent repeating each request, in milliseconds: the kernel counts in hundredths of a second.
const MIN_CPU_MS: f64 = 1_000.0;
/// How long a synced light node is observed. It polls every two seconds.
const IDLE_WINDOW: Duration = Duration::from_secs(24);
/// Sync rounds of a light node in that time.
const IDLE_SYNC_ROUNDS: f64 = 12.0;

/// `bench answers`: a chain of `blocks` blocks, of which some have 480 records and most none.
pub fn run(blocks: u64) -> Result<Value, UserError> {
    let path = scratch_path("answers")?;
    let outcome = measure(&path, blocks);
    let _ignored = std::fs::remove_dir_all(&path);
    outcome
}

/// `bench answers --desktops N`: that many desktops poll an alliance at work.
pub fn run_desktops(count: u16, seconds: u64) -> Result<Value, UserError> {
    let path = scratch_path("answers")?;
    let outcome = desktops::measure(&path, count.into(), Duration::from_secs(seconds));
    let _ignored = std::fs::remove_dir_all(&path);
    outcome
}

fn measure(path: &Path, blocks: u64) -> Result<Value, UserError> {
    let (served, shipments) = serve_chain(path, blocks)?;
    let idle = measure_idle(&path.join("idle"), &served)?;
    served.stop();
    let party = served.party(READER);
    let mut driver = Driver::open(DriverConfig {
        folder: path.join("validator"),
        vote_key: Some(Arc::new(vote_key(9))),
        clock: Arc::new(SystemClock) as Arc<dyn Clock>,
        failpoint: None,
        timeouts: Timeouts::default(),
        follow_only: true,
    })?;
    let top = driver.height();
    let full = fullest_block(&driver)?;
    let headers = |from: u64| HeadersRequest { from, known: None };
    let followed: Vec<Subject> = shipments.iter().take(64).cloned().collect();
    let one = shipments.iter().find(|one| one.as_str().starts_with("shipment:"));
    let one = one.cloned().ok_or_else(|| bench_error("no shipment"))?;
    let empty = newest_empty_block(&driver, top)?;
    let bystander = served.party(BYSTANDER);
    let unwritten = (0..64).map(|number| Subject::owned("lot", &bystander, &format!("L-{number}")));
    let unwritten = unwritten.collect::<Result<Vec<_>, _>>().map_err(bench_error)?;
    let cases = [
        ("headers_nothing_new", BenchRequest::Headers(headers(top))),
        ("headers_one_block", BenchRequest::Headers(headers(top - 1))),
        (
            "page_empty_block",
            BenchRequest::Page(Box::new(scan_case(empty, party, &followed))),
        ),
        (
            "page_full_block",
            BenchRequest::Page(Box::new(scan_case(full, bystander, &unwritten))),
        ),
        (
            "page_one_subject",
            BenchRequest::Page(Box::new(subject_case(party, &one))),
        ),
    ];
    let mut measured = serde_json::Map::new();
    for (name, request) in cases {
        measured.insert(name.to_owned(), measure_request(&mut driver, &request)?);
    }
    let set = driver.validators().validators().len();
    Ok(
        json!({"blocks": top, "validators": set, "block_records": driver.records(full)?.len(), "idle": idle, "answers": measured}),
    )
}

enum BenchRequest {
    Headers(HeadersRequest),
    Page(Box<PageCase>),
}

/// A page request for a range of blocks. The response always extends to the newest header.
struct PageCase {
    reader: Party,
    request: PageRequest,
    /// A request for only the blocks after the measured one, whose cost is subtracted.
    baseline: Option<PageRequest>,
}

/// The block with the most records.
fn fullest_block(driver: &Driver) -> Result<u64, UserError> {
    let mut best = (0, 1);
    for height in 1..=driver.height().min(400) {
        best = best.max((driver.records(height)?.len(), height));
    }
    Ok(best.1)
}

/// The newest block without records.
fn newest_empty_block(driver: &Driver, top: u64) -> Result<u64, UserError> {
    for height in (1..=top).rev() {
        if driver.records(height)?.is_empty() {
            return Ok(height);
        }
    }
    Err(bench_error("no block without records"))
}

/// Scans from a block onwards for records that name `party` or write one of `watched`.
fn scan_case(height: u64, party: Party, watched: &[Subject]) -> PageCase {
    let keys: Vec<u8> = watched
        .iter()
        .flat_map(|subject| subject.index_key().0.into_iter().take(4))
        .collect();
    let from = |from| PageRequest {
        from: Some(from),
        keys: hex::encode(&keys),
        parties: vec![party],
        ..PageRequest::default()
    };
    PageCase {
        reader: party,
        request: from(height - 1),
        baseline: Some(from(height)),
    }
}

/// Requests all records of one subject.
fn subject_case(reader: Party, subject: &Subject) -> PageCase {
    let subjects = vec![Known {
        have: 0,
        subject: subject.clone(),
    }];
    let request = PageRequest {
        subjects,
        ..PageRequest::default()
    };
    PageCase {
        reader,
        request,
        baseline: None,
    }
}

/// Measures the CPU time of one response in microseconds, including serialisation, and the request and response sizes.
fn measure_request(driver: &mut Driver, request: &BenchRequest) -> Result<Value, UserError> {
    match request {
        BenchRequest::Headers(request) => {
            let request_bytes = serde_json::to_vec(request).map_err(bench_error)?;
            let (micros, bytes) = measure_cpu(|| {
                let request = serde_json::from_slice(&request_bytes).map_err(bench_error)?;
                serde_json::to_vec(&driver.headers_for(&request)?).map_err(bench_error)
            })?;
            Ok(json!({"asked_bytes": request_bytes.len(), "bytes": bytes, "cpu_us": round_to_thousandths(micros)}))
        }
        BenchRequest::Page(case) => {
            let request_bytes = serde_json::to_vec(&case.request).map_err(bench_error)?;
            let (micros, bytes) = measure_cpu(|| serve_page(driver, &case.reader, &request_bytes))?;
            let mut beyond = 0.0;
            if let Some(request) = &case.baseline {
                let request_bytes = serde_json::to_vec(request).map_err(bench_error)?;
                beyond = measure_cpu(|| serve_page(driver, &case.reader, &request_bytes))?.0;
            }
            let block_micros = case.baseline.as_ref().map(|_| round_to_thousandths(micros - beyond));
            Ok(
                json!({"asked_bytes": request_bytes.len(), "bytes": bytes, "cpu_us": round_to_thousandths(micros), "block_us": block_micros}),
            )
        }
    }
}

fn serve_page(driver: &mut Driver, reader: &Party, request_bytes: &[u8]) -> Result<Vec<u8>, UserError> {
    let request = serde_json::from_slice(request_bytes).map_err(bench_error)?;
    let page = driver
        .page_for_reader(Some(reader), &request)?
        .ok_or_else(|| bench_error("no block yet"))?;
    page.to_bytes().map_err(bench_error)
}

fn measure_cpu(mut answer: impl FnMut() -> Result<Vec<u8>, UserError>) -> Result<(f64, usize), UserError> {
    let bytes = answer()?.len();
    let started = cpu_ms();
    let mut count = 0.0;
    loop {
        for _ in 0..20 {
            answer()?;
            count += 1.0;
        }
        let spent = cpu_ms() - started;
        if spent >= MIN_CPU_MS {
            return Ok((spent * 1_000.0 / count, bytes));
        }
    }
}

/// Measures one sync round of an idle, synced light node over HTTPS: bytes in both directions and CPU time of both
/// ends.
fn measure_idle(path: &Path, served: &ServedChain) -> Result<Value, UserError> {
    let wire = CountingProxy::start(served.address)?;
    let folder = DataFolder::open(path)?;
    Node::prepare_light(&folder, &Trusted::from_anchor(&Anchor::of(served.genesis.clone())))?;
    let node = Arc::new(Node::open_with(&folder, Options::new(None, Arc::new(SystemClock)))?);
    let network = served.connect(&node, wire.address, BYSTANDER)?;
    let newest = served.height();
    wait_until(Instant::now(), || {
        Ok(node.head().is_some_and(|head| head.height >= newest))
    })?;
    // Wait for the first scan and for the subjects that it names.
    std::thread::sleep(Duration::from_secs(8));
    let bytes = wire.bytes.load(Ordering::Relaxed);
    let cpu = cpu_ms();
    std::thread::sleep(IDLE_WINDOW);
    let bytes = wire.bytes.load(Ordering::Relaxed) - bytes;
    let cpu = cpu_ms() - cpu;
    network.stop();
    node.close();
    Ok(
        json!({"look_bytes": round_to_thousandths(bytes as f64 / IDLE_SYNC_ROUNDS), "look_cpu_ms_both_ends": round_to_thousandths(cpu / IDLE_SYNC_ROUNDS)}),
    )
}
