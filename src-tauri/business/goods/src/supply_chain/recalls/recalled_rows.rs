//! Marks rows as recalled where only a supplier's notice or one of our cases recalls the goods. The tables know only
//! the recalls on the ledger.
//!
//! A *notice* comes from a supplier on another ledger, and a *case* is a recall that we manage. Goods that only these
//! recall are recalled *off the ledger*.

use super::blocking::{recalled_off_ledger, stemming_from};
use base::convert::saturating_u32;
use base::error::Result;
use ledger::Subject;
use node::{RowPage, RowQuery};
use std::collections::{BTreeMap, BTreeSet};
use systems::view::Row;
use systems::{HasSubjectType, RowStatus, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::reads::if_on_this_device;

/// The name of the lists' filter for recalled goods.
const CHIP: &str = "recalled";

fn named_off_ledger(workspace: &Workspace) -> Result<BTreeSet<Subject>> {
    let recalled = if_on_this_device(recalled_off_ledger(workspace))?.unwrap_or_default();
    Ok(recalled.into_keys().collect())
}

/// Whether a row is of goods that exist and show no recall yet.
fn is_unmarked(row: &Row) -> bool {
    matches!(row.subject_type(), SubjectType::Lot | SubjectType::Item)
        && !row.recalled
        && !row.has_status(RowStatus::Cancelled)
}

/// Adds to each product's row the number of its lots that are recalled off the ledger.
fn add_lots(rows: &mut [Row], reached: &BTreeMap<Subject, u32>) {
    for row in rows
        .iter_mut()
        .filter(|row| row.is_a(SubjectType::Product) && !row.recalled)
    {
        if let Some(count) = reached.get(&row.subject) {
            row.recalled_lots = Some(row.recalled_lots.unwrap_or_default() + count);
        }
    }
}

/// Marks the rows, of any type, whose goods are recalled off the ledger.
pub fn mark(pending: &PendingView<'_>, rows: &mut [Row]) -> Result<()> {
    if rows.iter().any(|row| row.is_a(SubjectType::Product)) {
        add_lots(rows, &reached(pending.workspace, SubjectType::Product)?);
    }
    if !rows.iter().any(is_unmarked) {
        return Ok(());
    }
    let named = named_off_ledger(pending.workspace)?;
    for row in rows.iter_mut().filter(|row| is_unmarked(row)) {
        if !stemming_from(pending, [&row.subject], &named)?.is_empty() {
            row.inherit_recall();
        }
    }
    Ok(())
}

/// The goods of the `wanted` type that are recalled off the ledger, or made from such goods. A product has the number
/// of its affected lots; a lot or item has 1.
fn reached(workspace: &Workspace, wanted: SubjectType) -> Result<BTreeMap<Subject, u32>> {
    let mut open = Vec::from_iter(named_off_ledger(workspace)?);
    let mut seen = BTreeSet::new();
    let mut found = BTreeMap::<Subject, u32>::new();
    let mut lots = BTreeSet::new();
    while let Some(goods) = open.pop() {
        if matches!(
            goods.subject_type(),
            SubjectType::Product | SubjectType::Lot | SubjectType::Reservation
        ) && seen.insert(goods.clone())
        {
            let derived = workspace.node.derived_from(&goods)?.into_iter();
            // A lot may have a million items, so they are followed only if items are wanted.
            open.extend(derived.filter(|one| wanted == SubjectType::Item || !one.is_a(SubjectType::Item)));
        }
        if wanted != SubjectType::Product {
            if goods.is_a(wanted) {
                found.insert(goods, 1);
            }
        } else if goods.is_a(SubjectType::Item) {
            // A recalled item counts for the lot to which it links.
            if let Some(state) = workspace.confirmed_state(&goods)? {
                lots.extend(state.links());
            }
        } else if goods.is_a(SubjectType::Lot) {
            lots.insert(goods);
        }
    }
    if wanted == SubjectType::Product {
        return count_by_product(workspace, &lots);
    }
    Ok(found)
}

/// Counts lots by product, apart from those that the tables already count as recalled.
fn count_by_product(workspace: &Workspace, lots: &BTreeSet<Subject>) -> Result<BTreeMap<Subject, u32>> {
    let pending = workspace.pending();
    let mut found = BTreeMap::<Subject, u32>::new();
    let mut counted = BTreeMap::<Subject, BTreeSet<Subject>>::new();
    for lot in lots {
        if let Some(State::Lot(state)) = pending.state(lot)?.as_deref()
            && !state.void
            && let Some(product) = state.links.iter().find(|link| link.is_a(SubjectType::Product))
        {
            if !counted.contains_key(product) {
                let goods = workspace.node.with_outbox(|tables| tables.recalled_goods(product))?;
                counted.insert(product.clone(), BTreeSet::from_iter(goods));
            }
            if !counted[product].contains(lot) && workspace.node.recalled_items(product, lot)?.is_empty() {
                *found.entry(product.clone()).or_default() += 1;
            }
        }
    }
    Ok(found)
}

/// A page of products, lots or items. The filter "recalled" also counts the goods that are recalled off the ledger, and
/// lists them first.
pub fn page(workspace: &Workspace, mut query: RowQuery, read: impl Fn(RowQuery) -> Result<RowPage>) -> Result<RowPage> {
    let listed = query.type_filter.first().copied().unwrap_or(SubjectType::Unknown);
    let mut reached = reached(workspace, listed)?;
    reached.retain(|goods, _| query.among.as_ref().is_none_or(|among| among.contains(goods)));
    if reached.is_empty() {
        return read(query);
    }
    let of_reached = RowQuery {
        among: Some(reached.keys().cloned().collect()),
        chip: "all".to_owned(),
        offset: 0,
        limit: u32::MAX,
        ..query.clone()
    };
    // The rows that the tables' own filter would miss.
    let is_added = |row: &Row| {
        !row.recalled
            && row.recalled_lots.is_none()
            && !row.has_status(RowStatus::Cancelled)
            && reached.contains_key(&row.subject)
    };
    let mut added = read(of_reached)?.rows;
    added.retain(is_added);
    let count = saturating_u32(added.len() as u64);
    // The added rows come first, so the tables' rows begin `count` places later.
    let is_filtered = query.chip == CHIP;
    let offset = query.offset;
    let limit = query.limit;
    if is_filtered {
        query.offset = offset.saturating_sub(count);
    }
    let mut page = read(query)?;
    if is_filtered {
        page.rows.splice(..0, added.into_iter().skip(offset as usize));
        page.rows.truncate(limit as usize);
        page.total += count;
    }
    *page.chips.entry(CHIP.to_owned()).or_default() += count;
    for row in page
        .rows
        .iter_mut()
        .filter(|row| !row.is_a(SubjectType::Product) && is_added(row))
    {
        row.inherit_recall();
    }
    add_lots(&mut page.rows, &reached);
    Ok(page)
}
