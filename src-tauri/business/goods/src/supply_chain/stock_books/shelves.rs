//! Groups stocks as a clerk finds them: by product and the number on the carton, whichever delivery brought them.
//!
//! A *stock* is one delivery of a lot, and a *shelf* all stocks with one number. Goods that a count finds beyond the
//! books become a *surplus lot*, which lies on the shelf of the lot with which it was found.

use crate::supply_chain::lot_identity::carton_number;
use crate::supply_chain::stocks::{Stock, lot_state, stock_model};
use base::error::Result;
use chrono::NaiveDate;
use ledger::Subject;
use node::model::{ReadModel, StockBalance};
use std::collections::{BTreeMap, BTreeSet};
use systems::State;
use systems::shared::goods::Unit;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;

/// The stocks of a product that bear one number.
pub(crate) struct Shelf {
    pub number: String,
    pub unit: Unit,
    pub balances: Vec<StockBalance>,
    /// The stocks that a clerk counts. Each includes its surplus lots.
    pub on_hand: BTreeSet<Stock>,
}

impl Shelf {
    pub(crate) fn holds(&self, lot: &Subject) -> bool {
        self.balances.iter().any(|balance| balance.lot == *lot) || self.on_hand.iter().any(|stock| stock.lot == *lot)
    }
}

/// Whether a stock is here, or was before it was spent.
pub(crate) const fn has_arrived(balance: &StockBalance) -> bool {
    balance.in_transit == 0 && balance.awaiting_delivery == 0
}

/// What had been taken from a stock by the end of a day beyond what it had on hand. The read model deducts that from
/// the stock's goods in transit, or from its blocked goods.
struct Overdraft {
    millionths: i64,
    /// Whether it was deducted from blocked (rejected) goods rather than from goods in transit.
    is_off_blocked: bool,
}

impl Overdraft {
    fn of(model: ReadModel<'_>, balance: &StockBalance, day: NaiveDate) -> Result<Option<Self>> {
        let since = |day| model.moves_since(&balance.lot, balance.received_in.as_ref(), day);
        // A stock with goods on hand has no overdraft, and one without later moves keeps its present balance.
        if balance.millionths > 0 || since(day.succ_opt().unwrap_or(day))?.is_empty() {
            return Ok(None);
        }
        let mut moves = since(NaiveDate::MIN)?;
        moves.retain(|moved| moved.day <= day);
        // The moves add up to less than the balance by what the read model has deducted elsewhere.
        let millionths = balance.millionths - moves.iter().map(|moved| moved.millionths).sum::<i64>();
        Ok((millionths > 0).then(|| Self {
            millionths,
            is_off_blocked: moves.iter().any(|moved| moved.kind == "rejected"),
        }))
    }
}

/// Books each overdraft against the goods on hand, if the lot's other deliveries had enough on the shelf to cover it:
/// the clerk took those, and the record names the wrong delivery. Otherwise the goods were sold while in transit, and
/// the read model is right.
fn settle_overdrafts(
    pending: &PendingView<'_>,
    model: ReadModel<'_>,
    balances: &mut [StockBalance],
    day: NaiveDate,
) -> Result<()> {
    let mut overdrafts = Vec::new();
    for balance in &*balances {
        overdrafts.push(Overdraft::of(model, balance, day)?);
    }
    if overdrafts.iter().all(Option::is_none) {
        return Ok(());
    }
    let mut on_hand = BTreeMap::<(String, Unit), i64>::new();
    for balance in balances.iter().filter(|balance| balance.millionths != 0) {
        *on_hand
            .entry((shelf_number(pending, &balance.lot)?, balance.unit))
            .or_default() += balance.millionths;
    }
    for (balance, overdraft) in balances.iter_mut().zip(overdrafts) {
        if let Some(overdraft) = overdraft
            && let Some(left) = on_hand.get_mut(&(shelf_number(pending, &balance.lot)?, balance.unit))
            && *left >= overdraft.millionths
        {
            *left -= overdraft.millionths;
            balance.millionths -= overdraft.millionths;
            if overdraft.is_off_blocked {
                balance.blocked += overdraft.millionths;
            } else {
                balance.in_transit += overdraft.millionths;
            }
        }
    }
    Ok(())
}

