//! Tells how much of the lots' stock has left according to EPCIS events.
//!
//! An event may report goods that a packing has already deducted, so the answer has two bounds. If events ship 100
//! pieces and 60 were packed for the same customer, at least 40 and at most 100 more have left.
//! EPCIS events are reports from warehouse systems; unlike packing records, they move no stock themselves.

use crate::supply_chain::events::event::amount_in;
use crate::supply_chain::events::links::EventLinks;
use crate::supply_chain::stock_books::items;
use crate::supply_chain::stocks::{Stock, stock_model};
use base::error::Result;
use chrono::NaiveDate;
use ledger::{Subject, Time};
use node::model::StockBalance;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::Quantity;
use systems::{HasSubjectType, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::days::day_of;
use workspace::query::pending::PendingView;
use workspace::read_model::without_collecting;
use workspace::reads::if_on_this_device;

/// What events have shipped or used of one lot since its last count.
pub struct ShippedByEvents {
    pub lot: Subject,
    pub product: Subject,
    pub at_most: Quantity,
    /// What no packing explains.
    pub at_least: Quantity,
    /// The millionths of `at_least` that transformations have used.
    pub used: i64,
    /// The most that can be left of the lot, in millionths.
    pub left: i64,
}

/// The day and amount (in millionths) of each packing that an event may repeat: events have shipped the lot to the
/// packing's consignee, or to an unknown firm.
fn repeated_packings(pending: &PendingView<'_>, events: &EventLinks, lot: &Subject) -> Result<Vec<(NaiveDate, i64)>> {
    let mut found = Vec::new();
    for moved in stock_model(pending.workspace)?.stock_moves(lot, 0, u32::MAX)?.rows {
        let mut firms = events.deliveries(lot).iter().map(|delivery| delivery.firm.as_ref());
        if moved.kind == "packed"
            && let Some(State::Shipment(sent)) = pending.state(&moved.source)?.as_deref()
            && firms.any(|firm| firm.is_none_or(|firm| *firm == sent.consignee))
        {
            found.push((moved.day, -moved.millionths));
        }
    }
    Ok(found)
}

/// What transformation events have used of a lot since its last count, less what processing records have deducted. An
/// input that is reported late has an event but no such record.
fn used_without_processing(
    workspace: &Workspace,
    events: &EventLinks,
    stock: &StockBalance,
    counted: Option<Time>,
    day: NaiveDate,
) -> Result<i64> {
    let uses = events.uses.get(&stock.lot).into_iter().flatten();
    let mut used = uses
        .filter(|(time, _)| Some(*time) > counted && day_of(*time) <= day)
        .filter_map(|(_, quantity)| amount_in(quantity, stock.unit))
        .fold(0, i64::saturating_add);
    if used > 0 {
        for moved in stock_model(workspace)?.stock_moves(&stock.lot, 0, u32::MAX)?.rows {
            if moved.kind == "processed" && moved.day <= day && Some(moved.day) >= counted.map(day_of) {
                used += moved.millionths;
            }
        }
    }
    Ok(used.max(0))
}

/// When a stock was last counted, up to the end of `day`.
fn last_count(pending: &PendingView<'_>, stock: &StockBalance, day: NaiveDate) -> Result<Option<Time>> {
    let entries = Stock::new(&stock.lot, stock.received_in.as_ref()).entries(pending)?;
    let counts = entries.iter().filter(|(_, entry)| entry.counted.is_some());
    Ok(counts
        .map(|(_, entry)| entry.at.time)
        .filter(|time| day_of(*time) <= day)
        .max())
}

/// The bounds for one lot at the end of `day`. `loose` is the lot's balance then, without its serialised items. Only
/// what left since the last count matters, because the count has already missed the rest.
fn of_lot(
    pending: &PendingView<'_>,
    events: &EventLinks,
    stock: &StockBalance,
    loose: i64,
    day: NaiveDate,
) -> Result<ShippedByEvents> {
    let lot = &stock.lot;
    let model = stock_model(pending.workspace)?;
    let counted = last_count(pending, stock, day)?;
    let mut shipped_before = 0_i64;
    let mut shipped_since = 0_i64;
    let changes = events.changes.get(lot).into_iter().flatten();
    for change in changes.filter(|change| day_of(change.time) <= day) {
        if let Some(amount) = amount_in(&change.quantity, stock.unit) {
            let sum = if Some(change.time) > counted {
                &mut shipped_since
            } else {
                &mut shipped_before
            };
            *sum = sum.saturating_add(amount * change.sign);
        }
    }
    let item_balance = items::held_and_sent(model, lot, day)?;
    let mut packed_since = item_balance.sent;
    let held = loose.saturating_add(item_balance.held);
    let mut packed_before = 0_i64;
    // Packings matter only if there is something to explain. A packing of the count's own day counts as later.
    if shipped_since > 0 && held > 0 {
        if let Some(eve) = counted.and_then(|time| day_of(time).pred_opt()) {
            packed_before = items::held_and_sent(model, lot, eve)?.sent.min(packed_since);
            packed_since -= packed_before;
        }
        for (packed_on, amount) in repeated_packings(pending, events, lot)? {
            if Some(packed_on) < counted.map(day_of) {
                packed_before += amount;
            } else if packed_on <= day {
                packed_since += amount;
            }
        }
    }
    // A count leaves out packed goods, which an event may ship later.
    let explained = packed_since + (packed_before - shipped_before).max(0);
    let used = if held > 0 {
        used_without_processing(pending.workspace, events, stock, counted, day)?
    } else {
        0
    };
    let unexplained = (shipped_since - explained).max(0) + used;
    let quantity = |amount: i64| Quantity::from_millionths(amount.min(held).max(0), stock.unit);
    Ok(ShippedByEvents {
        lot: lot.clone(),
        product: stock.product.clone(),
        at_most: quantity(shipped_since.max(0) + used),
        at_least: quantity(unexplained),
        used: used.min(held),
        left: (held - unexplained).max(0),
    })
}

/// What events have shipped of one product or lot, or without `goods` of all: now, or at the end of a past day.
pub fn read(
    workspace: &Workspace,
    goods: Option<&Subject>,
    past_day: Option<NaiveDate>,
) -> Result<Vec<ShippedByEvents>> {
    let events = if_on_this_device(EventLinks::load(workspace))?.unwrap_or_default();
    of_events(workspace, &events, goods, past_day)
}

/// Like [`read`], for a caller that has loaded the events.
pub fn of_events(
    workspace: &Workspace,
    events: &EventLinks,
    goods: Option<&Subject>,
    past_day: Option<NaiveDate>,
) -> Result<Vec<ShippedByEvents>> {
    let mut lots = BTreeSet::from_iter(events.shipped_lots().chain(events.uses.keys()));
    if lots.is_empty() {
        return Ok(Vec::new());
    }
    let model = stock_model(workspace)?;
    let collected = without_collecting(workspace);
    let pending = collected.pending();
    if let Some(goods) = goods {
        let wanted = BTreeSet::from_iter(model.stock_balances(goods, true)?.into_iter().map(|stock| stock.lot));
        lots.retain(|lot| wanted.contains(*lot));
    }
    let mut past_balances = BTreeMap::<Subject, i64>::new();
    if let Some(day) = past_day {
        let product = goods.filter(|goods| goods.is_a(SubjectType::Product));
        for stock in model.stock_balances_on(day, product, false)? {
            *past_balances.entry(stock.lot).or_default() += stock.millionths;
        }
    }
    let mut found = Vec::new();
    for lot in lots {
        let stocks = model.stock_balances(lot, true)?;
        let Some(first) = stocks.first() else { continue };
        let loose = match past_day {
            Some(_) => past_balances.get(lot).copied().unwrap_or_default(),
            None => stocks.iter().map(|stock| stock.millionths).sum(),
        };
        // Most lots are used up, and their histories need not be read. Single items (`singled`) may still be here.
        if loose > 0 || matches!(pending.state(lot)?.as_deref(), Some(State::Lot(made)) if made.singled > 0) {
            let day = past_day.unwrap_or(NaiveDate::MAX);
            found.push(of_lot(&pending, events, first, loose, day)?);
        }
    }
    found.retain(|shipped| shipped.at_most.value > 0);
    Ok(found)
}
