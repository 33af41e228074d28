//! Sums what the shipments of an order carry of each of its lines. A line is still *open* by what was ordered, less
//! what was delivered before the opening balance, received or is under way.

use super::catalogue::plus;
use super::shares::Shares;
use super::types::{Shipped, ShippedLine, ShippedPart};
use crate::orders::opening::OpeningQuantities;
use base::error::{ErrorCode, Result};
use goods::supply_chain::stock_books::loss::lost_on;
use ledger::Subject;
use systems::State;
use systems::logistics::state::Stage;
use systems::shared::goods::Quantity;
use systems::view::OrderView;
use workspace::open_ledger::Workspace;
use workspace::query::view_types::View;

impl Shipped {
    /// Whether all that was ordered has been packed, whatever became of it.
    pub(crate) fn is_whole(&self) -> bool {
        let millionths = |quantity: &Quantity| quantity.millionths_in(quantity.unit);
        (self.lines.iter()).all(|line| millionths(&line.shipped) >= millionths(&line.ordered))
    }
}

/// How much of an order has been packed, by line and by shipment, unconfirmed records included.
pub fn shipped(workspace: &Workspace, order: &Subject) -> Result<Shipped> {
    match workspace.pending().view(order)? {
        Some(View::Order(view)) => shipped_of(workspace, &view),
        _ => Err(ErrorCode::UnknownSubject.at("subject").with("value", order)),
    }
}

/// Like [`shipped`], for an order that is loaded.
pub(crate) fn shipped_of(workspace: &Workspace, order: &OrderView) -> Result<Shipped> {
    let pending = workspace.pending();
    let mut shares = Shares::new(workspace);
    let mut shipments = Vec::with_capacity(order.shipments.len());
    for tracked in &order.shipments {
        let shipment = tracked.subject.clone();
        let quantities = shares.of(order, &shipment)?;
        // Neither counted by the buyer nor lost, so what was packed is still to arrive.
        let is_expected = !tracked.counted && lost_on(&pending, &shipment)?.is_none();
        shipments.push(ShippedPart {
            shipment,
            quantities,
            is_expected,
        });
    }
    let opening = OpeningQuantities::of(workspace, order)?;
    let mut lines = Vec::with_capacity(order.lines.len());
    for (at, line) in order.lines.iter().enumerate() {
        let unit = line.ordered.unit;
        let mut shipped = Quantity::from_millionths(opening.delivered(&line.product), unit);
        // Where the buyer has counted a shipment, the count replaces what was packed.
        let mut gone = plus(&line.received, &shipped);
        for part in &shipments {
            shipped = plus(&shipped, &part.quantities[at]);
            if part.is_expected {
                gone = plus(&gone, &part.quantities[at]);
            }
        }
        // Rejected goods must be shipped again, unless the order is received in full and takes no further shipment.
        let rejected = if order.complete {
            0
        } else {
            line.rejected.millionths_in(unit)
        };
        let open = line.ordered.millionths_in(unit) - gone.millionths_in(unit) + rejected;
        lines.push(ShippedLine {
            product: line.product.clone(),
            ordered: line.ordered.clone(),
            shipped,
            before: opening.line(&line.product).map(|past| past.delivered.clone()),
            open: Quantity::from_millionths(open.max(0), unit),
        });
    }
    Ok(Shipped { lines, shipments })
}

/// For each line, the millionths of its unit that are packed but have not departed.
pub(crate) fn awaiting_departure(workspace: &Workspace, view: &OrderView, shipped: &Shipped) -> Result<Vec<i64>> {
    let pending = workspace.pending();
    let mut sums = vec![0_i64; view.lines.len()];
    for (tracked, part) in view.shipments.iter().zip(&shipped.shipments) {
        if part.is_expected
            && tracked.arrived.is_none()
            && let Some(State::Shipment(sent)) = pending.state(&part.shipment)?.as_deref()
            && matches!(sent.stage, Stage::Planned | Stage::Packed)
        {
            for (sum, packed) in sums.iter_mut().zip(&part.quantities) {
                *sum = sum.saturating_add(packed.millionths_in(packed.unit));
            }
        }
    }
    Ok(sums)
}
