//! Keeps an advice that goes by itself from repeating to a partner what that partner has said.

use crate::advice::{Advice, Side};
use crate::links::{Link, is_among};

/// Takes out what we have from the recipient, which may have changed it since. A customer plans nothing.
pub(crate) fn remove(advice: &mut Advice, link: &Link) {
    let Some(shipment) = &mut advice.shipment else { return };
    let is_customer = link.is_source && advice.head.sides.iter().flatten().any(|side| *side == Side::Sender);
    shipment.events.retain(|event| {
        let is_theirs = is_among(&link.events, event);
        !(event.kind.is_forecast() && (is_customer || is_theirs))
    });
    if is_customer {
        shipment.plan.clear();
        shipment.repeated.clear();
    }
}

/// Sets apart the statuses that we have from the recipient. Stated again, one that it has taken back would return.
pub(crate) fn mark_statuses(advice: &mut Advice, link: &Link) {
    if let Some(shipment) = &mut advice.shipment {
        let events = std::mem::take(&mut shipment.events).into_iter();
        (shipment.repeated_events, shipment.events) = events.partition(|event| is_among(&link.events, event));
    }
}
