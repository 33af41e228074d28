//! Finds what the balances of lots do not tell of the stock: single items, and goods that only EPCIS events shipped.
//!
//! Both stand beside the balances. Counts work on loose pieces, and an event may repeat a shipment.

use super::counts::stock_model;
use super::event_shipments;
use super::items::{self, WITH_ITEMS};
use crate::supply_chain::receiving::received_items;
use base::error::Result;
use chrono::NaiveDate;
use ledger::Subject;
use std::collections::BTreeMap;
use systems::shared::goods::{Quantity, Unit};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;

/// The figures of a product, with a quantity for each lot that has any.
#[derive(Default)]
pub(crate) struct BesideLots {
    pub items: Vec<Quantity>,
    pub shipped_by_events: Vec<Quantity>,
}

/// The single items with us, by product: for one product or lot, or else for all.
pub(crate) fn items_held(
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
            .confirmed_or_new_state(&product)?
            .and_then(|state| Some(state.product()?.unit));
        found
            .entry(product)
            .or_default()
            .push(Quantity::from_millionths(held, unit.unwrap_or(Unit::H87)));
    }
    Ok(found)
}

/// By product, for one product or lot or else for all.
pub(crate) fn read(
    workspace: &Workspace,
    goods: Option<&Subject>,
    past_day: Option<NaiveDate>,
) -> Result<BTreeMap<Subject, BesideLots>> {
    let mut found = BTreeMap::<Subject, BesideLots>::new();
    for (product, items) in items_held(workspace, goods, past_day)? {
        found.entry(product).or_default().items = items;
    }
    for shipped in event_shipments::read(workspace, goods, past_day)? {
        found
            .entry(shipped.product)
            .or_default()
            .shipped_by_events
            .push(shipped.at_most);
    }
    Ok(found)
}
