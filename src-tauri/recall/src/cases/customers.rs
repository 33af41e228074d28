//! Remembers who has the goods of each open recall, so that Home and the list need not trace them on every visit.

use super::types::RecallHoldings;
use base::error::Result;
use ledger::{Hash, Record, Subject};
use parking_lot::Mutex;
use std::collections::{BTreeMap, BTreeSet};
use workspace::open_ledger::Workspace;

#[derive(Clone)]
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
    holdings.customers.iter().map(|customer| customer.id.clone()).collect()
}

/// Runs the trace of a recall and notes its customers.
pub(super) fn remember(
    workspace: &Workspace,
    id: &str,
    trace: impl FnOnce() -> Result<RecallHoldings>,
) -> Result<RecallHoldings> {
    // Read first, so that whatever happens during the trace counts as a change.
    let height = workspace.height();
    let outbox = workspace.node.outbox()?;
    let holdings = trace()?;
    let customers = ids(&holdings);
    let lines = holdings
        .customers
        .iter()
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
    workspace.extension::<Traces>().0.lock().insert(id.to_owned(), traced);
    Ok(holdings)
}

/// The customers of the last trace, unless something that it found has changed since.
pub(super) fn remembered(workspace: &Workspace, id: &str) -> Result<Option<Vec<String>>> {
    let traced = workspace.extension::<Traces>().0.lock().get(id).cloned();
    let Some(traced) = traced else { return Ok(None) };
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
    if let Some(stored) = workspace.extension::<Traces>().0.lock().get_mut(id)
        && stored.height == traced.height
    {
        stored.height = height;
    }
    Ok(Some(traced.customers))
}
