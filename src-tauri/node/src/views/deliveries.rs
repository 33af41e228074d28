//! Decides whether an order is delivered to a buyer without a key. Such a buyer signs no goods receipt, so the state of
//! its order never becomes complete; what the arrived shipments hold stands in for its count.

use ledger::Subject;
use std::collections::BTreeSet;
use std::convert::Infallible;
use systems::logistics::state::{ShipmentState, Stage};
use systems::marketplace::state::{OrderShipment, OrderStage, OrderState, ShipmentId};
use systems::parts::whole_state;
use systems::shared::annotation::notes_subject;
use systems::shared::facts::GoodsFacts;
use systems::shared::goods::{PartyRef, Quantity};
use systems::shared::order_terms::Line;
use systems::shared::reservation::expand;
use systems::{HasSubjectType, Lookup, State, SubjectType};

const fn has_arrived(tracked: &OrderShipment) -> bool {
    tracked.arrived.is_some() || tracked.delivered
}

/// Whether goods have reached a buyer without a key, and the order is not complete by its receipts.
pub fn has_begun(order: &OrderState) -> bool {
    matches!(order.buyer, PartyRef::Partner(_))
        && order.stage == OrderStage::Agreed
        && !order.closed
        && order.shipments.iter().any(has_arrived)
        && !order.is_complete()
}

/// The orders whose goods a shipment carries.
pub fn orders_of(shipment: &ShipmentState) -> impl Iterator<Item = &Subject> {
    shipment.tells.iter().filter(|told| told.is_a(SubjectType::Order))
}

/// What the shipments of an order have brought.
#[derive(Default)]
pub struct Delivery {
    pub is_complete: bool,
    /// The orders that share its shipments.
    pub other_orders: BTreeSet<Subject>,
}

/// The delivery of a whole order, given the subjects of its shipments; `None` if something cannot be looked up.
pub fn delivery(subject: &Subject, order: &OrderState, shipments: &[Subject], lookup: &Lookup<'_>) -> Option<Delivery> {
    let mut delivery = Delivery::default();
    let mut delivered = order.received.clone();
    let mut has_plain_cargo = false;
    let mut is_awaited = false;
    let mut shared = vec![0_i64; order.lines.len()];
    let mut served_first = BTreeSet::new();
    for name in shipments {
        let tracked = order.shipment_index(name).and_then(|index| order.shipments.get(index));
        let Some(tracked) = tracked.filter(|tracked| tracked.counted.is_none()) else {
            continue;
        };
        let state = lookup(name)?;
        let State::Shipment(shipment) = &*state else {
            return None;
        };
        if !has_arrived(tracked) {
            is_awaited |= shipment.stage != Stage::Cancelled;
            continue;
        }
        has_plain_cargo |= shipment.contents().next().or(shipment.newest_reservation()).is_none();
        let others = Vec::from_iter(orders_of(shipment).filter(|other| *other != subject).cloned());
        let sums = if others.is_empty() { &mut delivered } else { &mut shared };
        for (sum, amount) in sums.iter_mut().zip(held_amounts(&state, &order.lines, lookup)?) {
            *sum = sum.saturating_add(amount);
        }
        // Orders are filled in turn, unless sealed details, which cannot be read here, say whose the cartons are.
        let has_details = || {
            name.owner()
                .and_then(|planner| lookup(&notes_subject(&planner, name, true)))
                .is_some()
        };
        served_first.extend(
            others
                .iter()
                .filter(|other| other.as_str() < subject.as_str() || has_details())
                .cloned(),
        );
        delivery.other_orders.extend(others);
    }
    for other in &served_first {
        for (left, claimed) in shared.iter_mut().zip(claims(other, order, lookup)?) {
            *left = (*left - claimed).max(0);
        }
    }
    let delivered = delivered
        .into_iter()
        .zip(shared)
        .map(|(own, shared)| own.saturating_add(shared));
    let mut lines = order.lines.iter().zip(delivered);
    // Cargo without lots has no quantities, so it completes an order for which no other shipment is planned.
    delivery.is_complete = (has_plain_cargo && !is_awaited)
        || lines.all(|(line, sum)| line.quantity.millionths().is_some_and(|ordered| sum >= ordered));
    Some(delivery)
}

/// For each line of `order`, what another order lacks apart from the shipments that carry both.
fn claims(other: &Subject, order: &OrderState, lookup: &Lookup<'_>) -> Option<Vec<i64>> {
    let state = whole_state(&lookup(other)?, lookup)?;
    let State::Order(other) = &*state else { return None };
    let mut claims = Vec::from_iter(order.lines.iter().map(|line| {
        let same = other.lines.iter().find(|theirs| theirs.product == line.product);
        same.map_or(0, |theirs| theirs.quantity.millionths_in(line.quantity.unit))
    }));
    for tracked in &other.shipments {
        if let ShipmentId::Subject(name) = &tracked.shipment
            && has_arrived(tracked)
            && order.shipment_index(name).is_none()
        {
            for (claim, held) in claims
                .iter_mut()
                .zip(held_amounts(&*lookup(name)?, &order.lines, lookup)?)
            {
                *claim = (*claim - held).max(0);
            }
        }
    }
    Some(claims)
}

/// What a shipment holds of each line's product, in millionths of the line's unit.
fn held_amounts(shipment: &State, lines: &[Line], lookup: &Lookup<'_>) -> Option<Vec<i64>> {
    let Ok(expanded) = expand(shipment, |reservation| Ok::<_, Infallible>(lookup(reservation)));
    let mut contents: Vec<(&Subject, &i64)> = Vec::new();
    for holder in expanded.reservations.values().map(|state| &**state).chain([shipment]) {
        match holder {
            State::Shipment(shipment) => contents.extend(shipment.contents().zip(&shipment.amounts)),
            State::Reservation(reservation) => contents.extend(reservation.goods().zip(&reservation.amounts)),
            _ => {}
        }
    }
    let mut held = vec![0_i64; lines.len()];
    for (goods, amount) in contents {
        let goods = lookup(goods)?;
        let product = goods.links().into_iter().find(|link| link.is_a(SubjectType::Product));
        let mut sums = lines.iter().zip(&mut held);
        if let Some((line, sum)) = sums.find(|(line, _)| product.as_ref() == Some(&line.product)) {
            let unit = match goods.goods() {
                Some(GoodsFacts::Lot { unit, .. }) => unit,
                _ => line.quantity.unit,
            };
            *sum = sum.saturating_add(Quantity::from_millionths(*amount, unit).millionths_in(line.quantity.unit));
        }
    }
    Some(held)
}
