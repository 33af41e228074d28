//! Tells how a parcel stands to the other parcels of its sale.

use super::types::ParcelRole;
use base::error::Result;
use ledger::Subject;
use trade::consumers;
use trade::consumers::types::{ConsumerOrder, ParcelStage, ParcelStatus, ShopLine};
use workspace::query::pending::PendingView;

/// The order as the shop knows it.
pub(crate) fn first_of(order: &ConsumerOrder) -> &Subject {
    order
        .sale
        .follows
        .as_ref()
        .map_or(&order.order, |follows| &follows.first)
}

/// Whether it is a replacement, or was split off one.
pub(crate) fn is_replacement(order: &ConsumerOrder) -> bool {
    let sources = std::iter::successors(order.sale.follows.as_ref(), |follows| {
        let source = order.further.iter().find(|one| one.order == follows.source)?;
        Some(&source.follows)
    });
    sources
        .take(order.further.len() + 1)
        .any(|follows| follows.is_replacement)
}

pub(crate) fn role(order: &ConsumerOrder) -> Option<ParcelRole> {
    if is_replacement(order) {
        Some(ParcelRole::Replacement)
    } else if order.is_replaced() {
        Some(ParcelRole::Replaced)
    } else {
        (order.sale.follows.is_some() || order.parcel_lines() != order.valued_lines()).then_some(ParcelRole::Part)
    }
}

/// Whether it replaces a parcel that was delivered after all.
pub(crate) fn has_original_arrived(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<bool> {
    let Some(follows) = order.sale.follows.as_ref().filter(|follows| follows.is_replacement) else {
        return Ok(false);
    };
    let Some(source) = consumers::read(pending, &follows.source)? else {
        return Ok(false);
    };
    let events = crate::tracking::events(pending, &source)?;
    let was_lost = events.iter().any(|event| event.status == ParcelStatus::Lost);
    let delivery = events.last().filter(|event| event.status == ParcelStatus::Delivered);
    Ok(delivery.is_some_and(|event| was_lost || event.at > order.entered_at))
}

/// The message key of why a part or replacement may no longer be wanted as it is.
pub(super) fn doubt(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<Option<&'static str>> {
    let Some(follows) = &order.sale.follows else {
        return Ok(None);
    };
    let Some(source) = consumers::read(pending, &follows.source)? else {
        return Ok(Some("parcel-batch.part-outdated"));
    };
    if follows.is_replacement {
        return Ok(has_original_arrived(pending, order)?.then_some("parcel-batch.replaced-arrived"));
    }
    if source.stage == ParcelStage::ShippedElsewhere {
        return Ok(Some("parcel-batch.part-sent-elsewhere"));
    }
    let is_outdated = !source.covers_parts() || source.latest_address() != order.latest_address();
    Ok(is_outdated.then_some("parcel-batch.part-outdated"))
}

/// The other parcels that the sold goods travel in.
pub(crate) fn other_parts(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<Vec<ConsumerOrder>> {
    let mut parts = Vec::new();
    for subject in order.related().filter(|_| !is_replacement(order)) {
        parts.extend(consumers::read(pending, subject)?);
    }
    parts.retain(|part| part.stage != ParcelStage::Cancelled && !is_replacement(part));
    Ok(parts)
}

/// What these parcels hold, by the shop's titles.
pub(crate) fn goods_text(parcels: &[ConsumerOrder]) -> String {
    let text = |line: ShopLine| {
        let name = if line.title.is_empty() { line.sku } else { line.title };
        format!("{} × {name}", line.quantity)
    };
    let lines = parcels.iter().flat_map(ConsumerOrder::parcel_lines);
    Vec::from_iter(
        lines
            .filter(|line| line.product.is_some() && line.quantity > 0)
            .map(text),
    )
    .join(", ")
}
