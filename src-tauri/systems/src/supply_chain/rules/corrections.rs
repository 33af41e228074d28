//! The rules of counts and scrap, of voids, and of making void goods again under their number (rule set 3).

use super::{goods_status, lot_state, require_not_before, require_received};
use crate::shared::check::MAX_MILLIONTHS;
use crate::shared::context::{Context, RecordMeta, Result, Violation, owned_by, require, type_of};
use crate::shared::goods::{PartyRef, Quantity};
use crate::shared::stock;
use crate::shared::void::{Void, require_consent};
use crate::supply_chain::records::{AdjustmentReason, Corrected, StockAdjusted, made_goods};
use crate::supply_chain::state::{GoodsStatus, LotState, SerialState};
use crate::{Payload, State};
use ledger::Subject;

pub(super) fn check_adjusted(meta: &RecordMeta<'_>, record: &StockAdjusted, ctx: &Context<'_>) -> Result<()> {
    let lot = lot_state(&record.lot, ctx, "lot")?;
    require(
        record.change.unit == lot.unit,
        "supply-chain.unit-differs",
        "change.unit",
    )?;
    require_not_before(record.at.time, lot.at, "at")?;
    let left = match &record.received_in {
        None => require(owned_by(&record.lot, meta.party), "shared.not-yours", "lot").map(|()| lot.left)?,
        Some(shipment) => {
            require_received(meta, shipment, ctx)?;
            let holders = record.reservations.iter().flatten().chain([shipment]);
            let mut amounts = holders.filter_map(|holder| ctx.state(holder)?.amount_held(&record.lot));
            require(amounts.next().is_some(), "supply-chain.not-received", "received_in")?;
            require(record.taken() >= 0, "supply-chain.surplus", "change")?;
            stock::left(meta.party, shipment, &record.lot, record.source().as_slice(), ctx)?
        }
    };
    let is_current = record
        .on_hand
        .as_ref()
        .is_none_or(|seen| seen.millionths() == Some(left));
    require(is_current, "supply-chain.count-stale", "on_hand")
        .map_err(|violation| violation.with("left", Quantity::from_millionths(left, lot.unit)))?;
    if let Some(surplus) = &record.surplus {
        // Nothing is made from a new lot, so the link closes no cycle.
        let is_new = ctx.entries.get(surplus).is_some_and(|entry| entry.count == 1);
        let is_plain = *surplus != record.lot && !lot_state(surplus, ctx, "surplus")?.has_inputs();
        require(
            owned_by(surplus, meta.party) && is_new && is_plain,
            "supply-chain.surplus",
            "surplus",
        )?;
    }
    check_taking(record, record.taken(), left, lot)
}

fn check_taking(record: &StockAdjusted, taken: i64, left: i64, lot: &LotState) -> Result<()> {
    if taken > left {
        let [left, asked] = [left, taken].map(|amount| Quantity::from_millionths(amount, lot.unit));
        return Err(Violation::new("supply-chain.left", "change")
            .with("left", left)
            .with("asked", asked));
    }
    if record.received_in.is_none() && record.reason == AdjustmentReason::Count {
        let missing = lot.missing + taken;
        require(missing >= 0 || !lot.has_inputs(), "supply-chain.surplus", "change")?;
        require(lot.made - missing <= MAX_MILLIONTHS, "shared.quantity-range", "change")?;
    }
    Ok(())
}

pub(super) fn check_void(meta: &RecordMeta<'_>, void: &Void, ctx: &Context<'_>) -> Result<()> {
    let require_consent_if_confirmed = |status: &GoodsStatus, who: &Option<PartyRef>| match who {
        Some(who) if status.awaiting.iter().all(|open| open.record != void.record) => {
            require_consent(meta, void, who, ctx)
        }
        _ => Ok(()),
    };
    for goods in made_goods(&void.original, meta.party) {
        let state = ctx.require_state(&goods, "record")?;
        let is_unused = match state {
            State::Lot(lot) => lot.is_untouched(),
            State::Serial(item) => item.shipment().is_none(),
            _ => false,
        };
        require(is_unused, "supply-chain.correct-used", "record")?;
        if let (State::Lot(lot), Payload::LotMade(made)) = (state, &*void.original)
            && !lot.void
        {
            match lot.confirmed_by {
                Some(maker) => require_consent(meta, void, &PartyRef::Party(maker), ctx)?,
                None => require_consent_if_confirmed(&lot.standing, &made.maker)?,
            }
        }
    }
    match &*void.original {
        Payload::StockAdjusted(record) if record.received_in.is_none() => {
            let lot = lot_state(&record.lot, ctx, "record")?;
            check_taking(record, -record.taken(), lot.left, lot)
        }
        Payload::Inspected(record) if record.inspector.is_some() => {
            require_consent_if_confirmed(goods_status(&record.about, ctx, "record")?.0, &record.inspector)
        }
        _ => Ok(()),
    }
}

/// A maker that has confirmed a lot can be asked again, but leaves it only by a void, to which it must agree.
pub(super) fn check_maker(record: &Corrected, ctx: &Context<'_>) -> Result<()> {
    let (Some(State::Lot(lot)), Some(named)) = (ctx.state(&record.about), &record.maker) else {
        return Ok(());
    };
    let stays = lot.confirmed_by.is_none_or(|maker| ctx.is_same_party(&maker, named));
    require(stays, "supply-chain.maker-confirmed", "maker")
}

/// Labels carry the number. On a shared ledger it therefore keeps every link by which another firm's recall reaches it,
/// and the product that another firm has inspected.
pub(super) fn check_made_again(meta: &RecordMeta<'_>, payload: &Payload, ctx: &Context<'_>) -> Result<()> {
    for goods in made_goods(payload, meta.party) {
        let (before, status, after) = match (ctx.state(&goods), payload) {
            (Some(State::Serial(item)), Payload::SerialMade(made)) => {
                (&item.links, &item.standing, SerialState::from_record(meta, made).links)
            }
            (Some(State::Lot(lot)), _) => {
                let Some(next) = LotState::from_making(meta, &goods, payload) else {
                    continue;
                };
                super::require_units(lot, 0, next.units(), "quantity")?;
                // Its surplus still links to it.
                let mut inputs = next.links.iter().filter_map(|link| ctx.state(link));
                let is_circular =
                    inputs.any(|input| matches!(input, State::Lot(input) if input.links.contains(&goods)));
                require(!is_circular, "supply-chain.own-input", "inputs")?;
                (&lot.links, &lot.standing, next.links)
            }
            _ => continue,
        };
        let is_inspected = status.inspections.last.iter().any(|known| known.party != *meta.party);
        let must_stay = |link: &&Subject| match type_of(link) {
            "lot" | "reservation" => true,
            "product" => is_inspected || !owned_by(link, meta.party),
            _ => false,
        };
        let is_shared = stock::is_in_force(ctx.alliance, ctx.state(&Subject::validators()).is_some());
        let keeps_links = before.iter().filter(must_stay).all(|link| after.contains(link));
        require(keeps_links || !is_shared, "supply-chain.sources-kept", "")?;
    }
    Ok(())
}
