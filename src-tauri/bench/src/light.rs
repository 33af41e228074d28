//! Benchmarks the initial sync of a light node over HTTPS: from the invitation to the newest header of a long chain,
//! and then the records of the subjects it follows.

use super::measure::round_to_thousandths;
use super::network::{node_key, vote_key};
use super::solo::scratch_path;
use super::traffic::{FIRM_COUNT, RECORDS_PER_SHIPMENT, Traffic};
use app::{ErrorCode, UserError};
use ledger::{
    Anchor, Checkpoint, Clock as GenesisClock, Genesis, Profile, Record, SecretKey, Subject, Time, Trusted, Validator,
    ValidatorSet,
};
use node::transport::{Address, Limits};
use node::{
    ChainFixture, Clock, DataFolder, Invitation, Network, NetworkConfig, Node, Options, SystemClock,
    ValidatorDescriptor,
};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::io::{Read, Write};
use std::net::{Ipv4Addr, Shutdown, SocketAddr, TcpListener, TcpStream};
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

/// Validators of the chain.
const VALIDATOR_COUNT: usize = 4;
/// Number of validator set changes in the chain.
const SET_CHANGES: u64 = 24;
/// Block interval. A million blocks span less than the seven days within which records must be confirmed.
const BLOCK_INTERVAL_MILLIS: i64 = 500;
/// Number of records of followed subjects to sync.
const FOLLOWED_RECORDS: usize = 10_000;
/// Shipments per block.
const SHIPMENTS_PER_BLOCK: usize = 40;
/// The benchmark fails if the light node is not synced by then.
const SYNC_TIMEOUT: Duration = Duration::from_secs(120);

pub(super) fn bench_error(what: impl std::fmt::Display) -> UserError {
    UserError::new(ErrorCode::BenchBroken).with("what", what)
}

/// A generated chain and the node that serves it.
pub(super) struct ServedChain {
    pub genesis: Genesis,
    pub descriptor: ValidatorDescriptor,
    pub node: Arc<Node>,
    pub network: Network,
    pub shipments: Vec<Subject>,
}

/// `bench light`: a chain of `blocks` blocks.
pub fn run(blocks: u64) -> Result<Value, UserError> {
    let path = scratch_path("light")?;
    let outcome = measure(&path, blocks);
    let _ignored = std::fs::remove_dir_all(&path);
    outcome
}

fn measure(path: &Path, blocks: u64) -> Result<Value, UserError> {
    let served = serve_chain(path, blocks)?;
    let height = served.node.head().map_or(0, |head| head.height);
    let anchor = Trusted::from_anchor(&Anchor::of(served.genesis.clone()));
    let from_anchor = sync_light_node(&path.join("anchor"), &served, &anchor, &[])?;
    let checkpoint = middle_checkpoint(&served)?;
    let from_checkpoint = sync_light_node(&path.join("checkpoint"), &served, &checkpoint, &[])?;
    let caught = sync_light_node(&path.join("following"), &served, &checkpoint, &served.shipments)?;
    served.network.stop();
    served.node.close();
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
    let mut height = served.node.head().map_or(0, |head| head.height) / 2;
    loop {
        let block = served.node.block(height)?.ok_or_else(|| bench_error("no block"))?;
        let (header, commit) = (
            block.header,
            block.certificate.ok_or_else(|| bench_error("no certificate"))?,
        );
        if header.next_validators == header.validators {
            let set = served.node.validators_of(height)?;
            let checkpoint = Checkpoint::of(served.genesis.clone(), header, commit, set);
            return Trusted::from_checkpoint(&checkpoint).map_err(bench_error);
        }
        height += 1;
    }
}

/// Generates the chain and serves it as one of its validators. Not measured.
pub(super) fn serve_chain(path: &Path, blocks: u64) -> Result<ServedChain, UserError> {
    let folder = DataFolder::open(path.join("validator"))?;
    let span = i64::try_from(blocks).unwrap_or(i64::MAX / BLOCK_INTERVAL_MILLIS) * BLOCK_INTERVAL_MILLIS;
    let start = SystemClock.now().plus_millis(-span - 60_000);
    let keys: Vec<SecretKey> = (0..VALIDATOR_COUNT).map(vote_key).collect();
    // Parties do not depend on the network id, so they can be derived before the genesis.
    let parties = Traffic::new(ledger::Hash::of(b""), start, 1)?.operators(VALIDATOR_COUNT);
    let validator = |(key, party): (&SecretKey, &ledger::Party)| Validator {
        key: key.public(),
        party: *party,
        weight: 1,
    };
    let set = ValidatorSet::new(keys.iter().zip(&parties).map(validator).collect()).map_err(bench_error)?;
    let genesis = Genesis::new(
        "Bench",
        Profile::Alliance,
        GenesisClock::System,
        start,
        node::random()?,
        set,
    )
    .map_err(bench_error)?;
    let shipments = generate_chain(&folder, &genesis, &keys, blocks, start)?;
    let address = SocketAddr::from((Ipv4Addr::LOCALHOST, 0));
    let options = Options {
        views: false,
        follow_only: true,
        ..Options::new(None, Arc::new(SystemClock))
    };
    let node = Arc::new(Node::open_with(&folder, options)?);
    let descriptor = |address| {
        ValidatorDescriptor::new(
            "V0".to_owned(),
            parties[0],
            keys[0].public(),
            node_key(0).public(),
            vec![address],
        )
    };
    let membership = NetworkConfig {
        key: node_key(0),
        listen: Some(address),
        validators: vec![descriptor(Address::from(address))],
        party: None,
        device: None,
        workers: 1,
        limits: Limits::default(),
        proxy: None,
    };
    let network = Network::start(&node, membership)?;
    let address = network
        .address()
        .ok_or_else(|| bench_error("the node is not listening"))?;
    Ok(ServedChain {
        genesis,
        descriptor: descriptor(Address::from(address)),
        node,
        network,
        shipments,
    })
}

