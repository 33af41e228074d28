//! Divides the returned goods of an order into those not to be invoiced and those to be credited. If 10 were delivered,
//! 8 are invoiced and 3 come back, then 2 are never invoiced and 1 awaits a credit note. Goods come back by a member's
//! return *request*, or by a return *shipment* from a customer without a key.

use super::book::{OrderBook, calculations, signed_parts};
use super::return_shipments::{GoodsBack, kept_goods};
use crate::billing::billed::{Goods, add_goods, millionths, packed_goods};
use crate::billing::types::{BillingQuantity, InvoiceSheet, OrderReturns, ReturnShipment};
use crate::pricing::{Calculation, Part};
use base::error::{ErrorCode, Result};
use systems::Payload;
use systems::marketplace::state::OrderStage;
use systems::marketplace::view::ReturnStatus;
use systems::shared::goods::Quantity;
use workspace::query::pending::PendingView;
use workspace::query::{days, names};

/// The returned goods that are credited or were never billed, which the next invoice leaves out. Goods that still await
/// their credit note are not among them, nor are rejected goods, which the buyer's count has deducted already.
pub(crate) fn unbilled_returns(book: &OrderBook) -> Goods {
    let mut found = unbilled_requests(book);
    // A request and a return shipment mean the same goods.
    for (product, quantity) in book.back.iter().flat_map(|back| divide(book, back).unbilled) {
        let known = found.entry(product).or_default();
        *known = quantity.max(*known);
    }
    found
}

/// The goods of an order's return shipments.
struct ReturnedGoods {
    /// No invoice bills them.
    unbilled: Goods,
    /// An invoice still bills them, so they await a credit note.
    billed: Goods,
}

fn divide(book: &OrderBook, back: &GoodsBack) -> ReturnedGoods {
    let mut invoiced = Goods::new();
    let mut credited = Goods::new();
    let mut counted = Goods::new();
    // The goods of the deliveries that have a return or an invoice.
    let mut concerned = Goods::new();
    for sheet in book.invoices.iter().filter(|sheet| !sheet.cancelled) {
        for (sign, part) in signed_parts(sheet, &book.subject) {
            add_goods(&mut invoiced, sign, part.goods());
            if sign < 0 {
                add_goods(&mut credited, 1, part.goods());
            }
        }
    }
    for (tracked, part) in book.view.shipments.iter().zip(&back.shipped.shipments) {
        let packed = packed_goods(&back.shipped, &tracked.subject);
        // Any other delivery gets an invoice of its own.
        if back.by_delivery.contains_key(&part.shipment) || book.has_invoice_for(&part.shipment) {
            add_goods(&mut concerned, 1, packed.clone());
        }
        if tracked.counted {
            add_goods(&mut counted, 1, packed);
        }
    }
    let has_ended = book.view.closed || book.view.stage != OrderStage::Agreed;
    let total = back.total();
    let mut unbilled = Goods::new();
    let mut billed = Goods::new();
    for (line, sent) in book.view.lines.iter().zip(&back.shipped.lines) {
        let among = |goods: &Goods| goods.get(&line.product).copied().unwrap_or_default();
        let ordered = millionths(&line.ordered);
        let rejected = millionths(&line.rejected);
        // Missing or rejected in the buyer's count, and so left out of invoices whether or not they come back.
        let unaccepted = (among(&counted) - millionths(&line.received)).max(0) + rejected;
        // Shipped beyond what is ordered or invoiced, which is taken for a free replacement.
        let replaced = millionths(&sent.shipped) - ordered.max(among(&invoiced));
        // An invoice in advance bills more than has left, so only its credit notes tell.
        let in_advance = if has_ended {
            0
        } else {
            among(&credited).min(ordered - among(&invoiced))
        };
        // Accepted goods that no invoice bills. A return is set against these first, and only the rest is credited.
        let left_off = (among(&concerned) - among(&invoiced)).max(replaced).max(in_advance) - unaccepted;
        // Rejected goods that come back are deducted already, so they count as neither `free` nor `owed`.
        let free = left_off.min(among(&total) - rejected).max(0);
        let owed = (among(&total) - rejected - left_off)
            .min(among(&total))
            .min(among(&invoiced));
        add_goods(&mut unbilled, 1, [(line.product.clone(), free)]);
        add_goods(&mut billed, 1, [(line.product.clone(), owed.max(0))]);
    }
    ReturnedGoods { unbilled, billed }
}

/// The invoices that still bill goods which have come back, with those goods.
fn billed_returns(book: &OrderBook) -> Vec<(&InvoiceSheet, Goods)> {
    let Some(back) = &book.back else { return Vec::new() };
    let mut left = divide(book, back).billed;
    let sheets = Vec::from_iter(book.invoices.iter().rev().filter(|sheet| !sheet.cancelled));
    // Two passes, newest invoice first. In the first, an invoice takes what it bills beyond the goods that the customer
    // has kept of its shipments. In the second, any invoice that bills the product takes what is left.
    let mut shares = vec![Goods::new(); sheets.len()];
    for is_rest in [false, true] {
        for (sheet, share) in sheets.iter().zip(&mut shares) {
            let mut room = Goods::new();
            for (sign, part) in signed_parts(sheet, &book.subject) {
                add_goods(&mut room, sign, part.goods());
                for sent in &back.shipped.shipments {
                    if !is_rest && sign > 0 && part.names(&sent.shipment) {
                        add_goods(&mut room, -1, kept_goods(&back.shipped, Some(back), &sent.shipment));
                    }
                }
            }
            add_goods(&mut room, -1, share.clone());
            for (product, quantity) in &mut room {
                *quantity = left.get(product).map_or(0, |left| (*left).min(*quantity).max(0));
            }
            add_goods(&mut left, -1, room.clone());
            add_goods(share, 1, room);
        }
    }
    sheets
        .into_iter()
        .zip(shares)
        .filter(|(_, share)| !share.is_empty())
        .collect()
}

