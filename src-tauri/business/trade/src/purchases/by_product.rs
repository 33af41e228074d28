//! Books stock for a count that names products but no lots: one from the scanner, a `GoodsReceived` record that is
//! signed on its own, or the count that remains after a recount is voided.
//!
//! A *count* is the `GoodsReceived` record on an order. Stock is kept by lot, so the count must be divided among lots.

use super::delivery::Delivery;
use super::entry::{Entry, total};
use super::expected::purchases_of;
use super::purchase::{Amounts, Purchase, is_purchase};
use super::types::LotSource;
use super::{ahead, arrival, draft, receipt, warnings};
use crate::shipments::steps::{self, shipment_state};
use base::error::Result;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::marketplace::records::Received;
use systems::shared::goods::EventTime;
use systems::{KindId, Payload};
use workspace::open_ledger::Workspace;
use workspace::reads::if_on_this_device;
use workspace::records::details::Details as _;
use workspace::signing::plan::{Plan, Step};
use workspace::signing::sign::may_sign;

/// Books the count of a delivery. If it cannot be divided among a product's lots, that product's stock stays as it is,
/// and Home lists the difference.
fn book_count(plan: &mut Plan, delivery: &Delivery<'_>, mut entry: Entry) -> Result<()> {
    let mut unsettled = Vec::new();
    entry.lines.clear();
    entry.at = entry.at.or_else(|| delivery.arrived().cloned());
    for article in &delivery.purchase.articles {
        let lines = match delivery.lines_by_lot(article) {
            Some(lines) if receipt::find_overdrawn(plan.after(), delivery, article, &lines)?.is_none() => lines,
            // Our own lots need no check here: the rules refuse to reduce one below what has been used.
            Some(lines) if delivery.lots_of(article).all(|lot| lot.source == LotSource::Typed) => lines,
            _ => {
                unsettled.push(article);
                delivery.booked_lines(article)
            }
        };
        // A new lot needs a country of origin, which a count does not state.
        let cannot_make_lot = delivery.lots_of(article).next().is_none() && entry.origin.is_none();
        if lines.len() == 1 && cannot_make_lot {
            entry.untracked.insert(article.product.clone());
        }
        entry.lines.extend(lines);
    }
    warnings::explain_products(plan, "consequence.purchase-which-lot", unsettled);
    receipt::book(plan, delivery, &mut entry)
}

/// Whether a plan has booked a delivery already.
fn is_booked(plan: &Plan, order: &Subject, shipment: &Subject) -> bool {
    plan.added.iter().any(|step| {
        let is_about = step.payload.annotation().is_some_and(|note| note.about == *shipment);
        let entry = step.private.get(Entry::NAME).filter(|_| is_about);
        entry.and_then(|entry| entry.get("order")?.as_str()) == Some(order.as_str())
    })
}

/// The shipments whose receipts a plan enters, corrects or voids.
pub fn changed_receipts(plan: &Plan) -> BTreeSet<Subject> {
    let shipment_of = |step: &Step| match &step.payload {
        Payload::GoodsReceived(count) => Some(count.shipment.clone()),
        payload if step.private.contains_key(Entry::NAME) => payload.annotation().map(|note| note.about.clone()),
        _ => None,
    };
    plan.added.iter().chain(&plan.voided).filter_map(shipment_of).collect()
}

