//! Lets a packing take single items (pieces with a serial number) once the lots run out, or if a row names them.

use super::{Stock, StockLot, lot_origin};
use crate::packing::rows::Cartons;
use crate::shipments::catalogue::Catalogue;
use base::error::Result;
use goods::supply_chain::inventory::picking::Priority;
use goods::supply_chain::stock_books::items::{self, FreeItem, PIECE};
use ledger::{Subject, Time};
use std::collections::{BTreeMap, BTreeSet};
use systems::{HasSubjectType, SubjectType};
use workspace::query::names::number_of;
use workspace::query::pending::PendingView;

/// What cartons take of a product.
#[derive(Default)]
struct Need<'a> {
    millionths: i64,
    has_fractions: bool,
    named: BTreeSet<&'a str>,
}

impl Stock {
    pub(crate) fn has_items(&self, product: &Subject) -> bool {
        let mut free = self.free.get(product).into_iter().flatten();
        free.any(|held| held.lot.is_a(SubjectType::Item))
    }

    /// Adds the items that were made by `time` to the end of the picking order, where the cartons need them.
    pub(crate) fn add_items(
        &mut self,
        pending: &PendingView<'_>,
        catalogue: &mut Catalogue,
        cartons: &[Cartons],
        time: Time,
    ) -> Result<()> {
        let mut needs = BTreeMap::<_, Need<'_>>::new();
        for range in cartons {
            for (product, each) in &range.contents {
                let amount = each.millionths_in(each.unit);
                let need = needs.entry((product, each.unit)).or_default();
                need.millionths = need
                    .millionths
                    .saturating_add(amount.saturating_mul(range.count().into()));
                need.has_fractions |= amount % PIECE != 0;
                need.named
                    .extend(range.lots.get(product).map(|named| named.number.as_str()));
            }
        }
        for ((product, unit), need) in needs {
            let is_covered_by_lots = need.named.is_empty() && need.millionths <= self.held(product);
            // An item cannot be divided among cartons.
            if need.has_fractions || is_covered_by_lots {
                continue;
            }
            let lots = self.free.entry(product.clone()).or_default();
            // Items that a voided packing gave back are in the picking order already.
            let freed = BTreeSet::from_iter(lots.iter().map(|known| known.lot.clone()));
            let is_named = |item: &Subject| need.named.contains(number_of(item).as_str());
            for FreeItem { item, lot, made } in items::free(pending, product, time, need.millionths, is_named)? {
                let Some(state) = pending.state(&item)?.filter(|_| !freed.contains(&item)) else {
                    continue;
                };
                catalogue.add_goods(item.clone(), product.clone(), lot_origin(pending, &item, &state)?);
                lots.push_back(StockLot {
                    lot: item,
                    found_with: Some(lot),
                    received_in: None,
                    priority: Priority::of_lot(made),
                    unit,
                    left: PIECE,
                });
            }
        }
        Ok(())
    }
}
