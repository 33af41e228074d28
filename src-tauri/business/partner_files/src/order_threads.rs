//! Lets a shipment find its orders through a forwarder, which passes on only their *threads*: the hashes of their
//! subjects. A shipment's orders cannot be added later.

use super::aliases;
use super::intake::Intake;
use super::links::{Link, Links, Target};
use base::error::Result;
use goods::supply_chain::foreign_keys::foreign_key;
use ledger::{Hash, Subject};
use std::collections::BTreeSet;
use systems::State;
use systems::marketplace::state::OrderStage;
use systems::shared::goods::PartyRef;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::records::details::{self, Change};

fn key(workspace: &Workspace, thread: &Hash) -> Result<Subject> {
    foreign_key(workspace, &format!("order {thread}"))
}

fn stated(links: Links) -> BTreeSet<Hash> {
    links.by.into_values().flat_map(|link| link.order_threads).collect()
}

/// The threads of an order that is linked to a partner: ours, and those that partners have stated.
fn of_order(workspace: &Workspace, order: &Subject) -> Result<BTreeSet<Hash>> {
    let links = Links::read(workspace, order)?;
    let own = (!links.by.is_empty()).then_some(aliases::thread(workspace, order)?);
    Ok(stated(links).into_iter().chain(own).collect())
}

/// The threads of a shipment's orders, and those that partners have stated for the shipment.
pub(super) fn of_shipment(workspace: &Workspace, shipment: &Subject, orders: &[Subject]) -> Result<BTreeSet<Hash>> {
    let mut threads = stated(Links::read(workspace, shipment)?);
    for order in orders {
        threads.extend(of_order(workspace, order)?);
    }
    Ok(threads)
}

fn order_of(workspace: &Workspace, thread: &Hash) -> Result<Option<Subject>> {
    Ok(match details::read::<Target>(workspace, &key(workspace, thread)?)? {
        Some(Target(order)) if of_order(workspace, &order)?.contains(thread) => Some(order),
        _ => None,
    })
}

/// The record that maps a thread to our order. There is none if the thread already maps to an order.
pub(super) fn register(workspace: &Workspace, order: &Subject, thread: &Hash) -> Result<Vec<Change>> {
    Ok(match order_of(workspace, thread)? {
        Some(_) => Vec::new(),
        None => vec![details::change(
            workspace,
            &key(workspace, thread)?,
            &Target(order.clone()),
        )?],
    })
}

/// Notes the sender's thread of our order.
pub(super) fn note_thread(
    intake: &mut Intake<'_>,
    ours: &Subject,
    thread: Option<Hash>,
    link: &mut Link,
) -> Result<()> {
    let Some(thread) = thread else { return Ok(()) };
    link.order_threads.insert(thread);
    intake.plan.add(register(intake.plan.after(), ours, &thread)?).map(drop)
}

/// Our agreed orders that have one of these threads and match `sides`, the consignor and consignee, of which we must be
/// one. A side that is `None`, because we did not recognise the forwarder's name for it, is filled in from the order.
pub(super) fn find(
    workspace: &Workspace,
    threads: &BTreeSet<Hash>,
    sides: &mut [Option<PartyRef>; 2],
) -> Result<BTreeSet<Subject>> {
    let mut found = BTreeSet::new();
    if !sides.contains(&Some(PartyRef::Party(workspace.party()))) {
        return Ok(found);
    }
    for thread in threads {
        if let Some(order) = order_of(workspace, thread)?
            && let Some(State::Order(state)) = workspace.pending().state(&order)?.as_deref()
            && state.stage == OrderStage::Agreed
        {
            let firms = [
                names::survivor(workspace, &state.seller)?,
                names::survivor(workspace, &state.buyer)?,
            ];
            if sides
                .iter()
                .zip(&firms)
                .all(|(side, firm)| side.as_ref().is_none_or(|side| side == firm))
            {
                *sides = firms.map(Some);
                found.insert(order);
            }
        }
    }
    Ok(found)
}
