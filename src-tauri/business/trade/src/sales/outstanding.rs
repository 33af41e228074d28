//! Collects what is left to ship, receive and invoice of an order, to list, filter and sort it by.

use crate::billing::query::book::{OrderBook, sides_of};
use crate::billing::query::order::order_balance;
use crate::billing::types::OrderBalance;
use crate::consumers::roles::ORDER_KIND;
use crate::packing::query::shipped_of;
use crate::packing::types::Shipped;
use crate::{consumers, purchases};
use base::error::{ErrorCode, Result};
use chrono::Days;
use goods::concerns::Finder;
use goods::concerns::types::{Concern, ConcernKind};
use goods::supply_chain::inventory::stock_totals::sum_by_unit;
use ledger::Subject;
use serde_json::json;
use systems::logistics::state::Stage;
use systems::marketplace::state::OrderStage;
use systems::shared::goods::{PartyRef, Quantity};
use systems::shared::money::Money;
use systems::view::{OrderView, Row};
use systems::{RowStatus, State};
use workspace::hooks::home_entries::{entry_with_party, home_entry};
use workspace::hooks::home_types::{Home, HomeEntry};
use workspace::hooks::system::HomeColumn;
use workspace::open_ledger::Workspace;
use workspace::query::pending::PendingView;
use workspace::query::{days, names};
use workspace::read_model::Derivation;

pub const SALES: &str = "sales";
pub const PURCHASES: &str = "purchases";
pub const UNSHIPPED: &str = "unshipped";
/// Unshipped, and late or due within [`SOON`].
pub const DUE_TO_SHIP: &str = "due-to-ship";
pub const UNRECEIVED: &str = "unreceived";
pub const UNINVOICED: &str = "uninvoiced";
/// The chips of business orders that only the read model can tell. They are targets of [`ORDER_KIND`].
pub const CHIPS: [&str; 6] = [SALES, PURCHASES, UNSHIPPED, DUE_TO_SHIP, UNRECEIVED, UNINVOICED];
pub const SORT_KEYS: &[&str] = &["outstanding", "uninvoiced", "delivery_by"];
const SOON: Days = Days::new(7);

/// What is left of a sale or purchase of ours.
#[derive(Default)]
pub struct Outstanding {
    pub is_purchase: bool,
    /// To ship or to receive, for each line; empty unless the order awaits goods.
    pub lines: Vec<Quantity>,
    /// All goods have left, so `lines` are those that the buyer misses or has rejected.
    is_shortfall: bool,
    /// Of a sale, if anything.
    pub uninvoiced: Option<Money>,
    /// This computer lacks an amount, so `uninvoiced` is unknown.
    pub is_incomplete: bool,
}

fn awaits_goods(view: &OrderView) -> bool {
    view.stage == OrderStage::Agreed && !view.closed
}

/// For each line, the millionths of its unit that are packed but have not departed.
pub(crate) fn awaiting_departure(workspace: &Workspace, view: &OrderView, shipped: &Shipped) -> Result<Vec<i64>> {
    let pending = workspace.pending();
    let mut sums = vec![0_i64; view.lines.len()];
    for (tracked, part) in view.shipments.iter().zip(&shipped.shipments) {
        if part.is_expected
            && tracked.arrived.is_none()
            && let Some(State::Shipment(sent)) = pending.state(&part.shipment)?.as_deref()
            && matches!(sent.stage, Stage::Planned | Stage::Packed)
        {
            for (sum, packed) in sums.iter_mut().zip(&part.quantities) {
                *sum = sum.saturating_add(packed.millionths_in(packed.unit));
            }
        }
    }
    Ok(sums)
}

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

/// The row cannot tell: it loses its due date once a part of the goods has arrived.
fn is_due_soon(derivation: &Derivation<'_>, view: &OrderView) -> bool {
    let eve = days::day_of_text(&view.by)
        .checked_sub_days(SOON)
        .and_then(|first| first.pred_opt());
    eve.is_some_and(|eve| derivation.is_day_past(eve))
}

/// An order without any shipment is on Home already, as an answer that we owe. So is a change that is on offer.
fn remind_of_rest(derivation: &Derivation<'_>, view: &OrderView, is_shortfall: bool) {
    let is_closing = is_shortfall && view.change.is_some();
    if !view.shipments.is_empty() && !is_closing {
        let row = derivation.row;
        let buyer = row.other.clone().unwrap_or_default();
        let code = if is_shortfall {
            "order-not-accepted"
        } else {
            "order-to-ship"
        };
        derivation.add_task(
            HomeColumn::Now,
            entry_with_party(code, row, Some(view.by.clone()), buyer),
        );
    }
}

