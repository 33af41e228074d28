//! Relates a parcel to the other parcels of its sale: split-off parts and replacements.

use base::error::Result;
use ledger::Subject;
use serde::Serialize;
use trade::consumers;
use trade::consumers::types::{ConsumerOrder, ParcelStage, ShopLine};
use ts_rs::TS;
use workspace::query::pending::PendingView;

/// What a parcel is among several of one sale.
#[derive(Clone, Copy, Debug, Serialize, TS)]
#[serde(rename_all = "kebab-case")]
pub enum ParcelRole {
    Part,
    Replacement,
    Replaced,
}

/// The original order of the sale, which is the only one that the shop knows.
pub(crate) fn first_of(order: &ConsumerOrder) -> &Subject {
    let follows = order.sale.follows.as_ref();
    follows.map_or(&order.order, |follows| &follows.first)
}

/// Whether it is a replacement, or was split off one.
pub(crate) fn is_replacement(order: &ConsumerOrder) -> bool {
    let sources = std::iter::successors(order.sale.follows.as_ref(), |follows| {
        let source = order.further.iter().find(|further| further.order == follows.source)?;
        Some(&source.follows)
    });
    sources
        // The chain of sources is no longer than the sale has parcels. The bound guards against a cycle.
        .take(order.further.len() + 1)
        .any(|follows| follows.is_replacement)
}

/// `None` for the only parcel of a sale. A part was split off another order, or has had goods split off.
pub(crate) fn role(order: &ConsumerOrder) -> Option<ParcelRole> {
    if is_replacement(order) {
        Some(ParcelRole::Replacement)
    } else if order.is_replaced() {
        Some(ParcelRole::Replaced)
    } else {
        (order.sale.follows.is_some() || order.parcel_lines() != order.valued_lines()).then_some(ParcelRole::Part)
    }
}

/// The other parcels that carry the sold goods. Replacements neither are nor have such parts.
pub(crate) fn other_parts(pending: &PendingView<'_>, order: &ConsumerOrder) -> Result<Vec<ConsumerOrder>> {
    let mut parts = Vec::new();
    if is_replacement(order) {
        return Ok(parts);
    }
    for subject in order.related() {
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
    let goods = lines.filter(|line| line.product.is_some() && line.quantity > 0);
    Vec::from_iter(goods.map(text)).join(", ")
}
