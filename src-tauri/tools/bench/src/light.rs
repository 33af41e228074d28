//! Benchmarks the initial sync of a light node over HTTPS: from the invitation to the newest header of a long chain,
//! and then the records of the subjects it follows.

use super::measure::round_to_thousandths;
use super::network::{bench_error, vote_key};
use super::served_chain::{BYSTANDER, ChainBuilder, READER, ServedChain, VALIDATOR_COUNT};
use super::solo::scratch_path;
use app::UserError;
use ledger::{Anchor, Checkpoint, Record, Subject, Trusted};
use node::{DataFolder, Node, Options, SystemClock};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::io::{Read, Write};
use std::net::{Ipv4Addr, Shutdown, SocketAddr, TcpListener, TcpStream};
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};
use systems::RuleSet;

/// Number of validator set changes in the chain.
const SET_CHANGES: u64 = 24;
/// Number of records of followed subjects to sync.
const FOLLOWED_RECORDS: usize = 10_000;
/// The benchmark fails if the light node is not synced by then.
const SYNC_TIMEOUT: Duration = Duration::from_secs(120);

/// `bench light`: a chain of `blocks` blocks.
pub fn run(blocks: u64) -> Result<Value, UserError> {
    let path = scratch_path("light")?;
    let outcome = measure(&path, blocks);
    let _ignored = std::fs::remove_dir_all(&path);
    outcome
}

fn measure(path: &Path, blocks: u64) -> Result<Value, UserError> {
    let (served, shipments) = serve_chain(path, blocks)?;
    let height = served.height();
    let anchor = Trusted::from_anchor(&Anchor::of(served.genesis.clone()));
    let from_anchor = sync_light_node(&path.join("anchor"), &served, &anchor, &[])?;
    let checkpoint = middle_checkpoint(&served)?;
    let from_checkpoint = sync_light_node(&path.join("checkpoint"), &served, &checkpoint, &[])?;
    let caught = sync_light_node(&path.join("following"), &served, &checkpoint, &shipments)?;
    served.stop();
    Ok(json!({
        "blocks": height,
        "set_changes": SET_CHANGES,
        "bytes": from_anchor.bytes,
        "ms": from_anchor.ms,
        "checkpoint_bytes": from_checkpoint.bytes,
        "checkpoint_ms": from_checkpoint.ms,
        "followed_records": caught.records,
        "catch_up_ms": caught.caught_up_ms,
        "catch_up_bytes": caught.caught_up_bytes,
    }))
}

/// A checkpoint in the middle of the chain, as an older invitation would carry.
fn middle_checkpoint(served: &ServedChain) -> Result<Trusted, UserError> {
    let mut height = served.height() / 2;
    loop {
        let block = served.node.block(height)?.ok_or_else(|| bench_error("no block"))?;
        let header = block.header;
        let commit = block.certificate.ok_or_else(|| bench_error("no certificate"))?;
        if header.next_validators == header.validators {
            let set = served.node.validators_of(height)?;
            let checkpoint = Checkpoint::of(served.genesis.clone(), header, commit, set);
            return Trusted::from_checkpoint(&checkpoint).map_err(bench_error);
        }
        height += 1;
    }
}

/// Serves a chain of one firm's shipments, followed by empty blocks with [`SET_CHANGES`] validator set changes. Also
/// returns the shipments' subjects. Not measured.
pub(super) fn serve_chain(path: &Path, blocks: u64) -> Result<(ServedChain, Vec<Subject>), UserError> {
    let mut chain = ChainBuilder::new(path, blocks, RuleSet::NEWEST)?;
    let records = chain.append_shipments(&[READER], FOLLOWED_RECORDS)?;
    let shipments: BTreeSet<&Subject> = records.iter().flat_map(Record::subjects).collect();
    let between = (blocks.saturating_sub(chain.height()) / (SET_CHANGES + 1)).max(4);
    for change in 0..SET_CHANGES {
        let key = vote_key(0).public();
        let weight = 1 + (change + 1) % 2;
        for records in chain.traffic.change_weight(VALIDATOR_COUNT, &key, weight, change)? {
            chain.append(records)?;
        }
        for _ in 2..between {
            chain.append(Vec::new())?;
        }
    }
    while chain.height() < blocks {
        chain.append(Vec::new())?;
    }
    Ok((chain.serve()?, shipments.into_iter().cloned().collect()))
}

