//! Fills in the quantities that we hold in the list rows of lots.
//!
//! A row starts with the ledger's balance, which is that of the lot's owner. Our stock may differ, since it also covers
//! what was delivered to us: a stock with `received_in` is one such delivery.

use crate::supply_chain::stock_books::stock::{OWN, RECEIVED, packable_amount};
use base::convert::parse_subject;
use base::error::Result;
use ledger::Subject;
use node::model::{ReadModel, StockBalance};
use node::{RowPage, RowQuery};
use serde::Serialize;
use std::collections::BTreeSet;
use systems::shared::goods::Quantity;
use systems::view::Row;
use systems::{HasSubjectType, SubjectType};
use ts_rs::TS;
use workspace::open_ledger::Workspace;
use workspace::read_model;

/// Widens a query for our own goods to those that were delivered to us.
fn include_received(workspace: &Workspace, query: &mut RowQuery) -> Result<()> {
    let Some(kind) = query.type_filter.first() else {
        return Ok(());
    };
    let mut received = Vec::new();
    for (goods, _) in RECEIVED.targets(workspace, kind.name())? {
        let goods = parse_subject(&goods)?;
        if goods.owner() != Some(workspace.party()) {
            received.push(goods);
        }
    }
    if !received.is_empty() {
        let own = OWN.subjects(workspace, kind.name())?;
        let mut among: Vec<Subject> = own.into_iter().chain(received).collect();
        if let Some(wanted) = query.among.take().map(BTreeSet::from_iter) {
            among.retain(|goods| wanted.contains(goods));
        }
        query.among = Some(among);
        // `among` takes the place of the filter by owner, which would drop the received goods.
        query.by.clear();
    }
    Ok(())
}

fn current_stocks(workspace: &Workspace) -> Result<ReadModel<'_>> {
    read_model::current(workspace, read_model::STOCK_TYPES)
}

/// Gives a row the sum of our stocks of its lot, if there are any.
fn set_quantity(stocks: &[StockBalance], row: &mut Row) {
    // The row shows where the lot's last shipment is, but stock that we kept from another delivery is not there.
    let is_kept = stocks
        .iter()
        .any(|stock| stock.received_in.is_some() && stock.millionths > 0);
    let mut deliveries = stocks.iter().filter_map(|stock| stock.received_in.as_ref());
    if is_kept
        && let Some(last) = &row.shipment
        && deliveries.all(|delivery| delivery != last)
    {
        row.place = None;
    }
    if let Some(first) = stocks.first() {
        let sum = stocks.iter().map(packable_amount).fold(0, i64::saturating_add);
        row.quantity = Some(Quantity::from_millionths(sum, first.unit));
    }
}

/// Sets the quantity on the page of our lot. Deliveries of the lot to us are left out, since the page lists them apart.
pub fn show_own_stock(workspace: &Workspace, subject: &Subject, row: &mut Row) -> Result<()> {
    if subject.is_a(SubjectType::Lot) && subject.owner() == Some(workspace.party()) {
        let mut stocks = current_stocks(workspace)?.stock_balances(subject, true)?;
        stocks.retain(|stock| stock.received_in.is_none());
        set_quantity(&stocks, row);
    }
    Ok(())
}

/// A page of goods, with the quantities that we hold. Other firms' lots keep their owner's balance unless `our_stock`.
pub fn rows(workspace: &Workspace, mut query: RowQuery, our_stock: bool) -> Result<RowPage> {
    let model = current_stocks(workspace)?;
    let us = workspace.party();
    if our_stock && query.by == us.to_string() {
        include_received(workspace, &mut query)?;
    }
    query.is_our_stock = our_stock;
    let mut page = read_model::rows(workspace, &query)?;
    for row in page.rows.iter_mut().filter(|row| row.is_a(SubjectType::Lot)) {
        let lot = row.subject.clone();
        if lot.owner() != Some(us) {
            if !our_stock {
                continue;
            }
            // The owner's balance is not our stock, and lacks the sales that it finished before it joined.
            row.quantity = None;
        }
        set_quantity(&model.stock_balances(&lot, true)?, row);
    }
    Ok(page)
}

/// What we have left of one delivery of a lot.
#[derive(Clone, Debug, Serialize, TS)]
pub struct ReceivedStock {
    /// The shipment that brought it.
    pub shipment: Subject,
    /// How much.
    pub left: Quantity,
}

/// The first delivery of a lot of which something is left, unless the lot is ours and has stock of its own.
pub fn first_received(workspace: &Workspace, lot: &Subject) -> Result<Option<ReceivedStock>> {
    if !lot.is_a(SubjectType::Lot) {
        return Ok(None);
    }
    // The lot's own stock comes first.
    let mut stocks = current_stocks(workspace)?.stock_balances(lot, false)?.into_iter();
    Ok(stocks.find(|stock| packable_amount(stock) > 0).and_then(|stock| {
        Some(ReceivedStock {
            shipment: stock.received_in?,
            left: Quantity::from_millionths(stock.millionths, stock.unit),
        })
    }))
}
