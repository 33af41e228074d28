//! Says on Home that an order was shipped twice, or beyond its quantity.

use crate::shipments::shipped::shipped_of;
use base::error::Result;
use ledger::DAY_MILLIS;
use systems::Payload;
use systems::view::OrderView;
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::system::HomeColumn;
use workspace::read_model::Derivation;

/// An excess may be intended, so the entry lapses.
const REMINDER_MILLIS: i64 = 30 * DAY_MILLIS;

/// Whether a shipment was lately planned for the order that is being derived.
fn is_recent(derivation: &Derivation<'_>) -> Result<bool> {
    let mut records = derivation.found()?.into_iter().flat_map(|found| &found.records);
    let newest = records.rfind(|decoded| matches!(decoded.payload, Payload::ShipmentPlanned(_)));
    Ok(newest.is_some_and(|plan| !derivation.is_past(plan.stored.time.plus_millis(REMINDER_MILLIS))))
}

/// Warns of a consumer's order for which more than one parcel has left.
pub(crate) fn derive_parcels(derivation: &Derivation<'_>, parcels: usize) -> Result<()> {
    if parcels > 1 && is_recent(derivation)? {
        derivation.add_task(HomeColumn::Now, home_entry("shipped-twice", None, None, &[]));
    }
    Ok(())
}

/// Warns of an order whose shipments together hold more than was ordered. A single shipment needs no warning, because
/// its packer sees the excess. Goods that replace lost, missing, rejected or returned ones are no excess.
pub(crate) fn derive_order(derivation: &Derivation<'_>, order: &OrderView) -> Result<()> {
    if order.shipments.len() < 2 || order.closed || !is_recent(derivation)? {
        return Ok(());
    }
    let shipped = shipped_of(derivation.workspace, order)?;
    let has_excess = order.lines.iter().enumerate().any(|(at, line)| {
        let unit = line.ordered.unit;
        // What has gone is what the buyer has counted, plus the packings that are neither counted nor lost.
        let parts = shipped.shipments.iter().filter(|part| part.is_expected);
        let gone = parts
            .filter_map(|part| part.quantities.get(at))
            .map(|quantity| quantity.millionths_in(unit))
            .fold(line.received.millionths_in(unit), i64::saturating_add);
        // Rejected goods may also have been returned, so the two are not added.
        let replaced = line.rejected.millionths_in(unit).max(line.returned.millionths_in(unit));
        gone - replaced > line.ordered.millionths_in(unit)
    });
    if has_excess {
        derivation.add_task(HomeColumn::Now, home_entry("shipped-beyond-order", None, None, &[]));
    }
    Ok(())
}
