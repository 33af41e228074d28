//! Builds the consignment of a shipment: what is packed, at the prices of its invoices or else of its orders.

use super::order::{OrderHistory, terms_of};
use super::{goods, letterhead};
use crate::billing::types::{Billed, BilledLine, InvoiceSheet};
use crate::packing::types::PackingList;
use crate::papers::render::consignment::{Charges, Consignment, TradeLine, Transport};
use crate::sales::types::OrderSheet;
use crate::{billing, packing};
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use ledger::{Hash, Subject, Time};
use std::collections::BTreeMap;
use systems::shared::goods::{Mode, Quantity};
use systems::view::{OrderView, ShipmentView};
use workspace::open_ledger::Workspace;
use workspace::query::days::{day_of, day_of_event};
use workspace::query::pending::PendingView;
use workspace::query::plan_fields::PlanFields;
use workspace::query::view_types::View;
use workspace::query::{shipments, timeline};

/// The consignment of a shipment. Its lines are those of its packing list, in the same order. Firms and products are
/// named as on its first invoice.
pub fn of_shipment(workspace: &Workspace, shipment: &Subject) -> Result<Consignment> {
    let pending = PendingView::new(workspace);
    let view = shipments::shipment_view(&pending, shipment)?;
    let (invoices, mut orders) = (invoices_of(&pending, shipment)?, Vec::new());
    for order in packing::query::orders_of(workspace, shipment)? {
        if let Some(order) = OrderHistory::find(&pending, &order)? {
            orders.push(order.sheet(&pending)?);
        }
    }
    let issued = invoices.first().and_then(|invoice| invoice.made.parse().ok());
    let mut consignment = parties_and_terms(&pending, &view, &orders, issued)?;
    consignment.packing = packing::query::packing_list(workspace, shipment)?;
    for packed in &consignment.packing.lines {
        let line = goods::line(&pending, &packed.product, &packed.quantity, issued)?;
        consignment.lines.push(line);
    }
    goods::add_packing(&mut consignment.lines, &consignment.packing.lines);
    consignment.transport = Some(transport(workspace, &view, &mut consignment.packing)?);
    let dated = |invoice: &InvoiceSheet| (invoice.number.clone(), invoice.day.parse().unwrap_or_default());
    consignment.invoices = invoices.iter().map(dated).collect();
    let billed: Vec<&Billed> = invoices.iter().filter_map(|invoice| invoice.billed.as_ref()).collect();
    consignment.charges = price_by_invoices(&mut consignment.lines, &billed);
    if consignment.charges.is_none() {
        consignment.differs_from_invoices = !billed.is_empty();
        consignment.charges = price_by_orders(workspace, &mut consignment.lines, shipment, &orders)?;
    }
    Ok(consignment)
}

fn invoices_of(pending: &PendingView<'_>, shipment: &Subject) -> Result<Vec<InvoiceSheet>> {
    let invoices = billing::query::invoices_of_shipment(pending.workspace, shipment)?;
    invoices
        .iter()
        .map(|invoice| billing::query::read_invoice(pending, invoice))
        .collect()
}

/// Only the lines and charges of [`of_shipment`], for a declarant who may not read the packing list, with the record
/// of the first invoice. `None` unless the invoices bill exactly these quantities of products.
pub fn of_invoiced_goods(
    workspace: &Workspace,
    shipment: &Subject,
    quantities: &[(Subject, Quantity)],
) -> Result<Option<(Consignment, Hash)>> {
    let pending = PendingView::new(workspace);
    let invoices = invoices_of(&pending, shipment)?;
    let Some(first) = invoices.iter().find(|invoice| invoice.billed.is_some()) else {
        return Ok(None);
    };
    let record = first.record.parse().map_err(|_| ErrorCode::BadRecord)?;
    let mut consignment = Consignment::default();
    for (product, quantity) in quantities {
        consignment.lines.push(goods::line(&pending, product, quantity, None)?);
    }
    let billed: Vec<&Billed> = invoices.iter().filter_map(|invoice| invoice.billed.as_ref()).collect();
    consignment.charges = price_by_invoices(&mut consignment.lines, &billed);
    Ok(consignment.charges.is_some().then_some((consignment, record)))
}

