//! The recalled lots of the stock. None is picked, but a row may name one that has left: its recall must learn that.

use super::{Stock, StockLot};
use base::error::{ErrorCode, Result};
use goods::supply_chain::recalls::recall_cases;
use goods::supply_chain::recalls::recall_types::RecallStatus;
use ledger::Subject;
use workspace::open_ledger::Workspace;
use workspace::signing::late_entry::{self, LaterCount};

#[derive(Clone)]
pub(super) struct RecalledLot {
    pub(super) held: StockLot,
    pub(super) may_be_named: bool,
    /// The count since the packing that missed some of it.
    pub(super) short_count: Option<LaterCount>,
}

/// Adds to `lots` those that a row names and may take. Returns one that it names and may not take.
pub(super) fn add_named<'a>(
    workspace: &Workspace,
    recalled: impl Iterator<Item = &'a mut RecalledLot>,
    lots: &mut Vec<&'a mut StockLot>,
    mut is_named: impl FnMut(&Subject) -> Result<bool>,
) -> Result<Option<Subject>> {
    let mut blocked = None;
    for one in recalled {
        if !is_named(&one.held.lot)? && !is_named(one.held.labelled())? {
            continue;
        }
        if one.may_be_named {
            if let Some(count) = &one.short_count {
                late_entry::ask(workspace, count.clone());
            }
            lots.push(&mut one.held);
        } else {
            blocked = Some(one.held.lot.clone());
        }
    }
    Ok(blocked)
}

/// Refuses a row that needs a blocked lot, with the number of our recall that names it.
pub(super) fn refuse(workspace: &Workspace, blocked: Option<&Subject>, row: usize, number: &str) -> Result<()> {
    let Some(lot) = blocked else { return Ok(()) };
    let mut value = number.to_owned();
    for case in recall_cases::all(workspace)? {
        let is_named = case.details.scope.subjects.iter().any(|one| one == lot.as_str());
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
        for one in self.recalled.values_mut().flatten() {
            one.may_be_named = true;
        }
    }

    /// The lots of a product that are left out because they are recalled.
    pub(crate) fn recalled(&self, product: &Subject) -> Vec<&Subject> {
        let lots = self.recalled.get(product).into_iter().flatten();
        lots.filter(|one| one.held.left > 0).map(|one| &one.held.lot).collect()
    }

    /// Takes off what void packages gave back to a lot of ours, since that is listed as free.
    pub(super) fn deduct_recalled(&mut self, product: &Subject, lot: &Subject, mut amount: i64) {
        for one in self.recalled.get_mut(product).into_iter().flatten() {
            if one.held.lot == *lot && one.held.received_in.is_none() {
                let share = amount.min(one.held.left.max(0));
                one.held.left -= share;
                amount -= share;
            }
        }
    }
}
