//! Finds how much of each lot in a shipment the buyer did not receive, according to its goods receipts.

use super::snapshot::{Snapshot, link};
use base::error::Result;
use goods::supply_chain::products::articles::shipped_product;
use ledger::Subject;
use std::collections::BTreeMap;
use systems::logistics::state::ShipmentState;
use systems::shared::goods::Quantity;
use systems::{KindId, Payload, SubjectType};
use workspace::records::parts;

/// The received quantities of each product, after recounts. Empty until every order of the shipment has a receipt.
fn received(
    snapshot: &Snapshot<'_>,
    shipment: &Subject,
    state: &ShipmentState,
) -> Result<BTreeMap<Subject, Vec<Quantity>>> {
    let mut all = BTreeMap::<Subject, Vec<Quantity>>::new();
    // `tells` lists the customs filings, one for each entry of `held`, and then the orders.
    for order in state.tells.iter().skip(state.held.len()) {
        let mut sums = BTreeMap::new();
        for (_, payload) in snapshot.records(order, KindId::GoodsReceived)? {
            let payload = parts::join(snapshot.workspace, payload, &[])?;
            let Payload::GoodsReceived(receipt) = &payload else {
                continue;
            };
            // The buyer booked goods under a shipment of its own, so its count of our shipment is incomplete.
            if receipt.shipment.owner() != shipment.owner() {
                return Ok(BTreeMap::new());
            }
            if receipt.shipment != *shipment || receipt.order != *order {
                continue;
            }
            // A long receipt is stored in parts. If they could not be joined, its lines are incomplete.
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

/// The lots and items that arrived short, each with the missing millionths. A receipt names no lot, so if a product
/// came from several, each of them is listed with 0.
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
            // Goods of an unknown product could belong to any line of the receipt, so no shortage is certain.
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
        // Different units can be compared only if both are weights: pieces and cartons cannot.
        if counts
            .iter()
            .any(|one| one.unit != *unit && one.unit.grams().and(unit.grams()).is_none())
        {
            continue;
        }
        let add = |sum: i64, quantity: &Quantity| sum.saturating_add(quantity.millionths_in(*unit));
        let short = contents.iter().map(|(_, quantity)| quantity).fold(0, add) - counts.iter().fold(0, add);
        if short <= 0 {
            continue;
        }
        let is_single_lot = contents.iter().all(|(goods, _)| goods == first);
        if is_single_lot {
            found.push((first.clone(), short));
        } else {
            found.extend(contents.iter().map(|(goods, _)| (goods.clone(), 0)));
        }
    }
    Ok(found)
}
