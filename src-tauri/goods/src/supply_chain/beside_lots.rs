//! Finds what the balances of lots do not tell of today's stock: single items, and goods that only EPCIS events shipped.
//!
//! Both stand beside the balances. Counts and picking work on loose pieces, and an event may repeat a shipment.

use super::counts::{Stock, stock_model};
use crate::events::event::amount_in;
use crate::events::links::EventLinks;
use base::error::Result;
use ledger::Subject;
use node::model::StockBalance;
use std::collections::{BTreeMap, BTreeSet, HashSet};
use systems::State;
use systems::shared::goods::{PartyRef, Quantity};
use systems::shared::reservation::expand;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::read_model::Role;
use workspace::reads::if_here;

/// Our lots that have single items, under the empty target.
pub(super) const WITH_ITEMS: Role = Role::new("lot-with-items", &["lot"]);
const PIECE: i64 = 1_000_000;

/// The figures of a product, with a quantity for each lot that has any.
#[derive(Default)]
pub(super) struct BesideLots {
    pub items: Vec<Quantity>,
    pub shipped_by_events: Vec<Quantity>,
}

/// Whether an item was never packed, or has come back.
fn is_with_us(pending: &PendingView<'_>, item: &Subject) -> Result<bool> {
    let state = pending.signed_state(item)?;
    let Some(State::Serial(item)) = state.as_deref() else {
        return Ok(false);
    };
    let Some(last) = item.links.iter().find(|link| link.type_name() == "shipment") else {
        return Ok(!item.void);
    };
    let us = PartyRef::Party(pending.workspace.party());
    let shipment = pending.signed_state(last)?;
    Ok(matches!(shipment.as_deref(), Some(State::Shipment(sent)) if sent.consignee == us && sent.is_with_consignee()))
}

/// In millionths, as all amounts here. The shipments tell which items have left, so only those that were ever sent to us
/// are read one by one.
fn items_on_hand(pending: &PendingView<'_>, lot: &Subject) -> Result<i64> {
    let node = &pending.workspace.node;
    let us = PartyRef::Party(pending.workspace.party());
    let mut sent_out = HashSet::<Subject>::new();
    let mut sent_to_us = HashSet::<Subject>::new();
    for shipment in node.shipments_of_items(lot)? {
        let Some(state) = pending.signed_state(&shipment)? else {
            continue;
        };
        let contents = expand(&state, |part| pending.signed_state(part))?.links;
        if state.shipment().is_some_and(|facts| *facts.consignee == us) {
            sent_to_us.extend(contents);
        } else {
            sent_out.extend(contents);
        }
    }
    let mut sum = 0;
    for item in node.derived_from(lot)?.iter().filter(|one| one.type_name() == "item") {
        let is_held = if sent_to_us.contains(item) {
            is_with_us(pending, item)?
        } else {
            !sent_out.contains(item)
        };
        sum += PIECE * i64::from(is_held);
    }
    Ok(sum)
}

/// A count has deducted what left before it.
fn shipped_since_count(pending: &PendingView<'_>, events: &EventLinks, stock: &StockBalance) -> Result<i64> {
    let entries = Stock::new(&stock.lot, stock.received_in.as_ref()).entries(pending)?;
    let counts = entries.iter().filter(|(_, entry)| entry.counted.is_some());
    let counted = counts.map(|(_, entry)| entry.at.time).max();
    let deliveries = events.deliveries(&stock.lot).iter();
    Ok(deliveries
        .filter(|delivery| Some(delivery.at.time) > counted)
        .filter_map(|delivery| amount_in(delivery.quantity.as_ref()?, stock.unit))
        .fold(0, i64::saturating_add))
}

/// By product, for one product or lot or else for all.
pub(super) fn read(workspace: &Workspace, goods: Option<&Subject>) -> Result<BTreeMap<Subject, BesideLots>> {
    let pending = PendingView::new(workspace);
    let model = stock_model(workspace)?;
    let events = if_here(EventLinks::load(workspace))?.unwrap_or_default();
    let with_items = WITH_ITEMS.subjects(workspace, "")?;
    let mut lots = BTreeSet::from_iter(with_items.iter().chain(events.shipped_lots()));
    if let Some(goods) = goods.filter(|_| !lots.is_empty()) {
        let wanted = BTreeSet::from_iter(model.stock_balances(goods, true)?.into_iter().map(|stock| stock.lot));
        lots.retain(|lot| wanted.contains(*lot));
    }
    let mut found = BTreeMap::<Subject, BesideLots>::new();
    for lot in lots {
        let stocks = model.stock_balances(lot, true)?;
        let Some(first) = stocks.first() else { continue };
        let items = items_on_hand(&pending, lot)?;
        let held = stocks
            .iter()
            .map(|stock| stock.millionths)
            .fold(items, i64::saturating_add);
        let shipped = shipped_since_count(&pending, &events, first)?.min(held);
        if items > 0 || shipped > 0 {
            let quantity = |amount: i64| (amount > 0).then(|| Quantity::from_millionths(amount, first.unit));
            let figures = found.entry(first.product.clone()).or_default();
            figures.items.extend(quantity(items));
            figures.shipped_by_events.extend(quantity(shipped));
        }
    }
    Ok(found)
}

/// A lot of this product of which we hold single items.
pub fn lot_with_items(pending: &PendingView<'_>, product: &Subject) -> Result<Option<Subject>> {
    for lot in WITH_ITEMS.subjects(pending.workspace, "")? {
        let is_of_product = pending
            .try_state(&lot)?
            .is_some_and(|state| state.links().contains(product));
        if is_of_product && items_on_hand(pending, &lot)? > 0 {
            return Ok(Some(lot));
        }
    }
    Ok(None)
}
