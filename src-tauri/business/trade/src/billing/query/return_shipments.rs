//! Finds the shipments by which a customer without a key has sent back goods of a sale. Their packings name the
//! delivery that they take from, so a scanned, corrected or cancelled return needs no entry on the order.

use crate::billing::billed::{Goods, add_goods, millionths, packed_goods};
use crate::shipments::catalogue::Catalogue;
use crate::shipments::types::Shipped;
use crate::shipments::{orders_of, shipped_of};
use base::error::Result;
use base::sort::IndirectSort;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::PartyRef;
use systems::shared::stock::counting_stock;
use systems::view::{OrderView, ShipmentView, Stage};
use systems::{KindId, Payload, State};
use workspace::query::pending::PendingView;
use workspace::query::shipments::shipment_view;
use workspace::query::timeline;
use workspace::query::view_types::View;

/// What has come back of an order.
pub(crate) struct GoodsBack {
    /// By the return shipment.
    pub by_return: BTreeMap<Subject, Goods>,
    /// By the shipment that had delivered them.
    pub by_delivery: BTreeMap<Subject, Goods>,
    pub shipped: Shipped,
}

impl GoodsBack {
    /// `None` if nothing has come back, or the order is not our sale to a customer without a key.
    pub(super) fn find(pending: &PendingView<'_>, order: &OrderView) -> Result<Option<Self>> {
        if order.seller != PartyRef::Party(pending.workspace.party()) || matches!(order.buyer, PartyRef::Party(_)) {
            return Ok(None);
        }
        let mut by_return = BTreeMap::<Subject, Goods>::new();
        let mut by_delivery = BTreeMap::<Subject, Goods>::new();
        for tracked in &order.shipments {
            let delivery = &tracked.subject;
            for shipment in packed_from(pending, delivery)? {
                let back = shipment_view(pending, &shipment)?;
                // Goods that are still on their way, or that the customer has sent on to somebody else, have not come
                // back.
                if back.stage != Stage::Delivered || back.consignee != order.seller {
                    continue;
                }
                let goods = goods_of(pending, order, delivery, &back)?;
                if !goods.is_empty() {
                    add_goods(by_return.entry(shipment).or_default(), 1, goods.clone());
                    add_goods(by_delivery.entry(delivery.clone()).or_default(), 1, goods);
                }
            }
        }
        if by_return.is_empty() {
            return Ok(None);
        }
        Ok(Some(Self {
            by_return,
            by_delivery,
            shipped: shipped_of(pending.workspace, order)?,
        }))
    }

    pub(super) fn total(&self) -> Goods {
        let mut total = Goods::new();
        add_goods(&mut total, 1, self.by_return.values().flat_map(Clone::clone));
        total
    }
}

/// What a shipment carries of an order, less what has come back of it.
pub(crate) fn kept_goods(shipped: &Shipped, back: Option<&GoodsBack>, shipment: &Subject) -> Goods {
    let mut kept = packed_goods(shipped, shipment);
    let returned = back.and_then(|back| back.by_delivery.get(shipment));
    add_goods(&mut kept, -1, returned.cloned().unwrap_or_default());
    kept
}

/// The shipments that may hold goods from a delivery.
fn packed_from(pending: &PendingView<'_>, delivery: &Subject) -> Result<BTreeSet<Subject>> {
    let us = pending.workspace.party();
    let mut found = BTreeSet::new();
    // Only a delivered shipment can be taken from. A large one, packed by reservations, counts its stock by content.
    let is_large = match pending.state(delivery)?.as_deref() {
        Some(State::Shipment(state)) if state.stage == Stage::Delivered => state.newest_reservation().is_some(),
        _ => return Ok(found),
    };
    // A packing that takes from the delivery is in the history of one of these subjects, depending on the ledger and
    // on the size of the delivery.
    let mut stocks = BTreeSet::from([delivery.clone(), counting_stock(&us, delivery, delivery, false)?]);
    if is_large {
        let view = shipment_view(pending, delivery)?;
        for content in view.packages.iter().flat_map(|package| &package.contents) {
            stocks.insert(counting_stock(&us, delivery, &content.subject, true)?);
        }
    }
    for stock in &stocks {
        let mut records = pending.unconfirmed(stock)?;
        records.extend(timeline::history_of_kinds(
            pending.workspace,
            stock,
            &[KindId::Packed, KindId::PackingReserved],
        )?);
        found.extend(records.into_iter().filter_map(|decoded| match decoded.payload {
            Payload::Packed(packed) if packed.shipment != *delivery => Some(packed.shipment),
            _ => None,
        }));
    }
    Ok(found)
}

/// What a return holds of one delivery of an order. Of orders that shared the delivery, a product counts for the one
/// that the return's reference names, or else for the first that has it.
fn goods_of(pending: &PendingView<'_>, order: &OrderView, delivery: &Subject, back: &ShipmentView) -> Result<Goods> {
    let mut catalogue = Catalogue::default();
    let mut goods = Goods::new();
    let mut orders = Vec::new();
    catalogue.add_shipment(pending, delivery, &back.packages)?;
    for package in &back.packages {
        let taken = package
            .contents
            .iter()
            .filter(|content| content.received_in.as_ref() == Some(delivery));
        let quantities = taken.map(|content| {
            (
                catalogue.product_of(&content.subject).clone(),
                millionths(&package.total_of(content)),
            )
        });
        add_goods(&mut goods, 1, quantities);
    }
    for subject in orders_of(pending.workspace, delivery)? {
        if let Some(View::Order(view)) = pending.view(&subject)? {
            orders.push(view);
        }
    }
    let reference = back.plan.as_ref().and_then(|plan| plan.reference.as_ref());
    orders.order_by_key(|view| Some(&view.number) != reference);
    goods.retain(|product, _| {
        let first = orders
            .iter()
            .find(|view| view.lines.iter().any(|line| line.product == *product));
        first.is_some_and(|first| first.subject == order.subject)
    });
    Ok(goods)
}
