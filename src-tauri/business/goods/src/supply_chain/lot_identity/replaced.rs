//! Finds the lots that a lot has replaced through corrections: its *predecessors*.
//!
//! No record states that link. Each step of a correction refers to the step before it, so the record that makes the new
//! lot refers to the void of the record that made the old one.
//!
//! For example, correcting the mistyped lot `A1` to `A7` voids the making of `A1` and then makes `A7`. A *making* is
//! the record that creates a lot: a `LotMade`, or a processing with its outputs.

use base::error::Result;
use ledger::{Record, Subject};
use std::collections::BTreeSet;
use systems::shared::goods::Quantity;
use systems::supply_chain::records::made_goods;
use systems::{KindId, Payload, State};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::searches;
use workspace::records::private::find_record;

pub(crate) fn is_void(pending: &PendingView<'_>, lot: &Subject) -> Result<bool> {
    Ok(matches!(pending.state(lot)?.as_deref(), Some(State::Lot(state)) if state.void))
}

struct MadeLot {
    lot: Subject,
    product: Subject,
    quantity: Quantity,
}

fn payload_of(record: &Record) -> Result<Payload> {
    Ok(Payload::parse(record.kind(), record.body_json())?)
}

/// The lots that a record makes, in the record's order.
fn made_lots(workspace: &Workspace, payload: Payload) -> Vec<MadeLot> {
    let lots = made_goods(&payload, &workspace.party());
    let goods = match payload {
        Payload::LotMade(made) => vec![(made.product, made.quantity)],
        Payload::Processed(step) => step
            .outputs
            .into_iter()
            .map(|output| (output.product, output.quantity))
            .collect(),
        _ => Vec::new(),
    };
    let all = lots.into_iter().zip(goods);
    all.map(|(lot, (product, quantity))| MadeLot { lot, product, quantity })
        .collect()
}

/// The records that have made one of our lots, void ones included.
fn makings(pending: &PendingView<'_>, lot: &Subject) -> Result<Vec<Record>> {
    let workspace = pending.workspace;
    if lot.owner() != Some(workspace.party()) {
        return Ok(Vec::new());
    }
    let state = pending.state(lot)?;
    let Some(State::Lot(state)) = state.as_deref() else {
        return Ok(Vec::new());
    };
    let mut found = Vec::from_iter(find_record(workspace, &state.founded)?);
    // A void lot can be made again under its number, and the state names only the latest making.
    if state.remade {
        for stored in searches::of_kinds(workspace, lot, &[KindId::LotMade, KindId::Processed])? {
            let record = stored.record;
            if record.id() != state.founded && made_goods(&payload_of(&record)?, record.party()).contains(lot) {
                found.push(record);
            }
        }
    }
    Ok(found)
}

/// The lots that a correction voided in the step before `making`.
fn voided_before(workspace: &Workspace, making: &Record) -> Result<Vec<MadeLot>> {
    let mut earlier = making.refers().to_vec();
    while let Some(id) = earlier.pop() {
        let Some(record) = find_record(workspace, &id)? else {
            continue;
        };
        match payload_of(&record)? {
            // A large processing takes several records, which stand between the void and the making.
            Payload::InputsReleased(_) | Payload::InputsReserved(_) => earlier.extend(record.refers()),
            Payload::SupplyChainVoided(void) => return Ok(made_lots(workspace, *void.original)),
            _ => {}
        }
    }
    Ok(Vec::new())
}

/// The lot that `lot` replaces through `making`. The lots that the correction drops are paired in order with those that
/// it adds. A pair that shares neither product nor quantity is taken to be different goods.
fn direct_predecessor(workspace: &Workspace, making: &Record, lot: &Subject) -> Result<Option<Subject>> {
    let old = voided_before(workspace, making)?;
    if old.is_empty() {
        return Ok(None);
    }
    let new = made_lots(workspace, payload_of(making)?);
    let dropped = old.iter().filter(|made| new.iter().all(|other| other.lot != made.lot));
    let added = new.iter().filter(|made| old.iter().all(|other| other.lot != made.lot));
    let Some((before, after)) = dropped.zip(added).find(|(_, after)| after.lot == *lot) else {
        return Ok(None);
    };
    let is_same_goods = before.product == after.product || before.quantity == after.quantity;
    Ok(is_same_goods.then(|| before.lot.clone()))
}

/// The lots that one of our lots has replaced, the latest first. Other goods may have reused their subjects since.
pub(crate) fn predecessors(pending: &PendingView<'_>, lot: &Subject) -> Result<Vec<Subject>> {
    let mut found = Vec::new();
    let mut open = vec![lot.clone()];
    while let Some(successor) = open.pop() {
        for making in makings(pending, &successor)? {
            if let Some(old) = direct_predecessor(pending.workspace, &making, &successor)?
                // A lot may be corrected back to an earlier number, which makes a cycle.
                && old != *lot
                && !found.contains(&old)
            {
                found.push(old.clone());
                open.push(old);
            }
        }
    }
    Ok(found)
}

/// Every product as which one of our lots, or a lot that it replaces, was entered.
pub(crate) fn former_products(pending: &PendingView<'_>, lot: &Subject) -> Result<BTreeSet<Subject>> {
    let mut products = BTreeSet::new();
    for one in predecessors(pending, lot)?.iter().chain([lot]) {
        for making in makings(pending, one)? {
            let made = made_lots(pending.workspace, payload_of(&making)?).into_iter();
            products.extend(made.filter(|made| made.lot == *one).map(|made| made.product));
        }
    }
    Ok(products)
}

/// The [`predecessors`] that are still void. Their old labels lead to `lot`.
pub(crate) fn void_predecessors(pending: &PendingView<'_>, lot: &Subject) -> Result<Vec<Subject>> {
    let mut found = Vec::new();
    for old in predecessors(pending, lot)? {
        if is_void(pending, &old)? {
            found.push(old);
        }
    }
    Ok(found)
}