/// The terms are those of the first order.
fn parties_and_terms(
    pending: &PendingView<'_>,
    view: &ShipmentView,
    orders: &[OrderSheet],
    issued: Option<Time>,
) -> Result<Consignment> {
    let consignee = letterhead(pending.workspace, &view.consignee, issued)?;
    let Some(first) = orders.first() else {
        return Ok(Consignment {
            seller: letterhead(pending.workspace, &view.consignor, issued)?,
            buyer: consignee,
            sides: Some([view.consignor.clone(), view.consignee.clone()]),
            references: Vec::from_iter(view.plan.as_ref().and_then(|plan| plan.reference.clone())),
            ..Consignment::default()
        });
    };
    let references = orders.iter().filter_map(|order| order.terms.reference.clone());
    Ok(Consignment {
        consignee: (view.consignee != first.view.buyer).then_some(consignee),
        orders: orders.iter().map(|order| order.view.number.clone()).collect(),
        references: references.collect(),
        ..terms_of(pending, first, issued)?
    })
}

/// Adds the packing and transport of a shipment, if we can read it, to the consignment of an invoice on this order.
pub(super) fn add_shipment(
    pending: &PendingView<'_>,
    consignment: &mut Consignment,
    (shipment, order): (&String, &OrderView),
    issued: Time,
) -> Result<()> {
    // Another firm's invoice may name any shipment.
    if order.shipments.iter().all(|tracked| tracked.subject != *shipment) {
        return Ok(());
    }
    let (workspace, shipment) = (pending.workspace, parse_subject(shipment)?);
    let Some(View::Shipment(view)) = pending.view_with_outbox(&shipment)? else {
        return Ok(());
    };
    consignment.packing = packing::query::packing_list(workspace, &shipment)?;
    goods::add_packing(&mut consignment.lines, &consignment.packing.lines);
    consignment.transport = Some(transport(workspace, &view, &mut consignment.packing)?);
    if view.consignee != order.buyer {
        consignment.consignee = Some(letterhead(workspace, &view.consignee, Some(issued))?);
    }
    Ok(())
}

/// Prices the lines by the invoices, if these bill exactly what is packed, in one currency.
fn price_by_invoices(lines: &mut [TradeLine], billed: &[&Billed]) -> Option<Charges> {
    let currency = &billed.first()?.currency;
    let mut by_product: BTreeMap<&str, Vec<&BilledLine>> = BTreeMap::new();
    for line in billed.iter().flat_map(|billed| &billed.lines) {
        by_product.entry(line.product.as_str()).or_default().push(line);
    }
    let is_billed = |line: &TradeLine| {
        let parts = by_product.get(line.product.as_str()).into_iter().flatten();
        let parts = parts.map(|part| part.quantity.millionths_in(line.quantity.unit));
        line.quantity.millionths() == Some(parts.fold(0, i64::saturating_add))
    };
    let is_one_currency = billed.iter().all(|billed| billed.currency == *currency);
    if !is_one_currency || by_product.len() != lines.len() || !lines.iter().all(is_billed) {
        return None;
    }
    for line in lines {
        let parts = by_product.get(line.product.as_str())?;
        line.price = parts.first().map(|part| part.price);
        line.amount = Some(parts.iter().map(|part| part.amount).sum());
    }
    let sum = |part: fn(&Billed) -> i64| billed.iter().map(|billed| part(billed)).sum::<i64>();
    Some(Charges {
        currency: currency.clone(),
        freight: sum(|billed| billed.freight),
        adjustment: sum(|billed| billed.adjustment),
        total: sum(Billed::total),
        payable: sum(Billed::total),
        ..Charges::default()
    })
}

