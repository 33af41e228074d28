//! Handles a *receipt ahead*: one that was entered before the supplier, a member, had packed its goods on the ledger.
//!
//! Such a receipt makes its own shipment and bought-in lots, as a typed one does. Only a person can tell whether a
//! shipment that the member packs afterwards is the same delivery or a further one, so that shipment adds no stock
//! until it has a receipt of its own.

use super::delivery::Delivery;
use super::draft::has_receipt;
use super::entry::{Entry, Line, total};
use super::expected::purchases_of;
use super::purchase::Purchase;
use base::error::Result;
use ledger::Subject;
use workspace::open_ledger::Workspace;
use workspace::reads::if_on_this_device;

/// The shipment that a receipt ahead has made, if the member's shipment `sent` may be the same delivery.
pub(super) fn repeated_by(workspace: &Workspace, purchase: &Purchase, sent: &Subject) -> Result<Option<Subject>> {
    let is_ours = |shipment: &Subject| shipment.owner() == Some(workspace.party());
    // A shipment that we have entered is not the member's, so it repeats nothing.
    if is_ours(sent) {
        return Ok(None);
    }
    let pending = workspace.pending();
    for shipment in purchase.shipments.iter().filter(|shipment| is_ours(shipment)) {
        let entries = if_on_this_device(Entry::versions(&pending, &purchase.subject, shipment))?.unwrap_or_default();
        if entries.last().is_some_and(|entry| entry.has_made_shipment) {
            return Ok(Some(shipment.clone()));
        }
    }
    Ok(None)
}

/// Whether a member's shipment may be the delivery of a receipt ahead, and has no receipt that settles the question.
pub fn is_undecided(workspace: &Workspace, sent: &Subject) -> Result<bool> {
    let mut may_repeat = false;
    for purchase in if_on_this_device(purchases_of(workspace, sent))?.unwrap_or_default() {
        if if_on_this_device(has_receipt(workspace, &purchase, sent))? == Some(true) {
            return Ok(false);
        }
        may_repeat |= repeated_by(workspace, &purchase, sent)?.is_some();
    }
    Ok(may_repeat)
}

/// Deducts what was received ahead from the proposed lines, for each product that would otherwise exceed the order.
pub(super) fn deduct(workspace: &Workspace, delivery: &Delivery<'_>, lines: &mut [Line]) -> Result<()> {
    let purchase = delivery.purchase;
    let Some(earlier) = repeated_by(workspace, purchase, &delivery.shipment)? else {
        return Ok(());
    };
    let earlier = Delivery::load(workspace, purchase, &earlier)?;
    for article in &purchase.articles {
        if total(lines, article).received <= article.open() {
            continue;
        }
        for booked in earlier.standing_lines(article) {
            let is_same = |line: &&mut Line| line.product == booked.product && line.number == booked.number;
            if let Some(line) = lines.iter_mut().find(is_same) {
                line.received = article.quantity((line.amounts().received - booked.amounts().received).max(0));
            }
        }
    }
    Ok(())
}
