//! Builds the consignment of a shipment: what is packed, at the prices of its invoices or else of its orders.
//!
//! A consignment is the data that a document prints: firms, goods, amounts and transport.

use super::goods;
use super::order::{OrderHistory, listed, terms_of_all};
use super::values::{self, GoodsValues, invoices_of};
use crate::billing::types::{Billed, InvoiceSheet};
use crate::orders::letterhead::letterhead;
use crate::orders::types::OrderSheet;
use crate::packing::dangerous_goods;
use crate::papers::render::consignment::{Charges, Consignment, Transport, packed_quantities};
use crate::shipments::catalogue::plus;
use crate::shipments::packing_list;
use crate::shipments::stated_route::stated_mode;
use crate::shipments::types::PackingList;
use base::convert::parse_subject;
use base::error::{ErrorCode, Result};
use ledger::{Subject, Time};
use systems::logistics::state::Stage;
use systems::logistics::view::MovementKind;
use systems::shared::goods::Mode;
use systems::view::ShipmentView;
use workspace::open_ledger::Workspace;
use workspace::query::days::{day_of, day_of_event};
use workspace::query::pending::PendingView;
use workspace::query::plan_fields::{Measures, PlanFields};
use workspace::query::view_types::View;
use workspace::query::{names, shipments};

/// The consignment of a shipment. Its lines are those of its packing list, in the same order. Firms and products are
/// named as on its first invoice.
pub fn of_shipment(workspace: &Workspace, shipment: &Subject) -> Result<Consignment> {
    let pending = workspace.pending();
    let view = shipments::shipment_view(&pending, shipment)?;
    let invoices = invoices_of(&pending, shipment)?;
    let mut orders = Vec::new();
    for order in crate::shipments::orders_of(workspace, shipment)? {
        if let Some(order) = OrderHistory::find(&pending, &order)? {
            orders.push(order.sheet(&pending)?);
        }
    }
    let issued = invoices.first().and_then(|invoice| invoice.made.parse().ok());
    let mut consignment = parties_and_terms(&pending, &view, &orders, issued)?;
    consignment.packing = packing_list(workspace, shipment)?;
    for packed in &consignment.packing.lines {
        let line = goods::line(&pending, &packed.product, &packed.quantity, issued)?;
        consignment.lines.push(line);
    }
    goods::add_order_details(&mut consignment.lines, &orders);
    goods::add_packing(&mut consignment.lines, &consignment.packing.lines);
    consignment.transport = Some(transport(workspace, &view, &mut consignment.packing)?);
    let dated = |invoice: &InvoiceSheet| (invoice.number.clone(), invoice.day.parse().unwrap_or_default());
    consignment.invoices = invoices.iter().map(dated).collect();
    let billed: Vec<&Billed> = invoices.iter().filter_map(|invoice| invoice.billed.as_ref()).collect();
    add_credit_terms(&mut consignment, &billed);
    consignment.is_void = view.stage == Stage::Cancelled;
    // Without a balance, an invoice's private amount has not reached this device.
    consignment.lacks_fields |= invoices.iter().any(|invoice| invoice.balance.is_none());
    let packed = consignment.quantities();
    let mut found = values::by_invoices(&invoices, shipment, &packed)?;
    // No invoices bill exactly what is packed. If some state lines, that is a discrepancy to warn of.
    if found.is_none() {
        consignment.differs_from_invoices = !billed.is_empty();
        let views = Vec::from_iter(orders.iter().map(|order| &order.view));
        found = values::by_orders(workspace, &views, shipment, &packed)?;
    }
    if let Some(found) = found
        && !packed.is_empty()
    {
        add_values(&mut consignment, &found);
    }
    Ok(consignment)
}

/// There are charges only if every line has a value.
fn add_values(consignment: &mut Consignment, values: &GoodsValues) {
    for line in &mut consignment.lines {
        line.amount = values.products.get(&line.product).copied();
    }
    consignment.charges = consignment.goods_total().map(|goods| Charges {
        currency: values.currency.clone(),
        freight: values.freight,
        total: goods + values.freight,
        payable: goods + values.freight,
        ..Charges::default()
    });
}

/// Takes the letter of credit, the consignee and the notify party from the invoices, which override their orders.
pub(super) fn add_credit_terms(trade: &mut Consignment, billed: &[&Billed]) {
    let credits = billed.iter().filter_map(|billed| billed.letter_of_credit.clone());
    trade.letter_of_credit = listed(credits).or(trade.letter_of_credit.take());
    let consignee = billed.iter().find_map(|billed| billed.consignee.clone());
    trade.consigned_to = consignee.or(trade.consigned_to.take());
    let notify = billed.iter().find_map(|billed| billed.notify.clone());
    trade.notify = notify.or(trade.notify.take());
}

fn parties_and_terms(
    pending: &PendingView<'_>,
    view: &ShipmentView,
    orders: &[OrderSheet],
    issued: Option<Time>,
) -> Result<Consignment> {
    let Some(mut consignment) = terms_of_all(pending, orders, issued)? else {
        return Ok(Consignment {
            seller: letterhead(pending.workspace, &view.consignor, issued)?,
            buyer: letterhead(pending.workspace, &view.consignee, issued)?,
            sides: Some([view.consignor.clone(), view.consignee.clone()]),
            references: Vec::from_iter(view.plan.as_ref().and_then(|plan| plan.reference.clone())),
            ..Consignment::default()
        });
    };
    add_consignee(pending.workspace, &mut consignment, view, issued)?;
    Ok(consignment)
}

