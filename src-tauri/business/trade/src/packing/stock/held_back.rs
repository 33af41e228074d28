//! Lists the lots that are in the books but not picked, and releases one from which goods are said to be.

use super::{Stock, StockLot};
use crate::packing::types::{HeldBecause, HeldLot};
use base::error::{ErrorCode, Result};
use base::sort::IndirectSort;
use goods::supply_chain::lot_identity::carton_number;
use goods::supply_chain::stock_books::items::lot_with_items;
use goods::supply_chain::stock_books::stock::on_hand;
use ledger::{Subject, Time};
use std::collections::BTreeMap;
use systems::State;
use systems::shared::goods::{Quantity, Unit};
use workspace::open_ledger::Workspace;
use workspace::signing::late_entry;

impl Stock {
    /// The lots with an obstacle, the gravest first.
    fn obstructed(&self, product: &Subject) -> impl Iterator<Item = (&StockLot, HeldBecause)> {
        let recalled = self.recalled.get(product).into_iter().flatten();
        let suspected = self.suspected.get(product).into_iter().flatten();
        let expired = self.expired.get(product).into_iter().flatten();
        let failed = self.failed.get(product).into_iter().flatten();
        recalled
            .map(|entry| (&entry.held, HeldBecause::Recalled))
            .chain(suspected.map(|(held, _)| (held, HeldBecause::Suspected)))
            .chain(expired.map(|(held, _)| (held, HeldBecause::Expired)))
            .chain(failed.map(|held| (held, HeldBecause::Failed)))
            .filter(|(held, _)| held.left > 0)
    }

    /// The lots that are on hand, but no candidates of a packing whose goods were made by `made_by`.
    fn out_of_reach(
        &self,
        workspace: &Workspace,
        product: &Subject,
        made_by: Time,
    ) -> Result<Vec<(Subject, HeldBecause)>> {
        let pending = workspace.pending();
        let mut found = Vec::new();
        for held in on_hand(workspace, [product])? {
            let is_younger = matches!(pending.state(&held.lot)?.as_deref(), Some(State::Lot(lot)) if lot.at > made_by);
            if is_younger && !self.made_later.contains(&held.lot) {
                found.push((held.lot, HeldBecause::Younger));
            }
        }
        let with_items = lot_with_items(&pending, product)?.filter(|_| !self.has_items(product));
        found.extend(with_items.map(|lot| (lot, HeldBecause::Items)));
        Ok(found)
    }

    /// The lots of a product that are held back, one for each carton number, the gravest first.
    pub(crate) fn held_back(
        &self,
        workspace: &Workspace,
        product: &Subject,
        unit: Unit,
        made_by: Time,
    ) -> Result<Vec<HeldLot>> {
        let pending = workspace.pending();
        let mut by_number = BTreeMap::<String, (HeldBecause, i64)>::new();
        for (held, reason) in self.obstructed(product) {
            let (_, sum) = by_number
                .entry(carton_number(&pending, &held.lot)?)
                .or_insert((reason, 0));
            *sum = sum.saturating_add(held.left);
        }
        for (lot, reason) in self.out_of_reach(workspace, product, made_by)? {
            by_number.entry(carton_number(&pending, &lot)?).or_insert((reason, 0));
        }
        let mut lots = Vec::from_iter(by_number.into_iter().map(|(lot, (reason, sum))| HeldLot {
            lot,
            quantity: (sum > 0).then(|| Quantity::from_millionths(sum, unit)),
            reason,
        }));
        lots.order_by_key(|held| held.reason);
        Ok(lots)
    }

    /// Puts a lot at the end of the picking order. Fails for one that no packing can take.
    pub(crate) fn release(&mut self, workspace: &Workspace, product: &Subject, lot: &HeldLot) -> Result<()> {
        let refusal = match lot.reason {
            HeldBecause::Failed => Some(ErrorCode::PackingLotFailed),
            HeldBecause::Younger => Some(ErrorCode::PackingLotYounger),
            HeldBecause::Items => Some(ErrorCode::PackingLotItems),
            HeldBecause::Recalled | HeldBecause::Suspected | HeldBecause::Expired => None,
        };
        if let Some(code) = refusal {
            return Err(code.at("rows").with("value", &lot.lot));
        }
        let pending = workspace.pending();
        let free = self.free.entry(product.clone()).or_default();
        let mut release = |held: &mut StockLot| -> Result<bool> {
            let is_meant = held.left > 0 && carton_number(&pending, &held.lot)? == lot.lot;
            if is_meant {
                free.push_back(held.clone());
                held.left = 0;
            }
            Ok(is_meant)
        };
        for entry in self.recalled.get_mut(product).into_iter().flatten() {
            if release(&mut entry.held)? {
                self.has_released_blocked |= !entry.may_be_named;
                if let Some(count) = &entry.short_count {
                    late_entry::ask(workspace, count.clone());
                }
            }
        }
        for (held, _) in self.suspected.get_mut(product).into_iter().flatten() {
            release(held)?;
        }
        for (held, _) in self.expired.get_mut(product).into_iter().flatten() {
            release(held)?;
        }
        Ok(())
    }

    /// Whether a lot was released that a recall keeps from being packed.
    pub(crate) const fn has_released_blocked(&self) -> bool {
        self.has_released_blocked
    }
}
