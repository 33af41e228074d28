//! Finds the goods and fees that final credit notes keep from being invoiced again. After an ordinary credit note, the
//! next invoice bills the goods anew. With a *final* one the seller forgoes the money: if 10 are invoiced and 2 are
//! credited as final, the order has nothing left to invoice.

use super::book::OrderBook;
use super::returned::unbilled_returns;
use crate::billing::billed::{Goods, add_goods, millionths, packed_goods};
use crate::billing::types::{BilledPart, InvoiceSheet};
use crate::pricing::Part;
use crate::shipments::shipped_of;
use base::error::Result;
use ledger::Subject;
use systems::Payload;
use workspace::open_ledger::Workspace;
use workspace::query::timeline::DecodedRecord;

impl InvoiceSheet {
    /// Whether it is cancelled in a way that leaves its goods to be invoiced again.
    pub(crate) fn is_withdrawn(&self) -> bool {
        self.cancelled && !self.credit_notes.last().is_some_and(|note| note.credited.is_final)
    }
}

/// What the buyer has accepted of a shipment, if it has counted that.
fn accepted_goods(book: &OrderBook, records: &[DecodedRecord], shipment: &Subject) -> Option<Goods> {
    let mut accepted = None;
    for decoded in records {
        if let Payload::GoodsReceived(count) = &decoded.payload
            && count.order == book.subject
            && count.shipment == *shipment
        {
            let deltas = count.quantity_deltas();
            let goods = deltas.map(|(product, received, rejected)| (product.clone(), received - rejected));
            add_goods(accepted.get_or_insert_with(Goods::new), 1, goods);
        }
    }
    accepted
}

/// The goods that were shipped and invoiced, but that no invoice bills after its credit notes. Missing, rejected and
/// returned goods do not count: the next invoice leaves them out anyway, and would otherwise deduct them twice.
fn unbilled_goods(
    workspace: &Workspace,
    book: &OrderBook,
    records: &[DecodedRecord],
    credits: &[BilledPart],
) -> Result<Goods> {
    let shipped = shipped_of(workspace, &book.view)?;
    let mut unbilled = Goods::new();
    let mut left_out = unbilled_returns(book);
    for sent in &shipped.shipments {
        let shipment = &sent.shipment;
        // A credit note that names no shipment may concern any of them.
        let is_credited = |part: &BilledPart| part.shipments.is_empty() || part.names(shipment);
        if book.has_invoice_for(shipment) || credits.iter().any(is_credited) {
            let packed = packed_goods(&shipped, shipment);
            if let Some(accepted) = accepted_goods(book, records, shipment) {
                let mut short = packed.clone();
                add_goods(&mut short, -1, accepted);
                short.retain(|_, quantity| *quantity > 0);
                add_goods(&mut left_out, 1, short);
            }
            add_goods(&mut unbilled, 1, packed);
        }
    }
    for (sign, part) in book.parts() {
        add_goods(&mut unbilled, -sign, part.goods());
    }
    let mut credited = Goods::new();
    add_goods(&mut credited, 1, credits.iter().flat_map(BilledPart::goods));
    // An invoice in advance bills more than is packed, so at least the credited goods count.
    for (product, quantity) in credited {
        let known = unbilled.entry(product).or_default();
        *known = quantity.max(*known);
    }
    add_goods(&mut unbilled, -1, left_out);
    Ok(unbilled)
}

/// One part for each final credit note, at the prices of its invoice.
pub(super) fn forgone_parts(
    workspace: &Workspace,
    book: &OrderBook,
    records: &[DecodedRecord],
) -> Result<Vec<BilledPart>> {
    let notes = book.invoices.iter().flat_map(|sheet| &sheet.credit_notes);
    let finals = notes.filter(|note| note.credited.is_final);
    let credits = Vec::from_iter(finals.filter_map(|note| note.credited.part_of(&book.subject)));
    if credits.is_empty() {
        return Ok(credits);
    }
    // The notes, oldest first, forgo only goods that would otherwise be invoiced again.
    let mut room = unbilled_goods(workspace, book, records, &credits)?;
    let mut parts = Vec::new();
    for credit in &credits {
        let mut quantities = Vec::new();
        for line in &credit.calculation.lines {
            let left = room.entry(line.product.clone()).or_default();
            let taken = millionths(&line.quantity).min((*left).max(0));
            *left -= taken;
            quantities.push(taken);
        }
        let calculation = credit.calculation.part(Part {
            quantities: &quantities,
            is_last: true,
            ..Part::default()
        })?;
        let mut part = BilledPart {
            calculation,
            ..BilledPart::default()
        };
        let shipments = credit.shipments.iter().map(|share| &share.shipment);
        part.fill_shipments(shipments.map(|name| (name.clone(), credit.goods_in(name))).collect());
        parts.push(part);
    }
    Ok(parts)
}
