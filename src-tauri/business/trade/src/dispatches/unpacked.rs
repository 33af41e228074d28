//! Finds what was sold without a packing list: as described cargo, on an order that was closed without a shipment, or
//! by an invoice alone. Recalls list all that may have left; the stock deducts what a departure or an invoice shows.

use super::unknown;
use crate::billing::query::book::OrderBook;
use crate::billing::types::InvoiceSheet;
use crate::packing::query::shipped_of;
use base::convert::parse_subject;
use base::error::Result;
use goods::supply_chain::inventory::stock::on_hand;
use ledger::{Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use systems::logistics::state::Stage;
use systems::shared::goods::{PartyRef, Quantity};
use systems::view::OrderView;
use systems::{Payload, State};
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::SigningContext;
use workspace::query::days::{self, day_of, day_of_text, signed_at};
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::read_model::Derivation;
use workspace::signing::types::SigningEffect;

/// The most that a customer can have got of one product in this way.
#[derive(Serialize, Deserialize)]
pub struct UnpackedSale {
    /// The order, or an invoice that has none.
    pub subject: Subject,
    pub holder: PartyRef,
    pub quantity: Quantity,
    /// The days around which it may have left, such as `2026-11-03`.
    #[serde(default)]
    pub days: Vec<String>,
}

fn has_cargo(pending: &PendingView<'_>, order: &OrderView) -> Result<bool> {
    for tracked in &order.shipments {
        if let Some(State::Shipment(state)) = pending.state_with_outbox(&parse_subject(&tracked.subject)?)?.as_deref()
            && state.stage != Stage::Cancelled
            && (state.cargo.is_some() || (state.has_departed() && state.packages == 0))
        {
            return Ok(true);
        }
    }
    Ok(false)
}

/// A customer may keep credited goods, so only a withdrawn invoice is left out.
fn stands(sheet: &InvoiceSheet) -> bool {
    !sheet.void && !sheet.is_withdrawn()
}

/// The invoiced millionths by product. None if an invoice states no lines, since that may cover the whole order.
fn invoiced(book: &OrderBook) -> Option<BTreeMap<String, i64>> {
    let before = book.opening.lines.iter().map(|line| line.product.to_string());
    let mut sums = BTreeMap::from_iter(before.map(|product| (product.clone(), book.opening.invoiced(&product))));
    for sheet in book.invoices.iter().filter(|sheet| stands(sheet)) {
        for (product, amount) in sheet.billed.as_ref()?.part_of(book.subject.as_str())?.goods() {
            let sum = sums.entry(product).or_default();
            *sum = sum.saturating_add(amount);
        }
    }
    Some(sums)
}

/// When the goods of an invoice were handed over. A count on a past day of supply follows that.
fn supplied_at(sheet: &InvoiceSheet) -> Result<Time> {
    let stated = sheet
        .billed
        .as_ref()
        .and_then(|billed| billed.supply.as_ref()?.day.as_ref());
    let day = days::parse_day(stated.unwrap_or(&sheet.day), "day")?;
    match sheet.made.parse::<Time>() {
        Ok(issued) if day_of(issued) <= day => Ok(issued),
        _ => Ok(days::start_of(day)?.time),
    }
}

/// When each of an order's shipments of described cargo left.
fn cargo_left_at(pending: &PendingView<'_>, order: &OrderView) -> Result<Vec<Time>> {
    let mut times = Vec::new();
    for tracked in &order.shipments {
        let shipment = parse_subject(&tracked.subject)?;
        if matches!(pending.state_with_outbox(&shipment)?.as_deref(), Some(State::Shipment(state)) if state.cargo.is_some())
        {
            let history = pending.history(&shipment)?;
            let movements = history.iter().filter_map(|decoded| match &decoded.payload {
                Payload::Departed(departed) => Some(departed.at.time),
                Payload::Arrived(arrived) => Some(arrived.at.time),
                _ => None,
            });
            times.extend(movements.min());
        }
    }
    Ok(times)
}

/// An open order may be invoiced in advance, and one that is closed without an invoice may have been given up.
fn left_at(pending: &PendingView<'_>, book: &OrderBook) -> Result<Vec<Time>> {
    if !book.view.shipments.is_empty() {
        return cargo_left_at(pending, &book.view);
    }
    let last = book.invoices.iter().rfind(|sheet| stands(sheet) && !sheet.cancelled);
    last.filter(|_| book.view.closed).into_iter().map(supplied_at).collect()
}

/// The millionths of a product that each invoice bills, with the departure that is nearest to it.
fn invoiced_parts(book: &OrderBook, product: &Subject, departures: &[Time]) -> Result<Vec<(Time, i64)>> {
    let mut parts = Vec::new();
    for sheet in book.invoices.iter().filter(|sheet| stands(sheet)) {
        let supplied = supplied_at(sheet)?.millis();
        if let Some(time) = departures.iter().min_by_key(|time| time.millis().abs_diff(supplied))
            && let Some(part) = sheet
                .billed
                .as_ref()
                .and_then(|billed| billed.part_of(book.subject.as_str()))
        {
            for (billed, amount) in part.goods() {
                parts.extend((billed == product.as_str()).then_some((*time, amount)));
            }
        }
    }
    Ok(parts)
}

/// What has left is what the customer has counted, or else what is invoiced, or else what is ordered.
fn derive_departed(derivation: &Derivation<'_>, book: &OrderBook) -> Result<()> {
    let view = &book.view;
    let is_our_sale = view.seller == PartyRef::Party(derivation.workspace.party());
    let times = left_at(derivation.pending, book)?;
    let Some(at) = times.iter().max().copied().filter(|_| is_our_sale) else {
        return Ok(());
    };
    let is_counted = !view.shipments.is_empty() && view.shipments.iter().all(|sent| sent.counted);
    let billed = invoiced(book).filter(|sums| !sums.is_empty());
    let packed = shipped_of(derivation.workspace, view)?.lines;
    for (line, agreed) in packed.iter().zip(&view.lines) {
        let unit = line.ordered.unit;
        let sent = match &billed {
            _ if is_counted => agreed.received.millionths_in(unit) + book.opening.delivered(&agreed.product),
            Some(sums) => sums.get(line.product.as_str()).copied().unwrap_or_default(),
            None => line.ordered.millionths_in(unit),
        };
        let mut open = (sent - line.shipped.millionths_in(unit)).max(0);
        let mut parts = invoiced_parts(book, &line.product, &times)?;
        parts.retain(|(time, _)| *time < at);
        parts.push((at, open));
        for (at, amount) in parts {
            let share = amount.min(open);
            open -= share;
            let sale = UnpackedSale {
                subject: book.subject.clone(),
                holder: view.buyer.clone(),
                days: Vec::new(),
                quantity: Quantity::from_millionths(share, unit),
            };
            unknown::derive_sale(derivation, line.product.clone(), sale, at)?;
        }
    }
    Ok(())
}

/// When an order was due and invoiced, and when it was closed or shipped at the latest.
fn days_of(derivation: &Derivation<'_>, book: &OrderBook, is_all_sent: bool) -> Result<Vec<String>> {
    let mut days = vec![day_of_text(&book.view.by).to_string()];
    days.extend(book.invoices.iter().map(|sheet| sheet.day.clone()));
    if is_all_sent {
        let last = derivation.found()?.and_then(|found| found.records.last());
        days.extend(last.map(|decoded| day_of(signed_at(&decoded.stored)).to_string()));
    }
    Ok(days)
}

/// The goods that were delivered before their order was imported. Their ranks follow those of its lines.
fn derive_opening(derivation: &Derivation<'_>, book: &OrderBook) -> Result<()> {
    for line in &book.opening.lines {
        let sale = UnpackedSale {
            subject: book.subject.clone(),
            holder: book.view.buyer.clone(),
            days: Vec::from_iter(line.day.clone()),
            quantity: line.delivered.clone(),
        };
        unknown::derive_possible_sale(derivation, &line.product, &sale)?;
    }
    Ok(())
}

pub(crate) fn derive_order(derivation: &Derivation<'_>, book: &OrderBook) -> Result<()> {
    let view = &book.view;
    if !view.void {
        derive_opening(derivation, book)?;
    }
    // Of an order with a past, closing says only that the rest is given up.
    let is_closed_as_sent = view.closed && view.shipments.is_empty() && book.opening.lines.is_empty();
    let is_all_sent = is_closed_as_sent || has_cargo(derivation.pending, view)?;
    // The rest of an open order that is being shipped here is only invoiced in advance.
    let is_sold_by_invoice = !book.invoices.is_empty() && (view.closed || view.shipments.is_empty());
    if view.void || !(is_all_sent || is_sold_by_invoice) {
        return Ok(());
    }
    let days = days_of(derivation, book, is_all_sent)?;
    let billed = if is_all_sent { None } else { invoiced(book) };
    for line in shipped_of(derivation.workspace, view)?.lines {
        let unit = line.ordered.unit;
        let sold = match &billed {
            Some(sums) => sums.get(line.product.as_str()).copied().unwrap_or_default(),
            None => line.ordered.millionths_in(unit),
        };
        let sale = UnpackedSale {
            subject: book.subject.clone(),
            holder: view.buyer.clone(),
            days: days.clone(),
            quantity: Quantity::from_millionths((sold - line.shipped.millionths_in(unit)).max(0), unit),
        };
        unknown::derive_possible_sale(derivation, &line.product, &sale)?;
    }
    derive_departed(derivation, book)
}

pub(crate) fn derive_invoice(derivation: &Derivation<'_>, sheet: &InvoiceSheet) -> Result<()> {
    let is_packed = sheet.billed.as_ref().is_some_and(|billed| billed.shipment.is_some());
    if is_packed || !(derivation.is_ours() && sheet.order.is_empty() && stands(sheet)) {
        return Ok(());
    }
    for line in sheet.billed.iter().flat_map(|billed| &billed.lines) {
        let sale = UnpackedSale {
            subject: derivation.subject.clone(),
            holder: sheet.buyer.clone(),
            days: vec![sheet.day.clone()],
            quantity: line.quantity.clone(),
        };
        let product = parse_subject(&line.product)?;
        unknown::derive_possible_sale(derivation, &product, &sale)?;
        if !sheet.cancelled {
            unknown::derive_sale(derivation, product, sale, supplied_at(sheet)?)?;
        }
    }
    Ok(())
}

/// Warns of a shipment that only describes the goods of a sale, although we keep them in stock.
pub(crate) fn warnings(signing: &SigningContext<'_>) -> Result<Vec<SigningEffect>> {
    let workspace = signing.workspace;
    let Payload::ShipmentPlanned(plan) = signing.payload else {
        return Ok(Vec::new());
    };
    let us = PartyRef::Party(workspace.party());
    if plan.cargo.is_none() || plan.consignor != us {
        return Ok(Vec::new());
    }
    let mut products = Vec::new();
    for order in plan.orders.iter().flatten() {
        if let Some(View::Order(view)) = PendingView::new(workspace).view_with_pending_deals(order)? {
            for line in &view.lines {
                products.push(parse_subject(&line.product)?);
            }
        }
    }
    if products.is_empty() || on_hand(workspace, &products)?.is_empty() {
        return Ok(Vec::new());
    }
    Ok(vec![effect_message("consequence.stock-cargo", [])])
}
