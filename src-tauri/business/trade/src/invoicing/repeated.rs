//! Notices an invoice that two computers have both issued. Its lines are private, so validators accept both.

use crate::billing::billed::{Goods, add_goods, millionths, packed_goods};
use crate::billing::query::book::OrderBook;
use crate::billing::types::{BilledPart, InvoiceSheet};
use crate::shipments::shipped_of;
use base::error::Result;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::system::HomeColumn;
use workspace::read_model::Derivation;

/// Whether more is invoiced than the part's first shipment carries or, if that is not known, than was ordered.
fn is_too_much(derivation: &Derivation<'_>, book: &OrderBook, part: &BilledPart) -> Result<bool> {
    let shipment = part.shipments.first().map_or("", |first| first.shipment.as_str());
    let shipped = shipped_of(derivation.workspace, &book.view)?;
    let mut left = shipment
        .parse()
        .map_or_else(|_| Goods::new(), |shipment| packed_goods(&shipped, &shipment));
    let is_packed = !left.is_empty();
    if !is_packed {
        left.extend(
            book.view
                .lines
                .iter()
                .map(|line| (line.product.clone(), millionths(&line.ordered))),
        );
    }
    for (sign, billed) in book.parts() {
        let goods = if is_packed {
            billed.goods_in(shipment)
        } else {
            billed.goods()
        };
        add_goods(&mut left, -sign, goods);
    }
    Ok(left.values().any(|quantity| *quantity < 0))
}

/// The key of the computer that issued an invoice. `None` for a solo firm, which has only one computer.
fn signer(derivation: &Derivation<'_>, sheet: &InvoiceSheet) -> Result<Option<ledger::PublicKey>> {
    let id = sheet.record.parse::<ledger::Hash>().ok();
    let Some(id) = id.filter(|_| derivation.workspace.is_alliance()) else {
        return Ok(None);
    };
    Ok(derivation.workspace.node.known_record(&id)?.map(|record| *record.key()))
}

/// Asks on Home about an invoice that bills the same goods as an earlier one of the order.
pub(super) fn remind(derivation: &Derivation<'_>, book: &OrderBook) -> Result<()> {
    if book.invoices.len() < 2 {
        return Ok(());
    }
    let mut earlier: Vec<(&InvoiceSheet, BilledPart)> = Vec::new();
    for sheet in book.invoices.iter().filter(|sheet| !sheet.cancelled) {
        let Some(part) = sheet.billed.as_ref().and_then(|billed| billed.part_of(&book.subject)) else {
            continue;
        };
        let goods = part.goods();
        let mut same = None;
        for (first, other) in &earlier {
            let is_equal = other.shipments == part.shipments && other.goods() == goods;
            let overlaps = other.goods().keys().any(|product| goods.contains_key(product));
            // If one computer issued both, its form has already warned of an overlap that exceeds the order.
            if is_equal || (overlaps && signer(derivation, first)? != signer(derivation, sheet)?) {
                same = Some(*first);
                break;
            }
        }
        // The second invoice may be intended, so the reminder ends once the order is dormant.
        if let Some(first) = same
            && is_too_much(derivation, book, &part)?
            && !derivation.is_dormant()
        {
            let values = [("invoice", sheet.number.clone()), ("first", first.number.clone())];
            let mut entry = home_entry("invoice-repeated", None, None, &values);
            entry.subject = Some(sheet.subject.clone());
            derivation.add_task(HomeColumn::Now, entry);
            break;
        }
        earlier.push((sheet, part));
    }
    Ok(())
}
