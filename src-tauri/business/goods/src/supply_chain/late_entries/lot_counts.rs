//! Finds the counts that cover a stock. A person counts a whole lot, but only the deliveries that the books had on hand
//! get a record. So the count of one delivery also speaks for those that have none on that day.

use super::recount::StoredCount;
use crate::supply_chain::stock_books::shelves;
use crate::supply_chain::stocks::{Stock, stock_model};
use base::error::Result;
use base::sort::IndirectSort;
use chrono::NaiveDate;
use ledger::Subject;
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use workspace::open_ledger::Workspace;

/// The counts from a day on.
pub(crate) struct LotCounts {
    since: NaiveDate,
    /// The counted stocks, by product and carton number.
    counted: BTreeMap<Subject, BTreeMap<String, Vec<Stock>>>,
}

impl LotCounts {
    pub(crate) const fn since(day: NaiveDate) -> Self {
        Self {
            since: day,
            counted: BTreeMap::new(),
        }
    }

    /// The counted stocks with the same product and carton number as `stock`. Empty if `stock` has not arrived.
    fn counted_deliveries(&mut self, workspace: &Workspace, stock: &Stock) -> Result<Vec<Stock>> {
        let model = stock_model(workspace)?;
        let pending = workspace.pending();
        let mut balances = model.stock_balances(&stock.lot, true)?.into_iter();
        let own = balances.find(|balance| balance.received_in == stock.received_in);
        let Some(own) = own.filter(shelves::has_arrived) else {
            return Ok(Vec::new());
        };
        let by_number = match self.counted.entry(own.product) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => {
                let mut by_number = BTreeMap::<String, Vec<Stock>>::new();
                for (lot, received_in) in model.counted_since(Some(new.key()), self.since)? {
                    let number = shelves::shelf_number(&pending, &lot)?;
                    by_number.entry(number).or_default().push(Stock { lot, received_in });
                }
                new.insert(by_number)
            }
        };
        let number = shelves::shelf_number(&pending, &stock.lot)?;
        Ok(by_number.get(&number).cloned().unwrap_or_default())
    }

    /// The counts that cover a stock, oldest first: its own, and for each other day on which its lot was counted, the
    /// count of one other delivery.
    pub(crate) fn of(&mut self, workspace: &Workspace, stock: &Stock) -> Result<Vec<StoredCount>> {
        let mut counts = StoredCount::all(workspace, stock)?;
        let mut days = BTreeSet::from_iter(counts.iter().map(|stored| stored.count.day()));
        for other in self.counted_deliveries(workspace, stock)? {
            let others = StoredCount::all(workspace, &other)?.into_iter();
            counts.extend(others.filter(|stored| days.insert(stored.count.day())));
        }
        counts.retain(|stored| stored.count.day() >= self.since);
        counts.order_by_key(|stored| stored.count.at.time);
        Ok(counts)
    }
}
