//! Adds up the stock of whole products.

use super::beside_lots::items_held;
use super::counts::stock_model;
use crate::supply_chain::recalls::blocking::blocked_now;
use base::error::Result;
use ledger::Subject;
use node::model::StockBalance;
use std::collections::BTreeMap;
use systems::shared::goods::{Quantity, Unit};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::read_model::without_collecting;

/// The stock of a product, with one sum for each unit that cannot be converted.
pub struct ProductTotals {
    /// Single items included.
    pub on_hand: Vec<Quantity>,
    /// The part of it that a recall blocks.
    pub recalled: Vec<Quantity>,
    pub in_transit: Vec<Quantity>,
}

/// One sum for each unit. Masses are added up in the smallest of their units.
pub fn sum_by_unit(quantities: impl IntoIterator<Item = Quantity>) -> Vec<Quantity> {
    let quantities = Vec::from_iter(quantities);
    let units = quantities.iter().map(|quantity| quantity.unit);
    let mass_unit = units
        .filter(|unit| unit.grams().is_some())
        .min_by_key(|unit| unit.grams());
    let mut sums = BTreeMap::<Unit, i64>::new();
    for quantity in quantities {
        let unit = quantity.unit.grams().and(mass_unit).unwrap_or(quantity.unit);
        let sum = sums.entry(unit).or_default();
        *sum = sum.saturating_add(quantity.millionths_in(unit));
    }
    sums.into_iter()
        .map(|(unit, sum)| Quantity::from_millionths(sum, unit))
        .collect()
}

fn total(balances: &[StockBalance], part: impl Fn(&StockBalance) -> i64) -> Vec<Quantity> {
    let parts = balances
        .iter()
        .map(|balance| Quantity::from_millionths(part(balance), balance.unit));
    sum_by_unit(parts.filter(|quantity| quantity.value > 0))
}

/// The totals of each product. A member's product that is one of our articles counts only as that.
pub fn of_products(workspace: &Workspace, products: &[Subject]) -> Result<Vec<ProductTotals>> {
    let model = stock_model(workspace)?;
    let mut stocks = Vec::new();
    for product in products {
        let mut balances = model.stock_balances(product, false)?;
        balances.retain(|balance| balance.product == *product);
        stocks.push(balances);
    }
    let blocked = blocked_now(workspace, stocks.iter().flatten().map(|balance| &balance.lot))?;
    let recalled = |balance: &StockBalance| {
        if blocked.contains(&balance.lot) {
            balance.millionths
        } else {
            0
        }
    };
    let mut totals = Vec::new();
    for (product, balances) in products.iter().zip(&stocks) {
        let held = without_collecting(|| items_held(workspace, Some(product), None))?;
        let items = Vec::from_iter(held.into_values().flatten());
        let mut under_recall = total(balances, recalled);
        if let Some(first) = items.first() {
            let own = without_collecting(|| super::items::recalled(&PendingView::new(workspace), product))?;
            let amount = own
                + without_collecting(|| crate::supply_chain::receiving::received_items::recalled(workspace, product))?;
            under_recall.extend((amount > 0).then(|| Quantity::from_millionths(amount, first.unit)));
        }
        totals.push(ProductTotals {
            on_hand: sum_by_unit(items.into_iter().chain(total(balances, |balance| balance.millionths))),
            recalled: sum_by_unit(under_recall),
            in_transit: total(balances, |balance| balance.in_transit),
        });
    }
    Ok(totals)
}

/// Whether any of a product's stock is single items.
pub fn has_items(workspace: &Workspace, product: &Subject) -> Result<bool> {
    Ok(!items_held(workspace, Some(product), None)?.is_empty())
}

/// What is on hand of all products that have any stock.
pub fn all_on_hand(workspace: &Workspace) -> Result<Vec<(Subject, Vec<Quantity>)>> {
    let mut all = items_held(workspace, None, None)?;
    for balance in stock_model(workspace)?.held_stock_balances()? {
        if balance.millionths > 0 {
            let quantity = Quantity::from_millionths(balance.millionths, balance.unit);
            all.entry(balance.product).or_default().push(quantity);
        }
    }
    Ok(Vec::from_iter(
        all.into_iter().map(|(product, parts)| (product, sum_by_unit(parts))),
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_masses_are_converted() {
        let whole = |(amount, unit): (i64, Unit)| Quantity::from_millionths(amount * 1_000_000, unit);
        let sums = sum_by_unit([(2, Unit::TNE), (3, Unit::H87), (5, Unit::KGM), (4, Unit::H87)].map(whole));
        assert_eq!(sums.len(), 2);
        assert!(sums.contains(&whole((2005, Unit::KGM))));
        assert!(sums.contains(&whole((7, Unit::H87))));
    }
}
