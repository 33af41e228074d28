//! Says which stocks an order, a parcel or a processing may take, and in which order.

use super::blocking::{recalled_at, suspected_at};
use super::counts::{Stock, stock_model};
use super::inbound::awaited_in;
use super::{expiry, late_entries, receipts, stock};
use base::error::Result;
use chrono::NaiveDate;
use ledger::{Subject, Time};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use systems::State;
use systems::shared::goods::{Outcome, PartyRef, Unit};
use workspace::open_ledger::Workspace;
use workspace::query::days::today;
use workspace::query::pending::PendingView;
use workspace::reads::if_here;
use workspace::signing::late_entry::{self, LaterCount};

/// Why a stock is not picked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// It cannot be taken at all.
    FailedInspection,
    /// It expired on this day, and is taken only if it is named.
    Expired(NaiveDate),
    /// It may hold recalled goods, and is taken only if it is named.
    Suspected,
}

/// Sorts what is picked first to the front.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Priority {
    /// What a later count has missed comes first, since it shows which lots did leave.
    is_still_booked: bool,
    /// On the day of the movement it was in transit, or still with a customer.
    is_elsewhere: bool,
    /// The last of all days for a lot without an expiry date.
    expires: NaiveDate,
    pub made: Time,
}

impl Priority {
    /// That of a lot on hand without an expiry date.
    pub const fn of_lot(made: Time) -> Self {
        Self {
            is_still_booked: true,
            is_elsewhere: false,
            expires: NaiveDate::MAX,
            made,
        }
    }
}

/// A stock that is free of recalls. One of which a later count has missed a part is listed once more for that part.
#[derive(Clone)]
pub struct Candidate {
    pub stock: Stock,
    /// That of its lot.
    pub state: Arc<State>,
    pub unit: Unit,
    /// In millionths of `unit`; it may be none.
    pub left: i64,
    pub priority: Priority,
    pub obstacle: Option<Obstacle>,
    /// The later count that missed some of it. Whoever needs the product asks about that.
    pub short_count: Option<LaterCount>,
}

/// The state of a stock's lot. The rules let us take received goods only if we are the consignee ourselves.
fn state_of(pending: &PendingView<'_>, stock: &Stock) -> Result<Option<Arc<State>>> {
    let us = pending.workspace.party();
    if let Some(shipment) = &stock.received_in
        && !matches!(pending.signed_state(shipment)?.as_deref(), Some(State::Shipment(state)) if state.consignee == PartyRef::Party(us))
    {
        return Ok(None);
    }
    if stock.lot.owner() == Some(us) {
        pending.signed_state(&stock.lot)
    } else {
        pending.try_state(&stock.lot)
    }
}

/// Keeps the stocks that are known to be free of recalls, also of their inputs.
fn remove_recalled(workspace: &Workspace, stocks: &mut BTreeMap<Stock, i64>, time: Time) -> Result<()> {
    let clear = workspace.node.with_outbox(|tables| {
        let mut clear = BTreeSet::new();
        for Stock { lot, .. } in stocks.keys() {
            if tables
                .row(lot)?
                .is_some_and(|row| !row.recalled && row.recall_unknown.is_none())
            {
                clear.insert(lot.clone());
            }
        }
        Ok(clear)
    })?;
    // A supplier's notice, and our own recall of its goods, are in no row.
    let recalled = recalled_at(workspace, clear.iter(), time)?;
    stocks.retain(|stock, _| clear.contains(&stock.lot) && !recalled.contains(&stock.lot));
    Ok(())
}

fn candidate(pending: &PendingView<'_>, stock: Stock, booked: i64, day: NaiveDate) -> Result<Option<Candidate>> {
    let Some(state) = state_of(pending, &stock)? else {
        return Ok(None);
    };
    let lot = match &*state {
        State::Lot(lot) if !lot.void => lot,
        _ => return Ok(None),
    };
    let expires = expiry::of(pending, &stock.lot)?;
    let obstacle = match lot.standing.inspections.last.last() {
        Some(inspection) if inspection.outcome == Outcome::Failed => Some(Obstacle::FailedInspection),
        _ => expires.filter(|expires| *expires < day).map(Obstacle::Expired),
    };
    let left = match stock.received_in {
        Some(_) => booked,
        // Unlike the read model, the state has back what a planned correction frees.
        None => {
            lot.left
                - if_here(receipts::withheld(pending, &stock))?
                    .unwrap_or_default()
                    .total()
        }
    };
    let priority = Priority {
        is_elsewhere: awaited_in(pending, &stock.lot)?.is_some(),
        expires: expires.unwrap_or(NaiveDate::MAX),
        ..Priority::of_lot(lot.at)
    };
    Ok(Some(Candidate {
        stock,
        unit: lot.unit,
        state,
        left,
        priority,
        obstacle,
        short_count: None,
    }))
}

/// The stocks of these products that were made by `time`, for a movement of `day`: by expiry date, then oldest first.
pub fn candidates(
    workspace: &Workspace,
    products: &BTreeSet<Subject>,
    time: Time,
    day: NaiveDate,
) -> Result<Vec<Candidate>> {
    let mut stocks = BTreeMap::new();
    for held in stock::packable(workspace, products)? {
        stocks.insert(Stock::new(&held.lot, held.received_in.as_ref()), held.millionths);
    }
    let mut short_counts = BTreeMap::new();
    let mut held_then = BTreeSet::new();
    let is_backdated = day < today(workspace);
    if is_backdated {
        let model = stock_model(workspace)?;
        for product in products {
            let balances = model.stock_balances_on(day, Some(product), false)?.into_iter();
            let held = balances.filter(|balance| balance.millionths > 0);
            held_then.extend(held.map(|balance| Stock::new(&balance.lot, balance.received_in.as_ref())));
            for (lot, received_in) in model.counted_since(Some(product), day)? {
                let stock = Stock { lot, received_in };
                if let Some(stored) = late_entries::short_count(workspace, &stock, day)? {
                    stocks.entry(stock.clone()).or_default();
                    short_counts.insert(stock, stored);
                }
            }
        }
    }
    remove_recalled(workspace, &mut stocks, time)?;
    let suspected = suspected_at(workspace, stocks.keys().map(|stock| &stock.lot), time)?;
    let pending = PendingView::new(workspace);
    let mut found = Vec::new();
    for (stock, booked) in stocks {
        let Some(mut one) = candidate(&pending, stock, booked, day)?.filter(|one| one.priority.made <= time) else {
            continue;
        };
        if one.obstacle.is_none() && suspected.contains(&one.stock.lot) {
            one.obstacle = Some(Obstacle::Suspected);
        }
        if let Some(stored) = short_counts.get(&one.stock) {
            if late_entry::answer() == Some(true) {
                let mut missed = one.clone();
                missed.left = stored.entry.taken();
                missed.priority.is_still_booked = false;
                found.push(missed);
            }
            one.short_count = Some(stored.describe_whole_lot(workspace)?);
        }
        one.priority.is_elsewhere |= is_backdated && !held_then.contains(&one.stock);
        found.push(one);
    }
    found.sort_by_key(|one| one.priority);
    Ok(found)
}
