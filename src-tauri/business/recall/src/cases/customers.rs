//! Remembers who has the goods of each recall, so that Home and the list need not *trace* them (follow the goods
//! through all lots and shipments) on every visit. A trace holds until a subject that it found gains a record, or until
//! one of its [`other_sources`] changes.

use super::types::RecallHoldings;
use crate::impact::period::UntracedSales;
use crate::impact::types::ImpactLine;
use base::error::Result;
use base::logging::warn_on_error;
use goods::supply_chain::events::captured;
use goods::supply_chain::recalls::recall_cases::Case;
use goods::supply_chain::recalls::recall_types::{RecallScope, RecallStatus};
use ledger::{Hash, Record, Subject};
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::parties::is_shop;
use workspace::read_model;

/// Local store namespace of the traces of closed recalls, by id. These pile up, so a start must not repeat them.
const CLOSED_NAMESPACE: &str = "recall-closed-trace";

/// The customers by id, each with the [`checksum`] of its shipments and sales.
pub(super) type Deliveries = BTreeMap<String, u32>;

#[derive(Clone, Serialize, Deserialize)]
struct Traced {
    customers: Deliveries,
    products: BTreeSet<Subject>,
    /// The hash of [`other_sources`], or `None` if the ledger changed during the trace.
    sources: Option<Hash>,
    /// The lots, shipments and partners that the trace found.
    subjects: BTreeSet<Subject>,
    height: u64,
    /// The records in the outbox about `subjects`.
    waiting: Vec<Hash>,
}

#[derive(Default)]
struct Traces {
    by_recall_id: Mutex<BTreeMap<String, Traced>>,
}

fn records_about(outbox: &[Record], subjects: &BTreeSet<Subject>) -> Vec<Hash> {
    let is_about = |record: &&Record| record.subjects().iter().any(|subject| subjects.contains(subject));
    outbox.iter().filter(is_about).map(Record::id).collect()
}

pub(super) fn ids(holdings: &RecallHoldings) -> Vec<String> {
    holdings.addressees().map(|customer| customer.id.clone()).collect()
}

/// Sums a hash of each delivery, so that the checksums of merged partners can be added.
fn checksum(lines: &[ImpactLine]) -> u32 {
    let parts = lines.iter().map(|line| {
        let number = line.shipment.as_ref().map(|shipment| &shipment.number);
        let Hash([a, b, c, d, ..]) = Hash::of(json!([number, line.received]).to_string().as_bytes());
        u32::from_be_bytes([a, b, c, d])
    });
    parts.fold(0, u32::wrapping_add)
}

pub(super) fn deliveries(holdings: &RecallHoldings) -> Deliveries {
    let known = holdings.customers.iter().map(|holder| (&holder.id, &holder.lines));
    let possible = holdings.possible_holders.iter().flatten();
    let mut found = Deliveries::new();
    for (id, lines) in known.chain(possible.map(|holder| (&holder.id, &holder.lines))) {
        let sum = found.entry(id.clone()).or_default();
        *sum = sum.wrapping_add(checksum(lines));
    }
    found
}

/// A hash of what can add a holder without writing to a subject that the trace has found: a wider scope, EPCIS events,
/// new stock of the products, and their sales from unknown lots.
fn other_sources(
    workspace: &Workspace,
    case: &Case,
    scope: &RecallScope,
    products: &BTreeSet<Subject>,
) -> Result<Hash> {
    let mut facts = vec![json!([scope, case.status(), captured::all(workspace)?.len()])];
    for product in products {
        let model = read_model::current(workspace, &[SubjectType::Lot, SubjectType::Shipment])?;
        facts.push(json!(model.stock_balances(product, true)?.len()));
        let sales = UntracedSales::read(workspace, product, Some(case))?;
        facts.extend(
            sales
                .shipped
                .iter()
                .map(|sale| json!([sale.subject, sale.holder, sale.at, sale.sent])),
        );
        facts.extend(
            sales
                .sold
                .iter()
                .map(|sale| json!([sale.subject, sale.holder, sale.days, sale.quantity])),
        );
    }
    Ok(Hash::of(json!(facts).to_string().as_bytes()))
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
    let known = traces.by_recall_id.lock().get(id).cloned();
    if known.is_some() || case.status() != RecallStatus::Closed {
        return known;
    }
    // One that is damaged, or ahead of a restored ledger, is traced again.
    let stored: Option<Traced> = workspace.local_store.get_as(CLOSED_NAMESPACE, id).ok()?;
    let stored = stored.filter(|stored| stored.height <= workspace.height())?;
    traces.by_recall_id.lock().insert(id.clone(), stored.clone());
    Some(stored)
}

