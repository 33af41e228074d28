//! Benchmarks the consensus throughput of validator processes over HTTPS, against the machine's baseline.

use super::measure::{process_cpu_ms, process_written_bytes, quantile, round_to_thousandths};
use super::pacer::Pacer;
use super::solo::{scratch_path, verify_sample};
use super::traffic::{FIRM_COUNT, Traffic, build_payload};
use super::workload::{RECORDS_PER_REQUEST, Workload, count_kinds, encode_request, split_requests};
use app::{ErrorCode, UserError};
use ledger::{Clock as GenesisClock, Genesis, Hash, Profile, Record, SecretKey, Validator, ValidatorSet};
use node::transport::{
    Address, Limits, Path as Asked, PeerRequest, PeerService, Reply, Role, Transport, TransportConfig,
};
use node::{Clock, DataFolder, Invitation, Node, Options, Outcome, SystemClock, ValidatorDescriptor};
use serde_json::{Value, json};
use std::io::{BufRead, BufReader};
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdin, Command, Stdio};
use std::sync::atomic::{AtomicBool, AtomicU64, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};
use systems::alliance::records::DEFAULT_DIFFICULTY;

/// Maximum records in flight across all clients.
pub(super) const MAX_IN_FLIGHT: u64 = 16_000;
/// How long a throttled client sleeps before it retries.
pub(super) const THROTTLE_SLEEP: Duration = Duration::from_millis(4);
/// The first part of the run is not counted: connections, caches, the first blocks.
const WARM_UP: Duration = Duration::from_secs(2);
/// Records are signed in advance for this share of the baseline. A run that uses them up ends early.
const MAX_BOUND_RATIO: f64 = 0.9;
/// The target is this rate, in records per second, or [`TARGET_BOUND_RATIO`] of the baseline if that is less.
const TARGET_PER_S: f64 = 10_000.0;
const TARGET_BOUND_RATIO: f64 = 0.8;
/// Number of records used to measure the baseline.
const BASELINE_RECORDS: usize = 50_000;
/// Number of single records whose latency is measured afterwards.
pub(super) const LATENCY_SAMPLES: usize = 200;
/// The benchmark aborts after this long without progress.
pub(super) const STALL_TIMEOUT: Duration = Duration::from_secs(60);
/// Tells a validator's process that the loopback address stands for the addresses of many clients.
const MANY_CLIENTS_VARIABLE: &str = "SEALROAD_BENCH_MANY_CLIENTS";

/// Derives a throwaway key from its purpose and the validator's index.
fn derive_key(purpose: &str, index: usize) -> SecretKey {
    SecretKey::from_seed(Hash::of(format!("sealroad-bench {purpose} {index}").as_bytes()).as_bytes())
}

/// The vote key of the validator with this index.
pub fn vote_key(index: usize) -> SecretKey {
    derive_key("vote", index)
}

/// The node key of the validator with this index.
pub fn node_key(index: usize) -> SecretKey {
    derive_key("node", index)
}

/// Production limits, except for request rates raised to what the benchmark needs.
pub fn bench_limits() -> Limits {
    let mut limits = Limits::for_this_process();
    for row in &mut limits.routes {
        if matches!(row.path, Asked::Records | Asked::RecordStatus) {
            (row.per_minute, row.burst) = (1_000_000, 10_000);
        }
    }
    if std::env::var_os(MANY_CLIENTS_VARIABLE).is_some() {
        limits.connections_per_address = limits.connections;
    }
    limits
}

pub(super) fn bench_error(what: impl std::fmt::Display) -> UserError {
    UserError::new(ErrorCode::BenchBroken).with("what", what)
}

/// A validator's process and its last reported record counts.
struct ValidatorProcess {
    child: Child,
    input: Option<ChildStdin>,
    counts: Arc<RecordCounts>,
}

#[derive(Default)]
struct RecordCounts {
    height: AtomicU64,
    committed: AtomicU64,
    /// Those in the index of readers.
    indexed: AtomicU64,
}

