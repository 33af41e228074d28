//! Groups stocks as a clerk finds them: by product and the number on the carton, whichever delivery brought them.

use super::counts::Stock;
use super::lot_identity::carton_number;
use base::error::Result;
use chrono::NaiveDate;
use ledger::Subject;
use node::model::{ReadModel, StockBalance};
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::Unit;
use workspace::query::pending::PendingView;

/// The stocks of a product that bear one number.
pub(super) struct Shelf {
    pub number: String,
    pub unit: Unit,
    pub balances: Vec<StockBalance>,
    /// Those to count. They cover their surplus lots.
    pub on_hand: BTreeSet<Stock>,
}

impl Shelf {
    pub(super) fn holds(&self, lot: &Subject) -> bool {
        self.balances.iter().any(|balance| balance.lot == *lot) || self.on_hand.iter().any(|stock| stock.lot == *lot)
    }
}

/// The stocks of a product of which something is left now, or was at the end of a day.
pub(super) fn balances(model: ReadModel<'_>, product: &Subject, day: Option<NaiveDate>) -> Result<Vec<StockBalance>> {
    Ok(match day {
        Some(day) => model.stock_balances_on(day, Some(product), false)?,
        None => model.stock_balances(product, false)?,
    })
}

/// The product under which a stock is kept.
pub(super) fn product_of(model: ReadModel<'_>, stock: &Stock) -> Result<Option<Subject>> {
    let mut all = model.stock_balances(&stock.lot, true)?.into_iter();
    Ok(all
        .find(|balance| balance.received_in == stock.received_in)
        .map(|balance| balance.product))
}

/// Groups the stocks of one product, by number.
pub(super) fn group(pending: &PendingView<'_>, balances: Vec<StockBalance>) -> Result<Vec<Shelf>> {
    let mut shelves = BTreeMap::new();
    for balance in balances {
        let stock = Stock::new(&balance.lot, balance.received_in.as_ref()).counted_with(pending)?;
        let number = carton_number(pending, &stock.lot)?;
        let shelf = shelves.entry((number.clone(), balance.unit)).or_insert_with(|| Shelf {
            number,
            unit: balance.unit,
            balances: Vec::new(),
            on_hand: BTreeSet::new(),
        });
        if balance.millionths > 0 {
            shelf.on_hand.insert(stock);
        }
        shelf.balances.push(balance);
    }
    Ok(shelves.into_values().collect())
}
