//! Finds what a lot was before a correction replaced it.
//!
//! No record states that link. The steps of a correction refer to each other, so a successor's making follows the void
//! of its predecessor's.

use crate::history;
use base::error::Result;
use ledger::{Record, Subject};
use std::collections::BTreeSet;
use systems::shared::goods::Quantity;
use systems::supply_chain::records::made_goods;
use systems::{KindId, Payload, State};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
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

fn made_lots(workspace: &Workspace, payload: Payload) -> Vec<MadeLot> {
    let lots = made_goods(&payload, &workspace.party());
    let goods = match payload {
        Payload::LotMade(made) => vec![(made.product, made.quantity)],
        Payload::Processed(step) => step
            .outputs
            .into_iter()
            .map(|one| (one.product, one.quantity))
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
    if state.remade {
        for stored in history::of_kinds(workspace, lot, &[KindId::LotMade, KindId::Processed])? {
            let record = stored.record;
            if record.id() != state.founded && made_goods(&payload_of(&record)?, record.party()).contains(lot) {
                found.push(record);
            }
        }
    }
    Ok(found)
}

/// The lots whose void is the step before a making.
fn voided_before(workspace: &Workspace, making: &Record) -> Result<Vec<MadeLot>> {
    let mut earlier = making.refers().to_vec();
    while let Some(id) = earlier.pop() {
        let Some(record) = find_record(workspace, &id)? else {
            continue;
        };
        match payload_of(&record)? {
            // A large processing takes several records.
            Payload::InputsReleased(_) | Payload::InputsReserved(_) => earlier.extend(record.refers()),
            Payload::SupplyChainVoided(void) => return Ok(made_lots(workspace, *void.original)),
            _ => {}
        }
    }
    Ok(Vec::new())
}

fn replaced_by(workspace: &Workspace, making: &Record, lot: &Subject) -> Result<Option<Subject>> {
    let old = voided_before(workspace, making)?;
    if old.is_empty() {
        return Ok(None);
    }
    let new = made_lots(workspace, payload_of(making)?);
    let gone = old.iter().filter(|one| new.iter().all(|other| other.lot != one.lot));
    let added = new.iter().filter(|one| old.iter().all(|other| other.lot != one.lot));
    let pair = gone.zip(added).find(|(_, new)| new.lot == *lot);
    let pair = pair.filter(|(old, new)| old.product == new.product || old.quantity == new.quantity);
    Ok(pair.map(|(old, _)| old.lot.clone()))
}

/// The lots that one of ours has replaced, the latest first. Their subjects may have gone to other goods since.
pub(crate) fn predecessors(pending: &PendingView<'_>, lot: &Subject) -> Result<Vec<Subject>> {
    let mut found = Vec::new();
    let mut open = vec![lot.clone()];
    while let Some(successor) = open.pop() {
        for making in makings(pending, &successor)? {
            if let Some(old) = replaced_by(pending.workspace, &making, &successor)?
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

/// The [`predecessors`] whose labels the lot answers for.
pub(crate) fn void_predecessors(pending: &PendingView<'_>, lot: &Subject) -> Result<Vec<Subject>> {
    let mut found = Vec::new();
    for old in predecessors(pending, lot)? {
        if is_void(pending, &old)? {
            found.push(old);
        }
    }
    Ok(found)
}
