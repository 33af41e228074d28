//! Finds what we still hold of a purchase, and so can send back.
//!
//! A *stock* is what we hold of one lot from one source; `received_in` names the shipment if it came packed in one.

use super::types::{PurchasedStock, SupplierReturnable};
use crate::orders::query::load_order;
use crate::purchases::expected::goods_of;
use crate::purchases::sent_back::sent_back;
use crate::purchases::types::LotSource;
use crate::shipments::return_numbers::numbered_after;
use base::error::{ErrorCode, Result};
use goods::supply_chain::lot_identity::carton_number;
use goods::supply_chain::receiving::receipts;
use goods::supply_chain::stock_books::stock::on_hand;
use goods::supply_chain::stocks::{Stock, stock_model};
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::shared::goods::{PartyRef, Quantity};
use systems::view::OrderView;
use systems::{HasSubjectType, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::names::{self, number_of};
use workspace::query::pending::PendingView;
use workspace::query::shipments::shipment_view;

pub(super) fn load_purchase(workspace: &Workspace, order: &Subject) -> Result<OrderView> {
    let view = load_order(workspace, order)?;
    if names::resolve(workspace, &view.buyer)? != PartyRef::Party(workspace.party()) {
        return Err(ErrorCode::StockReturnNotBuyer.at("order").with("value", &view.number));
    }
    Ok(view)
}

/// The stocks that a shipment has brought for a purchase.
fn stocks_of(pending: &PendingView<'_>, order: &Subject, delivery: &Subject) -> Result<BTreeSet<Stock>> {
    let mut all = receipts::read(pending, delivery)?.into_iter();
    if let Some(receipt) = all.find(|receipt| receipt.order == *order) {
        return Ok(receipt.lines.iter().map(receipts::ReceiptLine::stock).collect());
    }
    // Without a receipt by lot, a supplier's lots are in stock once their shipment is delivered.
    let is_delivered = is_with_us(pending, delivery)?;
    let mut goods = goods_of(pending.workspace, delivery)?;
    goods.retain(|sent| sent.order.as_ref() == Some(order) && (is_delivered || sent.source == LotSource::Typed));
    let stocks = goods.iter().filter_map(|sent| {
        let received_in = (sent.source == LotSource::Packed).then_some(delivery);
        Some(Stock::new(sent.lot.as_ref()?, received_in))
    });
    Ok(stocks.collect())
}

fn is_with_us(pending: &PendingView<'_>, delivery: &Subject) -> Result<bool> {
    let state = pending.state(delivery)?;
    Ok(matches!(state.as_deref(), Some(State::Shipment(state)) if state.is_with_consignee()))
}

/// What is left of a stock. `None` if nothing is, unless a count has missed goods that a late return may explain.
fn describe(pending: &PendingView<'_>, delivery: &Subject, stock: Stock) -> Result<Option<PurchasedStock>> {
    let mut balances = stock_model(pending.workspace)?
        .stock_balances(&stock.lot, true)?
        .into_iter();
    let Some(balance) = balances.find(|balance| balance.received_in == stock.received_in) else {
        return Ok(None);
    };
    // Rejected goods are `blocked`. The rest counts as accepted, even if it is not usable yet.
    let accepted = balance.millionths + balance.awaiting_delivery + balance.in_transit;
    let entries = stock.entries(pending)?;
    let is_counted_short = entries
        .iter()
        .any(|(_, entry)| entry.counted.is_some() && entry.taken() > 0);
    if accepted + balance.blocked == 0 && !is_counted_short {
        return Ok(None);
    }
    let number = carton_number(pending, &stock.lot)?;
    let awaits_delivery = match &stock.received_in {
        Some(shipment) => !is_with_us(pending, shipment)?,
        None => false,
    };
    let product = Some(&balance.product).filter(|product| product.is_a(SubjectType::Product));
    Ok(Some(PurchasedStock {
        delivery: delivery.clone(),
        number,
        article: product.map(number_of).unwrap_or_default(),
        rejected: Quantity::from_millionths(balance.blocked, balance.unit),
        accepted: Quantity::from_millionths(accepted, balance.unit),
        awaits_delivery,
        counted_short: is_counted_short.then_some(true),
        lot: stock.lot,
        received_in: stock.received_in,
    }))
}

/// Whether a shipment has brought back goods of a lot that we had sent out.
fn is_customer_return(pending: &PendingView<'_>, lot: &Subject, shipment: &Subject) -> Result<bool> {
    let us = pending.workspace.party();
    // A lot of our own can reach us in a shipment only by coming back.
    if lot.owner() == Some(us) {
        return Ok(true);
    }
    let view = shipment_view(pending, shipment)?;
    for content in view.packages.iter().flat_map(|package| &package.contents) {
        if content.subject == *lot
            && let Some(source) = &content.received_in
            && let Some(State::Shipment(sent)) = pending.state(source)?.as_deref()
            && sent.consignor == PartyRef::Party(us)
        {
            return Ok(true);
        }
    }
    Ok(false)
}

/// What is left of each delivery, then what customers have returned of its lots.
pub(super) fn held_goods(pending: &PendingView<'_>, order: &OrderView) -> Result<Vec<PurchasedStock>> {
    let subject = &order.subject;
    let mut found = Vec::new();
    let mut deliveries = BTreeMap::<Subject, Subject>::new();
    let mut delivered = BTreeSet::<Stock>::new();
    for tracked in &order.shipments {
        let delivery = &tracked.subject;
        for stock in stocks_of(pending, subject, delivery)? {
            deliveries.insert(stock.lot.clone(), delivery.clone());
            delivered.insert(stock.clone());
            found.extend(describe(pending, delivery, stock)?);
        }
    }
    for held in on_hand(pending.workspace, deliveries.keys())? {
        let stock = Stock::new(&held.lot, held.received_in.as_ref());
        if !delivered.contains(&stock)
            && let Some(shipment) = &held.received_in
            && let Some(delivery) = deliveries.get(&held.lot)
            && is_customer_return(pending, &held.lot, shipment)?
        {
            found.extend(describe(pending, delivery, stock)?);
        }
    }
    Ok(found)
}

pub(super) fn read(workspace: &Workspace, order: &Subject) -> Result<SupplierReturnable> {
    let view = load_purchase(workspace, order)?;
    let pending = workspace.pending();
    let mut returns = Vec::new();
    for shipment in numbered_after(workspace, order)?.0 {
        returns.extend(sent_back(&pending, &view, &shipment)?);
    }
    Ok(SupplierReturnable {
        goods: held_goods(&pending, &view)?,
        returns,
    })
}
