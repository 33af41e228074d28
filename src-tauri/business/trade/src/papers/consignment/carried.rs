//! Says what each shipment carries of an order: what is packed in it, or else what a file or a receipt has named.

use crate::papers::render::consignment::{Quantities, are_same_goods, sum_by_product};
use crate::purchases::expected::{arrived_goods, goods_of};
use crate::shipments::shipped_of;
use base::error::Result;
use ledger::Subject;
use systems::shared::goods::{PartyRef, Quantity};
use systems::view::OrderView;
use workspace::open_ledger::Workspace;
use workspace::reads::if_here;

/// The goods of one order, seen from one of its shipments.
#[derive(Default)]
pub(super) struct Carried {
    /// In each shipment before it.
    pub earlier: Vec<Quantities>,
    /// Empty if they are not known.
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
        let mut is_earlier = true;
        for part in shipped.shipments {
            let packed = carried.rest.iter().map(|(product, _)| product).zip(&part.quantities);
            let mut goods = sum_by_product(packed.filter(|(_, quantity)| quantity.value > 0));
            if goods.is_empty() && order.buyer == PartyRef::Party(workspace.party()) {
                let mut sent = if_here(goods_of(workspace, &part.shipment))?.unwrap_or_default();
                sent.retain(|one| one.order == subject);
                goods = sum_by_product(sent.iter().map(|one| (&one.product, &one.sent)));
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
            carried.earlier.extend(is_earlier.then_some(goods));
        }
        Ok(carried)
    }

    /// One for each order. If nothing is known of the shipment, `goods` fill the orders in turn.
    /// If they are what our receipts have found, each order has its own receipt.
    pub fn of_orders(
        workspace: &Workspace,
        orders: &[&OrderView],
        shipment: &Subject,
        goods: &Quantities,
    ) -> Result<Vec<Self>> {
        let all = orders.iter().map(|order| Self::read(workspace, order, shipment));
        let mut all = all.collect::<Result<Vec<_>>>()?;
        let arrived = if_here(arrived_goods(workspace, shipment))?.unwrap_or_default();
        let found = sum_by_product(arrived.iter().map(|one| (&one.product, &one.sent)));
        if !found.is_empty() && are_same_goods(&found, goods) {
            for (carried, order) in all.iter_mut().zip(orders) {
                let own = arrived.iter().filter(|one| one.order.as_ref() == Some(&order.subject));
                carried.own = sum_by_product(own.map(|one| (&one.product, &one.sent)));
            }
        }
        if all.iter().any(|one| !one.own.is_empty()) {
            return Ok(all);
        }
        for (product, quantity) in goods {
            let mut left = quantity.clone();
            let ordering = all.iter_mut().filter_map(|one| {
                let (_, rest) = one.rest.iter().find(|(ordered, _)| ordered == product)?;
                Some((rest, &mut one.own))
            });
            let mut ordering = ordering.peekable();
            while let Some((rest, own)) = ordering.next() {
                let beyond = minus(&left, if ordering.peek().is_some() { rest } else { &left });
                own.insert(product.clone(), minus(&left, &beyond));
                left = beyond;
            }
        }
        Ok(all)
    }
}

/// Not below zero.
fn minus(one: &Quantity, other: &Quantity) -> Quantity {
    let left = one.millionths_in(one.unit) - other.millionths_in(one.unit);
    Quantity::from_millionths(left.max(0), one.unit)
}

/// What the other shipments of an order leave of each of its lines.
pub fn left_for(workspace: &Workspace, order: &OrderView, shipment: &Subject) -> Result<Vec<(Subject, Quantity)>> {
    Ok(Carried::read(workspace, order, shipment)?.rest)
}
