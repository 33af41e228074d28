//! The child process that the crash tests kill. It opens a ledger, submits records and prints each acknowledged id to
//! stdout, so that the parent can check that none was lost.

mod common;

use common::{LoadGenerator, confirmed_ids, create_ledger, open, vote_key};
use ledger::{Hash, Record};
use node::{Clock, DataFolder, Halt, Node, NodeError, Options, SavePoint, SystemClock};
use std::collections::VecDeque;
use std::io::Write;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// Shipments per batch, and batches in flight, when the process is killed under load.
const SHIPMENTS_PER_BATCH: usize = 10;
const BATCHES_IN_FLIGHT: usize = 8;

fn main() {
    common::storage_key();
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    match arguments.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["load", folder, seed] => run_under_load(Path::new(folder), seed.parse().unwrap()),
        ["stop", folder, seed, point, block] => {
            abort_at_save_point(Path::new(folder), seed.parse().unwrap(), point, block.parse().unwrap());
        }
        ["full-disk", folder, point] => run_on_full_disk(Path::new(folder), point),
        ["until-refused", folder] => run_until_write_fails(Path::new(folder)),
        _ => panic!("not a task: {arguments:?}"),
    }
}

/// Prints one line per acknowledged record and flushes.
fn print_acks(acknowledged: &[Hash]) {
    let mut lines = String::new();
    for id in acknowledged {
        lines.push_str(&format!("ack {id}\n"));
    }
    let mut out = std::io::stdout().lock();
    out.write_all(lines.as_bytes()).unwrap();
    out.flush().unwrap();
}

/// Submits records until killed.
fn run_under_load(folder: &Path, seed: u64) {
    let opened = open(folder).unwrap();
    let mut load = LoadGenerator::new(opened.node.network(), SystemClock.now(), seed);
    for batch in load.setup_batches() {
        print_acks(&confirmed_ids(&opened.node.submit(batch).unwrap()));
    }
    let mut waiting = VecDeque::new();
    loop {
        waiting.push_back(
            opened
                .node
                .submit_batch(load.next_shipments(SHIPMENTS_PER_BATCH))
                .unwrap(),
        );
        if waiting.len() > BATCHES_IN_FLIGHT {
            print_acks(&confirmed_ids(&waiting.pop_front().unwrap().wait().unwrap()));
        }
    }
}

/// Submits records one block at a time, and aborts when the save point is reached for the `block`-th time.
fn abort_at_save_point(folder: &Path, seed: u64, point: &str, block: u64) {
    let passed = AtomicU64::new(0);
    let point = point.to_owned();
    let failpoint = move |at: SavePoint| {
        if format!("{at:?}") == point && passed.fetch_add(1, Ordering::Relaxed) + 1 == block {
            std::process::abort();
        }
    };
    let folder = DataFolder::open(folder).unwrap();
    let clock = Arc::new(SystemClock);
    let options = Options {
        failpoint: Some(Arc::new(failpoint)),
        ..Options::new(Some(vote_key()), clock)
    };
    let node = Node::open_with(&folder, options).unwrap();
    let mut load = LoadGenerator::new(node.network(), SystemClock.now(), seed);
    for batch in load.setup_batches() {
        print_acks(&confirmed_ids(&node.submit(batch).unwrap()));
    }
    loop {
        print_acks(&confirmed_ids(&node.submit(load.next_shipments(1)).unwrap()));
    }
}

/// Submits records until storage fails. Returns the failed batch and the error.
fn submit_until_error(node: &Node, load: &mut LoadGenerator, acknowledged: &mut Vec<Hash>) -> (Vec<Record>, NodeError) {
    loop {
        let batch = load.next_shipments(1);
        match node.submit(batch.clone()) {
            Ok(receipts) => {
                // A block that found no room for its certificate is acknowledged as signed.
                let ids = if receipts.iter().all(|receipt| receipt.outcome == node::Outcome::Signed) {
                    receipts.iter().map(|receipt| receipt.id).collect()
                } else {
                    confirmed_ids(&receipts)
                };
                print_acks(&ids);
                acknowledged.extend(ids);
            }
            Err(error) => return (batch, error),
        }
    }
}

fn assert_records_stored(node: &Node, acknowledged: &[Hash]) {
    for id in acknowledged {
        assert!(
            node.record(id).unwrap().is_some(),
            "acknowledged record {id} is missing"
        );
    }
}

