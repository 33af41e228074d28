//! Benchmarks whole trades in the order of real trade: many are open at once, and each block holds at most one step of
//! each. The measured records are fixed in advance, so two builds do the same work.

mod schedule;
mod target;

use crate::measure::round_to_thousandths;
use crate::network::{BenchNetwork, bench_error, describe_blocks};
use crate::solo::{create_ledger, ensure_confirmed, scratch_path, verify_sample};
use crate::traffic::Traffic;
use app::UserError;
use node::{Clock, DataFolder, Node, Options, SystemClock};
use schedule::Schedule;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;
use std::time::Instant;
use target::{Target, Validators};

/// How many firms sign.
const FIRMS: usize = 200;
/// How many of the last round's records are verified through evidence.
const EVIDENCE_SAMPLES: usize = 50;

// A doc comment here would become the help text of `bench`.
#[derive(Clone, Debug, clap::Args)]
pub struct SpreadArgs {
    /// solo, network: with --rooms, measure --records records of 200 firms, no two steps of a trade in one block.
    #[arg(long = "spread", requires = "rooms")]
    pub enabled: bool,
    /// With --spread: how many trades are open at once.
    #[arg(long, default_value_t = 10_000, requires = "enabled")]
    pub open_trades: usize,
    /// With --spread: check the whole ledger afterwards.
    #[arg(long, requires = "enabled")]
    pub fsck: bool,
}

/// Measures at least `records` records on a solo node, its views included.
pub fn run_solo(records: usize, args: &SpreadArgs) -> Result<Value, UserError> {
    in_scratch_folder(|path| {
        let bench = create_ledger(path)?;
        let node = bench.node.as_ref();
        let mut traffic = Traffic::with_firms(node.network(), SystemClock.now(), 1, FIRMS)?;
        let [firms, products] = traffic.setup_records()?;
        for batch in [firms, products, traffic.appoint_authorities(1)?] {
            ensure_confirmed(node.submit(batch)?)?;
        }
        let (schedule, mut report) = measure(node, &traffic, args.open_trades, records)?;
        report["checked"] = check(node, &schedule, args)?;
        Ok(report)
    })
}

/// Measures at least `records` records on validator processes, their indexes of readers included.
pub fn run_network(validators: usize, records: usize, args: &SpreadArgs) -> Result<Value, UserError> {
    in_scratch_folder(|path| {
        let network = BenchNetwork::start(path, validators)?;
        let mut traffic = Traffic::with_firms(network.genesis.network(), SystemClock.now(), 1, FIRMS)?;
        let mut founding = traffic.alliance_setup_records(validators)?;
        founding.push(traffic.appoint_authorities(validators)?);
        network.submit_sequentially(&founding, 0)?;
        let target = Validators::connect(&network, validators)?;
        let (schedule, mut report) = measure(&target, &traffic, args.open_trades, records)?;
        target.disconnect();
        let folder = DataFolder::open(&network.stop()?[0])?;
        let options = Options {
            views: false,
            ..Options::new(None, Arc::new(SystemClock))
        };
        report["validators"] = json!(validators);
        report["checked"] = check(&Node::open_with(&folder, options)?, &schedule, args)?;
        Ok(report)
    })
}

fn in_scratch_folder(run: impl FnOnce(&Path) -> Result<Value, UserError>) -> Result<Value, UserError> {
    let path = scratch_path("spread")?;
    let outcome = run(&path);
    // Best-effort cleanup: a failure does not affect the result.
    let _ignored = std::fs::remove_dir_all(&path);
    outcome
}

/// Signs the records, opens the trades and measures the rounds.
fn measure(
    target: &dyn Target,
    traffic: &Traffic,
    open_trades: usize,
    records: usize,
) -> Result<(Schedule, Value), UserError> {
    let started = Instant::now();
    let schedule = Schedule::sign(traffic, open_trades, records)?;
    let signing_seconds = started.elapsed().as_secs_f64();

    let started = Instant::now();
    for wave in schedule.opening_waves() {
        target.commit(&wave)?;
    }
    let before = target.usage_when_idle()?;
    let opening_seconds = started.elapsed().as_secs_f64();

    let started = Instant::now();
    for wave in schedule.measured_waves() {
        target.commit(&wave)?;
    }
    let seconds = started.elapsed().as_secs_f64();
    let after = target.usage_when_idle()?;
    let cpu_ms = after.cpu_ms - before.cpu_ms;
    let records = schedule.steps().count();
    let report = json!({
        "mix": "rooms-spread",
        "records": records,
        "open_trades": schedule.open_trades(),
        "signing_firms": schedule.steps().map(|step| step.party).collect::<BTreeSet<_>>().len(),
        "signing_seconds": round_to_thousandths(signing_seconds),
        "opening_seconds": round_to_thousandths(opening_seconds),
        "measured_seconds": round_to_thousandths(seconds),
        "index_lag_s": round_to_thousandths(started.elapsed().as_secs_f64() - seconds),
        "committed_per_s": round_to_thousandths(records as f64 / seconds),
        "cpu_ms_per_record": round_to_thousandths(cpu_ms / records as f64),
        // A trade's next step needs the last one committed. This shows what the waits between rounds leave unused.
        "busy_cores": round_to_thousandths(cpu_ms / 1000.0 / seconds),
        "written_bytes_per_record": ((after.written_bytes - before.written_bytes) / records as f64).round(),
    });
    Ok((schedule, report))
}

/// Looks up every measured record in the stored ledger.
fn check(node: &Node, schedule: &Schedule, args: &SpreadArgs) -> Result<Value, UserError> {
    let mut heights = BTreeSet::new();
    let mut trades_in_blocks = BTreeSet::new();
    for step in schedule.steps() {
        let position = node.record_position(&step.id)?;
        let (height, _) = position.ok_or_else(|| bench_error(format!("{} is not in the ledger", step.id)))?;
        heights.insert(height);
        trades_in_blocks.insert((height, step.trade));
    }
    let newest = schedule.steps().rev().take(EVIDENCE_SAMPLES);
    let sample: Vec<Vec<u8>> = newest.map(|step| step.bytes.clone()).collect();
    let fsck = args.fsck.then(|| node.fsck()).transpose()?;
    Ok(json!({
        "blocks": heights.len(),
        "measured_blocks": describe_blocks(node, heights.iter().copied())?,
        "steps_sharing_a_block": schedule.steps().count() - trades_in_blocks.len(),
        "rule_set": node.rule_status().current.number(),
        "verified_by_evidence": verify_sample(node, &sample)?,
        "fsck_clean": fsck.map(|report| report.clean),
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn steps_of_a_trade_are_confirmed_in_separate_blocks() {
        let args = SpreadArgs {
            enabled: true,
            open_trades: 29,
            fsck: true,
        };
        let report = run_solo(60, &args).unwrap();
        assert_eq!(report["records"], 60);
        assert_eq!(report["open_trades"], 29);
        assert_eq!(report["checked"]["steps_sharing_a_block"], 0);
        assert_eq!(report["checked"]["verified_by_evidence"], EVIDENCE_SAMPLES);
        assert_eq!(report["checked"]["fsck_clean"], true);
        let blocks = &report["checked"]["measured_blocks"];
        assert_eq!(blocks["count"], report["checked"]["blocks"]);
        assert_eq!(blocks["failed_rounds"], 0);
    }
}
