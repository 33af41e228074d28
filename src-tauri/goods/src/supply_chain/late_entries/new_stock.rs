//! Goods that were entered after a count has seen them. It could book them only under another lot or delivery.

use super::recount::{self, StoredCount};
use crate::supply_chain::counts::{Count, Stock, lot_state};
use crate::supply_chain::shelves::shelf_number;
use base::error::Result;
use chrono::NaiveDate;
use ledger::Subject;
use node::model::ReadModel;
use systems::shared::goods::Quantity;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::records::compose::PrivateValues;
use workspace::signing::correction::Correction;

/// The first counts since a day that may have seen a stock: of its lot number, or else with a surplus of its product.
pub(super) fn counts_of(
    workspace: &Workspace,
    model: ReadModel<'_>,
    stock: &Stock,
    product: &Subject,
    day: NaiveDate,
) -> Result<Vec<StoredCount>> {
    let pending = PendingView::new(workspace);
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

/// Whether these counts can have included a stock that had `booked` then. A small surplus of other lots is a miscount.
pub(super) fn may_include(workspace: &Workspace, stock: &Stock, booked: i64, counts: &[StoredCount]) -> Result<bool> {
    let pending = PendingView::new(workspace);
    let number = shelf_number(&pending, &stock.lot)?;
    let unit = lot_state(workspace, &stock.lot)?.unit;
    let mut surplus = 0_i64;
    for stored in counts {
        if shelf_number(&pending, &stored.entry.lot)? == number {
            return Ok(true);
        }
        let found = Quantity::from_millionths(stored.count.difference(), stored.entry.change.unit);
        surplus = surplus.saturating_add(found.millionths_in(unit));
    }
    Ok(surplus >= booked / 2)
}

/// Moves what these counts found too much to a stock that had `booked` then. The rest of that was not there.
pub(super) fn include(
    workspace: &Workspace,
    steps: &mut Correction,
    stock: &Stock,
    booked: i64,
    counts: &[StoredCount],
) -> Result<()> {
    let Some(first) = counts.first() else { return Ok(()) };
    let unit = lot_state(workspace, &stock.lot)?.unit;
    let mut counted = 0;
    for former in counts {
        // Another stock of the same entry may have taken from it, and so replaced its record.
        let mut current = StoredCount::all(workspace, &former.stock())?.into_iter();
        let Some(stored) = current.find(|stored| stored.count.at == former.count.at) else {
            continue;
        };
        // Its later counts state totals with these goods, and the lot has them under either delivery.
        let pending = PendingView::new(workspace);
        if current.next().is_some() && shelf_number(&pending, &stored.entry.lot)? == shelf_number(&pending, &stock.lot)?
        {
            continue;
        }
        let its_unit = stored.entry.change.unit;
        let open = Quantity::from_millionths(booked - counted, unit).millionths_in(its_unit);
        let moved = stored
            .count
            .difference()
            .min(stored.stock().total(workspace)?)
            .min(open);
        if moved > 0 {
            stored.restate(workspace, steps, 0, moved)?;
            counted += Quantity::from_millionths(moved, its_unit).millionths_in(unit);
        }
    }
    let at = first.count.at.clone();
    recount::enter(
        workspace,
        steps,
        stock,
        &Count { counted, booked, at },
        &PrivateValues::new(),
    )
}
