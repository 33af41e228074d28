//! Finds what a customer without a key still holds of a lot and what it has sent back, and records the delivery that
//! must precede a return.
//!
//! Such a customer cannot sign on the ledger, so we record its side. Goods that a firm has received are held per
//! delivery: `received_in` names the shipment that brought them.

use crate::shipments::orders_of;
use crate::shipments::steps::{delivery_steps, shipment_state};
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use goods::supply_chain::lot_identity::shipments_between;
use goods::supply_chain::stock_books::loss::lost_on;
use goods::supply_chain::stocks::lot_state;
use ledger::Subject;
use std::collections::BTreeSet;
use systems::Payload;
use systems::logistics::records::{Content, Package};
use systems::shared::goods::{EventTime, PartyRef, Quantity, Unit};
use systems::shared::stock::received;
use systems::view::Stage;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::shipments::shipment_view;
use workspace::reads::Lookups;
use workspace::records::compose::PrivateValues;
use workspace::signing::plan::Plan;

/// The sum of some goods, in millionths of a unit.
pub fn total<'a>(goods: impl IntoIterator<Item = &'a Content>, unit: Unit) -> i64 {
    let amounts = goods.into_iter().map(|one| one.quantity.millionths_in(unit));
    amounts.fold(0, i64::saturating_add)
}

/// Adds goods to a list with one entry for each lot and delivery.
pub fn add_goods(goods: &mut Vec<Content>, more: Content) {
    let is_same = |known: &&mut Content| known.subject == more.subject && known.received_in == more.received_in;
    match goods.iter_mut().find(is_same) {
        Some(known) => {
            let unit = known.quantity.unit;
            known.quantity = Quantity::from_millionths(total([&*known, &more], unit), unit);
        }
        None => goods.push(more),
    }
}

/// What a customer still holds of a lot from each of our shipments, the oldest first. A quantity may be zero.
pub fn with_customer(workspace: &Workspace, customer: &PartyRef, lot: &Subject) -> Result<Vec<Content>> {
    let us = workspace.party();
    let pending = workspace.pending();
    let mut found = Vec::new();
    for shipment in shipments_between(&pending, lot, &PartyRef::Party(us), customer)? {
        // A lost shipment never reached the customer.
        if lost_on(&pending, &shipment)?.is_some() {
            continue;
        }
        let held = Lookups::run(|lookups| {
            received(&us, &shipment, lot, &|subject: &Subject| {
                lookups.value(pending.state(subject))
            })
        })?;
        let state = shipment_state(workspace, &shipment)?;
        let goods = Content {
            subject: lot.clone(),
            quantity: Quantity::from_millionths(held.map_or(0, |(left, _)| left), lot_state(workspace, lot)?.unit),
            received_in: Some(shipment),
        };
        // Shipments that have not departed sort last; the others by the time of their last event.
        found.push(((!state.has_departed(), state.last), goods));
    }
    found.order_by_key(|(age, _)| *age);
    Ok(found.into_iter().map(|(_, goods)| goods).collect())
}

/// The goods that a shipment takes back out of earlier ones.
pub fn returned_in(workspace: &Workspace, shipment: &Subject) -> Result<Vec<Content>> {
    let packages = shipment_view(&workspace.pending(), shipment)?.packages;
    let mut goods = Vec::new();
    for content in packages.iter().flat_map(Package::total_contents) {
        if content.received_in.is_some() {
            add_goods(&mut goods, content);
        }
    }
    Ok(goods)
}

/// The shipments in which a customer sends back any of these lots.
pub fn returns_of<'a>(
    workspace: &Workspace,
    customer: &PartyRef,
    lots: impl IntoIterator<Item = &'a Subject>,
) -> Result<BTreeSet<Subject>> {
    let us = PartyRef::Party(workspace.party());
    let pending = workspace.pending();
    let mut found = BTreeSet::new();
    for lot in lots {
        found.extend(shipments_between(&pending, lot, customer, &us)?);
    }
    Ok(found)
}

/// When the customer first counted the goods of a shipment.
fn received_at(workspace: &Workspace, shipment: &Subject) -> Result<Option<EventTime>> {
    for order in orders_of(workspace, shipment)? {
        for decoded in workspace.pending().history(&order)? {
            if let Payload::GoodsReceived(receipt) = decoded.payload
                && receipt.shipment == *shipment
            {
                return Ok(Some(receipt.at));
            }
        }
    }
    Ok(None)
}

/// Delivers a shipment that is not delivered yet, no earlier than its last event.
pub(super) fn deliver(steps: &mut Plan, shipment: &Subject, mut at: EventTime) -> Result<()> {
    at.time = at.time.min(steps.after().clock.now());
    if let Some(last) = shipment_state(steps.after(), shipment)?.last {
        at.time = at.time.max(last);
    }
    for payload in delivery_steps(steps.after(), shipment, &at, None)? {
        if let Err(error) = steps.add(vec![(payload, PrivateValues::new())]) {
            // A carrier with a key may have custody.
            return Err(if error.is_storage_failure() {
                error
            } else {
                ErrorCode::SalesReturnUndelivered.with("value", number_of(shipment))
            });
        }
    }
    Ok(())
}

/// Records the delivery of a shipment, without which no goods can come back from it. Its time is that of the customer's
/// goods receipt. Without a receipt it is `latest`, and the result is true to say that the time is a guess.
pub(crate) fn add_delivery(steps: &mut Plan, shipment: &Subject, latest: &EventTime) -> Result<bool> {
    if shipment_state(steps.after(), shipment)?.stage == Stage::Delivered {
        return Ok(false);
    }
    let received = received_at(steps.after(), shipment)?;
    let at = received.as_ref().unwrap_or(latest).clone();
    deliver(steps, shipment, at)?;
    Ok(received.is_none())
}
