//! Reads what the list shows beside a shipment's row: its dates, delay, orders and references.

use base::error::Result;
use chrono::NaiveDate;
use ledger::Subject;
use std::collections::BTreeMap;
use systems::SubjectType;
use systems::shared::working_status::Lateness;
use systems::view::Row;
use trade::sales::facts::order_reference;
use workspace::open_ledger::Workspace;
use workspace::query::list_types::TradeFacts;
use workspace::query::pending::PendingView;
use workspace::query::{days, names};
use workspace::read_model::{self, Derivation, Role};

/// Lists each shipment that has no reference of its own under its subject. The data is its orders' references.
const ORDER_REFERENCES: Role = Role::new("shipment-order-references", &[SubjectType::Shipment]);

/// The day after which the delay grows daily. With an agreed delivery date (`row.due`), a later ETA already counts as
/// delay, which stays the same until that ETA has passed. Without one, the delay grows from the deadline.
fn delay_grows_after(row: &Row, lateness: &Lateness) -> NaiveDate {
    let deadline = days::day_of_text(&lateness.deadline);
    let eta = lateness.eta.as_ref().filter(|_| row.due.is_some());
    eta.map_or(deadline, |eta| days::day_of_text(eta).max(deadline))
}

/// Days by which a shipment is late, or will be by its ETA; none if it is on time.
pub fn days_late(workspace: &Workspace, row: &Row, lateness: Option<&Lateness>) -> Option<u32> {
    let lateness = lateness?;
    let arrival = delay_grows_after(row, lateness).max(days::today(workspace));
    let late = (arrival - days::day_of_text(&lateness.deadline)).num_days();
    u32::try_from(late).ok().filter(|days| *days > 0)
}

fn joined(texts: &[String]) -> Option<String> {
    Some(texts.join(", ")).filter(|text| !text.is_empty())
}

fn orders_of(row: &Row) -> Vec<Subject> {
    let orders = row
        .transport
        .iter()
        .flat_map(|transport| transport.orders.iter().flatten());
    orders.cloned().collect()
}

pub(super) fn read(pending: &PendingView<'_>, row: &Row) -> Result<TradeFacts> {
    let mut references = Vec::from_iter(row.reference.clone());
    if references.is_empty() {
        for order in orders_of(row) {
            references.extend(order_reference(pending, &order)?);
        }
    }
    Ok(with_reference(pending.workspace, row, joined(&references)))
}

pub(super) fn derive(derivation: &Derivation<'_>, lateness: Option<&Lateness>) -> Result<()> {
    let row = derivation.row;
    let mut facts = read(derivation.pending, row)?;
    facts.days_late = days_late(derivation.workspace, row, lateness);
    if row.reference.is_none() && facts.order.is_some() {
        derivation.relate_ranked(ORDER_REFERENCES, row.subject.as_str(), 0, facts.reference.clone());
    }
    derivation.set_facts(facts, lateness.map(|lateness| delay_grows_after(row, lateness)));
    Ok(())
}

/// The references that the read model has for rows of the board, by subject. They spare reading the orders.
pub fn derived_references(workspace: &Workspace, rows: &[Row]) -> Result<BTreeMap<Subject, Option<String>>> {
    let rows = Vec::from_iter(rows.iter().filter(|row| !orders_of(row).is_empty()));
    let mut found = BTreeMap::new();
    if rows.is_empty() {
        return Ok(found);
    }
    let workspace = &read_model::without_collecting(workspace);
    let model = read_model::current(workspace, ORDER_REFERENCES.types)?;
    for row in rows {
        if let Some(related) = model
            .related(ORDER_REFERENCES.name, row.subject.as_str(), 0, 1)?
            .rows
            .pop()
        {
            found.insert(row.subject.clone(), related.data);
        }
    }
    Ok(found)
}

/// The facts of a row whose reference is known.
pub fn with_reference(workspace: &Workspace, row: &Row, reference: Option<String>) -> TradeFacts {
    let Some(transport) = &row.transport else {
        return TradeFacts::default();
    };
    TradeFacts {
        date: Some(transport.date.clone()),
        departed: transport.departed.clone(),
        planned: transport.planned.clone(),
        days_late: days_late(
            workspace,
            row,
            transport.working.as_ref().and_then(|status| status.lateness.as_ref()),
        ),
        order: joined(&Vec::from_iter(orders_of(row).iter().map(names::number_of))),
        reference,
        ..TradeFacts::default()
    }
}
