//! Shows the receipts of a purchase by lot, and proposes the next one.
//!
//! A *draft* fills the receipt form. A shipment is `to_count` if we have its goods and the order has no count of it.

use super::delivery::{DeliveredLot, Delivery};
use super::entry::{Entry, Line, total};
use super::expected::declared_goods;
use super::purchase::{Amounts, Article, Purchase};
use super::types::{GoodsReceiptDraft, GoodsReceiptRow, GoodsReceiptStatus, LotSource};
use super::{ahead, arrival, warnings};
use crate::shipments::steps::shipment_state;
use base::convert::short_hash;
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use goods::supply_chain::booking::booking_day;
use goods::supply_chain::expiry;
use goods::supply_chain::lots::origin;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::Payload;
use systems::shared::goods::{PartyRef, Quantity};
use systems::supply_chain::records::AdjustmentReason;
use systems::view::{OrderView, Stage};
use workspace::open_ledger::Workspace;
use workspace::query::days::today;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::reads::if_on_this_device;

pub(super) fn has_receipt(workspace: &Workspace, purchase: &Purchase, shipment: &Subject) -> Result<bool> {
    if purchase.counts.contains_key(shipment) {
        return Ok(true);
    }
    let newest = Entry::versions(&workspace.pending(), &purchase.subject, shipment)?.pop();
    Ok(newest.is_some_and(|entry| entry.at.is_some()))
}

/// A member's shipment cannot be received while it is only planned: the member will pack its own lots later, and lots
/// made by our receipt would double the stock.
fn can_be_received(workspace: &Workspace, shipment: &Subject) -> Result<bool> {
    Ok(match shipment_state(workspace, shipment)?.stage {
        Stage::Cancelled => false,
        Stage::Planned => shipment.owner() == Some(workspace.party()),
        _ => true,
    })
}

/// The shipments without a receipt, those that have arrived first.
pub(super) fn open_shipments(workspace: &Workspace, purchase: &Purchase) -> Result<Vec<Subject>> {
    let mut tracked = Vec::from_iter(purchase.view.shipments.iter().zip(&purchase.shipments));
    tracked.order_by_key(|(sent, _)| (!sent.to_count, sent.arrived.is_none()));
    let mut open = Vec::new();
    for (_, shipment) in tracked {
        if !has_receipt(workspace, purchase, shipment)? && can_be_received(workspace, shipment)? {
            open.push(shipment.clone());
        }
    }
    Ok(open)
}

/// Checks the shipment of a receipt; `None` means that the receipt makes one. For a member's goods that needs
/// `is_ahead` (see [`ahead`]).
pub(super) fn checked_shipment(
    workspace: &Workspace,
    purchase: &Purchase,
    shipment: Option<&Subject>,
    is_ahead: bool,
) -> Result<Option<Subject>> {
    match shipment {
        Some(shipment) if !purchase.shipments.contains(shipment) => Err(ErrorCode::PurchaseOtherShipment
            .at("shipment")
            .with("value", number_of(shipment))),
        Some(shipment) if can_be_received(workspace, shipment)? => Ok(Some(shipment.clone())),
        None if is_ahead || !purchase.is_from_member() => Ok(None),
        _ => Err(ErrorCode::PurchaseNotShipped.with("value", &purchase.view.number)),
    }
}

/// A text that changes with every receipt of a purchase.
pub(super) fn version(workspace: &Workspace, purchase: &Purchase) -> Result<String> {
    let pending = workspace.pending();
    let mut parts = Vec::new();
    for article in &purchase.articles {
        parts.push(format!("{} {}", article.counted.received, article.counted.rejected));
    }
    for shipment in &purchase.shipments {
        let entries = Entry::versions(&pending, &purchase.subject, shipment)?.len();
        if entries > 0 {
            parts.push(format!("{shipment} {entries}"));
        }
    }
    Ok(short_hash(parts.join(" ").as_bytes()))
}

/// What was counted of an advised lot before anything was taken from it.
fn counted_on_arrival(pending: &PendingView<'_>, lot: &Subject) -> Result<Option<Quantity>> {
    let mut found = None;
    for decoded in pending.history(lot)? {
        match decoded.payload {
            Payload::StockAdjusted(entry) if entry.reason == AdjustmentReason::Count => found = entry.counted.or(found),
            Payload::StockAdjusted(_) | Payload::Packed(_) | Payload::PackingReserved(_) | Payload::Processed(_) => {
                break;
            }
            _ => {}
        }
    }
    Ok(found)
}