impl ValidatorProcess {
    fn start(folder: &Path, index: usize, has_many_clients: bool) -> Result<Self, UserError> {
        let own = std::env::current_exe().map_err(bench_error)?;
        let mut child = Command::new(own)
            .args(["bench", "validator", "--seat", &index.to_string(), "--folder"])
            .arg(folder)
            .envs(has_many_clients.then_some((MANY_CLIENTS_VARIABLE, "1")))
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .map_err(bench_error)?;
        let input = child.stdin.take();
        let output = child.stdout.take();
        let counts = Arc::new(RecordCounts::default());
        let reported = Arc::clone(&counts);
        std::thread::spawn(move || {
            let lines = output.into_iter().flat_map(|output| BufReader::new(output).lines());
            for line in lines.map_while(Result::ok) {
                let line: Value = serde_json::from_str(&line).unwrap_or_default();
                for (name, count) in [
                    ("height", &reported.height),
                    ("records", &reported.committed),
                    ("indexed", &reported.indexed),
                ] {
                    count.fetch_max(line[name].as_u64().unwrap_or(0), Ordering::Relaxed);
                }
            }
        });
        Ok(Self { child, input, counts })
    }

    /// Closes its input, and waits until it has closed its ledger.
    fn stop(mut self) -> Result<(), UserError> {
        drop(self.input.take());
        let ended = self.child.wait().map_err(bench_error)?;
        if ended.success() {
            Ok(())
        } else {
            Err(bench_error(ended))
        }
    }
}

impl Drop for ValidatorProcess {
    fn drop(&mut self) {
        drop(self.input.take());
        let _ended = self.child.kill();
        let _waited = self.child.wait();
    }
}

/// A benchmark network of validator processes on this machine.
pub(super) struct BenchNetwork {
    path: PathBuf,
    pub(super) genesis: Genesis,
    descriptors: Vec<ValidatorDescriptor>,
    processes: Vec<ValidatorProcess>,
    has_many_clients: bool,
}

/// The request handler of a client, which serves nothing.
pub(super) struct NullHandler;

impl PeerService for NullHandler {
    fn role(&self, _peer: &ledger::PublicKey) -> Role {
        Role::Unknown
    }

    fn handle(&self, _from: ledger::PublicKey, _ask: PeerRequest) -> Reply {
        Reply::refused(404, "net.not-served", "a client serves nothing")
    }
}

pub(super) fn free_ports(count: usize) -> Result<Vec<SocketAddr>, UserError> {
    let listeners = (0..count).map(|_| TcpListener::bind((Ipv4Addr::LOCALHOST, 0)));
    let listeners = listeners.collect::<Result<Vec<_>, _>>().map_err(bench_error)?;
    let addresses = listeners.iter().map(TcpListener::local_addr);
    addresses.collect::<Result<_, _>>().map_err(bench_error)
}

/// Records on the first validator's ledger that it is open, and that the others are validators too.
fn found_open(folder: &Path, descriptors: &[ValidatorDescriptor]) -> Result<(), UserError> {
    let folder = DataFolder::open(folder)?;
    let node = Node::open(&folder, Some(vote_key(0)), Arc::new(SystemClock))?;
    let mut traffic = Traffic::new(node.network(), SystemClock.now(), 1)?;
    let [mut records, _] = traffic.setup_records()?;
    records.truncate(1);
    let opening = build_payload(
        "alliance.difficulty-voted.1",
        json!({ "difficulty": DEFAULT_DIFFICULTY }),
    )?;
    records.push(traffic.sign(0, &opening)?);
    let mut others: Vec<&ValidatorDescriptor> = descriptors.iter().skip(1).collect();
    others.sort_by_key(|one| one.vote);
    if !others.is_empty() {
        let changes = others
            .iter()
            .map(|one| json!({ "key": one.vote, "party": one.party, "weight": 1 }));
        let body = json!({ "changes": changes.collect::<Vec<_>>(), "reason": "founding" });
        records.push(traffic.sign(0, &build_payload("alliance.validators-proposed.1", body)?)?);
    }
    for record in records {
        if let Some(Outcome::Refused(violation)) = node.submit(vec![record])?.pop().map(|receipt| receipt.outcome) {
            return Err(violation.into());
        }
    }
    Ok(())
}

