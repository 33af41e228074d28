//! Says what the buyer's goods receipts have found in a shipment, for the papers of its delivery.
//!
//! It joins two sources: the count on the order, which decides what was received, and the receipt as it was entered,
//! which also knows damage in transit and stands in while the order has no count.

use super::entry::{Entry, Line};
use super::purchase::Amounts;
use base::error::Result;
use ledger::Subject;
use std::collections::BTreeMap;
use systems::shared::goods::{LocalText, Quantity};
use systems::view::OrderView;
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::hooks;
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::reads::if_on_this_device;

/// What was found of one product.
#[derive(Clone, Debug)]
pub struct FoundLine {
    pub name: LocalText,
    /// What was packed, or else what the order lacked without this shipment.
    pub expected: Quantity,
    pub is_packed: bool,
    pub received: Quantity,
    /// Includes goods that were damaged in transit, which the order counts as accepted.
    pub rejected: Quantity,
}

/// The receipts of a shipment. Empty until one is signed, and for firms that cannot read the orders.
#[derive(Clone, Debug, Default)]
pub struct FoundGoods {
    /// The numbers of the orders.
    pub orders: Vec<String>,
    pub lines: Vec<FoundLine>,
    /// The buyer's words, which its supplier reads too.
    pub notes: Vec<String>,
}

/// By product, what is counted on an order of one shipment.
fn counted(pending: &PendingView<'_>, order: &Subject, shipment: &Subject) -> Result<BTreeMap<Subject, Amounts>> {
    let mut sums = BTreeMap::<Subject, Amounts>::new();
    for decoded in pending.history(order)? {
        let receipt = match &decoded.payload {
            Payload::GoodsReceived(receipt) if receipt.order == *order && receipt.shipment == *shipment => receipt,
            _ => continue,
        };
        for (product, received, rejected) in receipt.quantity_deltas() {
            let sum = sums.entry(product.clone()).or_default();
            *sum = sum.plus(Amounts { received, rejected });
        }
    }
    Ok(sums)
}

/// Adds a line for each product of an order that was expected or received in the shipment.
fn add_order(pending: &PendingView<'_>, view: &OrderView, shipment: &Subject, found: &mut FoundGoods) -> Result<()> {
    let order = &view.subject;
    let on_order = counted(pending, order, shipment)?;
    let entry = if_on_this_device(Entry::versions(pending, order, shipment))?.and_then(|mut all| all.pop());
    let entered = entry.as_ref().map_or(&[][..], |entry| &entry.lines);
    if on_order.is_empty() && entered.is_empty() {
        return Ok(());
    }
    let sent = view.shipments.iter().find(|one| one.subject == *shipment);
    let holds = sent.map_or(&[][..], |one| &one.holds);
    let is_packed = holds.iter().any(|held| held.value > 0);
    for (at, line) in view.lines.iter().enumerate() {
        let product = line.product.clone();
        let unit = line.ordered.unit;
        let of_product = entered.iter().filter(|entered| entered.product == product);
        let in_entry = Amounts::sum(of_product.map(Line::amounts));
        let counted = on_order.get(&product).copied();
        let received = counted.unwrap_or(in_entry).received;
        let in_other_shipments = line.received.millionths_in(unit) - counted.unwrap_or_default().received;
        let expected = match holds.get(at).filter(|_| is_packed) {
            Some(held) => held.millionths_in(unit),
            // A product that this delivery does not have may come with the next.
            None if received == 0 => 0,
            None => (line.ordered.millionths_in(unit) - in_other_shipments).max(0),
        };
        if expected > 0 || received > 0 {
            found.lines.push(FoundLine {
                name: names::row(pending.workspace, &product)?.name,
                expected: Quantity::from_millionths(expected, unit),
                is_packed,
                received: Quantity::from_millionths(received.max(0), unit),
                rejected: Quantity::from_millionths(in_entry.rejected.max(counted.unwrap_or_default().rejected), unit),
            });
        }
    }
    found.orders.push(view.number.clone());
    found.notes.extend(entry.and_then(|entry| entry.note));
    Ok(())
}

pub fn of_shipment(pending: &PendingView<'_>, shipment: &Subject) -> Result<FoundGoods> {
    let mut found = FoundGoods::default();
    let state = pending.state(shipment)?;
    let subscribers = state.as_ref().map_or(&[][..], |state| state.subscribers());
    for order in subscribers.iter().filter(|one| one.is_a(SubjectType::Order)) {
        let Some(mut view) = pending.view(order)? else {
            continue;
        };
        hooks::complete_view(pending.workspace, &mut view)?;
        if let View::Order(view) = view {
            add_order(pending, &view, shipment, &mut found)?;
        }
    }
    Ok(found)
}
