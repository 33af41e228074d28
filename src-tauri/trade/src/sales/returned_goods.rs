//! Books what a customer without a key has sent back. It comes by an ordinary shipment, so the goods keep their lots,
//! and stock and recalls see them return.

use super::change::{add_step, has_set_3};
use super::order::{load_order, missing};
use super::types::{OrderStep, ReturnableLot};
use crate::billing::query::book::OrderBook;
use crate::billing::query::return_shipments::kept_goods;
use crate::packing::next_number;
use crate::packing::query::catalogue::Catalogue;
use crate::packing::query::shipped_of;
use base::convert::parse_subject;
use base::error::{ErrorCode, Result, UserError};
use ledger::Subject;
use std::collections::BTreeMap;
use systems::Payload;
use systems::logistics::records::{Arrived, Content, Delivered, Leg, Package, Packed, ShipmentPlanned, count_packages};
use systems::marketplace::view::ReturnStatus;
use systems::shared::goods::{EventTime, PartyRef, Quantity};
use systems::shared::stock::received;
use systems::view::{OrderView, ShipmentView, Stage};
use workspace::open_ledger::Workspace;
use workspace::query::days::{start_of, today};
use workspace::query::names::{self, number_of};
use workspace::query::pending::PendingView;
use workspace::query::shipments::shipment_view;
use workspace::reads::Lookups;
use workspace::records::compose::PrivateValues;
use workspace::signing::correction::Correction;
use workspace::signing::types::Review;

/// Contents of one package on the ledger.
const LOTS_PER_PACKAGE: usize = 30;

/// The lots of an order's products that have left for a customer without a key and have not come back.
pub(super) fn returnable(workspace: &Workspace, order: &Subject) -> Result<Vec<ReturnableLot>> {
    let (view, us) = (load_order(workspace, order)?, workspace.party());
    if view.seller != PartyRef::Party(us) {
        return Err(ErrorCode::BillingNotSeller.with("value", &view.number));
    }
    let (pending, mut catalogue, mut found) = (PendingView::new(workspace), Catalogue::default(), Vec::new());
    let (back, shipped) = (OrderBook::read(&pending, order)?.back, shipped_of(workspace, &view)?);
    for tracked in &view.shipments {
        let shipment = parse_subject(&tracked.subject)?;
        let sent = shipment_view(&pending, &shipment)?;
        if matches!(sent.consignee, PartyRef::Party(_)) || matches!(sent.stage, Stage::Planned | Stage::Packed) {
            continue;
        }
        let kept = kept_goods(&shipped, back.as_ref(), &shipment);
        catalogue.add_packages(&pending, &sent.packages)?;
        let contents = sent.packages.iter().flat_map(|package| &package.contents);
        let lots = contents.filter(|content| content.subject.type_name() == "lot");
        for (lot, unit) in BTreeMap::from_iter(lots.map(|content| (&content.subject, content.quantity.unit))) {
            let product = catalogue.product_of(lot);
            let held = Lookups::run(|lookups| {
                received(&us, &shipment, lot, &|subject: &Subject| {
                    lookups.value(pending.signed_state(subject))
                })
            })?;
            let (left, _) = held.ok_or(ErrorCode::DetailsNotHere)?;
            // The rest of the lot may belong to another order in the shipment.
            let left = left.min(kept.get(product.as_str()).copied().unwrap_or_default());
            if left > 0 {
                found.push(ReturnableLot {
                    product: product.to_string(),
                    number: number_of(lot),
                    is_delivered: sent.stage == Stage::Delivered,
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
        let (Some(known), Some(shipment)) = (known, &content.received_in) else {
            return Err(ErrorCode::UnknownSubject.at(&field).with("value", &content.subject));
        };
        if !known.is_delivered {
            return Err(ErrorCode::SalesReturnUndelivered
                .at(&field)
                .with("value", number_of(shipment)));
        }
        if content.quantity.millionths() > known.goods.quantity.millionths() {
            let error = ErrorCode::SalesReturnTooMuch.at(&field).with("value", &known.number);
            return Err(error.with("expected", &known.goods.quantity));
        }
    }
    Ok(())
}

/// The plan of the way back. It names the order only for a requested return, which it can then settle.
fn plan(workspace: &Workspace, order: &OrderView, sent: &ShipmentView, home: Leg) -> Result<ShipmentPlanned> {
    let is_requested = order
        .returns
        .iter()
        .any(|request| matches!(request.standing, ReturnStatus::Asked | ReturnStatus::Agreed));
    Ok(ShipmentPlanned {
        number: next_number(workspace)?,
        consignor: sent.consignee.clone(),
        consignee: order.seller.clone(),
        legs: vec![home],
        container: None,
        tracking: None,
        due: None,
        orders: is_requested.then_some(vec![parse_subject(&order.subject)?]),
        more_containers: None,
        bill_of_lading: None,
        reference: Some(order.number.clone()),
        carrier: None,
        conveyance: None,
        eta: None,
        cargo: None,
    })
}

/// The return shipment from its plan to its delivery.
fn journey(workspace: &Workspace, order: &OrderView, sent: &ShipmentView, goods: &[Content]) -> Result<[Payload; 4]> {
    let (first, last) = sent.legs.first().zip(sent.legs.last()).ok_or(ErrorCode::BadRecord)?;
    let home = Leg {
        from: last.to.clone(),
        to: first.from.clone(),
        mode: last.mode,
        departs: None,
        arrives: None,
    };
    let plan = plan(workspace, order, sent, home.clone())?;
    let shipment = Subject::owned("shipment", &workspace.party(), &plan.number).map_err(UserError::bad_reply)?;
    let at = EventTime {
        time: workspace.clock.now(),
        zone: start_of(today(workspace))?.zone,
    };
    let packages = goods
        .chunks(LOTS_PER_PACKAGE)
        .zip(1_u32..)
        .map(|(contents, mark)| Package {
            mark: mark.to_string(),
            kind: "CT".to_owned(),
            contents: contents.to_vec(),
            gross_grams: None,
            count: None,
        });
    let packed = Packed {
        shipment: shipment.clone(),
        packages: packages.collect(),
        place: home.from,
        at: at.clone(),
        reserved: None,
    };
    let arrived = Arrived {
        shipment: shipment.clone(),
        place: home.to.clone(),
        at: at.clone(),
        mode: home.mode,
        reported: Some(true),
    };
    let delivered = Delivered {
        shipment,
        place: home.to,
        at,
        packages: count_packages(&packed.packages),
    };
    Ok([
        Payload::ShipmentPlanned(plan),
        Payload::Packed(packed),
        Payload::Arrived(arrived),
        Payload::Delivered(delivered),
    ])
}

pub(super) fn review(workspace: &Workspace, order: &Subject, goods: &[Content]) -> Result<Review> {
    check_goods(goods, &returnable(workspace, order)?)?;
    let source = goods.first().and_then(|content| content.received_in.as_ref());
    let sent = shipment_view(&PendingView::new(workspace), source.ok_or_else(|| missing("goods"))?)?;
    let (view, status) = (load_order(workspace, order)?, names::row(workspace, order)?.status);
    let payloads = journey(workspace, &view, &sent, goods)?;
    let mut steps = Correction::begin(None)?;
    for payload in payloads {
        steps.add(workspace, vec![(payload, PrivateValues::new())])?;
    }
    // That status rests on what its shipments hold, so the order would otherwise await the returned goods again.
    if status == "delivered" && has_set_3(workspace) {
        add_step(workspace, &mut steps, &view, OrderStep::Close)?;
    }
    steps.review(workspace)
}
