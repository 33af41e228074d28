//! Finds goods that the buyer has and that no invoice bills, unless the seller has decided not to bill them.
//!
//! The seller gets a reminder to invoice them. Quantities are in millionths of their unit. An order is dormant once it
//! has been finished or lapsed for half a year.

use crate::billing::query::book::OrderBook;
use crate::billing::query::returned::unbilled_returns;
use crate::billing::types::InvoiceSheet;
use crate::orders::query::load_order;
use crate::shipments::goods_issue::is_issue_number;
use crate::shipments::shipped_of;
use crate::shipments::types::Shipped;
use base::error::{ErrorCode, Result};
use ledger::Subject;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use systems::Payload;
use systems::marketplace::view::{OrderLineView, OrderShipmentView};
use systems::shared::annotation::Annotation;
use systems::shared::goods::{PartyRef, Quantity};
use systems::view::OrderView;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;
use workspace::reads::{if_on_this_device, is_unreadable};
use workspace::records::details::{self, Details, DetailsReader, Merge};
use workspace::signing::review::sign_changes;
use workspace::signing::types::SignResult;

/// The deliveries and invoices that an order had when its reminder was dismissed. A new one brings it back.
#[derive(PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Dismissal {
    shipments: Vec<Subject>,
    invoices: Vec<String>,
}

impl Details for Dismissal {
    const NAME: &'static str = "not_to_invoice";
    const KIND: fn(Annotation) -> Payload = Payload::MarketplaceAnnotated;
    const MERGE: Merge = Merge::Latest;
}

impl Dismissal {
    fn of(view: &OrderView) -> Self {
        let delivered = view
            .shipments
            .iter()
            .filter(|shipment| shipment.counted || is_delivered_uncounted(shipment));
        Self {
            shipments: delivered.map(|shipment| shipment.subject.clone()).collect(),
            invoices: view.invoices.iter().map(|invoice| invoice.number.clone()).collect(),
        }
    }
}

pub(super) fn dismiss(workspace: &Workspace, order: &Subject) -> Result<SignResult> {
    let view = load_order(workspace, order)?;
    if view.seller != PartyRef::Party(workspace.party()) {
        return Err(ErrorCode::BillingNotSeller.with("value", &view.number));
    }
    sign_changes(
        workspace,
        vec![details::change(workspace, order, &Dismissal::of(&view))?],
    )
}

pub(super) fn millionths(quantity: &Quantity) -> i64 {
    quantity.millionths().unwrap_or_default()
}

/// What the buyer has counted and kept. Rejected goods are usually also returned, so they are not deducted twice.
fn retained(line: &OrderLineView) -> i64 {
    millionths(&line.received) - millionths(&line.rejected).max(millionths(&line.returned))
}

/// Goods count as delivered once they have reached the agreed place. The buyer may count them only weeks later, and a
/// buyer without a key never does.
const fn is_delivered_uncounted(shipment: &OrderShipmentView) -> bool {
    shipment.arrived.is_some() && !shipment.counted
}

fn has_goods(view: &OrderView) -> bool {
    view.lines.iter().any(|line| retained(line) > 0) || view.shipments.iter().any(is_delivered_uncounted)
}

/// Whether the buyer has goods and no invoice at all, or, on our own sales, none for some of them.
pub(super) fn awaits_invoice(
    pending: &PendingView<'_>,
    view: &OrderView,
    book: impl FnOnce() -> Result<Rc<OrderBook>>,
    is_dormant: impl FnOnce() -> bool,
) -> Result<bool> {
    // A seller without a key cannot sign an invoice here, so none is awaited from it.
    let PartyRef::Party(seller) = view.seller else {
        return Ok(false);
    };
    if !has_goods(view) {
        return Ok(false);
    }
    if seller != pending.workspace.party() {
        return Ok(view.invoices.is_empty());
    }
    if !has_unbilled_goods(pending, &*book()?, is_dormant)? {
        return Ok(false);
    }
    let dismissal = if_on_this_device(DetailsReader::sharing(pending)?.read::<Dismissal>(&view.subject))?;
    Ok(dismissal.flatten() != Some(Dismissal::of(view)))
}

/// Sets [`OrderView::unbilled`] for an order's page, which must open even if an invoice cannot be read.
pub(super) fn mark(workspace: &Workspace, view: &mut OrderView) -> Result<()> {
    let pending = workspace.pending();
    let order = &view.subject;
    let read_book = || OrderBook::read(&pending, order).map(Rc::new);
    let is_dormant = || false;
    match awaits_invoice(&pending, view, read_book, is_dormant) {
        // The page's billing section reports the unreadable invoice.
        Err(error) if is_unreadable(&error) => {}
        found => view.unbilled = found?,
    }
    Ok(())
}

