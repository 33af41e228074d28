//! Remembers who has the goods of each recall, so that Home and the list need not trace them on every visit.

use super::types::RecallHoldings;
use base::error::Result;
use base::logging::warn_on_error;
use goods::supply_chain::recall_cases::Case;
use goods::supply_chain::recall_types::RecallStatus;
use ledger::{Hash, Record, Subject};
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use workspace::open_ledger::Workspace;

/// Local store namespace of the traces of closed recalls, by id. These pile up, so a start must not repeat them.
const CLOSED_NAMESPACE: &str = "recall-closed-trace";

#[derive(Clone, Serialize, Deserialize)]
struct Traced {
    customers: Vec<String>,
    /// The lots, shipments and partners that the trace found.
    subjects: BTreeSet<Subject>,
    height: u64,
    /// The unconfirmed records about them.
    waiting: Vec<Hash>,
}

/// By the id of the recall.
#[derive(Default)]
struct Traces(Mutex<BTreeMap<String, Traced>>);

fn records_about(outbox: &[Record], subjects: &BTreeSet<Subject>) -> Vec<Hash> {
    let is_about = |record: &&Record| record.subjects().iter().any(|subject| subjects.contains(subject));
    outbox.iter().filter(is_about).map(Record::id).collect()
}

pub(super) fn ids(holdings: &RecallHoldings) -> Vec<String> {
    holdings.addressees().map(|customer| customer.id.clone()).collect()
}

fn store(workspace: &Workspace, id: &str, traced: &Traced) -> Result<()> {
    let value = json!(traced);
    if workspace.local_store.get(CLOSED_NAMESPACE, id)?.as_ref() != Some(&value) {
        workspace.local_store.put(CLOSED_NAMESPACE, id, &value)?;
    }
    Ok(())
}

fn last_trace(workspace: &Workspace, case: &Case) -> Option<Traced> {
    let id = &case.details.id;
    let traces = workspace.extension::<Traces>();
    let known = traces.0.lock().get(id).cloned();
    if known.is_some() || case.status() != RecallStatus::Closed {
        return known;
    }
    // One that is damaged, or ahead of a restored ledger, is traced again.
    let stored: Option<Traced> = workspace.local_store.get_as(CLOSED_NAMESPACE, id).ok()?;
    let stored = stored.filter(|stored| stored.height <= workspace.height())?;
    traces.0.lock().insert(id.clone(), stored.clone());
    Some(stored)
}

/// Runs the trace of a recall and notes its customers.
pub(super) fn remember(
    workspace: &Workspace,
    case: &Case,
    trace: impl FnOnce() -> Result<RecallHoldings>,
) -> Result<RecallHoldings> {
    // Read first, so that whatever happens during the trace counts as a change.
    let height = workspace.height();
    let outbox = workspace.node.outbox()?;
    let holdings = trace()?;
    let id = &case.details.id;
    let is_closed = case.status() == RecallStatus::Closed;
    let customers = ids(&holdings);
    // A late entry takes from our stock, so a closed recall need not watch its thousands of parcels.
    let lines = holdings
        .customers
        .iter()
        .filter(|_| !is_closed)
        .chain([&holdings.own])
        .flat_map(|holder| &holder.lines);
    let shipments = lines
        .filter_map(|line| line.shipment.as_ref())
        .map(|shipment| &shipment.subject);
    let named = holdings
        .lots
        .iter()
        .map(|lot| &lot.goods.lot)
        .chain(shipments)
        .chain(&customers);
    let subjects: BTreeSet<Subject> = named.filter_map(|text| text.parse().ok()).collect();
    let waiting = records_about(&outbox, &subjects);
    let traced = Traced {
        customers,
        subjects,
        height,
        waiting,
    };
    if is_closed {
        warn_on_error("store the trace of a recall", store(workspace, id, &traced));
    }
    workspace.extension::<Traces>().0.lock().insert(id.clone(), traced);
    Ok(holdings)
}

/// The customers of the last trace, unless something that it found has changed since.
pub(super) fn remembered(workspace: &Workspace, case: &Case) -> Result<Option<Vec<String>>> {
    let Some(traced) = last_trace(workspace, case) else {
        return Ok(None);
    };
    if records_about(&workspace.node.outbox()?, &traced.subjects) != traced.waiting {
        return Ok(None);
    }
    let height = workspace.height();
    if height == traced.height {
        return Ok(Some(traced.customers));
    }
    for subject in &traced.subjects {
        if workspace
            .node
            .entry(subject)?
            .is_some_and(|entry| entry.changed > traced.height)
        {
            return Ok(None);
        }
    }
    // An idle ledger then costs no reads.
    if let Some(stored) = workspace.extension::<Traces>().0.lock().get_mut(&case.details.id)
        && stored.height == traced.height
    {
        stored.height = height;
    }
    Ok(Some(traced.customers))
}