impl BenchNetwork {
    pub(super) fn start(path: &Path, validators: usize) -> Result<Self, UserError> {
        Self::start_as(path, validators, Profile::Alliance, false)
    }

    /// Starts an alliance without the limit of connections from one address.
    pub(super) fn start_for_many_clients(path: &Path, validators: usize) -> Result<Self, UserError> {
        Self::start_as(path, validators, Profile::Alliance, true)
    }

    /// Starts an open network as the app founds one: on the founder's own ledger, whose vote adds the other validators.
    pub(super) fn start_open(path: &Path, validators: usize) -> Result<Self, UserError> {
        let network = Self::start_as(path, validators, Profile::Solo, false)?;
        network.wait_for_records(if validators > 1 { 3 } else { 2 })?;
        Ok(network)
    }

    fn start_as(path: &Path, validators: usize, profile: Profile, has_many_clients: bool) -> Result<Self, UserError> {
        let is_open = profile == Profile::Solo;
        let now = SystemClock.now();
        let parties = Traffic::new(Hash::of(b""), now, 1)?.operators(validators);
        let set = parties.iter().enumerate().map(|(index, party)| Validator {
            key: vote_key(index).public(),
            party: *party,
            weight: 1,
        });
        let set = ValidatorSet::new(set.take(if is_open { 1 } else { validators }).collect()).map_err(bench_error)?;
        let genesis = Genesis::new("Bench", profile, GenesisClock::System, now, node::random()?, set);
        let genesis = genesis.map_err(bench_error)?;
        let descriptors = free_ports(validators)?.into_iter().zip(&parties).enumerate();
        let descriptors: Vec<ValidatorDescriptor> = descriptors
            .map(|(index, (address, party))| {
                let vote = vote_key(index).public();
                let node = node_key(index).public();
                ValidatorDescriptor::new(format!("V{index}"), *party, vote, node, vec![Address::from(address)])
            })
            .collect();
        let mut invitation = Invitation::new(genesis.clone(), descriptors.clone());
        invitation.open = is_open;
        let mut running = Vec::with_capacity(validators);
        for index in 0..validators {
            let folder = path.join(format!("validator-{index}"));
            Node::prepare(&DataFolder::open(&folder)?, &genesis)?;
            if is_open && index == 0 {
                found_open(&folder, &descriptors)?;
            }
            invitation.save(&folder)?;
            running.push(ValidatorProcess::start(&folder, index, has_many_clients)?);
        }
        Ok(Self {
            path: path.to_path_buf(),
            genesis,
            descriptors,
            processes: running,
            has_many_clients,
        })
    }

    /// The invitation for a joining node.
    pub(super) fn invitation(&self) -> Invitation {
        let mut invitation = Invitation::new(self.genesis.clone(), self.descriptors.clone());
        invitation.open = self.genesis.profile() == Profile::Solo;
        invitation
    }

    /// Records that all validators have committed.
    pub(super) fn committed_records(&self) -> u64 {
        self.lowest_count(|counts| &counts.committed)
    }

    /// Records that all validators have in their index of readers.
    pub(super) fn indexed_records(&self) -> u64 {
        self.lowest_count(|counts| &counts.indexed)
    }

    /// Stops all validators and returns their folders.
    pub(super) fn stop(self) -> Result<Vec<PathBuf>, UserError> {
        self.processes.into_iter().try_for_each(ValidatorProcess::stop)?;
        let indices = 0..self.descriptors.len();
        Ok(indices
            .map(|index| self.path.join(format!("validator-{index}")))
            .collect())
    }

    /// Stops the last validator.
    pub(super) fn stop_last(&mut self) -> Result<(), UserError> {
        self.processes.pop().map_or(Ok(()), ValidatorProcess::stop)
    }

