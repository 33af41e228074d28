//! Gives the rows of lots the quantities that we hold.

use super::counts::Stock;
use super::stock::{OWN, RECEIVED, packable_amount};
use crate::supply_chain::receiving::receipts;
use base::convert::parse_subject;
use base::error::Result;
use base::sort::IndirectSort;
use ledger::Subject;
use node::{RowPage, RowQuery};
use serde::Serialize;
use std::collections::BTreeSet;
use systems::shared::goods::Quantity;
use systems::view::Row;
use ts_rs::TS;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::read_model;
use workspace::reads::if_here;

/// Widens a query for our own goods to those that were delivered to us.
fn include_received(workspace: &Workspace, query: &mut RowQuery) -> Result<()> {
    let Some(kind) = query.type_filter.first() else {
        return Ok(());
    };
    let mut received = RECEIVED.targets(workspace, kind)?;
    let ours = format!("{kind}:{}:", workspace.party());
    received.retain(|(goods, _)| !goods.starts_with(&ours));
    if !received.is_empty() {
        let own = OWN.subjects(workspace, kind)?;
        let received = received.into_iter().map(|(goods, _)| goods);
        let wanted = query.among.take().map(BTreeSet::from_iter);
        let all = own.iter().map(Subject::to_string).chain(received);
        query.among = Some(
            all.filter(|one| wanted.as_ref().is_none_or(|wanted| wanted.contains(one)))
                .collect(),
        );
        query.by.clear();
    }
    Ok(())
}

/// Gives a row the sum of our stocks. While the model is rebuilt, the lot's own balance stands for its first stock.
fn set_quantity(workspace: &Workspace, lot: &Subject, row: &mut Row, is_current: bool) -> Result<()> {
    // The lot's own stock comes first.
    let stocks = workspace.node.read_model().stock_balances(lot, true)?;
    // What we have kept of a delivery is not where a later shipment has taken the rest.
    let is_kept = stocks
        .iter()
        .any(|stock| stock.received_in.is_some() && stock.millionths > 0);
    let mut deliveries = stocks.iter().filter_map(|stock| stock.received_in.as_ref());
    if is_kept
        && row
            .shipment
            .as_deref()
            .is_some_and(|last| deliveries.all(|came| came.as_str() != last))
    {
        row.place = None;
    }
    for stock in stocks {
        let before = match stock.received_in {
            Some(_) => row.quantity.as_ref().map_or(0, |left| left.millionths_in(stock.unit)),
            None if is_current => 0,
            None => continue,
        };
        let sum = before.saturating_add(packable_amount(&stock));
        row.quantity = Some(Quantity::from_millionths(sum, stock.unit));
    }
    Ok(())
}

/// Takes what is missing or rejected off the ledger's balance in the row of one of our lots.
pub fn deduct_withheld(pending: &PendingView<'_>, subject: &Subject, row: &mut Row) -> Result<()> {
    if subject.type_name() == "lot"
        && subject.owner() == Some(pending.workspace.party())
        && let Some(balance) = &mut row.quantity
        && let Some(withheld) = if_here(receipts::outcome(pending, &Stock::new(subject, None)))?.flatten()
    {
        let usable = balance.millionths_in(balance.unit).saturating_sub(withheld.total());
        *balance = Quantity::from_millionths(usable.max(0), balance.unit);
    }
    Ok(())
}

/// Brings the stocks up to date, unless that is a rebuild, for which no page waits.
fn catch_up(workspace: &Workspace) -> Result<bool> {
    let types = ["lot", "shipment", "reservation"];
    if read_model::is_far_behind(workspace, &types)? {
        Ok(false)
    } else {
        read_model::current(workspace, &types).map(|_| true)
    }
}

/// A page of goods, with the quantities that we hold.
pub fn rows(workspace: &Workspace, mut query: RowQuery, our_stock: bool) -> Result<RowPage> {
    let is_current = catch_up(workspace)?;
    let us = workspace.party();
    let is_only_ours = query.by == us.to_string();
    if our_stock && is_current && is_only_ours {
        include_received(workspace, &mut query)?;
    }
    // The table sorts by the owners' balances. Where ours may differ, all rows are read and sorted here.
    let mut received = BTreeSet::new();
    let mut window = None;
    if is_current && query.sort == "quantity" && query.type_filter == ["lot"] {
        received.extend(RECEIVED.targets(workspace, "lot")?.into_iter().map(|(lot, _)| lot));
        if !received.is_empty() || (our_stock && !is_only_ours && workspace.is_alliance()) {
            window = Some((query.offset as usize, query.limit as usize));
            (query.offset, query.limit) = (0, u32::MAX);
        }
    }
    let mut page = read_model::rows(workspace, &query)?;
    for row in page.rows.iter_mut().filter(|row| row.r#type == "lot") {
        let lot = parse_subject(&row.subject)?;
        if lot.owner() != Some(us) {
            if !our_stock {
                continue;
            }
            // The owner's balance is not our stock, and lacks the sales that it finished before it joined.
            row.quantity = None;
        }
        if window.is_none() || received.contains(&row.subject) {
            set_quantity(workspace, &lot, row, is_current)?;
        }
    }
    if let Some((offset, limit)) = window {
        let sign = if query.descending { -1 } else { 1 };
        page.rows
            .order_by_key(|row| sign * row.quantity.as_ref().and_then(Quantity::millionths).unwrap_or(-1));
        page.rows = page.rows.into_iter().skip(offset).take(limit).collect();
    }
    Ok(page)
}

/// What we have left of one delivery of a lot.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ReceivedStock {
    /// The shipment that brought it.
    pub shipment: String,
    /// How much.
    pub left: Quantity,
}

/// The first delivery of a lot of which something is left, unless the lot is ours and has stock of its own.
pub fn first_received(workspace: &Workspace, lot: &Subject) -> Result<Option<ReceivedStock>> {
    if lot.type_name() != "lot" {
        return Ok(None);
    }
    if !catch_up(workspace)? {
        return Ok(None);
    }
    // The lot's own stock comes first.
    let mut stocks = workspace.node.read_model().stock_balances(lot, false)?.into_iter();
    Ok(stocks.find(|stock| packable_amount(stock) > 0).and_then(|stock| {
        Some(ReceivedStock {
            shipment: stock.received_in?.to_string(),
            left: Quantity::from_millionths(stock.millionths, stock.unit),
        })
    }))
}
