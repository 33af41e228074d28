//! The child process of the power-loss tests. It runs a solo ledger, or an alliance of four in one thread, over the
//! recording file system.

#[path = "../crash/common.rs"]
#[allow(dead_code)]
mod common;
mod locks;
mod log;
mod recorder;

use common::{LoadGenerator, confirmed_ids, genesis, vote_key};
use ledger::{Clock as GenesisClock, Hash};
use log::ExternalEvent;
use node::{Clock, DataFolder, LocalStore, Node, Options, Outcome, Receipt, SystemClock};
use recorder::{Recorder, RecordingLog};
use sealroad_tests::sim_alliance::{self, Alliance, SimEvent, VALIDATOR_COUNT};
use serde_json::{Value, json};
use std::cell::Cell;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

fn main() {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [task, root, log, rest @ ..] = &arguments[..] else {
        panic!("not a task: {arguments:?}");
    };
    let root = Path::new(root);
    let log = Arc::new(RecordingLog::new(Path::new(log)));
    let until_failure = Arc::new(AtomicUsize::new(0));
    let recorder = Recorder::new(root, &log, &until_failure);
    if ["upgrade", "word"].contains(&task.as_str()) {
        let ledger = std::fs::read(Path::new(&rest[0]).join("ledger.db")).unwrap();
        std::fs::create_dir(root.join("ledger")).unwrap();
        recorder.preload(&root.join("ledger/ledger.db"), &ledger).unwrap();
    }
    recorder.install();
    match task.as_str() {
        "solo" => run_solo(root, &log),
        "failing" => run_with_failing_sync(root, &log, || {
            until_failure.store(rest[0].parse().unwrap(), Ordering::Relaxed)
        }),
        "alliance" => run_alliance(root, &log),
        "upgrade" => run_upgrade(root, &log).stop(),
        // A ledger without votes: the user confirms that nothing later was signed.
        "word" => run_upgrade(root, &log).confirm_votes_lost().unwrap(),
        other => panic!("not a task: {other}"),
    }
    log.finish();
}

/// Opens a ledger in an older storage format.
fn run_upgrade(root: &Path, log: &RecordingLog) -> Node {
    log.record_event(ExternalEvent::Founded);
    let folder = DataFolder::open(root.join("ledger")).unwrap();
    let options = Options {
        views: false,
        ..Options::new(Some(vote_key()), Arc::new(SystemClock))
    };
    Node::open_with(&folder, options).unwrap()
}

/// Logs these records as confirmed; from then on they must survive any power loss.
fn log_confirmed(node: &Node, log: &RecordingLog, ids: &[Hash]) {
    for record in ids {
        let height = node.record(record).unwrap().unwrap().height;
        let block = node.block(height).unwrap().unwrap().header.id();
        log.record_event(ExternalEvent::Confirmed {
            record: *record,
            height,
            block,
        });
    }
}

fn save_draft(local_store: &LocalStore, log: &RecordingLog, value: u64) {
    let key = format!("draft {}", value % 3);
    local_store.put("drafts", &key, &json!(value)).unwrap();
    assert_eq!(local_store.get("drafts", &key).unwrap(), Some(Value::from(value)));
    log.record_event(ExternalEvent::ValueSaved { key, value });
}