    /// Starts it again.
    pub(super) fn restart_last(&mut self) -> Result<(), UserError> {
        let index = self.processes.len();
        let folder = self.path.join(format!("validator-{index}"));
        self.processes
            .push(ValidatorProcess::start(&folder, index, self.has_many_clients)?);
        Ok(())
    }

    /// Records that the validator furthest ahead has committed.
    pub(super) fn decided_records(&self) -> u64 {
        let counts = self.processes.iter().map(|one| &one.counts.committed);
        counts.map(|count| count.load(Ordering::Relaxed)).max().unwrap_or(0)
    }

    fn lowest_count(&self, count: fn(&RecordCounts) -> &AtomicU64) -> u64 {
        let reported = self.processes.iter().map(|one| count(&one.counts));
        reported.map(|count| count.load(Ordering::Relaxed)).min().unwrap_or(0)
    }

    pub(super) fn cpu_ms(&self) -> f64 {
        self.cpu_ms_of_each().iter().sum()
    }

    pub(super) fn cpu_ms_of_each(&self) -> Vec<f64> {
        self.processes
            .iter()
            .map(|one| process_cpu_ms(one.child.id()))
            .collect()
    }

    pub(super) fn written_bytes(&self) -> f64 {
        self.processes
            .iter()
            .map(|one| process_written_bytes(one.child.id()))
            .sum()
    }

    pub(super) fn start_client(&self) -> Result<Transport, UserError> {
        self.start_client_with(SecretKey::from_seed(&node::random()?))
    }

    pub(super) fn start_client_with(&self, key: SecretKey) -> Result<Transport, UserError> {
        let config = TransportConfig {
            key: Arc::new(key),
            network: self.genesis.network(),
            listen: None,
            workers: 1,
            limits: bench_limits(),
        };
        let net = Transport::start(config, Arc::new(NullHandler)).map_err(node::NodeError::from)?;
        for descriptor in &self.descriptors {
            net.book()
                .invite(descriptor.node, &descriptor.addresses, Instant::now())
                .map_err(bench_error)?;
        }
        Ok(net)
    }

    /// Submits records to a validator, retrying while it is busy or not yet listening.
    pub(super) fn submit(&self, net: &Transport, index: usize, body: &bytes::Bytes) -> Result<(), UserError> {
        let started = Instant::now();
        let to = self
            .descriptors
            .get(index % self.descriptors.len())
            .ok_or_else(|| bench_error(index))?
            .node;
        loop {
            match net.request_blocking(to, Asked::Records, "", body.clone()) {
                Ok(_) => return Ok(()),
                Err(error) if error.is_transient() && started.elapsed() < STALL_TIMEOUT => {
                    std::thread::sleep(Duration::from_millis(5));
                }
                Err(error) => return Err(bench_error(error)),
            }
        }
    }

    /// Submits each batch after the previous one is committed everywhere. Returns the total of committed records.
    pub(super) fn submit_sequentially(&self, batches: &[Vec<Record>], mut committed: u64) -> Result<u64, UserError> {
        let client = self.start_client()?;
        for batch in batches {
            committed += batch.len() as u64;
            self.submit(&client, 0, &encode_request(batch))?;
            self.wait_for_records(committed)?;
        }
        client.stop();
        Ok(committed)
    }

    pub(super) fn wait_for_records(&self, records: u64) -> Result<(), UserError> {
        let mut moved = Instant::now();
        let mut at = 0;
        while self.committed_records() < records {
            if self.committed_records() != at {
                (moved, at) = (Instant::now(), self.committed_records());
            }
            if moved.elapsed() > STALL_TIMEOUT {
                return Err(bench_error(format!(
                    "{at} of {records} records are committed, and nothing moves"
                )));
            }
            std::thread::sleep(Duration::from_millis(2));
        }
        Ok(())
    }
}

