//! Says whether an order's delivery date still runs, and so whether the order can be late.
//!
//! The ledger knows delivered quantities only from goods receipts. Until there is one, it takes any arrival for the
//! whole delivery. This module looks at the shipments' contents and containers to see whether goods are still missing.
//!
//! So `row.due`, the ledger's own deadline, is `None` from the first arrival on, even if that brought only a part.

use crate::billing::billed::millionths;
use crate::consumers::is_shop_subject;
use crate::orders::opening::OpeningQuantities;
use crate::orders::roles::ORDER_KIND;
use crate::purchases::expected::goods_of;
use crate::shipments::shipped_of;
use base::error::Result;
use chrono::NaiveDate;
use ledger::Subject;
use systems::Status;
use systems::logistics::state::Stage;
use systems::marketplace::state::{OrderStage, ShipmentId};
use systems::shared::goods::PartyRef;
use systems::view::{OrderView, Row};
use systems::{HasSubjectType, RowStatus, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::days;
use workspace::query::pending::PendingView;
use workspace::query::view_types::View;
use workspace::read_model::Derivation;
use workspace::reads::if_on_this_device;
use workspace::records::details;

/// For each shipment that is neither counted nor lost, the millionths that it holds of each line.
fn uncounted_cargo(workspace: &Workspace, view: &OrderView) -> Result<Vec<Vec<i64>>> {
    let order = &view.subject;
    let mut cargo = Vec::new();
    for shipped in shipped_of(workspace, view)?.shipments {
        if !shipped.is_expected {
            continue;
        }
        let mut quantities: Vec<i64> = shipped.quantities.iter().map(millionths).collect();
        // A supplier's file advises goods without packing them.
        if matches!(view.seller, PartyRef::Partner(_)) {
            let mut advised = goods_of(workspace, &shipped.shipment)?;
            advised.retain(|goods| goods.order.as_ref() == Some(order));
            for (sum, line) in quantities.iter_mut().zip(&view.lines) {
                let of_product = advised.iter().filter(|goods| goods.product == line.product);
                let amounts = of_product.map(|goods| goods.sent.millionths_in(line.ordered.unit));
                *sum = amounts.fold(0, i64::saturating_add);
            }
        }
        cargo.push(quantities);
    }
    Ok(cargo)
}

/// Whether all shipments together bring less than was ordered. One with unknown contents may bring all the rest.
fn is_short(workspace: &Workspace, view: &OrderView) -> Result<bool> {
    let cargo = uncounted_cargo(workspace, view)?;
    let opening = OpeningQuantities::of(workspace, view)?;
    let are_contents_known = cargo
        .iter()
        .all(|quantities| quantities.iter().any(|amount| *amount > 0));
    let lacks_goods = view.lines.iter().enumerate().any(|(at, line)| {
        let amounts = cargo.iter().filter_map(|quantities| quantities.get(at).copied());
        let delivered = millionths(&line.received).saturating_add(opening.delivered(&line.product));
        amounts.fold(delivered, i64::saturating_add) < millionths(&line.ordered)
    });
    Ok(are_contents_known && lacks_goods)
}

fn is_delivered(pending: &PendingView<'_>, shipment: &Subject) -> Result<bool> {
    let state = pending.state(shipment)?;
    Ok(matches!(state.as_deref(), Some(State::Shipment(sent)) if sent.stage == Stage::Delivered))
}

/// Whether a shipment is neither delivered nor counted. It reads only states, so a list need not load each history.
fn has_open_shipment(pending: &PendingView<'_>, order: &Subject) -> Result<bool> {
    let state = pending.state(order)?;
    let Some(State::Order(order)) = state.as_deref() else {
        return Ok(false);
    };
    for tracked in &order.shipments {
        if tracked.delivered || tracked.counted.is_some() {
            continue;
        }
        let ShipmentId::Subject(shipment) = &tracked.shipment else {
            return Ok(true);
        };
        if !is_delivered(pending, shipment)? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Whether a shipment has a container that has not reached the agreed place.
fn awaits_container(workspace: &Workspace, view: &OrderView) -> Result<bool> {
    let Some(delivery) = &view.delivery else {
        return Ok(false);
    };
    let pending = workspace.pending();
    for tracked in view.shipments.iter().filter(|tracked| !tracked.counted) {
        let shipment = &tracked.subject;
        if is_delivered(&pending, shipment)? {
            continue;
        }
        if (workspace.systems.questions.awaits_container)(&pending, shipment, delivery)? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// The status of an order that was imported with a part delivered, once the rest is delivered or received.
fn status_after_rest(pending: &PendingView<'_>, row: &Row) -> Result<Option<RowStatus>> {
    if !row.is_a(SubjectType::Order) || !row.has_status(OrderStage::Agreed) {
        return Ok(None);
    }
    // The state and the details spare a list the history of each open order.
    let order = &row.subject;
    let state = pending.state(order)?;
    if matches!(state.as_deref(), Some(State::Order(state)) if !state.shipments.is_empty())
        && let Some(opening) =
            if_on_this_device(details::read::<OpeningQuantities>(pending.workspace, order))?.flatten()
        && let Some(View::Order(view)) = pending.view(order)?
    {
        if opening.completes(&view) {
            return Ok(Some(RowStatus::Received));
        }
        let has_arrived = !opening.lines.is_empty() && row.due.is_none() && !has_open_shipment(pending, order)?;
        let is_fully_delivered = has_arrived && if_on_this_device(is_short(pending.workspace, &view))? == Some(false);
        return Ok(is_fully_delivered.then_some(RowStatus::Delivered));
    }
    Ok(None)
}

/// The day after which the order is late; `None` if no goods are outstanding.
pub(super) fn due_day(workspace: &Workspace, row: &Row, view: &OrderView) -> Result<Option<NaiveDate>> {
    let is_agreed = row.has_status(OrderStage::Agreed);
    if is_agreed && status_after_rest(&workspace.pending(), row)?.is_some() {
        return Ok(None);
    }
    // While the ledger's deadline runs, goods are outstanding. After that the shipments' contents decide; if this
    // device cannot read them, the ledger's answer stands.
    let lacks_goods = is_agreed && (row.due.is_some() || if_on_this_device(is_short(workspace, view))? == Some(true));
    // A shipment arrives with its first container, so even an order that counts as delivered may await another.
    let may_await_container = is_agreed || row.has_status(RowStatus::Delivered);
    let is_running =
        lacks_goods || (may_await_container && if_on_this_device(awaits_container(workspace, view))? == Some(true));
    Ok(is_running.then(|| days::day_of_text(&view.by)))
}

/// Lists an order under its status and, if it is overdue, as late. Returns its [`due_day`]. An order that cannot be
/// read is judged by its row.
pub(super) fn derive(derivation: &Derivation<'_>) -> Result<Option<NaiveDate>> {
    let row = derivation.row;
    let corrected_status = derivation
        .or_mark_unreadable(status_after_rest(derivation.pending, row))?
        .flatten();
    if let Some(status) = corrected_status {
        derivation.relate_ranked(ORDER_KIND, &status.status_name(), 0, None);
        return Ok(None);
    }
    let mut due = None;
    let mut is_late = derivation.is_late_by_row();
    if let Ok(Some(View::Order(view))) = derivation.view() {
        due = derivation
            .or_mark_unreadable(due_day(derivation.workspace, row, view))?
            .flatten();
        // The row knows only the ledger's deadline. Add the case in which only `due_day` sees missing goods.
        is_late |= due.is_some() && row.due.is_none() && view.by.parse().is_ok_and(|by| derivation.is_past(by));
    }
    if is_late {
        derivation.relate_ranked(ORDER_KIND, "late", 0, None);
    }
    // An order that awaits goods stays among the agreed ones, even if the ledger calls it delivered.
    if due.is_some() || row.has_status(OrderStage::Agreed) {
        derivation.relate_ranked(ORDER_KIND, &OrderStage::Agreed.status_name(), 0, None);
    } else if row.has_any_status(&[RowStatus::Delivered, RowStatus::Received]) {
        derivation.relate_ranked(ORDER_KIND, row.status.name(), 0, None);
    }
    Ok(due)
}

/// Gives the row of a part-delivered order its delivery date, until the rest has come. If the order cannot be read,
/// its facts say so.
pub fn show_deadline(pending: &PendingView<'_>, row: &mut Row) {
    if let Ok(Some(status)) = status_after_rest(pending, row) {
        row.set_status(status);
        row.due = None;
        return;
    }
    if !row.is_a(SubjectType::Order) || row.due.is_some() {
        return;
    }
    let may_await_goods = row.has_status(OrderStage::Agreed)
        || (row.has_status(RowStatus::Delivered) && has_open_shipment(pending, &row.subject) == Ok(true));
    // A web shop's order is left as it is: `consumers` describes those.
    if may_await_goods
        && is_shop_subject(pending, &row.subject) == Ok(false)
        && let Ok(Some(View::Order(view))) = pending.view(&row.subject)
        && let Ok(Some(_)) = due_day(pending.workspace, row, &view)
    {
        row.set_status(OrderStage::Agreed);
        row.due = Some(view.by);
    }
}
