//! The available and pending actions on listings, certificates, reviews, orders and invoices. Actions that a side can
//! never take are omitted. An available action is a record kind with the rule that refuses it at present, if any. A
//! pending action is a record that one side (`by`) owes the other (`to`). A *keyless* side is a partner outside the
//! ledger, whose steps the other side records.

use super::derive::RECEIVED_PRODUCT;
use super::unbilled::millionths;
use crate::shipments;
use ledger::{Party, Subject};
use systems::marketplace::records::Change;
use systems::marketplace::state::OrderStage;
use systems::marketplace::view::{InvoiceStatus, OpenChangeView, ReturnStatus};
use systems::shared::goods::PartyRef;
use systems::supply_chain::view::ProductView;
use systems::view::{CertificateView, InvoiceView, ListingView, OrderView, ReviewView};
use systems::{KindId, State};
use workspace::hooks::system::{AvailableAction, PendingAction, Viewer};

/// Whether `us` acts for `side`: it is that side, or it is the other side and `side` is a partner without a key.
fn acts_for(us: &Party, side: &PartyRef, other: &PartyRef) -> bool {
    let we = PartyRef::Party(*us);
    *side == we || (matches!(side, PartyRef::Partner(_)) && *other == we)
}

const fn is_keyless(side: &PartyRef) -> bool {
    matches!(side, PartyRef::Partner(_))
}

/// The actions available to `us` on an order.
pub(crate) fn order_actions(view: &OrderView, us: &Party) -> Vec<AvailableAction> {
    let buys = acts_for(us, &view.buyer, &view.seller);
    let sells = acts_for(us, &view.seller, &view.buyer);
    if (!buys && !sells) || view.void {
        return Vec::new();
    }
    match view.stage {
        OrderStage::Declined => Vec::new(),
        OrderStage::Agreed | OrderStage::Cancelled => agreed_order_actions(view, us, buys, sells),
        _ => negotiation_actions(view, buys, sells),
    }
}

/// The actions available before the order is binding.
fn negotiation_actions(view: &OrderView, buys: bool, sells: bool) -> Vec<AvailableAction> {
    let expired = view.over.then_some("marketplace.offer-over");
    let mut actions = Vec::new();
    match view.stage {
        // The seller enters the order that such a buyer has sent by other means.
        OrderStage::Quoted if is_keyless(&view.buyer) => actions.push((KindId::OrderEntered, None)),
        OrderStage::Quoted if buys => actions.push((KindId::Ordered, expired)),
        OrderStage::Ordered if sells => actions.push((KindId::OrderAccepted, expired)),
        _ => {}
    }
    if sells {
        actions.push((KindId::Quoted, None));
    }
    actions.push((KindId::OrderDeclined, None));
    actions
}

/// The proposal that can still be answered. On a cancelled order that is only one to reopen it.
fn open_change(view: &OrderView) -> Option<&OpenChangeView> {
    let applies = |open: &&OpenChangeView| view.stage == OrderStage::Agreed || matches!(open.change, Change::Reopen {});
    view.change.as_ref().filter(applies)
}

fn is_open(status: ReturnStatus) -> bool {
    matches!(status, ReturnStatus::Asked | ReturnStatus::Agreed)
}

