//! Says what was sold without a packing list: as described cargo, on a closed order, or by an invoice alone.
//!
//! Recalls list all that may have left. The stock deducts what a departure or an invoice shows, unless somebody has
//! said whether those goods have left. *Described cargo* is a shipment that says in words what it carries, and names no
//! lots.

use super::{issued, unknown};
use crate::billing::billed::{Goods, add_goods, millionths};
use crate::billing::query::book::OrderBook;
use crate::billing::types::InvoiceSheet;
use crate::shipments::catalogue::plus;
use crate::shipments::shipped_of;
use base::convert::parse_subject;
use base::error::Result;
use goods::supply_chain::inventory::without_lot::INVOICED;
use goods::supply_chain::stock_books::stock::on_hand;
use ledger::{Subject, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use systems::logistics::state::Stage;
use systems::marketplace::records::Change;
use systems::shared::goods::{PartyRef, Quantity, Unit};
use systems::view::{OrderView, Row};
use systems::{Payload, RowStatus, State};
use workspace::hooks::effects::effect_message;
use workspace::hooks::system::SigningContext;
use workspace::query::days::{self, day_of, day_of_text, signed_at};
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::read_model::Derivation;
use workspace::signing::types::SigningEffect;

/// The most that a customer can have got of one product without a packing list.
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

/// One product of an order, or of an invoice that has none. Amounts are in millionths of `unit`.
pub(super) struct SoldLine {
    pub(super) product: Subject,
    pub(super) unit: Unit,
    /// The most that the customer can have got.
    pub(super) sold: i64,
    /// What departures or invoices show to have left, oldest first.
    sent: Vec<(Time, i64)>,
    packed: i64,
    /// What was sold when somebody said whether it has left.
    answered: i64,
}

impl SoldLine {
    /// The most that the customer can hold from no known lot.
    pub(super) fn unpacked(&self) -> i64 {
        (self.sold - self.packed).max(0)
    }

    /// The unpacked goods that have certainly left, by time. Packings and answers account for the earliest goods.
    pub(super) fn left(&self) -> BTreeMap<Time, i64> {
        let mut accounted = self.packed.max(self.answered);
        let mut left = BTreeMap::new();
        for &(at, amount) in &self.sent {
            let covered = amount.min(accounted);
            accounted -= covered;
            if amount > covered {
                *left.entry(at).or_default() += amount - covered;
            }
        }
        left
    }
}

/// A customer may keep credited goods, so only a void or withdrawn invoice is left out.
fn stands(sheet: &InvoiceSheet) -> bool {
    !sheet.void && !sheet.is_withdrawn()
}

/// When the goods of an invoice were handed over. A day of supply before the day of issue counts from its start, so
/// that a stock count on that day comes after the handover.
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

/// When each of an order's shipments of described cargo left; `None` if it has no such shipment. One that has departed
/// without packages counts as such a shipment, but gives no time.
fn cargo_departures(pending: &PendingView<'_>, order: &OrderView) -> Result<Option<Vec<Time>>> {
    let mut found = None::<Vec<Time>>;
    for tracked in &order.shipments {
        let shipment = &tracked.subject;
        if let Some(State::Shipment(state)) = pending.state(shipment)?.as_deref()
            && state.stage != Stage::Cancelled
            && (state.cargo.is_some() || (state.has_departed() && state.packages == 0))
        {
            let history = pending.history(shipment)?;
            let movements = history.iter().filter_map(|decoded| match &decoded.payload {
                Payload::Departed(departed) => Some(departed.at.time),
                Payload::Arrived(arrived) => Some(arrived.at.time),
                _ => None,
            });
            let departure = movements.min().filter(|_| state.cargo.is_some());
            found.get_or_insert_default().extend(departure);
        }
    }
    Ok(found)
}

/// The invoices that bill goods of an order, each with its time of supply. One without lines may bill all of it.
fn invoiced_goods(book: &OrderBook) -> Result<Vec<(Time, Option<Goods>)>> {
    let mut invoices = Vec::new();
    for sheet in book.invoices.iter().filter(|sheet| stands(sheet)) {
        let billed = sheet.billed.as_ref();
        let goods = billed.and_then(|billed| Some(billed.part_of(&book.subject)?.goods()));
        if goods.as_ref().is_none_or(|goods| !goods.is_empty()) {
            invoices.push((supplied_at(sheet)?, goods));
        }
    }
    Ok(invoices)
}

/// What was credited by the time an order was closed. Closing does not say that those goods have left.
fn credited_before_closing(pending: &PendingView<'_>, book: &OrderBook) -> Result<Goods> {
    let invoices = book.invoices.iter().filter(|sheet| stands(sheet));
    let notes = Vec::from_iter(invoices.flat_map(|sheet| &sheet.credit_notes));
    let mut credited = Goods::new();
    if notes.is_empty() {
        return Ok(credited);
    }
    let closing = pending.history(&book.subject)?.into_iter().rfind(|decoded| {
        matches!(&decoded.payload, Payload::ChangeAnswered(answer) if matches!(answer.agreed, Some(Change::Close {})))
    });
    let closed = closing.filter(|_| book.view.closed).map(|decoded| decoded.stored.time);
    for note in notes {
        if closed.is_none_or(|closed| note.made.parse().is_ok_and(|made: Time| made <= closed))
            && let Some(part) = note.credited.part_of(&book.subject)
        {
            add_goods(&mut credited, 1, part.goods());
        }
    }
    Ok(credited)
}

/// Gives each invoice's share of `total` to the departure that is nearest to it, and any rest to the last.
fn by_departure(mut total: i64, shares: &[(Time, i64)], departures: &[Time]) -> Vec<(Time, i64)> {
    let mut sent = Vec::new();
    for (supplied, share) in shares {
        let distance = |time: &&Time| time.millis().abs_diff(supplied.millis());
        let amount = total.min(*share);
        sent.extend(departures.iter().min_by_key(distance).map(|time| (*time, amount)));
        total -= amount;
    }
    sent.extend(departures.iter().max().map(|last| (*last, total)));
    sent
}

/// Our sale by an order, or by an invoice that has none.
pub(super) struct Sale {
    pub(super) subject: Subject,
    pub(super) holder: PartyRef,
    /// Its goods travel in a shipment that only describes them.
    pub(super) has_cargo: bool,
    pub(super) lines: Vec<SoldLine>,
}

impl Sale {
    /// The invoiced goods of an order leave with its cargo or, once it is closed, on their days of supply. An open order
    /// may be invoiced in advance, and one that is closed without an invoice may have been given up.
    pub(super) fn of_order(pending: &PendingView<'_>, book: &OrderBook, row: &Row, is_closed: bool) -> Result<Self> {
        let view = &book.view;
        let cargo = cargo_departures(pending, view)?;
        let invoices = invoiced_goods(book)?;
        let mut sale = Self {
            subject: book.subject.clone(),
            holder: view.buyer.clone(),
            has_cargo: cargo.is_some(),
            lines: Vec::new(),
        };
        // If an order has invoices or deliveries, closing it says only that the rest is given up.
        let is_untouched = invoices.is_empty() && view.shipments.is_empty() && book.opening.lines.is_empty();
        let may_all_be_sent = sale.has_cargo || (is_closed && is_untouched);
        // Finished business ends here, before any lot is read.
        let is_fulfilled = !is_closed && (view.complete || row.has_status(RowStatus::Delivered));
        if view.void || (!may_all_be_sent && (invoices.is_empty() || is_fulfilled)) {
            return Ok(sale);
        }
        // Every invoice has lines, so their sum says what was sold.
        let is_itemised = !invoices.is_empty() && invoices.iter().all(|(_, goods)| goods.is_some());
        let is_counted = sale.has_cargo && view.shipments.iter().all(|sent| sent.counted);
        let (departures, answered, credited) = match cargo {
            // Cargo leaves when it departs, whatever was answered or credited.
            Some(departures) => (departures, Goods::new(), Goods::new()),
            // Closing says that the invoiced goods have left, unless an invoice without lines may bill packed ones.
            None if is_closed && (is_itemised || view.shipments.is_empty()) => (
                invoices.iter().map(|(supplied, _)| *supplied).collect(),
                issued::answered(pending, &book.subject)?,
                credited_before_closing(pending, book)?,
            ),
            // Nothing shows that goods have left, so the sale is only a possible one.
            None => (Vec::new(), Goods::new(), Goods::new()),
        };
        for (shipped, line) in shipped_of(pending.workspace, view)?.lines.iter().zip(&view.lines) {
            let share_of = |(at, goods): &(Time, Option<Goods>)| Some((*at, *goods.as_ref()?.get(&line.product)?));
            let shares = Vec::from_iter(invoices.iter().filter_map(share_of));
            let invoiced = shares.iter().map(|(_, share)| *share);
            let invoiced = invoiced.fold(book.opening.invoiced(&line.product), i64::saturating_add);
            let ordered = millionths(&line.ordered);
            // The best evidence of the quantity: the buyer's count, then the invoices, then the order.
            let total = if is_counted {
                millionths(&line.received) + book.opening.delivered(&line.product)
            } else if is_itemised {
                invoiced
            } else {
                ordered
            };
            let sent = (total - credited.get(&line.product).copied().unwrap_or_default()).max(0);
            sale.lines.push(SoldLine {
                product: shipped.product.clone(),
                unit: line.ordered.unit,
                sold: if may_all_be_sent { total.max(ordered) } else { total },
                sent: by_departure(sent, &shares, &departures),
                packed: shipped.shipped.millionths_in(line.ordered.unit),
                answered: answered.get(&line.product).copied().unwrap_or_default(),
            });
        }
        Ok(sale)
    }

    /// The goods of an invoice without an order or shipment leave on its day of supply.
    pub(super) fn of_invoice(pending: &PendingView<'_>, sheet: &InvoiceSheet) -> Result<Self> {
        let mut sale = Self {
            subject: sheet.subject.clone(),
            holder: sheet.buyer.clone(),
            has_cargo: false,
            lines: Vec::new(),
        };
        let billed = sheet.billed.as_ref().filter(|_| sheet.order.is_none() && stands(sheet));
        let Some(billed) = billed.filter(|billed| billed.shipment.is_none() && !billed.lines.is_empty()) else {
            return Ok(sale);
        };
        let supplied = supplied_at(sheet)?;
        let answered = issued::answered(pending, &sale.subject)?;
        let issued = issued::issued_goods(pending, &sale.subject)?;
        let mut sums = BTreeMap::<Subject, Quantity>::new();
        for line in &billed.lines {
            sums.entry(parse_subject(&line.product)?)
                .and_modify(|sum| *sum = plus(sum, &line.quantity))
                .or_insert_with(|| line.quantity.clone());
        }
        for (product, sum) in sums {
            let packed = issued.iter().filter(|(issued, _)| *issued == product);
            sale.lines.push(SoldLine {
                unit: sum.unit,
                sold: millionths(&sum),
                sent: vec![(supplied, millionths(&sum))],
                packed: packed.map(|(_, quantity)| quantity.millionths_in(sum.unit)).sum(),
                answered: answered.get(&product).copied().unwrap_or_default(),
                product,
            });
        }
        Ok(sale)
    }

    fn derive(&self, derivation: &Derivation<'_>, days: &[String]) -> Result<()> {
        for line in &self.lines {
            let part = |amount: i64| UnpackedSale {
                subject: self.subject.clone(),
                holder: self.holder.clone(),
                days: days.to_vec(),
                quantity: Quantity::from_millionths(amount, line.unit),
            };
            unknown::derive_possible_sale(derivation, &line.product, &part(line.unpacked()))?;
            for (at, amount) in line.left() {
                unknown::derive_sale(derivation, line.product.clone(), part(amount), at)?;
            }
        }
        Ok(())
    }
}

/// When an order was due and invoiced, and when it was closed or shipped at the latest.
fn days_of(derivation: &Derivation<'_>, book: &OrderBook, has_ended: bool) -> Result<Vec<String>> {
    let mut days = vec![day_of_text(&book.view.by).to_string()];
    days.extend(book.invoices.iter().map(|sheet| sheet.day.clone()));
    if has_ended {
        let last = derivation.found()?.and_then(|found| found.records.last());
        days.extend(last.map(|decoded| day_of(signed_at(&decoded.stored)).to_string()));
    }
    Ok(days)
}

/// The goods that were delivered before their order was imported.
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
    if !book.view.void {
        derive_opening(derivation, book)?;
    }
    let sale = Sale::of_order(derivation.pending, book, derivation.row, book.view.closed)?;
    sale.derive(
        derivation,
        &days_of(derivation, book, book.view.closed || sale.has_cargo)?,
    )
}

pub(crate) fn derive_invoice(derivation: &Derivation<'_>, sheet: &InvoiceSheet) -> Result<()> {
    if !derivation.is_ours() {
        return Ok(());
    }
    if let Some(shipment) = sheet.billed.as_ref().and_then(|billed| billed.shipment.as_ref())
        && sheet.order.is_none()
        && stands(sheet)
    {
        derivation.relate(INVOICED, shipment);
    }
    Sale::of_invoice(derivation.pending, sheet)?.derive(derivation, std::slice::from_ref(&sheet.day))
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
        if let Some(View::Order(view)) = workspace.pending().view(order)? {
            for line in &view.lines {
                products.push(line.product.clone());
            }
        }
    }
    if products.is_empty() || on_hand(workspace, &products)?.is_empty() {
        return Ok(Vec::new());
    }
    Ok(vec![effect_message("consequence.stock-cargo", [])])
}
