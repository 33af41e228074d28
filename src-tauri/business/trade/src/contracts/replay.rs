//! Replays a contract from its records alone, so that its result can be audited step by step.

use super::types::{ContractReplay, ReplayedRecord};
use base::convert::saturating_u32;
use base::error::{ErrorCode, Result};
use ledger::{Hash, Subject, Time};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::Arc;
use systems::{CommittedRecord, Entry, State, view};
use workspace::open_ledger::Workspace;
use workspace::query::timeline::{self, DecodedRecord};
use workspace::query::voided;
use workspace::reads::Lookups;
use workspace::records::texts;

/// Folds all records of a contract and evaluates its clauses at a height, by default the newest.
pub(crate) fn replay(workspace: &Workspace, contract: &Subject, height: Option<u32>) -> Result<ContractReplay> {
    let unknown = || ErrorCode::UnknownSubject.at("contract").with("value", contract);
    let entry = workspace.node.entry(contract)?.ok_or_else(unknown)?;
    // Records confirmed since the entry was read are excluded.
    let mut decoded = timeline::signed_history(workspace, contract)?;
    decoded.truncate(usize::try_from(entry.count).unwrap_or(usize::MAX));
    let (height, time) = height_and_time(workspace, height, &decoded)?;
    let folded = fold_records(workspace, contract, &decoded, height)?;
    let records = folded.records;
    let state_at_height = folded.at_height.ok_or_else(unknown)?;
    let latest_state = folded.latest.ok_or_else(unknown)?;
    decoded.truncate(records.len());
    voided::remove(contract, &mut decoded);
    let committed: Vec<CommittedRecord<'_>> = decoded.iter().map(DecodedRecord::as_committed).collect();

    // The audit: folding all records must give the state that the ledger holds, whichever height is shown.
    let state = Hash::of(&latest_state.to_canonical()).to_string();
    let ledger = Hash::of(&entry.state.to_canonical()).to_string();
    let entry_at_height = Entry {
        state: state_at_height,
        ..entry
    };
    let entry_at_height = texts::open_entry(workspace, entry_at_height)?;
    let contract = Lookups::run(|lookups| {
        let lookup = |subject: &Subject| lookups.value(workspace.confirmed_state(subject));
        view::contract_view(contract, &entry_at_height, &committed, time, &lookup)
    })?;
    Ok(ContractReplay {
        contract: contract.ok_or_else(unknown)?,
        height: saturating_u32(height),
        time: time.to_string(),
        records,
        equal: state == ledger,
        state,
        ledger,
    })
}

/// A height with its witnessed time. A light node lacks some headers and then uses the contract's last record up to
/// that height.
fn height_and_time(workspace: &Workspace, height: Option<u32>, decoded: &[DecodedRecord]) -> Result<(u64, Time)> {
    let newest = workspace.height();
    let height = height.map_or(newest, u64::from);
    let unknown = || ErrorCode::UnknownBlock.at("height").with("value", height);
    if let Some(block) = workspace.node.block(height)? {
        return Ok((height, workspace.as_of(block.header.time)));
    }
    let last = decoded
        .iter()
        .rfind(|decoded| decoded.stored.height <= height && height <= newest);
    last.map(|last| (last.stored.height, last.stored.time))
        .ok_or_else(unknown)
}

/// The result of folding a contract's records.
struct FoldResult {
    /// The records up to the requested height.
    records: Vec<ReplayedRecord>,
    /// The state at that height.
    at_height: Option<Arc<State>>,
    /// The state after all of them.
    latest: Option<Arc<State>>,
}

fn fold_records(
    workspace: &Workspace,
    subject: &Subject,
    decoded: &[DecodedRecord],
    height: u64,
) -> Result<FoldResult> {
    let mut folded = FoldResult {
        records: Vec::new(),
        at_height: None,
        latest: None,
    };
    for decoded in decoded {
        let before = folded.latest.as_deref();
        let next = Arc::new(decoded.state_after(workspace, subject, before)?);
        if decoded.stored.height <= height {
            folded.records.push(replayed_record(decoded, before, &next));
            folded.at_height = Some(Arc::clone(&next));
        }
        folded.latest = Some(next);
    }
    Ok(folded)
}

fn replayed_record(decoded: &DecodedRecord, before: Option<&State>, after: &State) -> ReplayedRecord {
    let stored = &decoded.stored;
    let mut changed = BTreeMap::new();
    let json = |state: &State| {
        let mut members = serde_json::to_value(state).unwrap_or_default();
        if let State::Contract(contract) = state {
            let form = members["form"].take();
            members = contract.to_unpacked_json();
            members["form"] = form;
        }
        members
    };
    collect_changes("", &before.map_or_else(|| json!({}), json), &json(after), &mut changed);
    ReplayedRecord {
        record: stored.record.id().to_string(),
        kind: stored.record.kind().to_string(),
        party: stored.record.party().to_string(),
        height: saturating_u32(stored.height),
        time: stored.time.to_string(),
        changed,
    }
}

/// Collects the differences as deep as possible; a list whose length changed is reported whole.
fn collect_changes(at: &str, before: &Value, after: &Value, changed: &mut BTreeMap<String, Value>) {
    match (before, after) {
        _ if before == after => {}
        (Value::Object(old), Value::Object(new)) => {
            for name in old.keys().chain(new.keys()) {
                let old = old.get(name).unwrap_or(&Value::Null);
                let new = new.get(name).unwrap_or(&Value::Null);
                collect_changes(&format!("{at}/{name}"), old, new, changed);
            }
        }
        (Value::Array(old), Value::Array(new)) if old.len() == new.len() => {
            for (place, (old, new)) in old.iter().zip(new).enumerate() {
                collect_changes(&format!("{at}/{place}"), old, new, changed);
            }
        }
        _ => {
            changed.insert(at.to_owned(), after.clone());
        }
    }
}