/// The actions available on an agreed or cancelled order: goods in transit still arrive after a cancellation.
fn agreed_order_actions(view: &OrderView, us: &Party, buys: bool, sells: bool) -> Vec<AvailableAction> {
    let agreed = view.stage == OrderStage::Agreed;
    let has_open_return = view.returns.iter().any(|goods_return| is_open(goods_return.standing));
    let return_requested = view
        .returns
        .iter()
        .any(|goods_return| goods_return.standing == ReturnStatus::Asked);
    let mut actions = Vec::new();
    if open_change(view).is_some() {
        actions.push((KindId::ChangeAnswered, None));
    }
    if buys {
        // Receiving our own agreed purchase needs no shipment yet: the receipt makes one, or says who must.
        let needs_shipment = !agreed || is_keyless(&view.buyer);
        let undelivered = (needs_shipment && view.shipments.is_empty()).then_some("marketplace.not-delivered");
        actions.push((KindId::GoodsReceived, undelivered));
        let mut lines = view.lines.iter();
        if lines.any(|line| millionths(&line.received) > millionths(&line.returned)) {
            actions.push((KindId::ReturnAsked, None));
        }
    }
    // The buyer may withdraw any open return, and the seller answers one that is only requested.
    if has_open_return && (buys || return_requested) {
        actions.push((KindId::ReturnAnswered, None));
    }
    if has_open_return && sells {
        actions.push((KindId::ReturnClosed, None));
    }
    let we_buy = view.buyer == PartyRef::Party(*us);
    let refunded = |status| matches!(status, ReturnStatus::Reported | ReturnStatus::Unpaid);
    if we_buy && view.returns.iter().any(|goods_return| refunded(goods_return.standing)) {
        actions.push((KindId::RefundAnswered, None));
    }
    if view.seller == PartyRef::Party(*us) {
        actions.push((KindId::Invoiced, None));
    }
    // The ledger counts rejected goods as received, but we must be able to record a keyless seller's replacement.
    let awaits_goods = !view.complete || (is_keyless(&view.seller) && crate::sales::facts::lacks_rejected_goods(view));
    if (agreed && awaits_goods && !view.closed) || has_open_return {
        actions.push((KindId::ShipmentPlanned, None));
    }
    if agreed {
        actions.push((KindId::ChangeOffered, None));
        let has_uncounted_arrival = view
            .shipments
            .iter()
            .any(|sent| sent.arrived.is_some() && !sent.counted);
        // One side alone may cancel a binding order only if nothing was received long after the deadline.
        let bound = (!view.in_vain).then_some("marketplace.bound");
        // Nor may the buyer cancel over goods that have arrived and that it has not counted.
        let uncounted = (we_buy && has_uncounted_arrival).then_some("marketplace.uncounted");
        actions.push((KindId::OrderDeclined, bound.or(uncounted)));
    }
    actions
}

/// The actions available to `us` on an invoice.
pub(crate) fn invoice_actions(viewer: &Viewer<'_>, view: &InvoiceView) -> Vec<AvailableAction> {
    let our_id = viewer.us.to_string();
    let we = PartyRef::Party(viewer.us);
    let settled = view.standing == InvoiceStatus::Settled;
    let mut actions = Vec::new();
    if view.buyer == we && !settled {
        let already_acknowledged = (view.owed == Some(true)).then_some("marketplace.owed");
        actions.push((KindId::InvoiceAnswered, already_acknowledged));
        actions.push((KindId::InvoicePaid, None));
    }
    if view.seller == our_id && !settled {
        // A pledged invoice is payable to the lender, who confirms payments once its advance has been paid out.
        let pledged = view.lender.as_ref().map(|_| "marketplace.not-payee");
        actions.push((KindId::PaymentConfirmed, pledged));
    } else if view.lender.as_ref() == Some(&our_id) && !settled {
        let undrawn = awaits_advance(viewer, view).then_some("marketplace.not-drawn");
        actions.push((KindId::PaymentConfirmed, undrawn));
    }
    actions
}

/// Whether the seller has yet to confirm the advance on a pledged invoice, which the view does not tell.
fn awaits_advance(viewer: &Viewer<'_>, view: &InvoiceView) -> bool {
    let state = viewer.workspace.pending().state(&view.subject);
    let state = viewer.lookups.value(state);
    let Some(State::Invoice(invoice)) = state.as_deref() else {
        return false;
    };
    invoice.pledged.as_ref().is_some_and(|pledge| !pledge.drawn)
}

/// Our answer to an invoice that names the seller's partner entry for us. Only the seller records its payments.
pub(crate) fn linked_payer_action(viewer: &Viewer<'_>, view: &InvoiceView) -> Option<AvailableAction> {
    let PartyRef::Partner(partner) = &view.buyer else {
        return None;
    };
    let linked = viewer
        .lookups
        .value(viewer.workspace.confirmed_state(partner))?
        .linked_party()?;
    let is_open = view.standing != InvoiceStatus::Settled && view.owed != Some(true);
    (linked == viewer.us && is_open).then_some((KindId::InvoiceAnswered, None))
}