/// The lines of a credit note for the goods of an invoice that have come back.
pub(crate) fn lines_to_credit(pending: &PendingView<'_>, invoice: &InvoiceSheet) -> Result<Vec<BillingQuantity>> {
    let mut lines = Vec::new();
    for order in invoice.orders() {
        let book = OrderBook::read(pending, order)?;
        let is_due = order_returns(pending, &book)?.is_some_and(|returns| returns.to_credit.contains(&invoice.subject));
        for (sheet, goods) in billed_returns(&book) {
            if !is_due || sheet.subject != invoice.subject {
                continue;
            }
            lines.extend(book.view.lines.iter().filter_map(|line| {
                Some(BillingQuantity {
                    product: line.product.to_string(),
                    quantity: Quantity::from_millionths(*goods.get(&line.product)?, line.ordered.unit),
                    key: None,
                    order: Some(order.to_string()),
                    price: None,
                    per_selling_unit: None,
                    discount: None,
                })
            }));
        }
    }
    Ok(lines)
}

/// An order's return shipments, and the invoices that await a credit note for them.
pub(crate) fn order_returns(pending: &PendingView<'_>, book: &OrderBook) -> Result<Option<OrderReturns>> {
    let Some(back) = &book.back else { return Ok(None) };
    let by_line = |goods: &Goods| -> Vec<Quantity> {
        let lines = book.view.lines.iter();
        lines
            .map(|line| Quantity::from_millionths(goods.get(&line.product).copied().unwrap_or(0), line.ordered.unit))
            .collect()
    };
    let mut shipments = Vec::new();
    for (shipment, goods) in &back.by_return {
        let history = pending.history(shipment)?;
        let delivered = history.iter().find_map(|decoded| match &decoded.payload {
            Payload::Delivered(delivered) => Some(delivered.at.time),
            _ => None,
        });
        let (plan, delivered) = history.first().zip(delivered).ok_or(ErrorCode::BadRecord)?;
        shipments.push(ReturnShipment {
            subject: shipment.clone(),
            number: names::number_of(shipment),
            record: plan.stored.record.id().to_string(),
            day: days::day_of(delivered).to_string(),
            quantities: by_line(goods),
        });
    }
    // A credit note for a plain amount, dated on or after the last return, is a part refund and settles the return.
    let last_day = shipments.iter().map(|shipment| &shipment.day).max();
    let invoices = billed_returns(book).into_iter().filter(|(sheet, _)| {
        let mut notes = sheet.credit_notes.iter().map(|note| &note.credited);
        // An amount that this device lacks may be the credit note.
        sheet.is_incomplete.is_none()
            && !notes.any(|note| note.as_stated().adjustment > 0 && Some(&note.day) >= last_day)
    });
    let to_credit = invoices.map(|(sheet, _)| sheet.subject.clone()).collect();
    Ok(Some(OrderReturns {
        quantities: by_line(&back.total()),
        shipments,
        to_credit,
    }))
}

/// The goods of approved or refunded return requests that are credited or were never billed.
fn unbilled_requests(book: &OrderBook) -> Goods {
    let mut found = Goods::new();
    if book.view.returns.is_empty() {
        return found;
    }
    let mut unanswered = Goods::new();
    for request in &book.view.returns {
        if request.standing == ReturnStatus::Asked {
            let lines = request.lines.iter();
            let goods = lines.map(|line| (line.product.clone(), millionths(&line.quantity)));
            add_goods(&mut unanswered, 1, goods);
        }
    }
    let mut invoiced = Goods::new();
    let mut credited = Goods::new();
    for (sign, part) in book.parts() {
        add_goods(&mut invoiced, sign, part.goods());
        if sign < 0 {
            add_goods(&mut credited, 1, part.goods());
        }
    }
    for line in &book.view.lines {
        let among = |goods: &Goods| goods.get(&line.product).copied().unwrap_or_default();
        // A line's `returned` includes requests that await an answer; rejected goods are deducted by the count.
        let returned = millionths(&line.returned) - among(&unanswered) - millionths(&line.rejected);
        let unbilled = millionths(&line.received) - millionths(&line.rejected) - among(&invoiced);
        // More than was returned is a further delivery, which says nothing about the return.
        let left_off = if unbilled <= returned || among(&invoiced) == 0 {
            unbilled
        } else {
            0
        };
        let quantity = returned.min(left_off.max(among(&credited)));
        if quantity > 0 {
            found.insert(line.product.clone(), quantity);
        }
    }
    found
}

/// What returned goods would cost at the order's prices.
pub(super) fn value_of(book: &OrderBook, whole: &Calculation, returned: &Goods) -> Result<i64> {
    let parts = book.settled_parts();
    let earlier = calculations(&parts);
    let quantities = whole.spread(|product| returned.get(product).copied().unwrap_or(0), &earlier);
    let part = whole.part(Part {
        quantities: &quantities,
        earlier: &earlier,
        ..Part::default()
    })?;
    Ok(part.total)
}