/// Fills the remaining disk space with a ballast file.
fn fill_disk(ballast: &Path) {
    let mut file = std::fs::OpenOptions::new()
        .create(true)
        .append(true)
        .open(ballast)
        .unwrap();
    for piece in [1 << 16, 1 << 12, 1] {
        while file.write_all(&vec![1; piece]).is_ok() {}
    }
}

/// Fills a small disk when the save point is reached for the fourth time, then frees it and continues. Asserts that
/// every acknowledged record survives a restart.
fn run_on_full_disk(disk: &Path, point: &str) {
    let ballast = disk.join("ballast");
    let folder = disk.join("ledger");
    create_ledger(&folder);
    let folder = DataFolder::open(&folder).unwrap();
    let passed = AtomicU64::new(0);
    let full = ballast.clone();
    let name = point.to_owned();
    let failpoint = move |at: SavePoint| {
        if format!("{at:?}") == name && passed.fetch_add(1, Ordering::Relaxed) == 3 {
            fill_disk(&full);
        }
    };
    let clock = Arc::new(SystemClock);
    let options = Options {
        failpoint: Some(Arc::new(failpoint)),
        ..Options::new(Some(vote_key()), clock)
    };
    let node = Node::open_with(&folder, options).unwrap();
    let mut load = LoadGenerator::new(node.network(), SystemClock.now(), 1);
    let mut acknowledged = Vec::new();
    for batch in load.setup_batches() {
        acknowledged.extend(confirmed_ids(&node.submit(batch).unwrap()));
    }
    let (refused, error) = submit_until_error(&node, &mut load, &mut acknowledged);
    assert!(matches!(error, NodeError::DiskFull), "a full disk is called {error:?}");
    assert_records_stored(&node, &acknowledged);

    let node = if point == "BeforeBlock" {
        assert_eq!(node.halt_reason(), Some(Halt::DiskFull));
        // No part of the block was stored; the node resumes as soon as space is free.
        let stored = refused
            .iter()
            .filter(|record| node.record(&record.id()).unwrap().is_some());
        assert_eq!(stored.count(), 0, "part of a batch was stored");
        let again = node.submit(refused.clone());
        assert!(
            matches!(again, Err(NodeError::DiskFull)),
            "still full, and yet: {again:?}"
        );
        std::fs::remove_file(&ballast).unwrap();
        node
    } else {
        // The block was saved without its vote or certificate; the next start completes it.
        assert!(node.halt_reason().is_some());
        std::fs::remove_file(&ballast).unwrap();
        node.stop();
        Node::open(&folder, Some(vote_key()), Arc::new(SystemClock)).unwrap()
    };
    acknowledged.extend(confirmed_ids(&node.submit(refused).unwrap()));
    assert_eq!(node.halt_reason(), None);
    for _ in 0..5 {
        acknowledged.extend(confirmed_ids(&node.submit(load.next_shipments(1)).unwrap()));
    }
    let report = node.fsck().unwrap();
    assert!(report.clean, "{:?}", report.faults);
    node.stop();

    let node = Node::open(&folder, Some(vote_key()), Arc::new(SystemClock)).unwrap();
    assert_eq!(node.halt_reason(), None);
    assert_records_stored(&node, &acknowledged);
    node.wait_for_views();
    let (shown, newest) = node.views_progress();
    assert_eq!(shown, newest, "the views lag after the disk was full");
    println!("full at {point}, {} acknowledged records are there", acknowledged.len());
}

/// Under a file size limit, submits records until storage fails and asserts that none of the acknowledged ones is lost.
fn run_until_write_fails(folder: &Path) {
    let opened = open(folder).unwrap();
    let mut load = LoadGenerator::new(opened.node.network(), SystemClock.now(), 1);
    let mut acknowledged = Vec::new();
    for batch in load.setup_batches() {
        let ids = confirmed_ids(&opened.node.submit(batch).unwrap());
        print_acks(&ids);
        acknowledged.extend(ids);
    }
    let (refused, error) = submit_until_error(&opened.node, &mut load, &mut acknowledged);
    assert_records_stored(&opened.node, &acknowledged);
    let taken = refused
        .iter()
        .filter(|record| opened.node.record(&record.id()).unwrap().is_some());
    println!(
        "refused {} records, {} of them in a block: {error}",
        refused.len(),
        taken.count()
    );
}
