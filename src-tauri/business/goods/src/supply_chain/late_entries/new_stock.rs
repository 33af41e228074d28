//! Handles a stock that is entered only after a count has seen its goods.
//!
//! The count could book those goods only as a surplus of another lot or delivery, so the books would have them twice.
//! Example: a count finds 50 too many of lot A, and then an earlier receipt of 50 of lot B is entered. If the user says
//! that the count included them, [`include()`] moves the 50 from A to B. Otherwise [`exclude`] keeps both.

use super::recount::{self, StoredCount};
use crate::supply_chain::stock_books::counts::Count;
use crate::supply_chain::stock_books::shelves::shelf_number;
use crate::supply_chain::stocks::{Stock, lot_state};
use base::error::Result;
use chrono::NaiveDate;
use ledger::Subject;
use node::model::ReadModel;
use systems::shared::goods::Quantity;
use systems::supply_chain::records::AdjustmentReason;
use workspace::open_ledger::Workspace;
use workspace::records::compose::PrivateValues;
use workspace::signing::plan::Plan;

/// The first day of a stock, and its balance at the end of that day.
#[derive(Clone, Copy)]
pub(super) struct Arrival {
    pub day: NaiveDate,
    pub balance: i64,
}

impl Arrival {
    pub(super) fn of(moves: impl Iterator<Item = (NaiveDate, i64)> + Clone) -> Option<Self> {
        let day = moves.clone().map(|(day, _)| day).min()?;
        let first_moves = moves.filter(|(other, _)| *other == day);
        let balance = first_moves.map(|(_, millionths)| millionths).sum();
        Some(Self { day, balance })
    }
}

/// The earliest counts since `day` that may have seen a stock: those of the same lot number, or else those that found a
/// surplus of the same product.
pub(super) fn counts_of(
    workspace: &Workspace,
    model: ReadModel<'_>,
    stock: &Stock,
    product: &Subject,
    day: NaiveDate,
) -> Result<Vec<StoredCount>> {
    let pending = workspace.pending();
    let number = shelf_number(&pending, &stock.lot)?;
    let mut same_number = Vec::new();
    let mut with_surplus = Vec::new();
    for (lot, received_in) in model.counted_since(Some(product), day)? {
        let mut counts = StoredCount::all(workspace, &Stock { lot, received_in })?.into_iter();
        let Some(first) = counts.find(|stored| stored.count.day() >= day) else {
            continue;
        };
        if shelf_number(&pending, &first.entry.lot)? == number {
            same_number.push(first);
        } else if first.count.difference() > 0 {
            with_surplus.push(first);
        }
    }
    let mut counts = if same_number.is_empty() {
        with_surplus
    } else {
        same_number
    };
    let first_day = counts.iter().map(|stored| stored.count.day()).min();
    counts.retain(|stored| Some(stored.count.day()) == first_day);
    Ok(counts)
}

/// Whether a count is that of the stock's own lot number.
pub(super) fn is_of_same_lot(workspace: &Workspace, stock: &Stock, stored: &StoredCount) -> Result<bool> {
    let pending = workspace.pending();
    Ok(shelf_number(&pending, &stored.entry.lot)? == shelf_number(&pending, &stock.lot)?)
}

/// Whether counts of other lots can have included a stock that had `booked` then. A surplus of less than half of that
/// is taken for a miscount. `explained` gives what the same entry adds to the counted lot itself.
pub(super) fn may_include(
    workspace: &Workspace,
    stock: &Stock,
    booked: i64,
    counts: &[StoredCount],
    explained: impl Fn(&StoredCount) -> i64,
) -> Result<bool> {
    let unit = lot_state(workspace, &stock.lot)?.unit;
    let mut surplus = 0_i64;
    for stored in counts {
        let unexplained = (stored.count.difference() - explained(stored)).max(0);
        let found = Quantity::from_millionths(unexplained, stored.entry.change.unit);
        surplus = surplus.saturating_add(found.millionths_in(unit));
    }
    Ok(surplus >= booked / 2)
}

/// Marks a stock that a count of another lot did not include. Nobody has counted it, so only its arrival is confirmed.
pub(super) fn exclude(steps: &mut Plan, stock: &Stock, arrival: Arrival, other: &StoredCount) -> Result<()> {
    let mut dated = other.clone();
    if arrival.day < other.count.day() {
        dated.count.at = stock.time_on(steps.after(), arrival.day, AdjustmentReason::Count)?;
    }
    dated.confirm(steps, stock, arrival.balance)
}

/// Moves the surplus of these counts to the new stock, up to the `booked` quantity that it had then. Whatever the
/// surplus does not cover is counted as missing.
pub(super) fn include(steps: &mut Plan, stock: &Stock, booked: i64, counts: &[StoredCount]) -> Result<()> {
    let Some(first) = counts.first() else { return Ok(()) };
    let unit = lot_state(steps.after(), &stock.lot)?.unit;
    let mut counted = 0;
    for former in counts {
        // Another stock of the same entry may have taken from it, and so replaced its record.
        let mut current = StoredCount::all(steps.after(), &former.stock())?.into_iter();
        let Some(stored) = current.find(|stored| stored.count.at == former.count.at) else {
            continue;
        };
        // Later counts of that delivery include these goods too, and within one lot it does not matter which has them.
        if current.next().is_some() && is_of_same_lot(steps.after(), stock, &stored)? {
            continue;
        }
        let count_unit = stored.entry.change.unit;
        let open = Quantity::from_millionths(booked - counted, unit).millionths_in(count_unit);
        // Only the count's surplus can move, as far as it is still there and the new stock lacks it.
        let moved = stored
            .count
            .difference()
            .min(stored.stock().total(steps.after())?)
            .min(open);
        if moved > 0 {
            stored.restate(steps, 0, moved)?;
            counted += Quantity::from_millionths(moved, count_unit).millionths_in(unit);
        }
    }
    let at = first.count.at.clone();
    recount::enter(steps, stock, &Count { counted, booked, at }, &PrivateValues::new())
}