/// The throughput measured after the warm-up.
struct Throughput {
    per_s: f64,
    cpu_ms: f64,
    written_bytes: f64,
    records: u64,
    heights: RangeInclusive<u64>,
    seconds: f64,
    /// How far the slowest index of readers was behind at the end. Work that is only put off would show here.
    index_lag_s: f64,
}

/// Counts the records committed after the warm-up, for `time` or while the clients have records left.
fn count_records(network: &BenchNetwork, time: Duration, has_records: impl Fn() -> bool) -> Throughput {
    std::thread::sleep(WARM_UP);
    let start = Instant::now();
    let cpu = network.cpu_ms();
    let before = network.committed_records();
    let first_height = network.lowest_count(|counts| &counts.height) + 1;
    let written_bytes = network.written_bytes();
    while start.elapsed() < time && has_records() {
        std::thread::sleep(Duration::from_millis(20));
    }
    let seconds = start.elapsed().as_secs_f64();
    let committed = network.committed_records();
    let per_s = (committed - before) as f64 / seconds;
    let unindexed = committed.saturating_sub(network.indexed_records());
    Throughput {
        per_s,
        cpu_ms: network.cpu_ms() - cpu,
        written_bytes: network.written_bytes() - written_bytes,
        records: committed - before,
        heights: first_height..=network.lowest_count(|counts| &counts.height),
        seconds,
        index_lag_s: unindexed as f64 / per_s,
    }
}

/// Runs one client per validator for `time`; `rate` limits their combined rate.
fn generate_load(
    network: &BenchNetwork,
    batches: &[bytes::Bytes],
    from: &AtomicUsize,
    time: Duration,
    rate: Option<f64>,
) -> Result<Throughput, UserError> {
    let before = network.committed_records();
    let started = Instant::now();
    let pacer = Pacer::new(before, started);
    let first = from.load(Ordering::Relaxed);
    let over = AtomicBool::new(false);
    let failed = Mutex::new(None);
    let counted = std::thread::scope(|scope| {
        for index in 0..network.descriptors.len() {
            let over = &over;
            let failed = &failed;
            let pacer = &pacer;
            scope.spawn(move || {
                let sent = run_client(network, index, batches, from, over, &|sent: usize| {
                    let sent_here = ((sent - first) * RECORDS_PER_REQUEST) as u64;
                    let done = pacer.smoothed_count(network.committed_records(), Instant::now());
                    let in_flight = sent_here.saturating_sub(done - before);
                    let early = rate.is_some_and(|rate| sent_here as f64 > started.elapsed().as_secs_f64() * rate);
                    in_flight >= MAX_IN_FLIGHT || early
                });
                if let Err(error) = sent {
                    failed
                        .lock()
                        .unwrap_or_else(PoisonError::into_inner)
                        .get_or_insert(error);
                }
            });
        }
        let counted = count_records(network, time, || from.load(Ordering::Relaxed) < batches.len());
        over.store(true, Ordering::Relaxed);
        counted
    });
    match failed.into_inner().unwrap_or_else(PoisonError::into_inner) {
        Some(error) => Err(error),
        None => Ok(counted),
    }
}

fn run_client(
    network: &BenchNetwork,
    index: usize,
    batches: &[bytes::Bytes],
    from: &AtomicUsize,
    over: &AtomicBool,
    is_throttled: &dyn Fn(usize) -> bool,
) -> Result<(), UserError> {
    let net = network.start_client()?;
    while !over.load(Ordering::Relaxed) {
        if is_throttled(from.load(Ordering::Relaxed)) {
            std::thread::sleep(THROTTLE_SLEEP);
            continue;
        }
        let Some(batch) = batches.get(from.fetch_add(1, Ordering::Relaxed)) else {
            break;
        };
        network.submit(&net, index, batch)?;
    }
    net.stop();
    Ok(())
}