/// Names the consignee separately only if it is another firm than the buyer. `sides` are the seller and the buyer.
fn add_consignee(
    workspace: &Workspace,
    trade: &mut Consignment,
    view: &ShipmentView,
    issued: Option<Time>,
) -> Result<()> {
    let Some([_, buyer]) = &trade.sides else { return Ok(()) };
    if names::resolve(workspace, buyer)? != names::resolve(workspace, &view.consignee)? {
        trade.consignee = Some(letterhead(workspace, &view.consignee, issued)?);
        trade.consignee_id = Some(view.consignee.clone());
    }
    Ok(())
}

/// Adds the packing and transport of the shipments that we can read to the consignment of their invoice.
pub(super) fn add_shipments(
    pending: &PendingView<'_>,
    trade: &mut Consignment,
    shipments: &[&str],
    issued: Time,
) -> Result<()> {
    let workspace = pending.workspace;
    for shipment in shipments {
        let shipment = parse_subject(shipment)?;
        let Some(View::Shipment(view)) = pending.view(&shipment)? else {
            continue;
        };
        let mut packing = packing_list(workspace, &shipment)?;
        let invoices = invoices_of(pending, &shipment)?;
        // Goods are packed and invoices state lines, but together they do not bill exactly those goods.
        trade.differs_from_invoices |= !packing.lines.is_empty()
            && invoices.iter().any(|invoice| invoice.billed.is_some())
            && values::by_invoices(&invoices, &shipment, &packed_quantities(&packing))?.is_none();
        let transport = transport(workspace, &view, &mut packing)?;
        if trade.transport.is_none() {
            trade.transport = Some(transport);
            trade.packing = packing;
            add_consignee(workspace, trade, &view, Some(issued))?;
        } else {
            trade.more_transports.push(transport);
            add_totals(&mut trade.packing, packing);
        }
    }
    goods::add_packing(&mut trade.lines, &trade.packing.lines);
    Ok(())
}

/// A sum is unknown as soon as one of its parts is.
fn add_measures(sum: &mut Measures, more: Measures) {
    let add = |sum: Option<i64>, more: Option<i64>| sum?.checked_add(more?);
    *sum = Measures {
        packages: sum.packages.saturating_add(more.packages),
        net_grams: add(sum.net_grams, more.net_grams),
        gross_grams: add(sum.gross_grams, more.gross_grams),
        volume_mm3: add(sum.volume_mm3, more.volume_mm3),
    };
}

/// Merges the packing of a further shipment, for an invoice's totals. The indices in the merged ranges and pallets are
/// not adjusted, and must not be used.
fn add_totals(sum: &mut PackingList, more: PackingList) {
    for line in more.lines {
        match sum.lines.iter_mut().find(|known| known.product == line.product) {
            Some(known) => {
                known.quantity = plus(&known.quantity, &line.quantity);
                add_measures(&mut known.totals, line.totals);
                known.origins.extend(line.origins);
                known.origins.sort();
                known.origins.dedup();
            }
            None => sum.lines.push(line),
        }
    }
    sum.ranges.extend(more.ranges);
    sum.pallets.extend(more.pallets);
    sum.containers.extend(more.containers);
    sum.marks = match (sum.marks.take(), more.marks) {
        (Some(known), Some(other)) if !known.contains(&other) => Some(format!("{known}\n{other}")),
        (known, other) => known.or(other),
    };
    add_measures(&mut sum.totals, more.totals);
    add_measures(&mut sum.with_pallets, more.with_pallets);
}

/// The route and carriage of a shipment. Also completes the packing's containers and marks from the shipment's records.
fn transport(workspace: &Workspace, view: &ShipmentView, packing: &mut PackingList) -> Result<Transport> {
    let (Some(first), Some(last)) = (view.legs.first(), view.legs.last()) else {
        return Err(ErrorCode::PaperTooEarly.into());
    };
    // The main carriage is the first leg by sea, else by air, else by rail.
    let mut modes = [Mode::Vessel, Mode::Air, Mode::Rail].into_iter();
    let main = modes.find_map(|mode| view.legs.iter().find(|leg| leg.mode == mode));
    let main = main.unwrap_or(first);
    let main_end = view.legs.iter().rfind(|leg| leg.mode == main.mode).unwrap_or(main);
    let history = workspace.pending().history(&view.subject)?;
    let fields = PlanFields::read(workspace, &history)?;
    let seals = fields.complete_containers(&mut packing.containers);
    packing.marks = packing.marks.take().or_else(|| fields.marks());
    let mut movements = view.movements.iter();
    let departed = movements.find(|moved| moved.event == MovementKind::Departed && moved.mode == Some(main.mode));
    let packed = view.movements.iter().rfind(|moved| moved.event == MovementKind::Packed);
    let plan = view.plan.as_deref();
    let conveyance = plan.and_then(|plan| plan.conveyance.clone());
    let document = plan.and_then(|plan| plan.bill_of_lading.clone());
    Ok(Transport {
        number: view.number.clone(),
        packed: packed.map(|moved| day_of_event(&moved.at)),
        mode: stated_mode(&workspace.pending(), view)?,
        from: first.from.clone(),
        loading: main.from.clone(),
        discharge: main_end.to.clone(),
        to: last.to.clone(),
        departure: departed
            .map(|moved| day_of_event(&moved.at))
            .or(main.departs.map(day_of)),
        carrier: plan.and_then(|plan| plan.carrier.clone()),
        conveyance: conveyance.or_else(|| departed.and_then(|moved| moved.conveyance.clone())),
        document: document
            .or_else(|| view.tracking.clone())
            .or_else(|| fields.text("master_bill")),
        seals,
        dangerous_goods: dangerous_goods::on_board(&workspace.pending(), packing, &fields)?,
    })
}