/// Prices the lines by the orders, with their freight in proportion to the value. There are charges only if every line
/// has a price, in one currency.
fn price_by_orders(
    workspace: &Workspace,
    lines: &mut [TradeLine],
    shipment: &Subject,
    orders: &[OrderSheet],
) -> Result<Option<Charges>> {
    let Some(currency) = orders.first().and_then(|order| order.currency.clone()) else {
        return Ok(None);
    };
    if orders.iter().any(|order| order.currency.as_ref() != Some(&currency)) {
        return Ok(None);
    }
    let positions: BTreeMap<Subject, usize> = lines.iter().map(|line| line.product.clone()).zip(0..).collect();
    let mut freight = 0_i64;
    for order in orders {
        let shares = match orders.len() {
            1 => None,
            _ => Some(shares_of(workspace, &order.view, shipment)?),
        };
        let mut shipped = 0_i128;
        for (index, ordered) in order.lines.iter().enumerate() {
            let Some(line) = positions.get(&ordered.product).map(|at| &mut lines[*at]) else {
                continue;
            };
            let part = shares.as_ref().map_or(Some(&line.quantity), |shares| shares.get(index));
            if let Some(amount) = part.and_then(|part| ordered.amount_of(part, &currency)) {
                line.price = line.price.or(ordered.price);
                line.amount = Some(line.amount.unwrap_or_default().saturating_add(amount));
                shipped += i128::from(amount);
            }
        }
        let whole: i128 = order.lines.iter().filter_map(|line| line.amount).map(i128::from).sum();
        let share = (i128::from(order.freight) * shipped.min(whole) + whole / 2).checked_div(whole);
        freight += share.and_then(|share| i64::try_from(share).ok()).unwrap_or_default();
    }
    let total = lines
        .iter()
        .try_fold(freight, |sum, line| sum.checked_add(line.amount?));
    Ok(total.filter(|_| !lines.is_empty()).map(|total| Charges {
        currency,
        freight,
        total,
        payable: total,
        ..Charges::default()
    }))
}

/// What a shipment of several orders carries of each line of one.
fn shares_of(workspace: &Workspace, order: &OrderView, shipment: &Subject) -> Result<Vec<Quantity>> {
    let mut parts = packing::query::shipped_of(workspace, order)?.shipments.into_iter();
    let part = parts.find(|part| part.shipment == *shipment);
    Ok(part.map(|part| part.quantities).unwrap_or_default())
}

/// Also completes the containers from the plan and the departures.
fn transport(workspace: &Workspace, view: &ShipmentView, packing: &mut PackingList) -> Result<Transport> {
    let (Some(first), Some(last)) = (view.legs.first(), view.legs.last()) else {
        return Err(ErrorCode::PaperTooEarly.into());
    };
    let mut modes = [Mode::Vessel, Mode::Air, Mode::Rail].into_iter();
    let main = modes.find_map(|mode| view.legs.iter().find(|leg| leg.mode == mode));
    let main = main.unwrap_or(first);
    let main_end = view.legs.iter().rfind(|leg| leg.mode == main.mode).unwrap_or(main);
    let history = timeline::history(workspace, &parse_subject(&view.subject)?)?;
    let seals = PlanFields::read(workspace, &history)?.complete_containers(&mut packing.containers);
    let mut movements = view.movements.iter();
    let departed = movements.find(|one| one.event == "departed" && one.mode == Some(main.mode));
    let packed = view.movements.iter().rfind(|one| one.event == "packed");
    let plan = view.plan.as_deref();
    let conveyance = plan.and_then(|plan| plan.conveyance.clone());
    let document = plan.and_then(|plan| plan.bill_of_lading.clone());
    Ok(Transport {
        number: view.number.clone(),
        packed: packed.map(|one| day_of_event(&one.at)),
        mode: main.mode,
        from: first.from.clone(),
        loading: main.from.clone(),
        discharge: main_end.to.clone(),
        to: last.to.clone(),
        departure: departed.map(|one| day_of_event(&one.at)).or(main.departs.map(day_of)),
        carrier: plan.and_then(|plan| plan.carrier.clone()),
        conveyance: conveyance.or_else(|| departed.and_then(|one| one.conveyance.clone())),
        document: document.or_else(|| view.tracking.clone()),
        seals,
    })
}
