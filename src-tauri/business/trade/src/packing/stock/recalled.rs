//! The recalled lots of the stock. They are never picked automatically. A row may name such a lot if the goods have
//! already left, because the recall must learn where they went.

use super::{Stock, StockLot};
use crate::packing::rows::Cartons;
use base::error::{ErrorCode, Result};
use goods::supply_chain::lot_identity::carton_number;
use goods::supply_chain::recalls::recall_cases;
use goods::supply_chain::recalls::recall_types::RecallStatus;
use ledger::Subject;
use std::collections::BTreeSet;
use workspace::open_ledger::Workspace;
use workspace::signing::late_entry::{self, LaterCount};

#[derive(Clone)]
pub(super) struct RecalledLot {
    pub(super) held: StockLot,
    /// The recall came well after the packing's date, or [`Stock::admit_recalled`] has lifted the block.
    pub(super) may_be_named: bool,
    /// A stock count after the packing's date that found this lot short.
    pub(super) short_count: Option<LaterCount>,
}

/// Adds to `lots` the recalled lots that a row names and may take. Returns a named lot that is blocked, if any.
pub(super) fn add_named<'a>(
    workspace: &Workspace,
    recalled: impl Iterator<Item = &'a mut RecalledLot>,
    lots: &mut Vec<&'a mut StockLot>,
    mut is_named: impl FnMut(&Subject) -> Result<bool>,
) -> Result<Option<Subject>> {
    let mut blocked = None;
    for entry in recalled {
        if !is_named(&entry.held.lot)? && !is_named(entry.held.labelled())? {
            continue;
        }
        if entry.may_be_named {
            if let Some(count) = &entry.short_count {
                late_entry::ask(workspace, count.clone());
            }
            lots.push(&mut entry.held);
        } else {
            blocked = Some(entry.held.lot.clone());
        }
    }
    Ok(blocked)
}

/// Refuses a row that needs a blocked lot, with the number of our recall that names it.
pub(super) fn refuse(workspace: &Workspace, blocked: Option<&Subject>, row: usize, number: &str) -> Result<()> {
    let Some(lot) = blocked else { return Ok(()) };
    let mut value = number.to_owned();
    for case in recall_cases::all(workspace)? {
        let is_named = case.details.scope.subjects.iter().any(|named| named == lot.as_str());
        if is_named && case.status() != RecallStatus::Withdrawn {
            value = format!("{number} ({})", case.details.number);
        }
    }
    Err(ErrorCode::PackingRecalled
        .at(&format!("rows.{row}.lot"))
        .with("value", value))
}

impl Stock {
    /// Lets rows name every recalled lot.
    pub(crate) fn admit_recalled(&mut self) {
        for entry in self.recalled.values_mut().flatten() {
            entry.may_be_named = true;
        }
    }

    /// Admits the blocked lots that rows name, if `has_left` says so of a product and lot number. Returns those.
    pub(crate) fn admit_named(
        &mut self,
        workspace: &Workspace,
        cartons: &[Cartons],
        has_left: impl Fn(&Subject, &str) -> bool,
    ) -> Result<BTreeSet<(Subject, String)>> {
        let pending = workspace.pending();
        let mut admitted = BTreeSet::new();
        for (product, entries) in &mut self.recalled {
            for entry in entries.iter_mut().filter(|entry| !entry.may_be_named) {
                let number = carton_number(&pending, &entry.held.lot)?;
                let mut named = cartons.iter().filter_map(|range| range.lots.get(product));
                if named.any(|lot| lot.number == number) && has_left(product, &number) {
                    entry.may_be_named = true;
                    admitted.insert((product.clone(), number));
                }
            }
        }
        self.has_released_blocked |= !admitted.is_empty();
        Ok(admitted)
    }

    /// Deducts what voided packages gave back to a recalled lot of ours. `prefer_freed` lists that amount as free.
    pub(super) fn deduct_recalled(&mut self, product: &Subject, lot: &Subject, mut amount: i64) {
        for entry in self.recalled.get_mut(product).into_iter().flatten() {
            if entry.held.lot == *lot && entry.held.received_in.is_none() {
                let share = amount.min(entry.held.left.max(0));
                entry.held.left -= share;
                amount -= share;
            }
        }
    }
}
