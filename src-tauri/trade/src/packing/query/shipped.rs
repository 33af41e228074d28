//! Sums what the shipments of an order carry of each of its lines.

use super::catalogue::{Catalogue, plus};
use super::orders_of;
use crate::packing::types::{Shipped, ShippedLine, ShippedPart};
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use ledger::Subject;
use std::collections::BTreeMap;
use systems::logistics::records::Package;
use systems::shared::goods::Quantity;
use systems::view::OrderView;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;

/// Quantities by product.
type Holdings = BTreeMap<String, Quantity>;

/// How much of an order has been packed, by line and by shipment, unconfirmed records included.
pub fn shipped(workspace: &Workspace, order: &Subject) -> Result<Shipped> {
    match PendingView::new(workspace).view(order)? {
        Some(View::Order(view)) => shipped_of(workspace, &view),
        _ => Err(ErrorCode::UnknownSubject.at("subject").with("value", order)),
    }
}

/// Like [`shipped`], for an order that is loaded.
pub(crate) fn shipped_of(workspace: &Workspace, order: &OrderView) -> Result<Shipped> {
    let (pending, mut catalogue) = (PendingView::new(workspace), Catalogue::default());
    let mut shipments = Vec::with_capacity(order.shipments.len());
    for tracked in &order.shipments {
        let shipment = parse_subject(&tracked.subject)?;
        let holdings = holdings(&pending, &mut catalogue, &shipment)?;
        let quantities = share_of(&pending, order, &shipment, &holdings)?;
        shipments.push(ShippedPart { shipment, quantities });
    }
    let mut lines = Vec::with_capacity(order.lines.len());
    for (at, line) in order.lines.iter().enumerate() {
        let unit = line.ordered.unit;
        let (mut shipped, mut gone) = (Quantity::from_millionths(0, unit), line.received.clone());
        for (part, tracked) in shipments.iter().zip(&order.shipments) {
            shipped = plus(&shipped, &part.quantities[at]);
            if !tracked.counted {
                gone = plus(&gone, &part.quantities[at]);
            }
        }
        let open = line.ordered.millionths_in(unit) - gone.millionths_in(unit);
        lines.push(ShippedLine {
            product: parse_subject(&line.product)?,
            ordered: line.ordered.clone(),
            shipped,
            open: Quantity::from_millionths(open.max(0), unit),
        });
    }
    Ok(Shipped { lines, shipments })
}

fn holdings(pending: &PendingView<'_>, catalogue: &mut Catalogue, shipment: &Subject) -> Result<Holdings> {
    let mut holdings = Holdings::new();
    let Some(View::Shipment(view)) = pending.view_with_outbox(shipment)? else {
        return Ok(holdings);
    };
    catalogue.add_packages(pending, &view.packages)?;
    for content in view.packages.iter().flat_map(Package::total_contents) {
        let held = holdings.entry(catalogue.product_of(&content.subject).to_string());
        held.and_modify(|held| *held = plus(held, &content.quantity))
            .or_insert(content.quantity);
    }
    Ok(holdings)
}

/// The order's part of what a shipment holds. A product that several of its orders name fills them in turn.
fn share_of(
    pending: &PendingView<'_>,
    order: &OrderView,
    shipment: &Subject,
    holdings: &Holdings,
) -> Result<Vec<Quantity>> {
    let (mut earlier, mut later) = (Holdings::new(), Holdings::new());
    for other in orders_of(pending.workspace, shipment)? {
        if other.as_str() != order.subject
            && let Some(View::Order(view)) = pending.view(&other)?
        {
            let side = if view.subject < order.subject {
                &mut earlier
            } else {
                &mut later
            };
            for line in view.lines {
                side.entry(line.product)
                    .and_modify(|known| *known = plus(known, &line.ordered))
                    .or_insert(line.ordered);
            }
        }
    }
    let shares = order.lines.iter().map(|line| {
        let unit = line.ordered.unit;
        let amount = |of: &Holdings| of.get(&line.product).map_or(0, |quantity| quantity.millionths_in(unit));
        let left = (amount(holdings) - amount(&earlier)).max(0);
        let most = match later.contains_key(&line.product) {
            true => line.ordered.millionths_in(unit),
            false => left,
        };
        Quantity::from_millionths(left.min(most), unit)
    });
    Ok(shares.collect())
}