/// The seller's credit note on an invoice.
pub(crate) fn credit_action(view: &InvoiceView, us: &Party) -> Option<AvailableAction> {
    let is_pledged = view.lender.is_some() && view.standing != InvoiceStatus::Settled;
    let refusal = is_pledged.then_some("marketplace.credit-pledged");
    (view.seller == us.to_string() && !view.void).then_some((KindId::Credited, refusal))
}

/// Invoicing a shipment, if it carries goods that we sell.
pub(crate) fn shipment_action(viewer: &Viewer<'_>, shipment: &Subject) -> Option<AvailableAction> {
    let Viewer {
        workspace, us, lookups, ..
    } = viewer;
    let orders = lookups.value(shipments::orders_of(workspace, shipment).map(Some))?;
    let pending = workspace.pending();
    let sells = orders.iter().any(|order| {
        let state = lookups.value(pending.state(order));
        let facts = state.as_ref().and_then(|state| state.order());
        facts.is_some_and(|facts| *facts.seller == PartyRef::Party(*us))
    });
    sells.then_some((KindId::Invoiced, None))
}

/// Builds a pending action. If `by` is a partner without a key, the other side acts for it.
fn pending_action(kind: KindId, by: &PartyRef, to: &PartyRef, until: Option<&String>) -> PendingAction {
    let (by, to) = if matches!(by, PartyRef::Partner(_)) {
        (to, by)
    } else {
        (by, to)
    };
    PendingAction {
        kind,
        by: by.clone(),
        to: to.clone(),
        until: until.cloned(),
    }
}

/// The pending actions on an order.
pub(crate) fn order_pending_actions(view: &OrderView) -> Vec<PendingAction> {
    let buyer = &view.buyer;
    let seller = &view.seller;
    let until = view.until.as_ref();
    match view.stage {
        // An enquiry that joins a group order (a pledge) gets its task from that group; see `buyers::derive`.
        OrderStage::Enquired if view.answered_with.is_none() => {
            vec![pending_action(KindId::Quoted, seller, buyer, None)]
        }
        // The order of a partner without a key arrives by other means.
        OrderStage::Quoted if !view.over && is_keyless(buyer) => vec![PendingAction {
            kind: KindId::Ordered,
            by: buyer.clone(),
            to: seller.clone(),
            until: view.until.clone(),
        }],
        OrderStage::Quoted if !view.over => vec![pending_action(KindId::Ordered, buyer, seller, until)],
        OrderStage::Ordered if !view.over => vec![pending_action(KindId::OrderAccepted, seller, buyer, until)],
        OrderStage::Agreed | OrderStage::Cancelled => agreed_order_pending_actions(view),
        _ => Vec::new(),
    }
}

fn agreed_order_pending_actions(view: &OrderView) -> Vec<PendingAction> {
    let buyer = &view.buyer;
    let seller = &view.seller;
    let mut pending = Vec::new();
    let agreed = view.stage == OrderStage::Agreed;
    if let Some(change) = open_change(view) {
        let is_buyers_proposal = matches!(buyer, PartyRef::Party(party) if party.to_string() == change.by);
        let (by, to) = if is_buyers_proposal {
            (seller, buyer)
        } else {
            (buyer, seller)
        };
        pending.push(pending_action(KindId::ChangeAnswered, by, to, None));
    }
    if agreed && view.shipments.is_empty() && !view.closed {
        // Shipping is the seller's turn even where the buyer will record it.
        pending.push(PendingAction {
            kind: KindId::ShipmentPlanned,
            by: seller.clone(),
            to: buyer.clone(),
            until: Some(view.by.clone()),
        });
    }
    if view.shipments.iter().any(|sent| sent.to_count) && matches!(buyer, PartyRef::Party(_)) {
        pending.push(pending_action(KindId::GoodsReceived, buyer, seller, None));
    }
    // Only the first invoice is a pending action; `derive` reminds of goods that earlier invoices leave unbilled.
    if view.unbilled && view.invoices.is_empty() {
        pending.push(pending_action(KindId::Invoiced, seller, buyer, None));
    }
    for goods_return in &view.returns {
        match goods_return.standing {
            // The answer is the seller's turn even where the buyer will record it.
            ReturnStatus::Asked => pending.push(PendingAction {
                kind: KindId::ReturnAnswered,
                by: seller.clone(),
                to: buyer.clone(),
                until: None,
            }),
            ReturnStatus::Agreed => pending.push(pending_action(KindId::ReturnClosed, seller, buyer, None)),
            ReturnStatus::Reported if matches!(buyer, PartyRef::Party(_)) => {
                pending.push(pending_action(KindId::RefundAnswered, buyer, seller, None));
            }
            ReturnStatus::Reported | ReturnStatus::Unpaid | ReturnStatus::Ended | ReturnStatus::Refunded => {}
        }
    }
    pending
}

