//! Answers "What is left to ship, receive or invoice of an order?"
//!
//! - A sale has left to ship what is not packed yet or has not departed. Closing it drops the unpacked goods.
//! - A sale has left to invoice what its balance says, even after a cancellation.
//! - A purchase has left to receive what was ordered and not accepted; `purchases` calculates that.

use crate::billing::query::book::{OrderBook, sides_of};
use crate::billing::query::order::order_balance;
use crate::billing::types::OrderBalance;
use crate::orders::rest::Outstanding;
use crate::shipments::shipped::awaiting_departure;
use crate::shipments::shipped_of;
use crate::shipments::types::Shipped;
use crate::{consumers, purchases};
use base::error::{ErrorCode, Result};
use goods::concerns::Finder;
use goods::concerns::types::{Concern, ConcernKind};
use ledger::Subject;
use systems::RowStatus;
use systems::marketplace::state::OrderStage;
use systems::shared::goods::{PartyRef, Quantity};
use systems::shared::money::Money;
use systems::view::{OrderView, Row};
use workspace::hooks::home_entries::home_entry;
use workspace::hooks::home_types::{Home, HomeEntry};
use workspace::hooks::system::HomeColumn;
use workspace::open_ledger::Workspace;
use workspace::query::names;
use workspace::query::pending::PendingView;
use workspace::read_model::Derivation;

/// For each line, what is left to pack and what awaits its departure. A closed order has only the latter.
fn left_to_ship(workspace: &Workspace, view: &OrderView, shipped: &Shipped) -> Result<Vec<Quantity>> {
    let mut left = Vec::new();
    for (line, waiting) in shipped.lines.iter().zip(awaiting_departure(workspace, view, shipped)?) {
        let unit = line.open.unit;
        let to_pack = if view.closed { 0 } else { line.open.millionths_in(unit) };
        left.push(Quantity::from_millionths(to_pack.saturating_add(waiting), unit));
    }
    Ok(left)
}

/// Turns Home's task to ship an order into a warning if its goods are recalled.
///
/// Only the shown tasks are checked, and only while Home shows a recall: in the read model, each order would depend on
/// every movement of its lots. Errors are ignored, because unreadable goods have an entry of their own.
pub fn mark_recalled_orders(workspace: &Workspace, home: &mut Home) {
    // `code` names the task's message, so every kind of recall task has the word in it.
    let is_of_recall = |task: &HomeEntry| task.code.contains("recall");
    if !home.now.iter().any(is_of_recall) && !home.further_entries().any(|task| is_of_recall(task)) {
        return;
    }
    let mut finder = Finder::new(workspace);
    let is_recall = |concern: &Concern| matches!(concern.kind, ConcernKind::Recall | ConcernKind::MaterialRecall);
    let mut mark = |task: &mut HomeEntry| {
        if task.code == "order-to-ship"
            && let Some(order) = &task.subject
            && finder
                .of(order)
                .is_ok_and(|concerns| concerns.found.iter().any(is_recall))
        {
            "order-with-recall".clone_into(&mut task.code);
        }
    };
    home.entries().for_each(&mut mark);
    home.further_entries().for_each(mark);
}

/// Adds a task for a cancelled order whose goods are still packed: they may yet leave, and are missing from the stock.
pub(crate) fn remind_of_cancelled_goods(derivation: &Derivation<'_>, view: &OrderView) -> Result<()> {
    if view.stage == OrderStage::Cancelled {
        let shipped = shipped_of(derivation.workspace, view)?;
        let packed = awaiting_departure(derivation.workspace, view, &shipped)?;
        if packed.iter().any(|amount| *amount > 0) {
            derivation.add_task(HomeColumn::Now, home_entry("cancelled-order-packed", None, None, &[]));
        }
    }
    Ok(())
}

impl Outstanding {
    /// What is left of our sale or purchase. Empty for a consumer's order, and for an order between other firms.
    pub fn read(pending: &PendingView<'_>, order: &Subject) -> Result<Self> {
        if consumers::is_shop_subject(pending, order)? {
            return Ok(Self::default());
        }
        let workspace = pending.workspace;
        let us = PartyRef::Party(workspace.party());
        match sides_of(pending, order)? {
            Some((seller, _)) if seller == us => {
                let book = OrderBook::find(pending, order)?.ok_or(ErrorCode::DetailsNotHere)?;
                let row = names::row(workspace, order)?;
                Self::of_sale(workspace, &row, &book.view, order_balance(pending, &book)?.as_ref())
            }
            Some((_, buyer)) if buyer == us => purchases::outstanding(workspace, order),
            _ => Ok(Self::default()),
        }
    }

    /// What is left of our sale. Only an agreed one has goods to ship, but a cancelled one may still need an invoice.
    pub(crate) fn of_sale(
        workspace: &Workspace,
        row: &Row,
        view: &OrderView,
        balance: Option<&OrderBalance>,
    ) -> Result<Self> {
        let mut left = Self::default();
        // The status counts too: a shipment without a packing list has no quantities, but delivers the order.
        let is_delivered = view.complete || row.has_status(RowStatus::Delivered);
        if view.stage == OrderStage::Agreed && !is_delivered {
            let shipped = shipped_of(workspace, view)?;
            left.lines = left_to_ship(workspace, view, &shipped)?;
            // If everything was packed and the customer has counted it all, what is left was missing or rejected.
            left.is_shortfall = shipped.is_whole() && view.shipments.iter().all(|shipment| shipment.counted);
        }
        if matches!(view.stage, OrderStage::Agreed | OrderStage::Cancelled) {
            // A balance for which this device lacks an amount may be wrong. A priced order then says that it is
            // incomplete instead of stating a figure.
            let balance = balance.filter(|balance| balance.is_incomplete.is_none());
            left.is_incomplete = view.prices.is_some() && balance.is_none();
            left.uninvoiced = balance.filter(|balance| balance.uninvoiced > 0).map(|balance| Money {
                amount: balance.uninvoiced,
                currency: balance.currency.clone(),
            });
        }
        Ok(left)
    }
}