/// Sorted milliseconds from submitting a single record until it is reported in a block.
fn measure_latency(network: &BenchNetwork, traffic: &Traffic, records: Vec<Record>) -> Result<Vec<f64>, UserError> {
    let key = SecretKey::from_seed(&node::random()?);
    let node = key.public();
    let firms = traffic.operators(FIRM_COUNT);
    let net = network.start_client_with(key)?;
    let mut latencies = Vec::with_capacity(LATENCY_SAMPLES);
    for record in records.into_iter().take(LATENCY_SAMPLES) {
        let index = latencies.len() % network.descriptors.len();
        let to = network.descriptors.get(index).ok_or_else(|| bench_error(index))?.node;
        let id = bytes::Bytes::copy_from_slice(record.id().as_bytes());
        // A record's status is shown to its author.
        let author = firms.iter().position(|party| party == record.party());
        net.set_credentials(&traffic.certificate(author.unwrap_or(0), node).to_bytes());
        let start = Instant::now();
        network.submit(&net, index, &encode_request(std::slice::from_ref(&record)))?;
        loop {
            let reply = net
                .request_blocking(to, Asked::RecordStatus, "", id.clone())
                .map_err(bench_error)?;
            let places: Vec<Option<(u64, u32)>> = serde_json::from_slice(&reply).map_err(bench_error)?;
            if places.first().is_some_and(Option::is_some) {
                break;
            }
            if start.elapsed() > STALL_TIMEOUT {
                return Err(bench_error("a lone record is not confirmed"));
            }
            std::thread::sleep(Duration::from_millis(1));
        }
        latencies.push(start.elapsed().as_secs_f64() * 1000.0);
    }
    net.stop();
    latencies.sort_by(f64::total_cmp);
    Ok(latencies)
}

/// Runs `validators` validators for `seconds` at full rate, then for `soak` seconds at half that rate.
pub fn run(validators: usize, seconds: u64, soak: u64, workload: Workload) -> Result<Value, UserError> {
    let path = scratch_path("network")?;
    let outcome = measure(&path, validators, (seconds, soak), workload);
    // Best-effort cleanup: a failure does not affect the result.
    let _ignored = std::fs::remove_dir_all(&path);
    outcome
}

fn measure(
    path: &Path,
    validators: usize,
    (seconds, soak): (u64, u64),
    workload: Workload,
) -> Result<Value, UserError> {
    let network = BenchNetwork::start(path, validators)?;
    let mut traffic = Traffic::new(network.genesis.network(), SystemClock.now(), 1)?;
    let mut founding = traffic.alliance_setup_records(validators)?;
    founding.extend(workload.setup_records(&mut traffic, validators)?);
    let expected = network.submit_sequentially(&founding, 0)?;
    let sample = split_requests(&workload.sign(&traffic, BASELINE_RECORDS, encode_request)?);
    let bound = node::measure_baseline(&path.join("bound"), &sample)?;
    let most = MAX_BOUND_RATIO * bound.per_s / validators as f64 * (seconds + soak / 2 + WARM_UP.as_secs()) as f64;
    let batches = workload.sign(&traffic, most as usize, encode_request)?;
    let next = AtomicUsize::new(0);
    let full = generate_load(&network, &batches, &next, Duration::from_secs(seconds), None)?;
    let soaked = match soak {
        0 => None,
        soak => {
            let rate = full.per_s / 2.0;
            Some(generate_load(
                &network,
                &batches,
                &next,
                Duration::from_secs(soak),
                Some(rate),
            )?)
        }
    };
    let sent = next.load(Ordering::Relaxed).min(batches.len());
    network.wait_for_records(expected + (sent * RECORDS_PER_REQUEST) as u64)?;
    let singles = workload.batch(&mut traffic, batches.len())?;
    let latencies = measure_latency(&network, &traffic, singles)?;
    let again = node::measure_baseline(&path.join("bound-after"), &sample)?;
    let bound_per_s = bound.per_s.max(again.per_s) / validators as f64;
    let target_per_s = TARGET_PER_S.min(TARGET_BOUND_RATIO * bound_per_s);
    let committed = (sent * RECORDS_PER_REQUEST).min(sample.len());
    let checked = stop_and_check(network, &sample[..committed], &full.heights)?;
    Ok(json!({
        "validators": validators,
        "seconds": seconds,
        "measured_seconds": round_to_thousandths(full.seconds),
        "mix": workload.name(),
        "kinds": count_kinds(&sample),
        "records": full.records,
        "committed_per_s": round_to_thousandths(full.per_s),
        "bound_per_s": round_to_thousandths(bound_per_s),
        "bound_ratio": round_to_thousandths(full.per_s / bound_per_s),
        "target_ratio": round_to_thousandths(full.records as f64 / full.seconds.max(seconds as f64) / target_per_s),
        "reader_index_lag_s": round_to_thousandths(full.index_lag_s),
        "bound_parts": {
            "verify_per_s": round_to_thousandths(bound.verify_per_s.max(again.verify_per_s)),
            "insert_per_s": round_to_thousandths(bound.insert_per_s.max(again.insert_per_s)),
        },
        "cpu_ms_per_record": round_to_thousandths(full.cpu_ms / (full.records.max(1)) as f64),
        "written_bytes_per_record": (full.written_bytes / full.records.max(1) as f64).round(),
        "soak_per_s": soaked.as_ref().map(|soaked| round_to_thousandths(soaked.per_s)),
        "soak_cpu_ms_per_record": soaked.as_ref().map(|soaked| round_to_thousandths(soaked.cpu_ms / (soaked.records.max(1)) as f64)),
        "p50_ms": round_to_thousandths(quantile(&latencies, 0.5)),
        "p99_ms": round_to_thousandths(quantile(&latencies, 0.99)),
        "checked": checked,
    }))
}

