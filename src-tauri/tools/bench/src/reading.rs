//! Benchmarks what the reading checks add to a light node's catch-up.
//!
//! The same traffic is served from a chain under rule set 1, where nothing is checked, and from one under set 2.

use super::light::wait_until;
use super::measure::{quantile, round_to_thousandths};
use super::served_chain::{ChainBuilder, READER, ServedChain};
use super::solo::scratch_path;
use super::traffic::FIRM_COUNT;
use app::UserError;
use ledger::{Anchor, Hash, Record, Subject, Trusted};
use node::{DataFolder, Node, Options, SystemClock};
use serde_json::{Value, json};
use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};
use systems::RuleSet;

/// The firm that ships to the reader, which reads these shipments by its stake in them.
const SUPPLIER: usize = (READER + FIRM_COUNT - 1) % FIRM_COUNT;
/// A firm that does not trade with the reader. The validator must pass over its records.
const STRANGER: usize = 5;
/// The catch-ups are measured in pairs, back to back, which cancels changes in the machine's speed.
const PAIRS: usize = 7;
/// The light node is woken this often, because its pause of two seconds between rounds would hide the difference.
const WAKE_INTERVAL: Duration = Duration::from_millis(100);
/// One block for so many records is more than the chain needs.
const RECORDS_PER_BLOCK: usize = 100;

/// `bench reading`: a firm's new desktop finds and fetches `records` records or more.
pub fn run(records: usize) -> Result<Value, UserError> {
    let path = scratch_path("reading")?;
    // Only the first compares equal work: without the checks a buyer fetches its supplier's lots too.
    let outcome = measure(&path.join("own"), &[READER, STRANGER], records).and_then(|mut figures| {
        // A few of the supplier's records are about its lots alone, which the reader does not get.
        figures["buyer"] = measure(&path.join("buyer"), &[READER, SUPPLIER, STRANGER], records * 3 / 5)?;
        Ok(figures)
    });
    let _ignored = std::fs::remove_dir_all(&path);
    outcome
}

/// A served chain, and the records in it that the reader must get.
struct Case {
    served: ServedChain,
    wanted: Vec<Hash>,
}

impl Case {
    fn new(path: &Path, firms: &[usize], records: usize, rules: RuleSet) -> Result<Self, UserError> {
        let mut chain = ChainBuilder::new(path, (records / RECORDS_PER_BLOCK) as u64, rules)?;
        let all = chain.append_shipments(firms, records)?;
        let served = chain.serve()?;
        let [reader, supplier] = [READER, SUPPLIER].map(|firm| served.party(firm));
        let is_shipment = |subject: &Subject| subject.as_str().starts_with("shipment:");
        let is_wanted = |record: &&Record| {
            *record.party() == reader || (*record.party() == supplier && record.subjects().iter().any(is_shipment))
        };
        let wanted = all.iter().filter(is_wanted).map(Record::id).collect();
        Ok(Self { served, wanted })
    }

    /// The milliseconds until a new light node, which knows no subject, has all the wanted records.
    fn catch_up(&self, path: &Path) -> Result<f64, UserError> {
        let folder = DataFolder::open(path)?;
        Node::prepare_light(&folder, &Trusted::from_anchor(&Anchor::of(self.served.genesis.clone())))?;
        let node = Arc::new(Node::open_with(&folder, Options::new(None, Arc::new(SystemClock)))?);
        let started = Instant::now();
        let network = self.served.connect(&node, self.served.address, READER)?;
        let mut missing = self.wanted.iter().peekable();
        let mut woken = started;
        wait_until(started, || {
            if woken.elapsed() > WAKE_INTERVAL {
                network.notify_outbox();
                woken = Instant::now();
            }
            while let Some(id) = missing.peek() {
                if node.record_position(id)?.is_none() {
                    return Ok(false);
                }
                missing.next();
            }
            Ok(true)
        })?;
        let millis = started.elapsed().as_secs_f64() * 1_000.0;
        network.stop();
        node.close();
        Ok(millis)
    }
}

/// The figures of a chain in which each of these firms has signed `records` records.
fn measure(path: &Path, firms: &[usize], records: usize) -> Result<Value, UserError> {
    let cases = [
        Case::new(&path.join("unchecked"), firms, records, RuleSet::One)?,
        Case::new(&path.join("checked"), firms, records, RuleSet::Two)?,
    ];
    let mut pairs = Vec::with_capacity(PAIRS);
    for pair in 0..PAIRS {
        let mut millis = [0.0; 2];
        // Each goes first in turn.
        for at in [pair % 2, 1 - pair % 2] {
            millis[at] = cases[at].catch_up(&path.join(format!("light-{pair}-{at}")))?;
        }
        pairs.push(millis);
    }
    cases.iter().for_each(|case| case.served.stop());
    let figure = |share: f64, of: fn(&[f64; 2]) -> f64| {
        let mut values: Vec<f64> = pairs.iter().map(of).collect();
        values.sort_by(f64::total_cmp);
        round_to_thousandths(quantile(&values, share))
    };
    let ratio = |share: f64| figure(share, |[unchecked, checked]| checked / unchecked);
    Ok(json!({
        "records": cases[1].wanted.len(),
        "pairs": PAIRS,
        "unchecked_ms": figure(0.5, |pair| pair[0]),
        "checked_ms": figure(0.5, |pair| pair[1]),
        "ratio": ratio(0.5),
        "lowest_ratio": ratio(0.0),
        "highest_ratio": ratio(1.0),
    }))
}