/// Proposes what the supplier states of each lot, or less if a stock count on arrival has found less.
pub(super) fn proposed_lines(workspace: &Workspace, delivery: &Delivery<'_>) -> Result<Vec<Line>> {
    let pending = workspace.pending();
    // A stock count speaks for this purchase only if no other purchase shares the lot.
    let is_whole = |lot: &&DeliveredLot| lot.source == LotSource::Advised && lot.sent == lot.available;
    let mut counted = BTreeMap::new();
    for lot in delivery.lots.iter().filter(is_whole).filter_map(DeliveredLot::subject) {
        counted.extend(counted_on_arrival(&pending, lot)?.map(|quantity| (lot.clone(), quantity)));
    }
    let lines_of = |article: &Article| {
        delivery.lines_with(article, |lot| {
            let found = lot.subject().and_then(|lot| counted.get(lot));
            Amounts::all_accepted(found.map_or(lot.sent, |found| found.millionths_in(article.unit).min(lot.sent)))
        })
    };
    Ok(delivery.purchase.articles.iter().flat_map(lines_of).collect())
}

/// Gives a purchase the contents of its uncounted shipments that came by file, which have lots but no packing.
pub(crate) fn fill_advised_quantities(workspace: &Workspace, view: &mut OrderView) -> Result<()> {
    let is_from_partner =
        view.buyer == PartyRef::Party(workspace.party()) && matches!(view.seller, PartyRef::Partner(_));
    if !is_from_partner || view.shipments.iter().all(|sent| sent.counted) {
        return Ok(());
    }
    let purchase = Purchase::load(workspace, &view.subject)?;
    for sent in view.shipments.iter_mut().filter(|sent| !sent.counted) {
        if let Some(delivery) = if_on_this_device(Delivery::load(workspace, &purchase, &sent.subject))? {
            let lines = proposed_lines(workspace, &delivery)?;
            let held = |article: &Article| article.quantity(total(&lines, article).received);
            sent.holds = purchase.articles.iter().map(held).collect();
        }
    }
    Ok(())
}

/// The row of a product whose lots nobody has named.
fn blank_row(article: &Article, expected: Option<i64>) -> GoodsReceiptRow {
    GoodsReceiptRow {
        product: article.our_product.clone(),
        ordered_as: article.product.clone(),
        lot: None,
        number: String::new(),
        source: LotSource::Typed,
        expected: expected.map(|expected| article.quantity(expected)),
        received: article.quantity(expected.unwrap_or(0)),
        rejected: article.quantity(0),
        expires: None,
    }
}

fn row(pending: &PendingView<'_>, delivery: &Delivery<'_>, article: &Article, line: Line) -> Result<GoodsReceiptRow> {
    let stated =
        || (delivery.lots_of(article)).filter(|lot| lot.number == line.number && lot.source != LotSource::Typed);
    let source = match stated().next() {
        Some(lot) => lot.source,
        None if line.lot.is_none() && delivery.is_untracked(article) => LotSource::Untracked,
        None => LotSource::Typed,
    };
    let sent = stated().map(|lot| lot.sent).reduce(i64::saturating_add);
    let expires = line.lot.as_ref().map(|lot| expiry::of(pending, lot)).transpose()?;
    Ok(GoodsReceiptRow {
        source,
        expires: expires.flatten().map(|day| day.to_string()),
        lot: line.lot,
        number: line.number,
        received: line.received,
        rejected: line.rejected,
        ..blank_row(article, sent)
    })
}

/// The rows of the form. Each ordered product gets at least one, since any may have come.
fn rows(workspace: &Workspace, delivery: &Delivery<'_>) -> Result<Vec<GoodsReceiptRow>> {
    let pending = workspace.pending();
    let articles = &delivery.purchase.articles;
    let is_new = delivery.arrived().is_none();
    let lines = if is_new {
        let mut proposed = proposed_lines(workspace, delivery)?;
        ahead::deduct(workspace, delivery, &mut proposed)?;
        proposed
    } else {
        Vec::from_iter(articles.iter().flat_map(|article| delivery.standing_lines(article)))
    };
    let is_unstated = is_new && lines.is_empty();
    // If the supplier has stated nothing, we expect what we have declared to customs, or else the rest of the order.
    let mut declared = Vec::new();
    if is_unstated {
        declared = if_on_this_device(declared_goods(workspace, &delivery.shipment))?.unwrap_or_default();
        declared.retain(|goods| goods.order.as_ref() == Some(&delivery.purchase.subject));
    }
    let expected = |article: &Article| -> i64 {
        if declared.is_empty() {
            return article.open();
        }
        let own = declared.iter().filter(|goods| goods.product == article.product);
        own.map(|goods| goods.sent.millionths_in(article.unit)).sum()
    };
    let mut rows = Vec::new();
    for article in articles {
        let before = rows.len();
        for line in lines.iter().filter(|line| line.product == article.product) {
            rows.push(row(&pending, delivery, article, line.clone())?);
        }
        if rows.len() == before {
            rows.push(blank_row(article, is_unstated.then(|| expected(article))));
        }
    }
    Ok(rows)
}

