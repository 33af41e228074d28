//! Tells how much of the lots' stock has left without a packing. Shipping, packing and the stock list ask here.

use super::shelf::{Held, stocks_of, unit_of};
use base::error::Result;
use chrono::NaiveDate;
use goods::supply_chain::inventory::counts::Stock;
use goods::supply_chain::inventory::event_shipments::{self, ShippedByEvents};
use goods::supply_chain::products::articles::{our_product, units_fit};
use ledger::{Subject, Time};
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::Quantity;
use trade::dispatches::unknown::{self, UnknownGoods, UnknownLotCause};
use workspace::open_ledger::Workspace;
use workspace::query::days::{day_of, today};
use workspace::query::pending::PendingView;
use workspace::read_model;

/// The stock does not include what left before its first lot, or before a count of all that is on hand. `None` if the
/// product never had any.
pub(super) fn included_since(stocks: &[Held]) -> Option<Time> {
    let counted = |held: &Held| held.counts.last().map(|(time, _)| *time);
    let newest_count = stocks.iter().filter_map(counted).max();
    let on_hand = stocks.iter().filter(|held| held.left > 0);
    let all_counted = on_hand
        .map(|held| held.made.max(counted(held)))
        .fold(newest_count, Ord::min);
    stocks.iter().filter_map(|held| held.made).min().max(all_counted)
}

pub(super) fn is_in_stock(goods: &UnknownGoods, since: Option<Time>) -> bool {
    !goods.is_deducted && goods.cause != UnknownLotCause::Unexplained && since.is_some_and(|since| goods.at >= since)
}

/// The stocks of a product as they were at the end of a past day.
fn stocks_on(pending: &PendingView<'_>, product: &Subject, day: NaiveDate) -> Result<Vec<Held>> {
    let mut stocks = stocks_of(pending, product)?;
    let model = read_model::current(pending.workspace, &["lot", "shipment", "reservation"])?;
    let mut balances = BTreeMap::new();
    for balance in model.stock_balances_on(day, Some(&our_product(pending, product)?), false)? {
        balances.insert(
            Stock::new(&balance.lot, balance.received_in.as_ref()),
            balance.millionths,
        );
    }
    for held in &mut stocks {
        held.left = balances.get(&held.stock).copied().unwrap_or_default();
        held.counts.retain(|(time, _)| day_of(*time) <= day);
    }
    Ok(stocks)
}

/// How much of these goods the product's stock includes, now or at the end of a past day.
pub(super) fn sum(
    pending: &PendingView<'_>,
    product: &Subject,
    all: &[UnknownGoods],
    by_events: &[ShippedByEvents],
    past_day: Option<NaiveDate>,
) -> Result<Quantity> {
    let unit = unit_of(pending, product)?;
    let stocks = match past_day {
        _ if all.is_empty() => Vec::new(),
        Some(day) => stocks_on(pending, product, day)?,
        None => stocks_of(pending, product)?,
    };
    let since = included_since(&stocks);
    let mut changes = BTreeMap::<Time, i64>::new();
    for goods in all {
        if is_in_stock(goods, since) && past_day.is_none_or(|day| day_of(goods.at) <= day) {
            *changes.entry(goods.at).or_default() += goods.quantity(goods.sent, unit).millionths_in(unit);
        }
    }
    // What a count of only some lots has missed is taken to be the goods that had left by then.
    for held in &stocks {
        for (time, missing) in held
            .counts
            .iter()
            .filter(|(time, missing)| Some(*time) > since && *missing > 0)
        {
            *changes.entry(*time).or_default() -= Quantity::from_millionths(*missing, held.unit).millionths_in(unit);
        }
    }
    let gone = changes
        .into_values()
        .fold(0_i64, |gone, change| gone.saturating_add(change).max(0));
    let reported = by_events
        .iter()
        .filter(|shipped| shipped.product == *product && units_fit(shipped.at_least.unit, unit))
        .map(|shipped| shipped.at_least.millionths_in(unit))
        .fold(0, i64::saturating_add);
    // A warehouse's events may report the very same goods.
    Ok(Quantity::from_millionths(gone.max(reported), unit))
}

/// The products of which anything may have left.
pub(super) fn products(workspace: &Workspace, by_events: &[ShippedByEvents]) -> Result<BTreeSet<Subject>> {
    let mut all = unknown::products(workspace)?;
    let shipped = by_events.iter().map(|shipped| shipped.product.clone());
    all.extend(shipped.filter(|product| product.type_name() == "product"));
    Ok(all)
}

pub(super) fn total(workspace: &Workspace, product: &Subject, day: Option<NaiveDate>) -> Result<Quantity> {
    let all = unknown::of_products(workspace, [product])?;
    let past_day = day.filter(|day| *day < today(workspace));
    let by_events = event_shipments::read(workspace, Some(product), past_day)?;
    sum(&PendingView::new(workspace), product, &all, &by_events, past_day)
}

/// How much of its stock has left, for each wanted product that has any.
pub fn totals(
    workspace: &Workspace,
    day: Option<NaiveDate>,
    is_wanted: impl Fn(&Subject) -> bool,
) -> Result<BTreeMap<Subject, Quantity>> {
    let pending = PendingView::new(workspace);
    let mut found = BTreeMap::new();
    let past_day = day.filter(|day| *day < today(workspace));
    let by_events = event_shipments::read(workspace, None, past_day)?;
    let mut wanted = BTreeMap::<Subject, Vec<UnknownGoods>>::new();
    for product in products(workspace, &by_events)? {
        // The SKU of an unexplained line may be that of a gift card.
        if is_wanted(&product) && pending.confirmed_or_new_state(&product)?.is_some() {
            wanted.insert(product, Vec::new());
        }
    }
    if wanted.is_empty() {
        return Ok(found);
    }
    let all = read_model::without_collecting(|| unknown::of_products(workspace, wanted.keys()))?;
    for goods in all {
        wanted.entry(goods.product.clone()).or_default().push(goods);
    }
    for (product, all) in wanted {
        let quantity = read_model::without_collecting(|| sum(&pending, &product, &all, &by_events, past_day))?;
        if quantity.value > 0 {
            found.insert(product, quantity);
        }
    }
    Ok(found)
}