/// Creates a ledger, submits records, backs it up, checkpoints its WAL, continues, closes it and builds the views.
fn run_solo(root: &Path, log: &RecordingLog) {
    common::mark_encrypted(&root.join("ledger"));
    let folder = DataFolder::open(root.join("ledger")).unwrap();
    let genesis = genesis(GenesisClock::System, SystemClock.now());
    Node::prepare(&folder, &genesis).unwrap();
    let local_store = LocalStore::open(&folder).unwrap();
    log.record_event(ExternalEvent::Founded);
    let options = Options {
        views: false,
        ..Options::new(Some(vote_key()), Arc::new(SystemClock))
    };
    let node = Node::open_with(&folder, options).unwrap();
    let mut load = LoadGenerator::new(node.network(), SystemClock.now(), 1);
    for batch in load.setup_batches() {
        log_confirmed(&node, log, &confirmed_ids(&node.submit(batch).unwrap()));
    }
    for number in 0..8 {
        log_confirmed(
            &node,
            log,
            &confirmed_ids(&node.submit(load.next_shipments(1)).unwrap()),
        );
        save_draft(&local_store, log, number);
        if number == 3 {
            // The backup also flushes the driver, so it is idle and the WAL can be checkpointed.
            node.backup(&root.join("backup")).unwrap();
            node::checkpoint(&folder.path().join("ledger.db")).unwrap();
        }
    }
    node.stop();
    drop(local_store);
    let node = Node::open(&folder, Some(vote_key()), Arc::new(SystemClock)).unwrap();
    node.wait_for_views();
    node.stop();
}

/// Submits records, retrying once on a storage error as a user would, and logs those confirmed.
fn run_with_failing_sync(root: &Path, log: &RecordingLog, arm: impl FnOnce()) {
    common::mark_encrypted(&root.join("ledger"));
    let folder = DataFolder::open(root.join("ledger")).unwrap();
    let genesis = genesis(GenesisClock::System, SystemClock.now());
    Node::prepare(&folder, &genesis).unwrap();
    arm();
    log.record_event(ExternalEvent::Founded);
    let options = Options {
        views: false,
        ..Options::new(Some(vote_key()), Arc::new(SystemClock))
    };
    let node = Node::open_with(&folder, options).unwrap();
    let mut load = LoadGenerator::new(node.network(), SystemClock.now(), 1);
    let mut batches = load.setup_batches().to_vec();
    batches.extend((0..6).map(|_| load.next_shipments(1)));
    for batch in batches {
        let receipts = node.submit(batch.clone()).or_else(|error| {
            println!("refused: {error}; halted: {:?}", node.halt_reason());
            node.submit(batch)
        });
        // A node that reports damaged storage accepts nothing until it restarts.
        let Ok(receipts) = receipts else { break };
        let is_confirmed = |receipt: &&Receipt| matches!(receipt.outcome, Outcome::Confirmed { .. });
        let ids: Vec<Hash> = receipts.iter().filter(is_confirmed).map(|receipt| receipt.id).collect();
        log_confirmed(&node, log, &ids);
    }
    node.stop();
}

/// Four validators found an alliance and commit some shipments, each submitted to a different one.
fn run_alliance(root: &Path, log: &RecordingLog) {
    let genesis = sim_alliance::alliance_genesis();
    for at in 0..VALIDATOR_COUNT {
        let folder = DataFolder::open(root.join(sim_alliance::validator_folder(at))).unwrap();
        Node::prepare(&folder, &genesis).unwrap();
    }
    log.record_event(ExternalEvent::Founded);
    let newest = Cell::new(0);
    let mut alliance = Alliance::new(root, 0, |event| match event {
        SimEvent::MessageSent(by, message) => log.record_event(ExternalEvent::MessageSent {
            by,
            bytes: message.to_bytes(),
        }),
        SimEvent::BlockStored { by, height, block } => {
            newest.set(newest.get().max(height));
            log.record_event(ExternalEvent::BlockStored { by, height, block });
        }
    });
    (0..VALIDATOR_COUNT).for_each(|at| alliance.start(at));
    let mut traffic = sim_alliance::traffic_generator(genesis.network());
    let mut batches = traffic.alliance_setup_records(VALIDATOR_COUNT).unwrap();
    batches.extend((0..4).map(|number| traffic.shipment_records(number).unwrap()));
    for (number, batch) in batches.iter().enumerate() {
        alliance.submit(number % VALIDATOR_COUNT, batch);
        let last = batch.last().unwrap();
        alliance.run_until("the batch is committed everywhere", |all| {
            (0..VALIDATOR_COUNT).all(|at| all.driver(at).height() == newest.get() && all.has_record(at, last))
        });
    }
    println!("{} ms, {} blocks", alliance.millis(), newest.get());
    alliance.stop_all();
}
