//! Keeps an automatic advice from repeating to a partner what that partner has told us. An *advice* is our statement of
//! a shipment to that partner. `link` holds the statuses that came from the partner, and `is_source` says that our
//! shipment was created from its file.

use crate::advice::{Advice, Side};
use crate::links::{Link, is_among};

/// Removes the forecasts that came from the recipient, which may have changed them since. If we are the customer of a
/// shipment that came from the recipient, the recipient does the planning, so the plan and all forecasts are removed.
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

/// Moves the statuses that came from the recipient to `repeated_events`. Sent as ours, a status that the recipient has
/// withdrawn would reappear on its ledger.
pub(crate) fn mark_statuses(advice: &mut Advice, link: &Link) {
    if let Some(shipment) = &mut advice.shipment {
        let events = std::mem::take(&mut shipment.events).into_iter();
        (shipment.repeated_events, shipment.events) = events.partition(|event| is_among(&link.events, event));
    }
}