/// Generates firms, shipments and then empty blocks with [`SET_CHANGES`] validator set changes. Returns the shipments'
/// subjects.
fn generate_chain(
    folder: &DataFolder,
    genesis: &Genesis,
    keys: &[SecretKey],
    blocks: u64,
    start: Time,
) -> Result<Vec<Subject>, UserError> {
    let mut fixture = ChainFixture::create(folder, genesis)?;
    let mut traffic = Traffic::new(genesis.network(), start, 1)?;
    let block = |fixture: &mut ChainFixture, records: Vec<Record>| {
        let height = i64::try_from(fixture.height()).unwrap_or(0) + 1;
        fixture.append_block(start.plus_millis(height * BLOCK_INTERVAL_MILLIS), records, keys)
    };
    for records in traffic.alliance_setup_records(VALIDATOR_COUNT)? {
        block(&mut fixture, records)?;
    }
    let mut shipments = BTreeSet::new();
    let count = FOLLOWED_RECORDS.div_ceil(RECORDS_PER_SHIPMENT).div_ceil(FIRM_COUNT) * FIRM_COUNT;
    for first in (0..count).step_by(SHIPMENTS_PER_BLOCK) {
        let mut records = Vec::new();
        for number in first..count.min(first + SHIPMENTS_PER_BLOCK) {
            records.extend(traffic.shipment_records(number)?);
        }
        shipments.extend(records.iter().flat_map(Record::subjects).cloned());
        block(&mut fixture, records)?;
    }
    let between = (blocks.saturating_sub(fixture.height()) / (SET_CHANGES + 1)).max(4);
    for change in 0..SET_CHANGES {
        let weight = 1 + (change + 1) % 2;
        for records in traffic.change_weight(VALIDATOR_COUNT, &keys[0].public(), weight, change)? {
            block(&mut fixture, records)?;
        }
        for _ in 2..between {
            block(&mut fixture, Vec::new())?;
        }
    }
    while fixture.height() < blocks {
        block(&mut fixture, Vec::new())?;
    }
    fixture.finish()?;
    Ok(shipments.into_iter().collect())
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
    let proxy = CountingProxy::start(
        served
            .network
            .address()
            .ok_or_else(|| bench_error("the node is not listening"))?,
    )?;
    let mut descriptor = served.descriptor.clone();
    descriptor.addresses = vec![Address::from(proxy.address)];
    let invitation = Invitation::new(served.genesis.clone(), vec![descriptor]).to_text();
    let started = Instant::now();
    let invitation = Invitation::parse(invitation.as_bytes())?;
    let folder = DataFolder::open(path)?;
    Node::prepare_light(&folder, trusted)?;
    let node = Arc::new(Node::open_with(&folder, Options::new(None, Arc::new(SystemClock)))?);
    node.follow(follow.to_vec())?;
    let membership = NetworkConfig {
        key: SecretKey::from_seed(&node::random()?),
        listen: None,
        validators: invitation.seats,
        party: None,
        device: None,
        workers: 1,
        limits: Limits::default(),
        proxy: None,
    };
    let network = Network::start(&node, membership)?;
    let newest = served.node.head().map_or(0, |head| head.height);
    wait_until(started, || Ok(node.head().is_some_and(|head| head.height >= newest)))?;
    let (ms, bytes) = (rounded_elapsed_ms(started), proxy.bytes.load(Ordering::Relaxed));
    let records = || Ok::<_, UserError>(node.records_between(None, None, None, 0, 0)?.1);
    let (mut caught_up_ms, mut caught_up_bytes) = (0.0, 0);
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
                let (there, back) = (Arc::clone(&bytes), Arc::clone(&bytes));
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
