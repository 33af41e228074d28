//! Keeps invoices in step with a corrected packing.
//!
//! An invoice that billed exactly what was packed is replaced in the same correction. Any other invoice is left
//! to the seller, whose intent cannot be known: the review and Home ask for its correction.

use super::invoice;
use super::prepared::records_of;
use super::replaced::Replaced;
use crate::billing::billed::{Goods, add_goods, packed_goods};
use crate::billing::query::book::{OrderBook, signed_parts};
use crate::billing::query::invoice::read_invoice;
use crate::billing::types::{Billed, BilledPart, BillingInput, BillingQuantity, InvoiceSheet};
use crate::shipments::types::Shipped;
use crate::shipments::{orders_of, shipped, shipped_of};
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use ledger::{Hash, Subject, Time};
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::{PartyRef, Quantity};
use systems::{KindId, Payload};
use workspace::hooks::effects::effect_message;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::system::HomeColumn;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::searches;
use workspace::query::{names, timeline};
use workspace::read_model::Derivation;
use workspace::signing::plan::{Plan, Step};

/// A change in what a shipment carries of an order.
#[derive(Clone)]
struct Repacked {
    order: Subject,
    shipment: Subject,
    /// The shipment that carries the goods after the correction.
    successor: Subject,
    before: Goods,
    after: Goods,
}

/// The goods that an invoice bills of a shipment. If the invoice names no shipment, all its goods count.
fn billed_in(part: &BilledPart, shipment: &Subject) -> Goods {
    if part.shipments.is_empty() {
        part.goods()
    } else {
        part.goods_in(shipment.as_str())
    }
}

/// Whether a shipment's invoices bill these goods, before or after their credit notes.
fn is_billed(book: &OrderBook, shipment: &Subject, packed: &Goods) -> bool {
    let mut gross = Goods::new();
    let mut net = Goods::new();
    for (sign, part) in book
        .invoices_of(shipment)
        .flat_map(|sheet| signed_parts(sheet, &book.subject))
    {
        // An invoice in advance does not depend on a packing.
        if packed.is_empty() && part.shipments.is_empty() {
            continue;
        }
        // The sign is 1 for an invoice and −1 for a credit note, so `gross` leaves the notes out.
        add_goods(&mut gross, sign.max(0), billed_in(&part, shipment));
        add_goods(&mut net, sign, billed_in(&part, shipment));
    }
    gross == *packed || net == *packed
}

fn packed_shipments(steps: &[Step]) -> BTreeSet<&Subject> {
    let shipments = steps.iter().filter_map(|step| match &step.payload {
        Payload::Packed(packed) => Some(&packed.shipment),
        _ => None,
    });
    shipments.collect()
}

/// Our sales that have an invoice for this shipment, each with its goods in the shipment.
fn invoiced_sales(workspace: &Workspace, shipment: &Subject) -> Result<Vec<(OrderBook, Goods)>> {
    let pending = workspace.pending();
    let mut found = Vec::new();
    for order in orders_of(workspace, shipment)? {
        if let Some(book) = OrderBook::find(&pending, &order)?
            && book.view.seller == PartyRef::Party(workspace.party())
            && book.has_invoice_for(shipment)
        {
            let packed = packed_goods(&shipped_of(workspace, &book.view)?, shipment);
            found.push((book, packed));
        }
    }
    Ok(found)
}

/// The invoices that a correction outdates, with the changes that concern each.
fn outdated(correction: &Plan) -> Result<BTreeMap<Subject, Vec<Repacked>>> {
    let unpacked = packed_shipments(&correction.voided);
    let packed = packed_shipments(&correction.added);
    let mut found: BTreeMap<Subject, Vec<Repacked>> = BTreeMap::new();
    for &shipment in &unpacked {
        // A packing for other orders goes into a new shipment.
        let successor = packed
            .get(shipment)
            .or_else(|| packed.difference(&unpacked).next())
            .copied()
            .unwrap_or(shipment);
        for (book, before) in invoiced_sales(correction.before(), shipment)? {
            let after = packed_goods(&shipped(correction.after(), &book.subject)?, successor);
            // The invoices stay right if the goods are unchanged, or if they bill the corrected goods already.
            if successor == shipment && (before == after || is_billed(&book, shipment, &after)) {
                continue;
            }
            let change = Repacked {
                order: book.subject.clone(),
                shipment: shipment.clone(),
                successor: successor.clone(),
                before,
                after,
            };
            for sheet in book.invoices_of(shipment) {
                found.entry(sheet.subject.clone()).or_default().push(change.clone());
            }
        }
    }
    Ok(found)
}

/// The lines that bill `goods`. A product whose quantity stays keeps its division into charged and free.
fn lines_for(order: &str, part: &BilledPart, goods: &Goods, ordered: &Shipped) -> Vec<BillingQuantity> {
    let billed = part.goods();
    let stays = |product: &Subject| billed.get(product) == goods.get(product);
    let kept = part.calculation.lines.iter().filter(|line| stays(&line.product));
    let changed = ordered
        .lines
        .iter()
        .filter(|line| !stays(&line.product))
        .filter_map(|line| {
            Some(BillingQuantity {
                product: line.product.to_string(),
                quantity: Quantity::from_millionths(*goods.get(&line.product)?, line.ordered.unit),
                key: None,
                order: Some(order.to_owned()),
                price: None,
                per_selling_unit: None,
                discount: None,
            })
        });
    kept.map(|line| BillingQuantity::of(order, line))
        .chain(changed)
        .collect()
}

