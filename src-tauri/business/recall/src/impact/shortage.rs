//! Finds what a buyer's goods receipts miss of each lot in a shipment.

use super::snapshot::{Snapshot, link};
use base::error::Result;
use goods::supply_chain::products::articles::shipped_product;
use ledger::Subject;
use std::collections::BTreeMap;
use systems::logistics::state::ShipmentState;
use systems::shared::goods::Quantity;
use systems::{KindId, Payload, SubjectType};
use workspace::records::parts;

/// What the orders have received of each product, after recounts. Empty until all of them have counted the shipment.
fn received(
    snapshot: &Snapshot<'_>,
    shipment: &Subject,
    state: &ShipmentState,
) -> Result<BTreeMap<Subject, Vec<Quantity>>> {
    let mut all = BTreeMap::<Subject, Vec<Quantity>>::new();
    for order in state.tells.iter().skip(state.held.len()) {
        let mut sums = BTreeMap::new();
        for (_, payload) in snapshot.records(order, KindId::GoodsReceived)? {
            let payload = parts::join(snapshot.workspace, payload, &[])?;
            let Payload::GoodsReceived(receipt) = &payload else {
                continue;
            };
            // What the buyer has received ahead, in a shipment of its own, is left out of its count of ours.
            if receipt.shipment.owner() != shipment.owner() {
                return Ok(BTreeMap::new());
            }
            if receipt.shipment != *shipment || receipt.order != *order {
                continue;
            }
            if receipt.parts.is_some() {
                return Ok(BTreeMap::new());
            }
            for (line, (product, amount, _)) in receipt.lines.iter().zip(receipt.quantity_deltas()) {
                let sum = sums.entry((product.clone(), line.received.unit)).or_insert(0_i64);
                *sum = sum.saturating_add(amount);
            }
        }
        if sums.is_empty() {
            return Ok(BTreeMap::new());
        }
        for ((product, unit), sum) in sums {
            all.entry(product)
                .or_default()
                .push(Quantity::from_millionths(sum.max(0), unit));
        }
    }
    Ok(all)
}

/// The goods of a product that arrived short, each with the millionths that it lacks. A receipt names no lot, so that
/// is 0 unless the product came from a single one.
pub(super) fn missing(
    snapshot: &Snapshot<'_>,
    shipment: &Subject,
    state: &ShipmentState,
) -> Result<Vec<(Subject, i64)>> {
    let received = received(snapshot, shipment, state)?;
    let mut found = Vec::new();
    if received.is_empty() {
        return Ok(found);
    }
    let pending = snapshot.pending.clone();
    let mut packed = BTreeMap::<Subject, Vec<(Subject, Quantity)>>::new();
    for record in &snapshot.packings(shipment)? {
        for content in record.total_contents() {
            let links = snapshot
                .state(&content.subject)?
                .map(|goods| goods.links())
                .unwrap_or_default();
            let Some(product) = link(&links, SubjectType::Product) else {
                return Ok(found);
            };
            packed
                .entry(shipped_product(&pending, shipment, &content, product)?)
                .or_default()
                .push((content.subject, content.quantity));
        }
    }
    for (product, contents) in &packed {
        let Some((counts, (first, Quantity { unit, .. }))) = received.get(product).zip(contents.first()) else {
            continue;
        };
        // Pieces and cartons cannot be compared.
        if counts
            .iter()
            .any(|one| one.unit != *unit && one.unit.grams().and(unit.grams()).is_none())
        {
            continue;
        }
        let add = |sum: i64, quantity: &Quantity| sum.saturating_add(quantity.millionths_in(*unit));
        let short = contents.iter().map(|(_, quantity)| quantity).fold(0, add) - counts.iter().fold(0, add);
        match contents.iter().all(|(goods, _)| goods == first) {
            _ if short <= 0 => {}
            true => found.push((first.clone(), short)),
            false => found.extend(contents.iter().map(|(goods, _)| (goods.clone(), 0))),
        }
    }
    Ok(found)
}
