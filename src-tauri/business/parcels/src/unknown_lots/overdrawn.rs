//! Corrects a packing that has overdrawn a stock: its excess moves to the lots that a person names.
//! If it took 10 from a lot that had only 7, it is voided and signed again with 7 of that lot and 3 of the named one.

use super::naming;
use super::shelf::{Shelf, Taken, add_carton, add_content};
use crate::selection::Signed;
use base::error::Result;
use goods::supply_chain::stocks::Stock;
use systems::logistics::records::{Content, Package, Packed};
use systems::shared::goods::Quantity;
use trade::dispatches::overdrawn::Overdraft;
use workspace::open_ledger::Workspace;
use workspace::signing::late_entry;
use workspace::signing::plan::Plan;

/// The new contents of one carton of a range. The overdrawn quantity comes from the named lots instead, and is deducted
/// from `overdrafts`.
fn refill(shelf: &mut Shelf, range: &Package, overdrafts: &mut [Overdraft], taken: &mut Taken) -> Result<Vec<Content>> {
    let mut contents = Vec::new();
    for mut content in range.contents.clone() {
        let stock = Stock::new(&content.subject, content.received_in.as_ref());
        if let Some(overdraft) = overdrafts.iter_mut().find(|one| one.stock == stock && one.excess > 0) {
            let packed = content.quantity.millionths_in(overdraft.unit);
            let moved = packed.min(overdraft.excess);
            overdraft.excess -= moved;
            content.quantity = Quantity::from_millionths(packed - moved, overdraft.unit);
            let quantity = Quantity::from_millionths(moved, overdraft.unit);
            for named in shelf.deduct(&overdraft.product, &quantity, None, taken)? {
                add_content(&mut contents, named);
            }
        }
        if content.quantity.value > 0 {
            add_content(&mut contents, content);
        }
    }
    Ok(contents)
}

/// Replaces the packing of `first`, and settles all its overdrafts. After an error the shelf is as before.
pub(super) fn replace(
    workspace: &Workspace,
    shelf: &mut Shelf,
    first: &Overdraft,
    all: &[Overdraft],
) -> Result<Signed> {
    let mut overdrafts = Vec::from_iter(all.iter().filter(|one| one.record == first.record).cloned());
    let mut left = shelf.part(overdrafts.iter().map(|one| &one.product));
    let mut taken = Taken {
        replaces_packing: true,
        ..Taken::at(first.packed.at.time)
    };
    let mut packages = Vec::new();
    for range in &first.packed.packages {
        let mut parts = Vec::new();
        for mark in range.marks() {
            let contents = refill(&mut left, range, &mut overdrafts, &mut taken)?;
            add_carton(&mut parts, range, mark, contents);
        }
        packages.extend(parts);
    }
    let packed = Packed {
        packages,
        reserved: None,
        ..first.packed.clone()
    };
    let changes = naming::replacement(&workspace.pending(), packed, &taken)?;
    // Unless the user says otherwise, a later stock count already reflects that the goods had left.
    let in_count = late_entry::answer(workspace).or(taken.is_counted_since.then_some(true));
    let signed = late_entry::answering(workspace, in_count, |workspace| {
        let mut correction = Plan::new(workspace);
        correction.is_replaced = true;
        correction.take_back(&first.record)?;
        for change in changes {
            correction.add(vec![change])?;
        }
        correction.into_records()
    })?;
    shelf.update(left);
    Ok(signed)
}
