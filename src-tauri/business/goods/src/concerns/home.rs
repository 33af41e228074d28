//! Puts concerns on the Home of the seller, buyer and carrier that have yet to decide about the goods.
//!
//! The entry stands on an open shipment, order or invoice, and goes once that is finished or has *lapsed*: nobody has
//! recorded its end for `OPEN_MILLIS`.

use super::Finder;
use super::scope::{Scope, current_state};
use super::types::{Concern, ConcernKind};
use base::error::Result;
use ledger::{DAY_MILLIS, Subject, Time};
use systems::State;
use systems::logistics::state::{ShipmentState, Stage};
use systems::marketplace::state::{InvoiceState, OrderStage, OrderState};
use systems::shared::goods::PartyRef;
use systems::supply_chain::records::Hazard;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::system::HomeColumn;
use workspace::query::parties;
use workspace::query::view_types::View;
use workspace::read_model::Derivation;

/// A shipment, order or invoice whose end nobody has recorded counts as open for this long.
const OPEN_MILLIS: i64 = 180 * DAY_MILLIS;

pub(super) fn derive(derivation: &Derivation<'_>) -> Result<()> {
    let subject = derivation.subject;
    let state = current_state(derivation.pending, subject)?;
    let finder = Finder::deriving(derivation);
    let mut scope = finder.scope();
    match state.as_deref() {
        Some(State::Shipment(shipment))
            if is_under_way(derivation, shipment) && handles(derivation, subject, shipment) =>
        {
            // Once the consignee has confirmed that it has the goods, only a hold is still the shipment's matter.
            if shipment.received {
                scope.add_holds(subject)?;
            } else {
                scope.add(subject, None)?;
            }
        }
        Some(State::Order(order)) => add_order(derivation, order, &mut scope)?,
        Some(State::Invoice(invoice)) if awaits_us(derivation, invoice) => scope.add(subject, None)?,
        _ => return Ok(()),
    }
    // Depending on the lots' revisions keeps each further packing of a lot from making this entry stale.
    let mut found = node::with_revisions(|| (finder.check(scope), finder.revisions.take()))?.found;
    // Home already has an entry for a hold that an exception or the receipt of our filing reports.
    let us = Some(derivation.workspace.party());
    found.retain(|concern| {
        let is_from_exception = concern.subject == *subject && concern.kind.stops_shipment();
        // A hold from a receipt has no author, unlike a signed decision of customs.
        let is_from_receipt =
            concern.kind == ConcernKind::Hold && concern.by.is_none() && concern.subject.owner() == us;
        !is_from_exception && !is_from_receipt
    });
    // The concerns are sorted by kind, so each kind gets one entry.
    for same_kind in found.chunk_by(|one, next| one.kind == next.kind) {
        add_entry(derivation, same_kind);
    }
    Ok(())
}

/// Puts concerns of one kind on Home.
pub fn add_entry(derivation: &Derivation<'_>, same_kind: &[Concern]) {
    let Some(first) = same_kind.first() else { return };
    let mut numbers: Vec<String> = same_kind.iter().map(|concern| concern.number.clone()).collect();
    numbers.dedup();
    let mut values = vec![("number", formats::table::join_names(numbers.into_iter()))];
    if same_kind.iter().any(|concern| concern.hazard == Some(Hazard::Serious)) {
        values.push(("hazard", "serious".to_owned()));
    }
    if matches!(first.kind, ConcernKind::Recall | ConcernKind::MaterialRecall) {
        values.push(("recalled", first.subject.to_string()));
    }
    // A missing certificate is not urgent: nothing has happened, and an HS code is too coarse to be sure of it.
    let column = if first.kind == ConcernKind::MissingCertificate {
        HomeColumn::Watch
    } else {
        HomeColumn::Now
    };
    let code = format!("concern-{}", first.kind.name());
    derivation.add_news(column, home_entry(&code, None, None, &values));
}

fn is_us(derivation: &Derivation<'_>, who: &PartyRef) -> bool {
    *who == PartyRef::Party(derivation.workspace.party())
}

/// Whether a partner stands for a web shop's consumers. Their parcels have entries of their own, and thousands of them
/// would repeat one concern.
fn is_shop(who: &PartyRef) -> bool {
    matches!(who, PartyRef::Partner(partner) if parties::is_shop(partner))
}

fn has_lapsed(derivation: &Derivation<'_>, since: Time) -> bool {
    derivation.is_past(since.plus_millis(OPEN_MILLIS))
}

/// Whether a shipment is still open. One without events cannot lapse, nor can one that customs hold.
fn is_under_way(derivation: &Derivation<'_>, shipment: &ShipmentState) -> bool {
    if matches!(shipment.stage, Stage::Delivered | Stage::Cancelled) || is_shop(&shipment.consignee) {
        return false;
    }
    shipment.held.iter().any(Option::is_some) || shipment.last.is_none_or(|last| !has_lapsed(derivation, last))
}

/// Whether we take part in a shipment. A full node also holds the shipments of other firms.
fn handles(derivation: &Derivation<'_>, subject: &Subject, shipment: &ShipmentState) -> bool {
    let named = [&shipment.consignor, &shipment.consignee, &shipment.holder];
    // The holder has custody of the goods, and `offer.to` is asked to take them over.
    let mut firms = named
        .into_iter()
        .chain(&shipment.forwarder)
        .chain(shipment.offer.iter().map(|offer| &offer.to));
    subject.owner() == Some(derivation.workspace.party()) || firms.any(|who| is_us(derivation, who))
}

/// Whether we are the payer and have yet to accept or dispute the invoice.
fn awaits_us(derivation: &Derivation<'_>, invoice: &InvoiceState) -> bool {
    let is_unanswered = invoice.owed.is_none();
    let is_open = is_unanswered && !invoice.settled && !invoice.void;
    is_open && is_us(derivation, &invoice.payer) && !has_lapsed(derivation, invoice.due)
}

/// Adds the goods of an open order that no shipment's entry covers.
fn add_order(derivation: &Derivation<'_>, order: &OrderState, scope: &mut Scope<'_>) -> Result<()> {
    let is_buyer = is_us(derivation, &order.buyer);
    let is_side = is_buyer || is_us(derivation, &order.seller);
    let is_open = matches!(order.stage, OrderStage::Ordered | OrderStage::Agreed) && !order.closed;
    if !is_side || !is_open || is_shop(&order.buyer) || has_lapsed(derivation, order.delivery.by) {
        return Ok(());
    }
    let view = match derivation.view()? {
        Some(View::Order(view)) if !view.complete => view,
        _ => return Ok(()),
    };
    // `counted` means that the buyer has counted a shipment's goods. With none outstanding, the rest of the order has
    // yet to be shipped, so only its products are known.
    if view.shipments.iter().all(|tracked| tracked.counted) {
        return scope.add_ordered_products(view);
    }
    for tracked in view.shipments.iter().filter(|tracked| !tracked.counted) {
        let subject = &tracked.subject;
        if let Some(State::Shipment(shipment)) = current_state(derivation.pending, subject)?.as_deref() {
            let awaits_our_count = is_buyer && shipment.stage == Stage::Delivered;
            // A shipment that we handle has its own entry while it is under way.
            if awaits_our_count || (is_under_way(derivation, shipment) && !handles(derivation, subject, shipment)) {
                scope.add(subject, None)?;
            }
        }
    }
    Ok(())
}