/// Runs the trace of a recall and notes its customers.
pub(super) fn remember(
    workspace: &Workspace,
    case: &Case,
    scope: &RecallScope,
    trace: impl FnOnce() -> Result<RecallHoldings>,
) -> Result<RecallHoldings> {
    // Read first, so that whatever happens during the trace counts as a change.
    let height = workspace.height();
    let outbox = workspace.node.outbox()?;
    let holdings = trace()?;
    let id = &case.details.id;
    let is_closed = case.status() == RecallStatus::Closed;
    let customers = deliveries(&holdings);
    // A closed recall need not watch a shop's thousands of parcels: a parcel that is entered late also changes our
    // stock, which is watched.
    let lines = holdings
        .customers
        .iter()
        .filter(|holder| !(is_closed && holder.id.parse().is_ok_and(|partner| is_shop(&partner))))
        .chain([&holdings.own])
        .flat_map(|holder| &holder.lines);
    let shipments = lines
        .filter_map(|line| line.shipment.as_ref())
        .map(|shipment| &shipment.subject);
    let lots = holdings.lots.iter().filter_map(|lot| lot.goods.lot.as_ref());
    let partners = customers.keys().filter_map(|id| id.parse().ok());
    let subjects: BTreeSet<Subject> = lots.chain(shipments).cloned().chain(partners).collect();
    let waiting = records_about(&outbox, &subjects);
    let mut products = BTreeSet::from_iter(holdings.lots.iter().filter_map(|lot| lot.goods.product.clone()));
    products.extend(scope.subjects.iter().filter_map(|text| text.parse::<Subject>().ok()));
    products.retain(|subject| subject.is_a(SubjectType::Product));
    let sources = other_sources(workspace, case, scope, &products)?;
    let is_settled = workspace.height() == height && workspace.node.outbox()?.len() == outbox.len();
    let traced = Traced {
        customers,
        products,
        sources: is_settled.then_some(sources),
        subjects,
        height,
        waiting,
    };
    if is_closed {
        warn_on_error("store the trace of a recall", store(workspace, id, &traced));
    }
    workspace
        .extension::<Traces>()
        .by_recall_id
        .lock()
        .insert(id.clone(), traced);
    Ok(holdings)
}

/// The customers of the last trace, unless something that it found has changed since.
pub(super) fn remembered(workspace: &Workspace, case: &Case, scope: &RecallScope) -> Result<Option<Deliveries>> {
    let Some(traced) = last_trace(workspace, case) else {
        return Ok(None);
    };
    let outbox = workspace.node.outbox()?;
    let height = workspace.height();
    // Without a new block or a waiting record nothing has changed, except in an alliance, where notices and sealed
    // details also arrive between blocks.
    if height == traced.height
        && outbox.is_empty()
        && traced.waiting.is_empty()
        && traced.sources.is_some()
        && !workspace.is_alliance()
    {
        return Ok(Some(traced.customers));
    }
    if records_about(&outbox, &traced.subjects) != traced.waiting
        || traced.sources != Some(other_sources(workspace, case, scope, &traced.products)?)
    {
        return Ok(None);
    }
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
    // On an idle ledger the subjects are then not read again.
    if let Some(stored) = workspace
        .extension::<Traces>()
        .by_recall_id
        .lock()
        .get_mut(&case.details.id)
        && stored.height == traced.height
    {
        stored.height = height;
    }
    Ok(Some(traced.customers))
}
