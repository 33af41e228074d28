//! Answers what is on the shelf of a product, today or at the end of a past day.
//!
//! It is the loose goods of the product's lots, plus its single items, less what has left without being taken from a
//! lot (see [`super::without_lot`]). Masses are converted into one unit; every other unit gets a sum of its own.
//! Loose goods are kept by quantity, whereas a single item is a subject of its own with a serial number.

use super::event_shipments;
use super::without_lot::Departures;
use crate::supply_chain::products::articles::units_fit;
use crate::supply_chain::recalls::blocking::blocked_now;
use crate::supply_chain::stock_books::items;
use crate::supply_chain::stocks::{stock_model, whole_model};
use base::error::Result;
use chrono::NaiveDate;
use ledger::Subject;
use node::model::StockBalance;
use std::collections::BTreeMap;
use systems::shared::goods::{Quantity, Unit};
use systems::{HasSubjectType, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::read_model::without_collecting;

/// What counts towards the stock of a product or lot besides its loose goods.
#[derive(Default)]
pub(crate) struct OtherSums {
    /// The single items that are with us.
    pub items: Option<Quantity>,
    /// What has certainly left, and is still included in the stocks and items.
    pub gone: Option<Quantity>,
    /// The most that EPCIS events have shipped of each lot.
    pub shipped_by_events: Vec<Quantity>,
}

impl OtherSums {
    /// The sums by product, for one product or lot or else for all. `gone` is read only for the products that
    /// `is_wanted` accepts.
    pub(crate) fn read(
        workspace: &Workspace,
        goods: Option<&Subject>,
        past_day: Option<NaiveDate>,
        is_wanted: impl Fn(&Subject) -> bool,
    ) -> Result<BTreeMap<Subject, Self>> {
        let mut found = BTreeMap::<Subject, Self>::new();
        let is_lot = goods.is_some_and(|goods| goods.is_a(SubjectType::Lot));
        let by_events = if is_lot {
            event_shipments::read(workspace, goods, past_day)?
        } else {
            let departures = Departures::read(workspace, goods, past_day)?;
            let is_wanted = |product: &Subject| goods.is_none_or(|goods| goods == product) && is_wanted(product);
            for (product, gone) in departures.totals(is_wanted)? {
                found.entry(product).or_default().gone = Some(gone);
            }
            departures.by_events
        };
        for shipped in by_events {
            let sums = found.entry(shipped.product).or_default();
            sums.shipped_by_events.push(shipped.at_most);
            // Only events count against a single lot, because a sale without a lot is missing from no lot in
            // particular.
            if is_lot && shipped.at_least.value > 0 {
                sums.gone = Some(shipped.at_least);
            }
        }
        for (product, held) in items::held(stock_model(workspace)?, goods, past_day.unwrap_or(NaiveDate::MAX))? {
            found.entry(product).or_default().items = Some(held);
        }
        Ok(found)
    }

    /// What is on the shelf, given the loose goods. It is negative if more was sold than the books had.
    pub(crate) fn remaining(&self, loose: &[Quantity]) -> Vec<Quantity> {
        // The zero makes sure that there is a sum from which to deduct.
        let zero = self.gone.iter().map(|gone| Quantity::from_millionths(0, gone.unit));
        let mut sums = sum_by_unit(loose.iter().cloned().chain(self.items.clone()).chain(zero));
        if let Some(gone) = &self.gone
            && let Some(sum) = sums.iter_mut().find(|sum| units_fit(sum.unit, gone.unit))
        {
            *sum = Quantity::from_millionths(sum.millionths_in(sum.unit) - gone.millionths_in(sum.unit), sum.unit);
        }
        sums
    }
}

/// The stock of a product, with one sum for each unit that cannot be converted.
pub struct ProductTotals {
    /// What is on the shelf.
    pub remaining: Vec<Quantity>,
    /// The stocks of its lots and its single items.
    pub booked: Vec<Quantity>,
    /// The part of `booked` that has left.
    pub gone: Option<Quantity>,
    /// The part of `booked` that a recall blocks.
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

fn sum_positive(balances: &[StockBalance], part: impl Fn(&StockBalance) -> i64) -> Vec<Quantity> {
    let parts = balances
        .iter()
        .map(|balance| Quantity::from_millionths(part(balance), balance.unit));
    sum_by_unit(parts.filter(|quantity| quantity.value > 0))
}

/// The totals of each product. The stock of a member's product that is linked to our article counts only under the
/// article.
pub fn of_products(workspace: &Workspace, products: &[Subject]) -> Result<Vec<ProductTotals>> {
    let model = whole_model(workspace)?;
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
    // `whole_model` has brought the read model up to date, so the reads below need not do so again.
    let workspace = &without_collecting(workspace);
    let mut others = OtherSums::read(workspace, None, None, |product| products.contains(product))?;
    let mut totals = Vec::new();
    for (product, balances) in products.iter().zip(&stocks) {
        let others = others.remove(product).unwrap_or_default();
        let mut under_recall = sum_positive(balances, recalled);
        if let Some(held) = &others.items {
            // Recalled items are assumed to be among those that we hold, as far as we hold that many.
            let amount = items::recalled(workspace, product)?.min(held.millionths_in(held.unit));
            if amount > 0 {
                under_recall.push(Quantity::from_millionths(amount, held.unit));
            }
        }
        let loose = sum_positive(balances, |balance| balance.millionths);
        totals.push(ProductTotals {
            remaining: others.remaining(&loose),
            booked: sum_by_unit(loose.into_iter().chain(others.items)),
            gone: others.gone,
            recalled: sum_by_unit(under_recall),
            in_transit: sum_positive(balances, |balance| balance.in_transit),
        });
    }
    Ok(totals)
}

/// What is on the shelf of all products that have any stock.
pub fn all_on_hand(workspace: &Workspace) -> Result<Vec<(Subject, Vec<Quantity>)>> {
    let mut others = OtherSums::read(workspace, None, None, |_| true)?;
    let mut loose = BTreeMap::from_iter(others.keys().map(|product| (product.clone(), Vec::new())));
    for balance in stock_model(workspace)?.held_stock_balances()? {
        let quantity = Quantity::from_millionths(balance.millionths, balance.unit);
        loose.entry(balance.product).or_default().push(quantity);
    }
    let all = loose.into_iter().map(|(product, loose)| {
        let mut sums = others.remove(&product).unwrap_or_default().remaining(&loose);
        sums.retain(|sum| sum.value > 0);
        (product, sums)
    });
    Ok(all.collect())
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
