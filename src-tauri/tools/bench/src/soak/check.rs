//! The checks at the end of a soak: first through the calls of the running processes, then on their files.

use super::alliance::{Alliance, eventually};
use super::load::Position;
use super::process::Process;
use super::trade::SealedItem;
use crate::network::bench_error;
use app::UserError;
use ledger::Hash;
use node::{DataFolder, Node, Options, SystemClock};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

fn count_kinds<'a>(items: impl Iterator<Item = &'a (usize, SealedItem)>) -> BTreeMap<&'static str, usize> {
    let mut counts = BTreeMap::new();
    items.for_each(|(_, item)| *counts.entry(item.kind()).or_default() += 1);
    counts
}

/// Waits until each sealed item is shown to its reader, and counts those that never are.
pub fn sealed_items(alliance: &Alliance, items: &[(usize, SealedItem)]) -> Value {
    let mut missing: Vec<_> = items.iter().collect();
    eventually(|| {
        missing.retain(|(reader, item)| !item.has_arrived(&alliance.firms[*reader].desktop));
        missing.is_empty()
    });
    json!({ "sent": count_kinds(items.iter()), "lost": missing.len(), "lost_kinds": count_kinds(missing.into_iter()) })
}

/// Waits until every validator has the newest block, and returns the double votes that the ledger records.
pub fn double_votes(alliance: &Alliance) -> Result<usize, UserError> {
    let page = |validator: &Process| validator.call(&json!({ "call": "network" }));
    let height = |validator: &Process| page(validator).ok().and_then(|page| page["height"].as_u64());
    let newest = alliance.validators.iter().filter_map(height).max();
    // One that stays behind lacks records in the check of its ledger.
    eventually(|| alliance.validators.iter().all(|one| height(one) >= newest));
    let page = page(&alliance.validators[0])?;
    let lines = ["validators", "removed"].map(|list| page[list].as_array());
    let offences = lines
        .into_iter()
        .flatten()
        .flatten()
        .map(|line| line["offences"].as_array());
    let counts: Option<Vec<usize>> = offences.map(|list| list.map(Vec::len)).collect();
    let counts = counts.filter(|counts| counts.len() == alliance.validators.len());
    Ok(counts.ok_or_else(|| bench_error(&page))?.iter().sum())
}

/// The reasons of the records that the desktops have rejected.
pub fn rejections(alliance: &Alliance) -> Result<Vec<Value>, UserError> {
    let mut reasons = Vec::new();
    for firm in &alliance.firms {
        let page = firm.desktop.call(&json!({ "call": "desks" }))?;
        let rejected = page["aside"].as_array().into_iter().flatten();
        reasons.extend(rejected.map(|line| json!([line["payload"]["kind"], line["why"]["code"]])));
    }
    Ok(reasons)
}

/// Opens a validator's ledger. Returns the number of acknowledged records that it lacks or holds at another position,
/// and the id of the block at `height`, which covers its roots and all earlier blocks.
fn inspect(
    folder: &Path,
    records: &[(Hash, Option<Position>)],
    height: u64,
) -> Result<(usize, Option<Hash>), UserError> {
    let options = Options {
        views: false,
        ..Options::new(None, Arc::new(SystemClock))
    };
    let folder = DataFolder::open(folder)?;
    let node = Node::open_with(&folder, options)?;
    let mut lost = 0;
    for (id, promised) in records {
        let found = node.record_position(id)?;
        lost += usize::from(found.is_none() || promised.is_some_and(|promised| found != Some(promised)));
    }
    Ok((lost, node.block(height)?.map(|block| block.header.id())))
}

/// Checks the folders, whose processes have been killed.
pub fn ledgers(alliance: &Alliance, records: &[(Hash, Option<Position>)]) -> Result<Value, UserError> {
    for one in alliance.processes() {
        node::Keystore::open_in(
            &one.folder,
            &node::KeyLock::Passphrase(super::process::PASSPHRASE.to_owned()),
        )?;
    }
    let reports = std::thread::scope(|scope| {
        let checks = alliance
            .processes()
            .map(|one| scope.spawn(move || node::fsck(&one.folder)));
        let checks = checks.collect::<Vec<_>>().into_iter();
        let reports = checks.map(|check| Ok(check.join().map_err(|_| bench_error("fsck stopped"))??));
        reports.collect::<Result<Vec<_>, UserError>>()
    })?;
    let faults = alliance.processes().zip(&reports).flat_map(|(process, report)| {
        let faults = report.faults.iter();
        faults.map(move |fault| format!("{}/{}: {}", process.name(), fault.file, fault.description))
    });
    let heights: Vec<u64> = reports[..alliance.validators.len()]
        .iter()
        .map(|one| one.height)
        .collect();
    // An empty block may have reached only some of them before the last kill.
    let common = heights.iter().copied().min().unwrap_or(0);
    let found = alliance
        .validators
        .iter()
        .map(|one| inspect(&one.folder, records, common));
    let (lost, blocks): (Vec<usize>, Vec<Option<Hash>>) = found.collect::<Result<_, _>>()?;
    Ok(json!({
        "lost": lost.iter().sum::<usize>(),
        "heights": heights,
        "roots_equal": blocks.iter().all(|block| block.is_some() && *block == blocks[0]),
        "fsck_clean": reports.iter().all(|report| report.clean),
        "fsck_faults": faults.collect::<Vec<_>>(),
    }))
}