/// The input of the invoice with the new quantities; `None` if nothing is left of it.
fn restated(
    workspace: &Workspace,
    sheet: &InvoiceSheet,
    billed: &Billed,
    changes: &[Repacked],
) -> Result<Option<BillingInput>> {
    let mut orders = Vec::new();
    let mut shipments = Vec::new();
    let mut lines = Vec::new();
    for part in billed.parts().iter() {
        let order = sheet.order_of(part);
        let mut goods = part.goods();
        let own = || changes.iter().filter(|change| change.order.as_str() == order);
        for change in own() {
            add_goods(&mut goods, -1, change.before.clone());
            add_goods(&mut goods, 1, change.after.clone());
        }
        // The correction has taken all goods of this order off the invoice.
        if goods.is_empty() && own().next().is_some() {
            continue;
        }
        for share in &part.shipments {
            match own().find(|change| change.shipment.as_str() == share.shipment) {
                Some(change) if change.after.is_empty() => {}
                Some(change) => shipments.push(change.successor.to_string()),
                None => shipments.push(share.shipment.clone()),
            }
        }
        lines.extend(lines_for(
            order,
            part,
            &goods,
            &shipped(workspace, &parse_subject(order)?)?,
        ));
        orders.push(order.to_owned());
    }
    Ok((!orders.is_empty()).then(|| BillingInput {
        orders: Some(orders),
        shipments: Some(shipments),
        lines: Some(lines),
        // The invoice follows the packing even beyond the order, since nobody can be asked to confirm that.
        exceed: Some(true),
        ..BillingInput::default()
    }))
}

/// Replaces or voids an invoice; false if that is left to the seller.
fn replace(correction: &mut Plan, sheet: &InvoiceSheet, changes: &[Repacked]) -> Result<bool> {
    let Some(billed) = sheet.billed.as_ref().filter(|_| sheet.is_incomplete.is_none()) else {
        return Ok(false);
    };
    let was_as_packed = changes.iter().all(|change| {
        billed
            .part_of(&change.order)
            .is_some_and(|part| billed_in(&part, &change.shipment) == change.before)
    });
    // A credit note for goods may or may not be for those that are missing.
    let credits_goods = sheet
        .credit_notes
        .iter()
        .any(|note| note.credited.total() != note.credited.adjustment);
    // Undoing an import has no target, and must not take later work along.
    if !was_as_packed || credits_goods || correction.target.is_none() {
        return Ok(false);
    }
    let record: Hash = sheet.record.parse().map_err(|_| ErrorCode::BadRecord)?;
    let original = Step::read(correction.after(), &record)?;
    let steps = correction.added.len();
    match correction.take_back(&record) {
        // The void may be refused: for a pledge, or for lack of the buyer's consent or of this device's mandate. The
        // packing is corrected all the same.
        Err(_) if correction.added.len() == steps => return Ok(false),
        result => result?,
    }
    if let Some((input, replaced)) = restated(correction.after(), sheet, billed, changes)?.zip(Replaced::of(&original))
    {
        let occasion = invoice::Occasion::Repacked;
        match invoice::prepare(correction.after(), &replaced.invoice, &input, Some(&replaced), occasion)
            .and_then(records_of)
        {
            Ok(records) => correction.add(records)?,
            Err(error) => return Err(original.in_the_way(correction.after(), error.at("invoice"))?),
        };
    }
    Ok(true)
}

pub(super) fn replace_invoices(correction: &mut Plan) -> Result<()> {
    for (invoice, changes) in outdated(correction)? {
        let sheet = read_invoice(&correction.after().pending(), &invoice)?;
        if !sheet.void && !replace(correction, &sheet, &changes)? {
            correction.explain(effect_message("consequence.invoice-differs", []).with_value("number", &sheet.number));
        }
    }
    Ok(())
}

fn was_unpacked_since(pending: &PendingView<'_>, shipment: &Subject, time: Time) -> Result<bool> {
    let mut records = pending.unconfirmed(shipment)?;
    for stored in searches::of_kinds(pending.workspace, shipment, &[KindId::LogisticsVoided])? {
        records.push(timeline::decode(pending.workspace, stored)?);
    }
    Ok(records
        .iter()
        .any(|decoded| decoded.stored.time >= time && matches!(decoded.payload.voided(), Some(Payload::Packed(_)))))
}

/// Asks on Home for the correction of an order's invoices that a corrected packing has left behind.
pub(super) fn remind(derivation: &Derivation<'_>, book: &OrderBook) -> Result<()> {
    let named = book
        .invoices
        .iter()
        .filter_map(|sheet| sheet.billed.as_ref())
        .flat_map(Billed::shipments)
        .filter_map(|shipment| shipment.parse().ok());
    // An invoice may name no shipment, so the order's first one is always checked.
    let first = book.view.shipments.first().map(|tracked| tracked.subject.clone());
    for shipment in named.chain(first).collect::<BTreeSet<_>>() {
        let last = book.invoices_of(&shipment).last();
        if let Some(last) = last.filter(|last| last.is_incomplete.is_none())
            && let Ok(issued) = last.made.parse::<Time>()
            && was_unpacked_since(derivation.pending, &shipment, issued)?
            && !is_billed(book, &shipment, &packed_goods(&shipped_of(derivation.workspace, &book.view)?, &shipment))
            // The two sides may have agreed to leave it, so the reminder ends once the order is dormant.
            && !derivation.is_dormant()
        {
            let values = [
                ("invoice", last.number.clone()),
                ("shipment", names::number_of(&shipment)),
            ];
            let mut entry = home_entry("invoice-differs", None, None, &values);
            entry.subject = Some(last.subject.clone());
            derivation.add_task(HomeColumn::Now, entry);
        }
    }
    Ok(())
}