/// The lot whose labels the goods bear: for a surplus lot, the lot with which it was found.
pub fn labelled_lot(pending: &PendingView<'_>, lot: &Subject) -> Result<Subject> {
    let mut lot = lot.clone();
    loop {
        let found_with = match pending.state(&lot)?.as_deref() {
            Some(State::Lot(state)) if lot.owner() == Some(pending.workspace.party()) => state.found_with.clone(),
            _ => None,
        };
        let Some(found_with) = found_with else { return Ok(lot) };
        lot = found_with;
    }
}

/// The number under which a clerk finds the goods of a lot.
pub(crate) fn shelf_number(pending: &PendingView<'_>, lot: &Subject) -> Result<String> {
    carton_number(pending, &labelled_lot(pending, lot)?)
}

/// The stocks at the end of a past day, of one product or all. A single delivery may be negative; only a lot's sum
/// counts.
pub(crate) fn balances_on(
    workspace: &Workspace,
    product: Option<&Subject>,
    day: NaiveDate,
) -> Result<Vec<StockBalance>> {
    let model = stock_model(workspace)?;
    let pending = workspace.pending();
    let mut all = model.stock_balances_on(day, product, true)?;
    for balances in all.chunk_by_mut(|one, next| one.product == next.product) {
        settle_overdrafts(&pending, model, balances, day)?;
    }
    all.retain(|balance| balance.millionths != 0 || balance.blocked != 0 || !has_arrived(balance));
    Ok(all)
}

/// The stocks of a product of which something is left now, or was at the end of a day.
pub(crate) fn balances(workspace: &Workspace, product: &Subject, day: Option<NaiveDate>) -> Result<Vec<StockBalance>> {
    match day {
        Some(day) => balances_on(workspace, Some(product), day),
        None => Ok(stock_model(workspace)?.stock_balances(product, false)?),
    }
}

/// The stocks to count of a product, now or at the end of a past day, each with its carton number and the oldest first.
pub fn to_count(workspace: &Workspace, product: &Subject, day: Option<NaiveDate>) -> Result<Vec<(String, Stock)>> {
    let mut found = Vec::new();
    for shelf in group(&workspace.pending(), balances(workspace, product, day)?)? {
        for stock in shelf.on_hand {
            found.push((lot_state(workspace, &stock.lot)?.at, shelf.number.clone(), stock));
        }
    }
    found.sort();
    Ok(found.into_iter().map(|(_, number, stock)| (number, stock)).collect())
}

/// All deliveries of the lot of a stock that have arrived, also spent ones. They cover their surplus lots.
pub(crate) fn deliveries(workspace: &Workspace, stock: &Stock) -> Result<BTreeSet<Stock>> {
    let model = stock_model(workspace)?;
    let pending = workspace.pending();
    let mut found = BTreeSet::new();
    let Some(product) = product_of(model, stock)? else {
        return Ok(found);
    };
    let number = shelf_number(&pending, &stock.lot)?;
    let unit = lot_state(workspace, &stock.lot)?.unit;
    for balance in model.stock_balances(&product, true)? {
        if has_arrived(&balance) && balance.unit == unit && shelf_number(&pending, &balance.lot)? == number {
            found.insert(Stock::new(&balance.lot, balance.received_in.as_ref()).counted_with(&pending)?);
        }
    }
    Ok(found)
}

/// The product under which a stock is kept.
pub(crate) fn product_of(model: ReadModel<'_>, stock: &Stock) -> Result<Option<Subject>> {
    let mut all = model.stock_balances(&stock.lot, true)?.into_iter();
    Ok(all
        .find(|balance| balance.received_in == stock.received_in)
        .map(|balance| balance.product))
}

/// Groups the stocks of one product, by number.
pub(crate) fn group(pending: &PendingView<'_>, balances: Vec<StockBalance>) -> Result<Vec<Shelf>> {
    let mut shelves = BTreeMap::new();
    for balance in balances {
        let stock = Stock::new(&balance.lot, balance.received_in.as_ref()).counted_with(pending)?;
        let number = shelf_number(pending, &stock.lot)?;
        let shelf = shelves.entry((number.clone(), balance.unit)).or_insert_with(|| Shelf {
            number,
            unit: balance.unit,
            balances: Vec::new(),
            on_hand: BTreeSet::new(),
        });
        // A stock that is only in transit or blocked has nothing to count.
        if balance.millionths != 0 {
            shelf.on_hand.insert(stock);
        }
        shelf.balances.push(balance);
    }
    Ok(shelves.into_values().collect())
}