/// Keeps Home from urging to ship recalled goods. Only the shown tasks are checked, and only beside a recall: as a
/// derivation, each order would depend on every movement of its lots. Unreadable goods have an entry of their own.
pub fn mark_recalled_orders(workspace: &Workspace, home: &mut Home) {
    let is_of_recall = |task: &HomeEntry| task.code.contains("recall");
    if !home.now.iter().any(is_of_recall) && !home.further_entries().any(|task| is_of_recall(task)) {
        return;
    }
    let mut finder = Finder::new(workspace);
    let is_recall = |concern: &Concern| matches!(concern.kind, ConcernKind::Recall | ConcernKind::MaterialRecall);
    let mut mark = |task: &mut HomeEntry| {
        if task.code == "order-to-ship"
            && let Some(order) = task.subject.as_deref().and_then(|text| text.parse::<Subject>().ok())
            && finder
                .of(&order)
                .is_ok_and(|concerns| concerns.found.iter().any(is_recall))
        {
            "order-with-recall".clone_into(&mut task.code);
        }
    };
    home.entries().for_each(&mut mark);
    home.further_entries().for_each(mark);
}

/// Cancelling an order does not unpack its goods, which may still leave and are missing from the stock.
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
    /// Nothing for a consumer's order, or for one between other firms.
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

    pub(crate) fn of_sale(
        workspace: &Workspace,
        row: &Row,
        view: &OrderView,
        balance: Option<&OrderBalance>,
    ) -> Result<Self> {
        let mut left = Self::default();
        // A shipment without a packing list has no quantities, but delivers the order.
        if view.stage == OrderStage::Agreed && !view.complete && !row.has_status(RowStatus::Delivered) {
            let shipped = shipped_of(workspace, view)?;
            left.lines = left_to_ship(workspace, view, &shipped)?;
            left.is_shortfall = shipped.is_whole() && view.shipments.iter().all(|shipment| shipment.counted);
        }
        if matches!(view.stage, OrderStage::Agreed | OrderStage::Cancelled) {
            let balance = balance.filter(|balance| balance.is_incomplete.is_none());
            left.is_incomplete = view.prices.is_some() && balance.is_none();
            left.uninvoiced = balance.filter(|balance| balance.uninvoiced > 0).map(|balance| Money {
                amount: balance.uninvoiced,
                currency: balance.currency.clone(),
            });
        }
        Ok(left)
    }

    pub(crate) fn of_purchase(view: &OrderView, open: Vec<Quantity>) -> Self {
        Self {
            is_purchase: true,
            lines: if awaits_goods(view) { open } else { Vec::new() },
            ..Self::default()
        }
    }

    /// The goods of all lines, by unit.
    pub fn goods(&self) -> Vec<Quantity> {
        sum_by_unit(self.lines.iter().filter(|open| open.value > 0).cloned())
    }

    /// Lists the order under its chips. Its sort keys keep units and currencies apart.
    pub(crate) fn derive(&self, derivation: &Derivation<'_>, view: &OrderView) {
        let goods = self.goods();
        if !goods.is_empty() {
            let chip = if self.is_purchase { UNRECEIVED } else { UNSHIPPED };
            derivation.relate_ranked(ORDER_KIND, chip, 0, None);
            if !self.is_purchase && is_due_soon(derivation, view) {
                derivation.relate_ranked(ORDER_KIND, DUE_TO_SHIP, 0, None);
            }
            if !self.is_purchase {
                remind_of_rest(derivation, view, self.is_shortfall);
            }
        }
        if self.uninvoiced.is_some() {
            derivation.relate_ranked(ORDER_KIND, UNINVOICED, 0, None);
        }
        let goods_key = goods
            .first()
            .map(|open| format!("{:?} {:019}", open.unit, open.millionths_in(open.unit)));
        let money_key = self
            .uninvoiced
            .as_ref()
            .map(|money| format!("{} {:019}", money.currency, money.amount));
        derivation.set_sort_keys(&json!({ "outstanding": goods_key, "uninvoiced": money_key, "delivery_by": view.by }));
    }
}
