//! Finds which of our own single items are with us, and which of them a packing may take.

use super::booking::booking_day;
use crate::supply_chain::lots::expiry;
use crate::supply_chain::recalls::blocking::blocked_now;
use base::error::Result;
use chrono::NaiveDate;
use ledger::{Subject, Time};
use std::collections::HashMap;
use systems::shared::goods::{Outcome, PartyRef};
use systems::shared::reservation::expand;
use systems::supply_chain::state::GoodsStatus;
use systems::{Payload, State};
use workspace::query::days::day_of;
use workspace::query::pending::PendingView;
use workspace::read_model::Role;

/// Our lots that have single items, under their product and under the empty target.
pub(crate) const WITH_ITEMS: Role = Role::new("lot-with-items", &["lot"]);
/// One item, in millionths.
pub const PIECE: i64 = 1_000_000;

/// A shipment that holds an item.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Journey {
    packed: NaiveDate,
    signed: Option<Time>,
    has_reached_us: bool,
}

/// The last journey of each item of a lot that was packed by the end of a day. No item is read for it.
fn journeys(pending: &PendingView<'_>, lot: &Subject, day: NaiveDate) -> Result<HashMap<Subject, Journey>> {
    let us = PartyRef::Party(pending.workspace.party());
    let mut last = HashMap::<Subject, Journey>::new();
    let mut shipments = Vec::new();
    for shipment in pending.workspace.node.shipments_of_items(lot)? {
        let Some(state) = pending.state_with_outbox(&shipment)? else {
            continue;
        };
        let State::Shipment(sent) = &*state else { continue };
        let has_reached_us = sent.consignee == us && sent.is_with_consignee() && sent.last.map(day_of) <= Some(day);
        shipments.push((shipment, state, has_reached_us));
    }
    // Dates cost a history each, and matter only for a past day or if something has come back.
    let needs_dates = day < NaiveDate::MAX || shipments.iter().any(|(_, _, has_reached_us)| *has_reached_us);
    for (shipment, state, has_reached_us) in shipments {
        let journey = if needs_dates {
            let history = pending.history(&shipment)?;
            history.iter().find_map(|decoded| match &decoded.payload {
                Payload::Packed(packed) if packed.shipment == shipment => Some(Journey {
                    packed: booking_day(&packed.at),
                    signed: Some(decoded.stored.record.claimed()),
                    has_reached_us,
                }),
                _ => None,
            })
        } else {
            Some(Journey {
                packed: day,
                signed: None,
                has_reached_us,
            })
        };
        if let Some(journey) = journey.filter(|journey| journey.packed <= day) {
            for item in expand(&state, |part| pending.state_with_outbox(part))?.links {
                let known = last.entry(item).or_insert(journey);
                *known = journey.max(*known);
            }
        }
    }
    Ok(last)
}

fn items_of(pending: &PendingView<'_>, lot: &Subject) -> Result<Vec<Subject>> {
    let mut items = pending.workspace.node.derived_from(lot)?;
    items.retain(|one| one.type_name() == "item");
    Ok(items)
}

/// The millionths of a lot that are with us as items at the end of a day, and those that are not. As in the lot's
/// balance, they count as items from its making on.
pub(crate) fn held_and_sent(pending: &PendingView<'_>, lot: &Subject, day: NaiveDate) -> Result<(i64, i64)> {
    let state = pending.state_with_outbox(lot)?;
    let is_ours = lot.owner() == Some(pending.workspace.party());
    if !is_ours || !matches!(state.as_deref(), Some(State::Lot(made)) if made.singled > 0 && day_of(made.at) <= day) {
        return Ok((0, 0));
    }
    let journeys = journeys(pending, lot, day)?;
    let mut held = 0;
    let mut sent = 0;
    for item in items_of(pending, lot)? {
        if journeys.get(&item).is_none_or(|last| last.has_reached_us) {
            held += PIECE;
        } else {
            sent += PIECE;
        }
    }
    Ok((held, sent))
}

/// The millionths of our items of a product that are with us and under a recall.
pub(crate) fn recalled(pending: &PendingView<'_>, product: &Subject) -> Result<i64> {
    let workspace = pending.workspace;
    let lots = WITH_ITEMS.subjects(workspace, product.as_str())?;
    let blocked = blocked_now(workspace, lots.iter())?;
    let mut sum = 0;
    for lot in &lots {
        let named = if blocked.contains(lot) {
            items_of(pending, lot)?
        } else {
            workspace.node.recalled_items(product, lot)?
        };
        if !named.is_empty() {
            let journeys = journeys(pending, lot, NaiveDate::MAX)?;
            let held = named
                .iter()
                .filter(|item| journeys.get(*item).is_none_or(|last| last.has_reached_us));
            sum += held.map(|_| PIECE).sum::<i64>();
        }
    }
    Ok(sum)
}

/// A lot of this product of which we hold single items.
pub fn lot_with_items(pending: &PendingView<'_>, product: &Subject) -> Result<Option<Subject>> {
    for lot in WITH_ITEMS.subjects(pending.workspace, product.as_str())? {
        if held_and_sent(pending, &lot, NaiveDate::MAX)?.0 > 0 {
            return Ok(Some(lot));
        }
    }
    Ok(None)
}

fn has_failed(standing: &GoodsStatus) -> bool {
    let last = standing.inspections.last.last();
    last.is_some_and(|inspection| inspection.outcome == Outcome::Failed)
}

/// An item that was never packed, and against which nothing stands. One that came back may be faulty.
pub struct FreeItem {
    pub item: Subject,
    pub lot: Subject,
    pub made: Time,
}

/// The free items of a product that were made by `time`, oldest lot first: those that are named, and of each lot up to
/// `wanted` millionths more.
pub fn free(
    pending: &PendingView<'_>,
    product: &Subject,
    time: Time,
    wanted: i64,
    is_named: impl Fn(&Subject) -> bool,
) -> Result<Vec<FreeItem>> {
    let mut found = Vec::new();
    for lot in WITH_ITEMS.subjects(pending.workspace, product.as_str())? {
        let is_fit = matches!(pending.state_with_outbox(&lot)?.as_deref(), Some(State::Lot(state)) if !has_failed(&state.standing));
        if !is_fit || expiry::of(pending, &lot)?.is_some_and(|expires| expires < day_of(time)) {
            continue;
        }
        let journeys = journeys(pending, &lot, NaiveDate::MAX)?;
        let mut open = wanted;
        for item in items_of(pending, &lot)? {
            if (open > 0 || is_named(&item))
                && !journeys.contains_key(&item)
                && let Some(State::Serial(state)) = pending.state_with_outbox(&item)?.as_deref()
                && !state.void
                && state.at <= time
                && state.standing.recalls.is_empty()
                && !has_failed(&state.standing)
                && state.links.iter().all(|link| link.type_name() != "shipment")
            {
                open -= PIECE;
                found.push(FreeItem {
                    item,
                    lot: lot.clone(),
                    made: state.at,
                });
            }
        }
    }
    if !found.is_empty() {
        let blocked = blocked_now(pending.workspace, found.iter().map(|one| &one.item))?;
        found.retain(|one| !blocked.contains(&one.item));
    }
    Ok(found)
}
