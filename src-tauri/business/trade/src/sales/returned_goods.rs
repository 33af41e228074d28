//! Finds and checks what a customer without a key sends back.
//!
//! Such a customer cannot sign on the ledger, so we book its return as a shipment to us. The `sale` is an order, or an
//! invoice whose goods have left without one.

use super::order::missing;
use crate::billing::billed::Goods;
use crate::billing::query::book::OrderBook;
use crate::billing::query::read_invoice;
use crate::billing::query::return_shipments::kept_goods;
use crate::dispatches::issued::shipments_of;
use crate::orders::query::load_order;
use crate::orders::steps::add_step;
use crate::orders::types::{OrderStep, ReturnableLot};
use crate::packing::next_number;
use crate::returns::advised::{AdvisedReturn, delivered_orders};
use crate::returns::from_customer::add_delivery;
use crate::returns::shipment::{self, Return};
use crate::shipments::catalogue::Catalogue;
use crate::shipments::shipped_of;
use crate::shipments::steps::{self, explain, plain_plan};
use crate::shipments::types::ShippedPart;
use base::error::{ErrorCode, Result};
use goods::supply_chain::booking::booking_day;
use goods::supply_chain::lot_identity::carton_number;
use ledger::Subject;
use std::collections::BTreeMap;
use systems::logistics::records::Content;
use systems::shared::goods::{EventTime, PartyRef, Quantity};
use systems::shared::stock::received;
use systems::view::Stage;
use systems::{HasSubjectType, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::days::{parse_day, start_of, today};
use workspace::query::pending::PendingView;
use workspace::query::shipments::shipment_view;
use workspace::reads::Lookups;
use workspace::signing::plan::Plan;
use workspace::signing::types::Review;

/// A shipment of a sale.
struct Delivery {
    shipment: Subject,
    /// What the customer still has of the order's goods. `None` for an invoice, whose shipment holds only its goods.
    kept: Option<Goods>,
}

fn deliveries(pending: &PendingView<'_>, sale: &Subject) -> Result<Vec<Delivery>> {
    let workspace = pending.workspace;
    if sale.is_a(SubjectType::Invoice) && sale.owner() == Some(workspace.party()) {
        let of_invoice = |shipment| Delivery { shipment, kept: None };
        let shipments = shipments_of(pending, &read_invoice(pending, sale)?)?;
        return Ok(shipments.into_iter().map(of_invoice).collect());
    }
    let view = load_order(workspace, sale)?;
    if view.seller != PartyRef::Party(workspace.party()) {
        return Err(ErrorCode::BillingNotSeller.with("value", &view.number));
    }
    let back = OrderBook::read(pending, sale)?.back;
    let shipped = shipped_of(workspace, &view)?;
    let of_order = |part: &ShippedPart| Delivery {
        shipment: part.shipment.clone(),
        kept: Some(kept_goods(&shipped, back.as_ref(), &part.shipment)),
    };
    Ok(shipped.shipments.iter().map(of_order).collect())
}

/// The lots of a sale's products that were packed for a customer without a key and have not come back. A shipment
/// may have left without a record of its departure.
pub(super) fn returnable(workspace: &Workspace, sale: &Subject) -> Result<Vec<ReturnableLot>> {
    let us = workspace.party();
    let pending = workspace.pending();
    let mut catalogue = Catalogue::default();
    let mut found = Vec::new();
    for Delivery { shipment, kept } in deliveries(&pending, sale)? {
        let sent = shipment_view(&pending, &shipment)?;
        // A member books its own returns, and a shipment that is only planned has taken nothing.
        if matches!(sent.consignee, PartyRef::Party(_)) || sent.stage == Stage::Planned {
            continue;
        }
        catalogue.add_shipment(&pending, &shipment, &sent.packages)?;
        let contents = sent.packages.iter().flat_map(|package| &package.contents);
        let lots = contents.filter(|content| content.subject.is_a(SubjectType::Lot));
        for (lot, unit) in BTreeMap::from_iter(lots.map(|content| (&content.subject, content.quantity.unit))) {
            let product = catalogue.product_of(lot);
            let held = Lookups::run(|lookups| {
                received(&us, &shipment, lot, &|subject: &Subject| {
                    lookups.value(pending.state(subject))
                })
            })?;
            let (left, _) = held.ok_or(ErrorCode::DetailsNotHere)?;
            // The rest of the lot may belong to another order in the shipment.
            let share = kept.as_ref().map(|kept| kept.get(product).copied().unwrap_or_default());
            let left = share.map_or(left, |share| left.min(share));
            if left > 0 {
                found.push(ReturnableLot {
                    product: product.clone(),
                    number: carton_number(&pending, lot)?,
                    goods: Content {
                        subject: lot.clone(),
                        quantity: Quantity::from_millionths(left, unit),
                        received_in: Some(shipment.clone()),
                    },
                });
            }
        }
    }
    Ok(found)
}

fn check_goods(goods: &[Content], returnable: &[ReturnableLot]) -> Result<()> {
    for (at, content) in goods.iter().enumerate() {
        let field = format!("goods.{at}");
        content.quantity.check_positive(&field)?;
        let known = returnable
            .iter()
            .find(|known| (&known.goods.subject, &known.goods.received_in) == (&content.subject, &content.received_in));
        let known = known.ok_or_else(|| ErrorCode::UnknownSubject.at(&field).with("value", &content.subject))?;
        if content.quantity.millionths() > known.goods.quantity.millionths() {
            let error = ErrorCode::SalesReturnTooMuch.at(&field).with("value", &known.number);
            return Err(error.with("expected", &known.goods.quantity));
        }
    }
    Ok(())
}

/// When goods came back on a day, which is not before the shipments that took them had arrived.
fn time_on(workspace: &Workspace, day: Option<&str>, goods: &[Content]) -> Result<EventTime> {
    let today = today(workspace);
    let day = day.map_or(Ok(today), |day| parse_day(day, "day"))?;
    if day == today {
        return steps::now(workspace);
    }
    let mut at = start_of(day)?;
    for source in goods.iter().filter_map(|content| content.received_in.as_ref()) {
        if let Some(State::Shipment(state)) = workspace.pending().state(source)?.as_deref() {
            at.time = state.last.map_or(at.time, |last| last.max(at.time));
        }
    }
    if day > today || booking_day(&at) > day {
        return Err(ErrorCode::StockReturnDay.at("day").with("value", day));
    }
    Ok(at)
}

/// Reviews a return from a customer, or the receipt of one that the customer's file has advised already.
pub(super) fn review(
    workspace: &Workspace,
    order: &Subject,
    goods: &[Content],
    day: Option<&str>,
    same_as_file: Option<bool>,
) -> Result<Review> {
    let of_sale = deliveries(&workspace.pending(), order)?.into_iter();
    let of_sale = Vec::from_iter(of_sale.map(|delivery| delivery.shipment));
    if let Some(advised) = AdvisedReturn::find(workspace, &of_sale, goods, same_as_file)? {
        return advised.review(workspace, goods, time_on(workspace, day, goods)?);
    }
    check_goods(goods, &returnable(workspace, order)?)?;
    let source = goods.first().and_then(|content| content.received_in.as_ref());
    let sent = shipment_view(&workspace.pending(), source.ok_or_else(|| missing("goods"))?)?;
    let view = if order.is_a(SubjectType::Order) {
        Some(load_order(workspace, order)?)
    } else {
        None
    };
    let number = next_number(workspace)?;
    let plan = match &view {
        Some(view) => shipment::plan_to_seller(view, &sent, number)?,
        None => plain_plan(
            number,
            [sent.consignee, sent.consignor],
            shipment::way_back(&sent.legs)?,
        ),
    };
    let mut steps = Plan::new(workspace);
    let at = time_on(workspace, day, goods)?;
    for delivery in goods.iter().filter_map(|content| content.received_in.as_ref()) {
        if add_delivery(&mut steps, delivery, &at)? {
            explain(&mut steps, "consequence.return-delivers", delivery);
        }
    }
    let delivered = delivered_orders(steps.after(), goods)?;
    let back = Return {
        plan,
        at,
        package_kind: shipment::CARTON,
        goods: goods.to_vec(),
        notes: Vec::new(),
        write_offs: Vec::new(),
    };
    shipment::book(&mut steps, back)?;
    // An order that was delivered would otherwise await the returned goods again.
    for view in &delivered {
        add_step(&mut steps, view, OrderStep::Close)?;
    }
    steps.review()
}