/// How far a receipt has come. It is `ToComplete` if signing it again would release its stock or count it on the order.
pub(super) fn status(workspace: &Workspace, delivery: &Delivery<'_>) -> Result<GoodsReceiptStatus> {
    let Delivery { purchase, shipment, .. } = delivery;
    let state = shipment_state(workspace, shipment)?;
    // Goods that were packed on the ledger are usable only once their shipment is with us.
    let is_stock_locked = !state.is_with_consignee() && delivery.is_packed_for_us(workspace)?;
    let is_uncounted = !purchase.counts.contains_key(shipment);
    let can_unlock = is_stock_locked && arrival::obstacle(workspace, shipment, &state).is_none();
    let can_count = is_uncounted && arrival::is_countable(workspace, &purchase.subject, shipment)?;
    Ok(if delivery.arrived().is_none() {
        GoodsReceiptStatus::New
    } else if can_unlock || can_count {
        GoodsReceiptStatus::ToComplete
    } else if is_stock_locked {
        GoodsReceiptStatus::AwaitingDelivery
    } else if is_uncounted {
        GoodsReceiptStatus::AwaitingArrival
    } else {
        GoodsReceiptStatus::Booked
    })
}

/// The origin that all articles have. None if they differ, or one has none.
fn proposed_origin(workspace: &Workspace, purchase: &Purchase) -> Result<Option<String>> {
    let pending = workspace.pending();
    let mut origins = BTreeSet::new();
    for article in &purchase.articles {
        origins.insert(if_on_this_device(origin::of_product(&pending, &article.our_product))?.flatten());
    }
    if origins.len() > 1 {
        return Ok(None);
    }
    Ok(origins.pop_first().flatten())
}

/// The proposal for a delivery without a shipment.
fn blank(workspace: &Workspace, purchase: &Purchase) -> Result<GoodsReceiptDraft> {
    let articles = purchase.articles.iter();
    Ok(GoodsReceiptDraft {
        shipment: None,
        open_shipments: open_shipments(workspace, purchase)?,
        status: GoodsReceiptStatus::New,
        record: None,
        day: today(workspace).to_string(),
        origin: proposed_origin(workspace, purchase)?,
        lacks_packages: true,
        is_counted_short: None,
        lacks_mode: arrival::needs_mode(workspace, purchase)?,
        lines: articles
            .map(|article| blank_row(article, Some(article.open())))
            .collect(),
        note: None,
        // `None` means that the question does not arise: the seller bears the risk of transit.
        transit_damage: super::input::travels_at_our_risk(purchase).then_some(false),
        differences: Vec::new(),
        version: version(workspace, purchase)?,
    })
}

fn of_shipment(
    workspace: &Workspace,
    purchase: &Purchase,
    shipment: &Subject,
    blank: GoodsReceiptDraft,
) -> Result<GoodsReceiptDraft> {
    let delivery = Delivery::load(workspace, purchase, shipment)?;
    let is_counted_short = delivery.arrived().is_none() && warnings::is_counted_short(workspace, shipment)?;
    let mut lines = rows(workspace, &delivery)?;
    if is_counted_short {
        for line in &mut lines {
            line.received = Quantity::from_millionths(0, line.received.unit);
        }
    }
    Ok(GoodsReceiptDraft {
        shipment: Some(shipment.clone()),
        status: status(workspace, &delivery)?,
        record: purchase.counts.get(shipment).map(|count| count.record.to_string()),
        day: delivery.arrived().map_or(blank.day, |at| booking_day(at).to_string()),
        lacks_packages: shipment_state(workspace, shipment)?.packages == 0,
        is_counted_short: is_counted_short.then_some(true),
        lines,
        lacks_mode: false,
        differences: warnings::differences(workspace, &delivery)?,
        origin: delivery.entry.origin.or(blank.origin),
        note: delivery.entry.note,
        transit_damage: blank.transit_damage.map(|_| delivery.entry.is_transit_damage),
        ..blank
    })
}

/// The receipt of a shipment. Without one: a receipt that the order can count now, or else the next delivery.
pub(super) fn draft(
    workspace: &Workspace,
    order: &Subject,
    shipment: Option<&Subject>,
    is_ahead: bool,
) -> Result<GoodsReceiptDraft> {
    let purchase = Purchase::load(workspace, order)?;
    let blank = blank(workspace, &purchase)?;
    let mut tracked = purchase.view.shipments.iter().zip(&purchase.shipments);
    let to_count = tracked.find(|(sent, _)| sent.to_count).map(|(_, shipment)| shipment);
    let chosen = shipment.or(to_count).or(blank.open_shipments.first());
    match checked_shipment(workspace, &purchase, chosen, is_ahead)? {
        Some(shipment) => of_shipment(workspace, &purchase, &shipment, blank),
        None => Ok(blank),
    }
}

/// The receipts of a purchase, in the order of its shipments.
pub(super) fn receipts(workspace: &Workspace, order: &Subject) -> Result<Vec<GoodsReceiptDraft>> {
    let purchase = Purchase::load(workspace, order)?;
    let blank = blank(workspace, &purchase)?;
    let mut found = Vec::new();
    for shipment in &purchase.shipments {
        if has_receipt(workspace, &purchase, shipment)? {
            let mut receipt = of_shipment(workspace, &purchase, shipment, blank.clone())?;
            receipt
                .lines
                .retain(|row| row.received.value > 0 || row.expected.is_some());
            found.push(receipt);
        }
    }
    Ok(found)
}
