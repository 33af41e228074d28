//! Says which of an order's goods each shipment carries: those packed in it, or else those that a supplier's file or
//! our receipt names.
//!
//! Documents need this to value a shipment that has no invoice: by its share of each order's lines.

use crate::papers::render::consignment::{Quantities, are_same_goods, sum_by_product};
use crate::purchases::expected::{arrived_goods, goods_of};
use crate::shipments::shipped_of;
use base::error::Result;
use ledger::Subject;
use systems::shared::goods::{PartyRef, Quantity};
use systems::view::OrderView;
use workspace::open_ledger::Workspace;
use workspace::reads::if_on_this_device;

/// The goods of one order, seen from one of its shipments.
#[derive(Default)]
pub(super) struct Carried {
    /// The goods of each earlier shipment.
    pub earlier: Vec<Quantities>,
    /// The goods of this shipment; empty if they are not known.
    pub own: Quantities,
    /// What no other shipment is known to carry, in the order of the lines.
    pub rest: Vec<(Subject, Quantity)>,
}

impl Carried {
    fn read(workspace: &Workspace, order: &OrderView, shipment: &Subject) -> Result<Self> {
        let shipped = shipped_of(workspace, order)?;
        let subject = Some(order.subject.clone());
        let mut carried = Self {
            rest: shipped
                .lines
                .into_iter()
                .map(|line| (line.product, line.ordered))
                .collect(),
            ..Self::default()
        };
        // The order lists its shipments oldest first.
        let mut is_earlier = true;
        for part in shipped.shipments {
            let packed = carried.rest.iter().map(|(product, _)| product).zip(&part.quantities);
            let mut goods = sum_by_product(packed.filter(|(_, quantity)| quantity.value > 0));
            // We have no packing for this shipment of a purchase, so use what its supplier or our receipt states.
            if goods.is_empty() && order.buyer == PartyRef::Party(workspace.party()) {
                let mut sent = if_on_this_device(goods_of(workspace, &part.shipment))?.unwrap_or_default();
                sent.retain(|line| line.order == subject);
                goods = sum_by_product(sent.iter().map(|line| (&line.product, &line.sent)));
            }
            if part.shipment == *shipment {
                carried.own = goods;
                is_earlier = false;
                continue;
            }
            for (product, rest) in &mut carried.rest {
                if let Some(gone) = goods.get(product) {
                    *rest = minus(rest, gone);
                }
            }
            if is_earlier {
                carried.earlier.push(goods);
            }
        }
        Ok(carried)
    }

    /// Divides a shipment's `goods` among its orders. If they equal what we have received, the receipts say which order
    /// each belongs to. If nothing says so, the goods fill the orders in turn.
    pub fn of_orders(
        workspace: &Workspace,
        orders: &[&OrderView],
        shipment: &Subject,
        goods: &Quantities,
    ) -> Result<Vec<Self>> {
        let all = orders.iter().map(|order| Self::read(workspace, order, shipment));
        let mut all = all.collect::<Result<Vec<_>>>()?;
        let arrived = if_on_this_device(arrived_goods(workspace, shipment))?.unwrap_or_default();
        let found = sum_by_product(arrived.iter().map(|line| (&line.product, &line.sent)));
        if !found.is_empty() && are_same_goods(&found, goods) {
            for (carried, order) in all.iter_mut().zip(orders) {
                let own = arrived
                    .iter()
                    .filter(|line| line.order.as_ref() == Some(&order.subject));
                carried.own = sum_by_product(own.map(|line| (&line.product, &line.sent)));
            }
        }
        // Only if no order's share is known at all is it guessed below.
        if all.iter().any(|carried| !carried.own.is_empty()) {
            return Ok(all);
        }
        for (product, quantity) in goods {
            let mut left = quantity.clone();
            let ordering = all.iter_mut().filter_map(|carried| {
                let (_, rest) = carried.rest.iter().find(|(ordered, _)| ordered == product)?;
                Some((rest, &mut carried.own))
            });
            let mut ordering = ordering.peekable();
            while let Some((rest, own)) = ordering.next() {
                // The last order takes all that is left, even if that is more than it has ordered.
                let beyond = minus(&left, if ordering.peek().is_some() { rest } else { &left });
                own.insert(product.clone(), minus(&left, &beyond));
                left = beyond;
            }
        }
        Ok(all)
    }
}

/// The difference in the unit of the first quantity, and at least zero.
fn minus(one: &Quantity, other: &Quantity) -> Quantity {
    let left = one.millionths_in(one.unit) - other.millionths_in(one.unit);
    Quantity::from_millionths(left.max(0), one.unit)
}

/// What the other shipments of an order leave of each of its lines.
pub fn left_for(workspace: &Workspace, order: &OrderView, shipment: &Subject) -> Result<Vec<(Subject, Quantity)>> {
    Ok(Carried::read(workspace, order, shipment)?.rest)
}
