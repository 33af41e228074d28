//! The stock from which consumers' parcels are picked. Nobody reviews that choice, so it is stricter than for an order.

use super::{Stock, StockLot};
use crate::shipments::catalogue::Catalogue;
use base::error::Result;
use base::sort::IndirectSort;
use goods::supply_chain::inventory::event_shipments::{self, ShippedByEvents};
use goods::supply_chain::lot_identity::carton_number;
use goods::supply_chain::lots::lot_records::LotRecords;
use goods::supply_chain::stock_books::stock::on_hand;
use ledger::{Subject, Time};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use systems::shared::goods::Unit;
use workspace::open_ledger::Workspace;
use workspace::query::days::day_of;

/// Moves the quantity that EPCIS events (another system's reports of goods movements) give as shipped to the end of the
/// picking order: the books still hold it, but it has probably left. `unit` is the product's.
fn put_last(lots: &mut VecDeque<StockLot>, shipped: &ShippedByEvents, unit: Unit) {
    let mut open = shipped.at_least.millionths_in(unit);
    let mut last = Vec::new();
    for held in lots.iter_mut().filter(|held| held.lot == shipped.lot) {
        let left = held.left.min(open);
        held.left -= left;
        open -= left;
        last.push(StockLot { left, ..held.clone() });
    }
    lots.extend(last);
    lots.retain(|held| held.left > 0);
}

impl Stock {
    /// Removes up to `amount` millionths from the end of the picking order, and returns the amount removed.
    pub fn hold_back(&mut self, product: &Subject, amount: i64) -> i64 {
        let lots = self.free.entry(product.clone()).or_default();
        let mut held_back = 0;
        for lot in lots.iter_mut().rev() {
            let share = lot.left.min(amount - held_back);
            lot.left -= share;
            held_back += share;
        }
        lots.retain(|lot| lot.left > 0);
        held_back
    }

    /// Our own and received lots, without those whose certificate has expired. Also returns, by product, the carton
    /// numbers of the lots that are on hand and blocked.
    pub fn for_consumers(
        workspace: &Workspace,
        catalogue: &mut Catalogue,
        time: Time,
    ) -> Result<(Self, BTreeMap<Subject, BTreeSet<String>>)> {
        let mut stock = Self::load(workspace, catalogue, time, day_of(time))?;
        let mut blocked = BTreeMap::new();
        let pending = workspace.pending();
        for product in catalogue.products() {
            let all = on_hand(&workspace::read_model::without_collecting(workspace), [product])?;
            let lots = stock.free.entry(product.clone()).or_default();
            let mut unfit = BTreeSet::new();
            for free in lots.iter() {
                let until = LotRecords::read(&pending, &free.lot)?.and_then(|records| records.certified_until());
                if until.is_some_and(|until| until < time) {
                    unfit.insert(free.lot.clone());
                }
            }
            lots.retain(|free| !unfit.contains(&free.lot));
            // Returns go first, since each is a stock of its own to count.
            lots.make_contiguous()
                .order_by_key(|free| (free.priority, free.received_in.is_none()));
            let left_out = all
                .into_iter()
                .map(|held| held.lot)
                .filter(|lot| lots.iter().all(|free| free.lot != *lot))
                .map(|lot| carton_number(&pending, &lot));
            blocked.insert(product.clone(), left_out.collect::<Result<BTreeSet<String>>>()?);
        }
        for shipped in event_shipments::read(workspace, None, None)? {
            if let Some(lots) = stock.free.get_mut(&shipped.product)
                && let Some(article) = catalogue.article(&shipped.product)
            {
                put_last(lots, &shipped, article.unit);
            }
        }
        Ok((stock, blocked))
    }
}
