//! Runs one validator of a benchmark network as a child process, until its standard input closes.

use super::network::{bench_limits, node_key, vote_key};
use app::{ErrorCode, UserError};
use node::{DataFolder, Invitation, Network, NetworkConfig, Node, Options, SystemClock};
use serde_json::json;
use std::io::{Read, Write};
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

/// Polling interval for progress reports.
const REPORT_INTERVAL: Duration = Duration::from_millis(5);

/// Runs the validator with this index until standard input closes.
pub fn run(folder: &Path, index: usize) -> Result<(), UserError> {
    let data = DataFolder::open(folder)?;
    let invitation = Invitation::load(folder)?.ok_or_else(|| UserError::new(ErrorCode::NoKey))?;
    let options = Options {
        views: false,
        // The founder of an open network, and those that it votes in, begin with a set of one.
        follow_only: invitation.open,
        ..Options::new(Some(vote_key(index)), Arc::new(SystemClock))
    };
    let node = Arc::new(Node::open_with(&data, options)?);
    let address = invitation.seats.get(index).and_then(|index| index.addresses.first());
    let membership = NetworkConfig {
        key: node_key(index),
        listen: address.and_then(|address| address.to_string().parse().ok()),
        validators: invitation.seats,
        party: None,
        device: None,
        workers: 1,
        limits: bench_limits(),
        proxy: None,
    };
    let network = Network::start(&node, membership)?;
    let stopped = Arc::new(AtomicBool::new(false));
    let watcher = Arc::clone(&stopped);
    // Blocks in `read` until the parent process closes our input or exits.
    std::thread::spawn(move || {
        let _ended = std::io::stdin().read_to_end(&mut Vec::new());
        watcher.store(true, Ordering::Relaxed);
    });
    report_progress(&node, &stopped)?;
    network.stop();
    node.close();
    Ok(())
}

/// Prints the height, the total record count and the records in the index of readers whenever they change.
fn report_progress(node: &Node, stopped: &AtomicBool) -> Result<(), UserError> {
    let mut height = 0;
    let mut records = 0;
    let mut reported = None;
    while !stopped.load(Ordering::Relaxed) {
        let newest = node.head().map_or(0, |head| head.height);
        while height < newest {
            height += 1;
            records += node.block(height)?.map_or(0, |block| block.header.records_count);
        }
        let indexed = node.records_indexed_for_readers();
        if reported != Some((height, indexed)) {
            reported = Some((height, indexed));
            let line = json!({"height": height, "records": records, "indexed": indexed});
            let mut out = std::io::stdout().lock();
            // If the parent has exited, our input closes too.
            let _ignored = writeln!(out, "{line}");
            let _ignored = out.flush();
        }
        std::thread::sleep(REPORT_INTERVAL);
    }
    Ok(())
}