/// The time and bytes that a light node's sync took.
struct SyncCost {
    bytes: u64,
    ms: f64,
    records: u64,
    caught_up_ms: f64,
    caught_up_bytes: u64,
}

/// Syncs a new light node from `trusted`: first to the newest header, then all records of the followed subjects.
fn sync_light_node(
    path: &Path,
    served: &ServedChain,
    trusted: &Trusted,
    follow: &[Subject],
) -> Result<SyncCost, UserError> {
    let proxy = CountingProxy::start(served.address)?;
    let started = Instant::now();
    let folder = DataFolder::open(path)?;
    Node::prepare_light(&folder, trusted)?;
    let node = Arc::new(Node::open_with(&folder, Options::new(None, Arc::new(SystemClock)))?);
    node.follow(follow.to_vec())?;
    let firm = if follow.is_empty() { BYSTANDER } else { READER };
    let network = served.connect(&node, proxy.address, firm)?;
    let newest = served.height();
    wait_until(started, || Ok(node.head().is_some_and(|head| head.height >= newest)))?;
    let ms = rounded_elapsed_ms(started);
    let bytes = proxy.bytes.load(Ordering::Relaxed);
    let records = || Ok::<_, UserError>(node.records_between(None, None, None, 0, 0)?.1);
    let mut caught_up_ms = 0.0;
    let mut caught_up_bytes = 0;
    if !follow.is_empty() {
        wait_until(started, || {
            Ok(node.light_status()?.is_some_and(|following| following.waiting == 0))
        })?;
        (caught_up_ms, caught_up_bytes) = (rounded_elapsed_ms(started), proxy.bytes.load(Ordering::Relaxed));
    }
    let cost = SyncCost {
        bytes,
        ms,
        records: records()?,
        caught_up_ms,
        caught_up_bytes,
    };
    network.stop();
    node.close();
    Ok(cost)
}

fn rounded_elapsed_ms(started: Instant) -> f64 {
    round_to_thousandths(started.elapsed().as_secs_f64() * 1_000.0)
}

pub(super) fn wait_until(started: Instant, mut done: impl FnMut() -> Result<bool, UserError>) -> Result<(), UserError> {
    while !done()? {
        if started.elapsed() > SYNC_TIMEOUT {
            return Err(bench_error("the newcomer is not up to date"));
        }
        std::thread::sleep(Duration::from_millis(1));
    }
    Ok(())
}

/// A TCP proxy that counts the bytes in both directions, including the handshake.
pub(super) struct CountingProxy {
    pub address: SocketAddr,
    pub bytes: Arc<AtomicU64>,
}

impl CountingProxy {
    /// Starts a proxy to `address`. Its forwarding threads end with their connections.
    pub fn start(address: SocketAddr) -> Result<Self, UserError> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).map_err(bench_error)?;
        let bytes = Arc::new(AtomicU64::new(0));
        let proxy = Self {
            address: listener.local_addr().map_err(bench_error)?,
            bytes: Arc::clone(&bytes),
        };
        std::thread::spawn(move || {
            for near in listener.incoming().flatten() {
                let Ok(far) = TcpStream::connect(address) else { return };
                let (Ok(near_too), Ok(far_too)) = (near.try_clone(), far.try_clone()) else {
                    return;
                };
                let there = Arc::clone(&bytes);
                let back = Arc::clone(&bytes);
                std::thread::spawn(move || forward(near, far, &there));
                std::thread::spawn(move || forward(far_too, near_too, &back));
            }
        });
        Ok(proxy)
    }
}

fn forward(mut from: TcpStream, mut to: TcpStream, bytes: &AtomicU64) {
    let mut piece = vec![0; 64 * 1024];
    while let Ok(count @ 1..) = from.read(&mut piece) {
        bytes.fetch_add(count as u64, Ordering::Relaxed);
        if piece.get(..count).is_none_or(|piece| to.write_all(piece).is_err()) {
            break;
        }
    }
    // The other side may have closed already.
    let _closed = to.shutdown(Shutdown::Write);
}
