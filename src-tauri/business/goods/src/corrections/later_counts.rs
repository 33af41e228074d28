//! Keeps a stock count true when an earlier entry is corrected.
//!
//! A count says what was on the shelf. If 100 were booked and 95 counted, and the 100 are corrected to 98, the stock
//! stays 95 and the difference becomes 3. So the count is voided first (*set aside*) and entered again last (*upheld*).
//!
//! A *stock* is what we hold of one lot from one delivery. Deliveries that bear the same lot number are counted
//! together.

use super::goods_of;
use super::replacement::Successors;
use crate::supply_chain::booking::booking_day;
use crate::supply_chain::lots::lot_records::first_booked;
use crate::supply_chain::stock_books::counts::Count;
use crate::supply_chain::stock_books::shelves;
use crate::supply_chain::stocks::{Stock, lot_state};
use base::error::Result;
use base::sort::IndirectSort;
use ledger::{Hash, Time};
use std::collections::BTreeMap;
use systems::Payload;
use systems::shared::stock::uses;
use systems::supply_chain::records::{AdjustmentReason, StockAdjusted};
use workspace::open_ledger::Workspace;
use workspace::signing::plan::{Plan, Step};

/// Whether an entry is a *share*: a part of a count's shortage that was deducted from a lot other than the counted one.
pub(super) fn is_share(entry: &StockAdjusted) -> bool {
    entry.reason == AdjustmentReason::Count && entry.counted.is_none() && entry.taken() > 0
}

/// Voids the counts of a stock that follow a time (all of them for `None`), newest first.
pub(super) fn set_aside(correction: &mut Plan, stock: &Stock, after: Option<Time>) -> Result<()> {
    let mut later = stock.entries(&correction.after().pending())?;
    later.retain(|(_, entry)| entry.counted.is_some() && Some(entry.at.time) > after);
    // The first later count absorbs the change. All are entered again only where a surplus becomes a lot of its own,
    // since there the records of a count depend on those before it.
    if stock.received_in.is_none() && !lot_state(correction.after(), &stock.lot)?.has_inputs() {
        later.truncate(1);
    }
    later.iter().rev().try_for_each(|(id, _)| correction.take_back(id))
}

/// The shares of a count on the deliveries of its lot. Empty if the lot has another count of the same day.
fn shares_of(workspace: &Workspace, count: &StockAdjusted) -> Result<Vec<(Hash, StockAdjusted)>> {
    let mut entries = Vec::new();
    for delivery in shelves::deliveries(workspace, &Stock::of(count))? {
        entries.extend(delivery.entries(&workspace.pending())?);
    }
    entries.retain(|(_, entry)| {
        entry != count && entry.reason == AdjustmentReason::Count && booking_day(&entry.at) == booking_day(&count.at)
    });
    if entries.iter().any(|(_, entry)| entry.counted.is_some()) {
        entries.clear();
    }
    Ok(entries)
}

/// Voids the shares that a voided count had booked on other deliveries of its lot.
pub(super) fn void_shares(correction: &mut Plan, count: &StockAdjusted) -> Result<()> {
    for (record, share) in shares_of(correction.before(), count)?.iter().rev() {
        if Stock::of(share) != Stock::of(count) {
            set_aside(correction, &Stock::of(share), Some(share.at.time))?;
            correction.take_back(record)?;
        }
    }
    Ok(())
}

/// When a processing is corrected, sets aside the later counts of each input whose quantity changes.
fn set_aside_for_inputs(correction: &mut Plan) -> Result<()> {
    let is_target = |step: &&Step| correction.target == Some(step.record.id());
    let Some(target) = correction.voided.iter().find(is_target) else {
        return Ok(());
    };
    let (Payload::Processed(wrong), Some(output)) = (&target.payload, goods_of(target).into_iter().next()) else {
        return Ok(());
    };
    let claimed = target.record.claimed();
    let booked = first_booked(&correction.after().pending(), &output, claimed, wrong.at.time)?;
    let mut changes = BTreeMap::<Stock, i64>::new();
    // Per stock: what the voided processings took, less what the new ones take.
    for (steps, sign) in [(&correction.voided, 1_i64), (&correction.added, -1)] {
        let processings = steps
            .iter()
            .filter(|step| matches!(step.payload, Payload::Processed(_)));
        for taken in processings.flat_map(|step| uses(&step.payload)) {
            let sum = changes.entry(Stock::new(taken.goods, taken.received_in)).or_default();
            *sum = sum.saturating_add(sign * taken.amount);
        }
    }
    changes.retain(|_, sum| *sum != 0);
    changes
        .keys()
        .try_for_each(|stock| set_aside(correction, stock, Some(booked)))
}

/// Whether the user has corrected what a stock held, so that the counts among the voids were only set aside.
fn corrects_stock(correction: &Plan) -> bool {
    let is_target = |step: &&Step| correction.target == Some(step.record.id());
    let is_in_place = |step: &Step| matches!(&step.payload, Payload::GoodsCorrected(body) if body.quantity.is_some());
    let target = correction.voided.iter().find(is_target);
    target.is_some_and(|step| matches!(step.payload, Payload::StockAdjusted(_)) || !goods_of(step).is_empty())
        || correction.added.iter().any(is_in_place)
}

/// Enters the counts that were set aside again. The first of each stock takes up the difference.
pub(super) fn uphold(correction: &mut Plan, successors: &Successors) -> Result<()> {
    if !corrects_stock(correction) {
        return Ok(());
    }
    set_aside_for_inputs(correction)?;
    let mut by_stock: BTreeMap<Stock, Vec<(Count, Step)>> = BTreeMap::new();
    for step in &correction.voided {
        if correction.target != Some(step.record.id())
            && let Payload::StockAdjusted(entry) = &step.payload
            && let Some(count) = Count::of(entry)
        {
            let counts = by_stock.entry(Stock::of(entry)).or_default();
            counts.push((count, step.clone()));
        }
    }
    for (former, mut counts) in by_stock {
        let lot = successors.get(&former.lot).unwrap_or(&former.lot);
        let stock = Stock::new(lot, former.received_in.as_ref());
        let before = lot_state(correction.before(), &former.lot)?;
        let state = lot_state(correction.after(), &stock.lot)?;
        // A count means nothing for a void lot, or in another unit.
        if state.void || state.unit != before.unit {
            continue;
        }
        counts.order_by_key(|(count, _)| count.at.time);
        let differences: i64 = counts.iter().map(|(count, _)| count.counted - count.booked).sum();
        // By how much the correction has changed the stock that was booked before the first count.
        let mut shift = stock.total(correction.after())? + differences - former.total(correction.before())?;
        for (mut count, step) in counts {
            count.booked += shift;
            shift = 0;
            if let Err(error) = stock.count(correction, &count, &step.private) {
                return Err(step.in_the_way(correction.after(), error)?);
            }
        }
    }
    Ok(())
}