/// The sizes of the blocks at these heights, and the rounds that failed before they were decided.
pub(super) fn describe_blocks(node: &Node, heights: impl Iterator<Item = u64>) -> Result<Value, UserError> {
    let mut sizes = Vec::new();
    let mut rounds = Vec::new();
    for height in heights {
        let missing = || bench_error(format!("block {height} is not certified"));
        let block = node.block(height)?.ok_or_else(missing)?;
        sizes.push(block.header.records_count);
        rounds.push(block.certificate.ok_or_else(missing)?.round);
    }
    sizes.sort_unstable();
    Ok(json!({
        "count": sizes.len(),
        "min_records": sizes.first(),
        "median_records": sizes.get(sizes.len() / 2),
        "max_records": sizes.last(),
        "failed_first_rounds": rounds.iter().filter(|round| **round > 0).count(),
        "failed_rounds": rounds.iter().sum::<u32>(),
    }))
}

/// Stops all validators and checks their stored ledgers.
fn stop_and_check(
    network: BenchNetwork,
    sample: &[Vec<u8>],
    measured: &RangeInclusive<u64>,
) -> Result<Value, UserError> {
    let mut clean = true;
    let mut roots = Vec::new();
    let mut heights = Vec::new();
    let mut verified = 0;
    let mut rule_set = 0;
    let mut blocks = Value::Null;
    for (index, folder) in network.stop()?.into_iter().enumerate() {
        let report = node::fsck(&folder)?;
        clean &= report.clean;
        if index == 0 {
            let folder = DataFolder::open(&folder)?;
            let options = Options {
                views: false,
                ..Options::new(None, Arc::new(SystemClock))
            };
            let node = Node::open_with(&folder, options)?;
            verified = verify_sample(&node, sample)?;
            rule_set = node.rule_status().current.number();
            blocks = describe_blocks(&node, measured.clone())?;
        }
        heights.push(report.height);
        roots.push(report.root);
    }
    let low = heights.iter().min();
    Ok(json!({
        "fsck_clean": clean,
        "heights": heights,
        "measured_blocks": blocks,
        "rule_set": rule_set,
        "roots_equal": roots.windows(2).all(|pair| pair[0] == pair[1]) && low == heights.iter().max(),
        "verified_by_evidence": verified,
    }))
}
