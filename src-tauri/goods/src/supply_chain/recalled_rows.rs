//! Shows as recalled the lots and items that only a supplier's notice or a case of ours recalls. The tables know only
//! the ledger.

use super::blocking::{recalled_off_ledger, stemming_from};
use super::stock;
use base::convert::{parse_subject, saturating_u32};
use base::error::Result;
use ledger::Subject;
use node::{RowPage, RowQuery};
use std::collections::BTreeSet;
use systems::view::Row;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::reads::if_here;

const CHIP: &str = "recalled";

fn named(workspace: &Workspace) -> Result<BTreeSet<Subject>> {
    let recalled = if_here(recalled_off_ledger(workspace))?.unwrap_or_default();
    Ok(recalled.into_keys().collect())
}

fn is_unmarked(row: &Row) -> bool {
    matches!(row.r#type.as_str(), "lot" | "item") && !row.recalled && row.status != "cancelled"
}

/// Marks those among rows of any type.
pub fn mark(pending: &PendingView<'_>, rows: &mut [Row]) -> Result<()> {
    if !rows.iter().any(is_unmarked) {
        return Ok(());
    }
    let named = named(pending.workspace)?;
    for row in rows.iter_mut().filter(|row| is_unmarked(row)) {
        if !stemming_from(pending, [&parse_subject(&row.subject)?], &named)?.is_empty() {
            row.inherit_recall();
        }
    }
    Ok(())
}

/// The named goods and all lots that are made from them.
fn reached(workspace: &Workspace) -> Result<BTreeSet<String>> {
    let mut open = Vec::from_iter(named(workspace)?);
    let mut found = BTreeSet::new();
    while let Some(goods) = open.pop() {
        if matches!(goods.type_name(), "product" | "lot" | "reservation") && found.insert(goods.to_string()) {
            open.extend(workspace.node.derived_from(&goods)?);
        }
    }
    Ok(found)
}

/// A page of lots. The filter for recalled ones counts these too, and lists them first.
pub fn lots(workspace: &Workspace, mut query: RowQuery, our_stock: bool) -> Result<RowPage> {
    let mut reached = reached(workspace)?;
    reached.retain(|lot| query.among.as_ref().is_none_or(|among| among.contains(lot)));
    if reached.is_empty() {
        return stock::rows(workspace, query, our_stock);
    }
    let of_reached = RowQuery {
        among: Some(reached.iter().cloned().collect()),
        chip: "all".to_owned(),
        offset: 0,
        limit: u32::MAX,
        ..query.clone()
    };
    let is_added = |row: &Row| is_unmarked(row) && reached.contains(&row.subject);
    let mut added = stock::rows(workspace, of_reached, our_stock)?.rows;
    added.retain(is_added);
    let count = saturating_u32(added.len() as u64);
    let is_filtered = query.chip == CHIP;
    let offset = query.offset;
    let limit = query.limit;
    if is_filtered {
        query.offset = offset.saturating_sub(count);
    }
    let mut page = stock::rows(workspace, query, our_stock)?;
    if is_filtered {
        page.rows.splice(..0, added.into_iter().skip(offset as usize));
        page.rows.truncate(limit as usize);
        page.total += count;
    }
    *page.chips.entry(CHIP.to_owned()).or_default() += count;
    page.rows
        .iter_mut()
        .filter(|row| is_added(row))
        .for_each(Row::inherit_recall);
    Ok(page)
}
