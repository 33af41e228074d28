//! Lists the available and pending actions on orders and invoices. Actions a side can never take are omitted.

pub(crate) use crate::business::marketplace::cargo::fill_packed_quantities;
pub(crate) use crate::business::marketplace::sign_preview::preview_effects;

use crate::business::{AvailableAction, PendingAction};
use ledger::Party;
use systems::marketplace::state::OrderStage;
use systems::marketplace::view::{InvoiceStatus, ReturnStatus};
use systems::shared::goods::{PartyRef, Quantity};
use systems::view::{InvoiceView, OrderView};

/// Whether `us` acts for `side`: it is that side, or it is the other side and `side` is a partner without a key.
fn acts_for(us: &Party, side: &PartyRef, other: &PartyRef) -> bool {
    let we = PartyRef::Party(*us);
    *side == we || (matches!(side, PartyRef::Partner(_)) && *other == we)
}

/// The actions available to `us` on an order.
pub(crate) fn order_actions(view: &OrderView, us: &Party) -> Vec<AvailableAction> {
    let buys = acts_for(us, &view.buyer, &view.seller);
    let sells = acts_for(us, &view.seller, &view.buyer);
    if !buys && !sells {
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
    let in_time = view.over.then_some("marketplace.offer-over");
    let mut actions = Vec::new();
    match view.stage {
        OrderStage::Quoted if buys => actions.push(("marketplace.ordered", in_time)),
        OrderStage::Ordered if sells => actions.push(("marketplace.accepted", in_time)),
        _ => {}
    }
    if sells {
        actions.push(("marketplace.quoted", None));
    }
    actions.push(("marketplace.declined", None));
    actions
}

fn millionths(quantity: &Quantity) -> i64 {
    quantity.millionths().unwrap_or_default()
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
    if agreed && view.change.is_some() {
        actions.push(("marketplace.change-answered", None));
    }
    if buys {
        let sent = view.shipments.is_empty().then_some("marketplace.not-delivered");
        actions.push(("marketplace.received", sent));
        let mut lines = view.lines.iter();
        if lines.any(|line| millionths(&line.received) > millionths(&line.returned)) {
            actions.push(("marketplace.return-asked", None));
        }
    }
    if has_open_return && (buys || return_requested) {
        actions.push(("marketplace.return-answered", None));
    }
    if has_open_return && sells {
        actions.push(("marketplace.return-closed", None));
    }
    let we_buy = view.buyer == PartyRef::Party(*us);
    let refunded = |status| matches!(status, ReturnStatus::Reported | ReturnStatus::Unpaid);
    if we_buy && view.returns.iter().any(|goods_return| refunded(goods_return.standing)) {
        actions.push(("marketplace.refund-answered", None));
    }
    if view.seller == PartyRef::Party(*us) {
        actions.push(("marketplace.invoiced", None));
    }
    if (agreed && !view.complete) || has_open_return {
        actions.push(("logistics.shipment-planned", None));
    }
    if agreed {
        actions.push(("marketplace.change-offered", None));
        let has_uncounted_arrival = view
            .shipments
            .iter()
            .any(|sent| sent.arrived.is_some() && !sent.counted);
        let bound = (!view.in_vain).then_some("marketplace.bound");
        let uncounted = (we_buy && has_uncounted_arrival).then_some("marketplace.uncounted");
        actions.push(("marketplace.declined", bound.or(uncounted)));
    }
    actions
}

/// The actions available to `us` on an invoice.
pub(crate) fn invoice_actions(view: &InvoiceView, us: &Party) -> Vec<AvailableAction> {
    let (text, we) = (us.to_string(), PartyRef::Party(*us));
    let settled = view.standing == InvoiceStatus::Settled;
    let mut actions = Vec::new();
    if view.buyer == we && !settled {
        let already_acknowledged = (view.owed == Some(true)).then_some("marketplace.owed");
        actions.push(("marketplace.invoice-answered", already_acknowledged));
        actions.push(("marketplace.paid", None));
    }
    if *view.lender.as_ref().unwrap_or(&view.seller) == text && !settled {
        actions.push(("marketplace.payment-confirmed", None));
    }
    actions
}

/// Builds a pending action. If `by` is a partner without a key, the other side acts for it.
fn pending_action(kind: &'static str, by: &PartyRef, to: &PartyRef, until: Option<&String>) -> PendingAction {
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
    let (buyer, seller, until) = (&view.buyer, &view.seller, view.until.as_ref());
    match view.stage {
        OrderStage::Enquired => vec![pending_action("marketplace.quoted", seller, buyer, None)],
        OrderStage::Quoted if !view.over => vec![pending_action("marketplace.ordered", buyer, seller, until)],
        OrderStage::Ordered if !view.over => vec![pending_action("marketplace.accepted", seller, buyer, until)],
        OrderStage::Agreed | OrderStage::Cancelled => agreed_order_pending_actions(view),
        _ => Vec::new(),
    }
}

fn agreed_order_pending_actions(view: &OrderView) -> Vec<PendingAction> {
    let (buyer, seller) = (&view.buyer, &view.seller);
    let mut pending = Vec::new();
    let agreed = view.stage == OrderStage::Agreed;
    if let Some(change) = view.change.as_ref().filter(|_| agreed) {
        let buyers = matches!(buyer, PartyRef::Party(party) if party.to_string() == change.by);
        let (by, to) = if buyers { (seller, buyer) } else { (buyer, seller) };
        pending.push(pending_action("marketplace.change-answered", by, to, None));
    }
    if agreed && view.shipments.is_empty() {
        pending.push(pending_action(
            "logistics.shipment-planned",
            seller,
            buyer,
            Some(&view.by),
        ));
    }
    if view.shipments.iter().any(|sent| sent.to_count) && matches!(buyer, PartyRef::Party(_)) {
        pending.push(pending_action("marketplace.received", buyer, seller, None));
    }
    if is_unbilled(view) {
        pending.push(pending_action("marketplace.invoiced", seller, buyer, None));
    }
    for goods_return in &view.returns {
        match goods_return.standing {
            ReturnStatus::Asked => pending.push(pending_action("marketplace.return-answered", seller, buyer, None)),
            ReturnStatus::Agreed => pending.push(pending_action("marketplace.return-closed", seller, buyer, None)),
            ReturnStatus::Reported if matches!(buyer, PartyRef::Party(_)) => {
                pending.push(pending_action("marketplace.refund-answered", buyer, seller, None));
            }
            ReturnStatus::Reported | ReturnStatus::Unpaid | ReturnStatus::Ended | ReturnStatus::Refunded => {}
        }
    }
    pending
}

/// Whether the buyer has received and retained goods but no invoice exists. Any invoice clears this, whatever it
/// covers.
fn is_unbilled(view: &OrderView) -> bool {
    let retains_goods = view.lines.iter().any(|line| {
        // Rejected goods are usually also returned, so do not count them twice.
        let gone = millionths(&line.rejected).max(millionths(&line.returned));
        millionths(&line.received) > gone
    });
    retains_goods && view.invoices.is_empty() && matches!(view.seller, PartyRef::Party(_))
}

/// The pending actions on an invoice. A disputed invoice has none: the parties must settle it between them.
pub(crate) fn invoice_pending_actions(view: &InvoiceView) -> Vec<PendingAction> {
    let payee = view.lender.as_ref().unwrap_or(&view.seller);
    let (Ok(seller), Ok(payee)) = (view.seller.parse::<Party>(), payee.parse::<Party>()) else {
        return Vec::new();
    };
    let (buyer, seller, payee, due) = (
        &view.buyer,
        PartyRef::Party(seller),
        PartyRef::Party(payee),
        Some(&view.due),
    );
    match view.standing {
        // A buyer without a key cannot acknowledge a debt, and the seller must not do so for it.
        InvoiceStatus::Open if matches!(buyer, PartyRef::Partner(_)) => Vec::new(),
        InvoiceStatus::Open => vec![pending_action("marketplace.invoice-answered", buyer, &seller, due)],
        InvoiceStatus::Owed => vec![pending_action("marketplace.paid", buyer, &payee, due)],
        InvoiceStatus::Reported => vec![pending_action("marketplace.payment-confirmed", &payee, buyer, None)],
        InvoiceStatus::Disputed | InvoiceStatus::Settled => Vec::new(),
    }
}