/// Whether more is delivered than is invoiced or has come back.
fn keeps_unbilled_goods(book: &OrderBook, shipped: &Shipped) -> bool {
    let view = &book.view;
    // By product, what no further invoice may bill. `sign` is negative for a part that is deducted.
    let mut settled = unbilled_returns(book);
    for (sign, part) in book.settled_parts() {
        for (product, quantity) in part.goods() {
            let sum = settled.entry(product).or_default();
            *sum = sum.saturating_add(sign * quantity);
        }
    }
    view.lines.iter().enumerate().any(|(at, line)| {
        let parts = view.shipments.iter().zip(&shipped.shipments);
        let delivered = parts
            .filter(|(shipment, _)| is_delivered_uncounted(shipment))
            .filter_map(|(_, part)| part.quantities.get(at).map(millionths))
            .fold(
                millionths(&line.received) - millionths(&line.rejected),
                i64::saturating_add,
            );
        delivered > settled.get(&line.product).copied().unwrap_or_default()
    })
}

/// What the invoices of an order bill.
#[derive(Default)]
struct Coverage {
    /// Includes those that only a withdrawn invoice names.
    named_shipments: BTreeSet<String>,
    /// An invoice that names no shipment may be for any of them.
    covers_any_shipment: bool,
    /// By product.
    quantities: BTreeMap<Subject, i64>,
}

impl Coverage {
    /// `None` if an invoice states no lines, and so may cover anything.
    fn of(book: &OrderBook) -> Option<Self> {
        let mut coverage = Self::default();
        for sheet in &book.invoices {
            let Some(part) = sheet.billed.as_ref()?.part_of(&book.view.subject) else {
                continue;
            };
            coverage
                .named_shipments
                .extend(part.shipments.iter().map(|share| share.shipment.clone()));
            coverage.covers_any_shipment |= part.shipments.is_empty();
            if sheet.is_withdrawn() {
                continue;
            }
            for line in &part.calculation.lines {
                let sum = coverage.quantities.entry(line.product.clone()).or_default();
                *sum = sum.saturating_add(millionths(&line.quantity));
            }
        }
        Some(coverage)
    }
}

/// Whether the invoices of an order leave out delivered goods. The checks that need no packing list come first.
fn has_unbilled_goods(pending: &PendingView<'_>, book: &OrderBook, is_dormant: impl FnOnce() -> bool) -> Result<bool> {
    let view = &book.view;
    // `back` is set if goods have come back, which may leave nothing to bill.
    if book
        .back
        .as_ref()
        .is_some_and(|back| !keeps_unbilled_goods(book, &back.shipped))
    {
        return Ok(false);
    } else if view.invoices.is_empty() {
        return Ok(true);
    }
    let Some(coverage) = Coverage::of(book) else {
        return Ok(false);
    };
    let invoiced = |line: &OrderLineView| coverage.quantities.get(&line.product).copied().unwrap_or_default();
    let is_left_out = |shipment: &OrderShipmentView| {
        (shipment.counted || is_delivered_uncounted(shipment))
            && !coverage.named_shipments.contains(shipment.subject.as_str())
    };
    // Finished business ends here, before any lot is read.
    if view
        .lines
        .iter()
        .all(|line| invoiced(line) >= millionths(&line.ordered))
    {
        return Ok(false);
    }
    // The seller may have meant to waive what it cancelled or left off an invoice, so that reminder ends.
    if !view.shipments.iter().any(is_left_out) && is_dormant() {
        return Ok(false);
    }
    if book.invoices.iter().all(InvoiceSheet::is_withdrawn) {
        return Ok(true);
    }
    // Delivered is what the buyer has counted and kept, plus what was packed in shipments that it has yet to count.
    let mut delivered: Vec<i64> = view.lines.iter().map(retained).collect();
    let parts = view
        .shipments
        .iter()
        .zip(shipped_of(pending.workspace, view)?.shipments);
    for (shipment, part) in parts.filter(|(shipment, _)| is_delivered_uncounted(shipment)) {
        // A goods issue follows its invoice, which therefore cannot name it.
        if is_left_out(shipment) && !coverage.covers_any_shipment && !is_issue_number(&number_of(&part.shipment)) {
            return Ok(true);
        }
        for (sum, quantity) in delivered.iter_mut().zip(&part.quantities) {
            *sum = sum.saturating_add(millionths(quantity));
        }
    }
    Ok(view.lines.iter().zip(delivered).any(|(line, sum)| sum > invoiced(line)))
}