/// Carries the counts that a correction adds or takes back over to stock.
pub(super) fn follow_counts(plan: &mut Plan) -> Result<()> {
    let delivery_in = |step: &Step| match &step.payload {
        Payload::GoodsReceived(count) => Some((count.order.clone(), count.shipment.clone())),
        _ => None,
    };
    let changed: BTreeSet<_> = plan.added.iter().chain(&plan.voided).filter_map(delivery_in).collect();
    for (order, shipment) in changed {
        if is_booked(plan, &order, &shipment) || !is_purchase(plan.after(), &order)? {
            continue;
        }
        let purchase = Purchase::load(plan.after(), &order)?;
        if !receipt::may_book(plan.after())? {
            steps::explain(plan, "consequence.purchase-not-booked", &shipment);
            continue;
        }
        let delivery = Delivery::load(plan.after(), &purchase, &shipment)?;
        let Some(count) = purchase.counts.get(&shipment) else {
            // No count is left, so the whole receipt is void.
            receipt::unbook(plan, &delivery)?;
            continue;
        };
        let mut entry = delivery.entry.clone();
        // A count that replaces another may correct the day of arrival too.
        if plan.is_replaced && plan.added.iter().any(|step| step.record.id() == count.record) {
            entry.at = Some(count.at.clone());
        }
        book_count(plan, &delivery, entry)?;
    }
    Ok(())
}

/// Whether a count that is signed on its own changes our stock.
pub(super) fn changes_stock(workspace: &Workspace, count: &Received) -> Result<bool> {
    if !is_purchase(workspace, &count.order)? || !receipt::may_book(workspace)? {
        return Ok(false);
    }
    let purchase = Purchase::load(workspace, &count.order)?;
    if !purchase.shipments.contains(&count.shipment) {
        return Ok(false);
    }
    let Some(delivery) = if_on_this_device(Delivery::load(workspace, &purchase, &count.shipment))? else {
        return Ok(false);
    };
    // Without lots, stock changes only if lots can be made, which needs a country of origin.
    if delivery.lots.is_empty() {
        return Ok(delivery.entry.origin.is_some());
    }
    let counted: BTreeMap<&Subject, Amounts> = count
        .quantity_deltas()
        .map(|(product, received, rejected)| (product, Amounts { received, rejected }))
        .collect();
    let is_as_booked = purchase.articles.iter().all(|article| {
        counted.get(&article.product).copied().unwrap_or_default() == total(&delivery.booked_lines(article), article)
    });
    // Another purchase's receipt has opened only its own part of a shared lot.
    let is_shared = delivery.lots.iter().any(|lot| lot.sent != lot.available) || delivery.has_other_receipts;
    let has_arrived = shipment_state(workspace, &count.shipment)?.is_with_consignee();
    // A delivered shipment is in stock as it was sent, so a first count that only confirms this changes nothing.
    Ok(count.instead.is_some() || !is_as_booked || is_shared || !has_arrived)
}

/// Proposes the counts of our purchases for a shipment that has arrived complete. `delivers` says that its delivery is
/// signed before the counts. A purchase is left out if only a person can tell what it has received.
pub fn complete_counts(
    workspace: &Workspace,
    shipment: &Subject,
    at: &EventTime,
    delivers: bool,
) -> Result<Vec<Received>> {
    let mut counts = Vec::new();
    if !may_sign(workspace, KindId::GoodsReceived)? {
        return Ok(counts);
    }
    let purchases = purchases_of(workspace, shipment)?;
    for purchase in &purchases {
        let is_countable = delivers || arrival::is_countable(workspace, &purchase.subject, shipment)?;
        let delivery = if_on_this_device(Delivery::load(workspace, purchase, shipment))?;
        let Some(delivery) = delivery else { continue };
        if !is_countable || delivery.arrived().is_some() {
            continue;
        }
        // A supplier's file does not say how a product is divided between orders.
        let is_shared = |product| purchases.iter().filter(|one| one.article(product).is_some()).count() > 1;
        let is_guessed = (delivery.lots.iter()).any(|lot| lot.source == LotSource::Advised && is_shared(&lot.product));
        let lines = draft::proposed_lines(workspace, &delivery)?;
        if !is_guessed && !lines.is_empty() && ahead::repeated_by(workspace, purchase, shipment)?.is_none() {
            counts.extend(purchase.count_record(shipment, at, |article| total(&lines, article)));
        }
    }
    Ok(counts)
}