/// The pending actions on an invoice. A dispute calls for no particular record, so billing and payables remind of it.
pub(crate) fn invoice_pending_actions(view: &InvoiceView) -> Vec<PendingAction> {
    let payee = view.lender.as_ref().unwrap_or(&view.seller);
    let (Ok(seller), Ok(payee)) = (view.seller.parse::<Party>(), payee.parse::<Party>()) else {
        return Vec::new();
    };
    let buyer = &view.buyer;
    let seller = PartyRef::Party(seller);
    let payee = PartyRef::Party(payee);
    let due = Some(&view.due);
    match view.standing {
        // A partner owes no answer and reports no payment, and the seller must not do so for it.
        InvoiceStatus::Open | InvoiceStatus::Owed if matches!(buyer, PartyRef::Partner(_)) => Vec::new(),
        InvoiceStatus::Open => vec![pending_action(KindId::InvoiceAnswered, buyer, &seller, due)],
        InvoiceStatus::Owed => vec![pending_action(KindId::InvoicePaid, buyer, &payee, due)],
        InvoiceStatus::Reported => vec![pending_action(KindId::PaymentConfirmed, &payee, buyer, None)],
        InvoiceStatus::Disputed | InvoiceStatus::Settled => Vec::new(),
    }
}

/// The actions available to `us` on a listing.
pub(crate) fn listing_actions(viewer: &Viewer<'_>, view: &ListingView) -> Vec<AvailableAction> {
    let Viewer {
        workspace, us, lookups, ..
    } = viewer;
    if view.seller == us.to_string() {
        // A recall also takes a listing off offer, but the seller can still end it.
        let ended = !view.on_offer && !view.recalled;
        return vec![
            (KindId::ListingChanged, None),
            (KindId::ListingEnded, ended.then_some("marketplace.already-ended")),
        ];
    }
    let mut actions = Vec::new();
    if view.on_offer {
        actions.extend([(KindId::Ordered, None), (KindId::Enquired, None)]);
    }
    // Only a firm that has received the product may review it.
    if lookups
        .value(RECEIVED_PRODUCT.first(workspace, view.product.as_str()))
        .is_some()
    {
        actions.push((KindId::Reviewed, None));
    }
    actions.push((KindId::Certified, None));
    actions
}

/// The actions available to `us` on a certificate.
pub(crate) fn certificate_actions(view: &CertificateView, us: &Party) -> Vec<AvailableAction> {
    let revoked = view.revoked.as_ref().map(|_| "marketplace.already-ended");
    if view.issuer == us.to_string() {
        vec![(KindId::CertificateRevoked, revoked)]
    } else {
        Vec::new()
    }
}

/// The actions available to `us` on a review.
pub(crate) fn review_actions(view: &ReviewView, us: &Party) -> Vec<AvailableAction> {
    if view.listing.owner() == Some(*us) {
        vec![(
            KindId::ReviewAnswered,
            view.reply.as_ref().map(|_| "marketplace.review-reply"),
        )]
    } else {
        Vec::new()
    }
}

/// The marketplace action on a product: its owner may list it, others may certify it.
pub(crate) fn product_action(view: &ProductView, ours: bool) -> Option<AvailableAction> {
    match (ours, &view.listing) {
        (true, None) => Some((KindId::Listed, None)),
        (true, Some(_)) => None,
        (false, _) => Some((KindId::Certified, None)),
    }
}
