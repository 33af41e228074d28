//! Finds what the balances of lots do not tell of the stock: single items, and goods that only EPCIS events shipped.
//!
//! Both stand beside the balances. Counts and picking work on loose pieces, and an event may repeat a shipment.

use super::counts::{Stock, stock_model};
use super::items::{self, WITH_ITEMS};
use super::received_items;
use crate::events::event::amount_in;
use crate::events::links::EventLinks;
use base::error::Result;
use chrono::NaiveDate;
use ledger::Subject;
use node::model::StockBalance;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::{Quantity, Unit};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::reads::if_here;

/// The figures of a product, with a quantity for each lot that has any.
#[derive(Default)]
pub(super) struct BesideLots {
    pub items: Vec<Quantity>,
    pub shipped_by_events: Vec<Quantity>,
}

/// The single items with us, by product: for one product or lot, or else for all.
pub(super) fn items_held(
    workspace: &Workspace,
    goods: Option<&Subject>,
    past_day: Option<NaiveDate>,
) -> Result<BTreeMap<Subject, Vec<Quantity>>> {
    let pending = PendingView::new(workspace);
    let model = stock_model(workspace)?;
    let lots = match goods {
        Some(lot) if lot.type_name() == "lot" => vec![lot.clone()],
        _ => WITH_ITEMS.subjects(workspace, goods.map_or("", Subject::as_str))?,
    };
    let mut found = BTreeMap::<Subject, Vec<Quantity>>::new();
    for lot in lots {
        let (held, _) = items::held_and_sent(&pending, &lot, past_day.unwrap_or(NaiveDate::MAX))?;
        if held > 0
            && let Some(stock) = model.stock_balances(&lot, true)?.pop()
        {
            found
                .entry(stock.product)
                .or_default()
                .push(Quantity::from_millionths(held, stock.unit));
        }
    }
    for (product, held) in received_items::held(workspace, goods, past_day)? {
        let unit = pending
            .try_state(&product)?
            .and_then(|state| Some(state.product()?.unit));
        found
            .entry(product)
            .or_default()
            .push(Quantity::from_millionths(held, unit.unwrap_or(Unit::H87)));
    }
    Ok(found)
}

/// A count has deducted what left before it.
fn shipped_since_count(pending: &PendingView<'_>, events: &EventLinks, stock: &StockBalance) -> Result<i64> {
    let entries = Stock::new(&stock.lot, stock.received_in.as_ref()).entries(pending)?;
    let counts = entries.iter().filter(|(_, entry)| entry.counted.is_some());
    let counted = counts.map(|(_, entry)| entry.at.time).max();
    let deliveries = events.deliveries(&stock.lot).iter();
    Ok(deliveries
        .filter(|delivery| Some(delivery.at.time) > counted)
        .filter_map(|delivery| amount_in(delivery.quantity.as_ref()?, stock.unit))
        .fold(0, i64::saturating_add))
}

/// By product, for one product or lot or else for all.
pub(super) fn read(
    workspace: &Workspace,
    goods: Option<&Subject>,
    past_day: Option<NaiveDate>,
) -> Result<BTreeMap<Subject, BesideLots>> {
    let pending = PendingView::new(workspace);
    let model = stock_model(workspace)?;
    let events = if_here(EventLinks::load(workspace))?.unwrap_or_default();
    let mut lots = BTreeSet::from_iter(events.shipped_lots().filter(|_| past_day.is_none()));
    if let Some(goods) = goods.filter(|_| !lots.is_empty()) {
        let wanted = BTreeSet::from_iter(model.stock_balances(goods, true)?.into_iter().map(|stock| stock.lot));
        lots.retain(|lot| wanted.contains(*lot));
    }
    let mut found = BTreeMap::<Subject, BesideLots>::new();
    for (product, items) in items_held(workspace, goods, past_day)? {
        found.entry(product).or_default().items = items;
    }
    for lot in lots {
        let stocks = model.stock_balances(lot, true)?;
        let Some(first) = stocks.first() else { continue };
        let (items, _) = items::held_and_sent(&pending, lot, NaiveDate::MAX)?;
        let held = stocks
            .iter()
            .map(|stock| stock.millionths)
            .fold(items, i64::saturating_add);
        let shipped = shipped_since_count(&pending, &events, first)?.min(held);
        if shipped > 0 {
            let quantity = |amount: i64| (amount > 0).then(|| Quantity::from_millionths(amount, first.unit));
            let figures = found.entry(first.product.clone()).or_default();
            figures.shipped_by_events.extend(quantity(shipped));
        }
    }
    Ok(found)
}
