//! Books a goods issue, which takes sold goods out of stock without a packing list. It is an ordinary shipment that is
//! planned, packed and sent in one go, so stock, returns, recalls and corrections follow it.

use super::types::GoodsIssue;
use crate::dispatches::issued::{Issues, link};
use crate::dispatches::unpacked::Sale;
use crate::orders::query::load_order;
use crate::packing::loose::{self, Loose};
use crate::shipments::goods_issue::{IssueLine, IssuedFor, is_issue_number, next_shipment};
use crate::shipments::orders_of;
use crate::shipments::steps::{delivery, now, plain_plan, route};
use base::error::{ErrorCode, Result};
use goods::supply_chain::recalls::blocking::{admitting, recalled_at};
use ledger::{Subject, Time};
use systems::logistics::records::{Departed, Leg, Packed, ShipmentPlanned, count_packages};
use systems::shared::goods::{EventTime, PartyRef};
use systems::{HasSubjectType, Payload, SubjectType};
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::days::{end_of, parse_day, start_of, today};
use workspace::query::names::{self, number_of};
use workspace::records::compose::PrivateValues;
use workspace::records::details::{self, Change};
use workspace::signing::plan::Plan;
use workspace::signing::types::SigningEffect;

/// The order or invoice whose goods issue a shipment is, if it is one.
pub fn sale_of(workspace: &Workspace, shipment: &Subject) -> Result<Option<Subject>> {
    if !is_issue_number(&number_of(shipment)) {
        return Ok(None);
    }
    let invoice = details::read::<IssuedFor>(workspace, shipment)?.map(|issued| issued.0);
    Ok(invoice.or(orders_of(workspace, shipment)?.pop()))
}

/// When goods left on a day, and by when their lots were made.
fn times_on(workspace: &Workspace, day: &str) -> Result<(EventTime, Time)> {
    let day = parse_day(day, "day")?;
    let now = now(workspace)?;
    if day > today(workspace) {
        return Err(ErrorCode::GoodsIssueDay.at("day"));
    }
    let made_by = end_of(day)?.min(now.time);
    let left_at = if day == today(workspace) { now } else { start_of(day)? };
    Ok((left_at, made_by))
}

pub(super) fn propose_lots(workspace: &Workspace, lines: &[IssueLine], day: &str) -> Result<Vec<IssueLine>> {
    let (at, made_by) = times_on(workspace, day)?;
    let goods = Loose {
        lines,
        origin: None,
        shortfall: None,
        at,
        made_by,
        taken: Vec::new(),
    };
    loose::lots(workspace, goods)
}

/// The departure and, for a customer without a key, the delivery. A member reports the arrival itself.
fn journey(workspace: &Workspace, customer: &PartyRef, leg: &Leg, packed: &Packed) -> Result<Vec<Payload>> {
    let mut movements = vec![Payload::Departed(Departed {
        shipment: packed.shipment.clone(),
        place: leg.from.clone(),
        at: packed.at.clone(),
        mode: leg.mode,
        conveyance: None,
        seals: Vec::new(),
        reported: None,
    })];
    if matches!(names::resolve(workspace, customer)?, PartyRef::Partner(_)) {
        let packages = count_packages(&packed.packages);
        movements.extend(delivery(&packed.shipment, leg, &packed.at, packages));
    }
    Ok(movements)
}

/// Lifts the block on recalled goods, if the packing takes any.
fn admitting_recalled(workspace: &Workspace, packed: &Packed, changes: Vec<Change>) -> Result<Vec<Change>> {
    let contents = packed.packages.iter().flat_map(|package| &package.contents);
    if recalled_at(workspace, contents.map(|content| &content.subject), packed.at.time)?.is_empty() {
        return Ok(changes);
    }
    admitting(workspace, &packed.shipment, changes)
}

/// Adds the records of a goods issue, and returns the warnings about its lots.
pub(super) fn book(
    steps: &mut Plan,
    sale: &Sale,
    lines: &[IssueLine],
    day: &str,
    answer: &GoodsIssue,
) -> Result<Vec<SigningEffect>> {
    let workspace = steps.after();
    let (at, made_by) = times_on(workspace, day)?;
    let order = Some(&sale.subject).filter(|subject| subject.is_a(SubjectType::Order));
    let view = order.map(|order| load_order(workspace, order)).transpose()?;
    let sides = [PartyRef::Party(workspace.party()), sale.holder.clone()];
    let leg = route(
        workspace,
        sides.each_ref(),
        view.and_then(|view| view.delivery).as_ref(),
    )?;
    let shipment = next_shipment(workspace, &sale.subject)?;
    let plan = ShipmentPlanned {
        orders: order.map(|order| vec![order.clone()]),
        ..plain_plan(number_of(&shipment), sides, leg.clone())
    };
    steps.add(vec![(Payload::ShipmentPlanned(plan), PrivateValues::new())])?;
    if order.is_none() {
        let booked = lines.iter().map(|line| (line.product.clone(), line.quantity.clone()));
        let issue = Issues([(shipment.clone(), booked.collect())].into());
        steps.add(link(steps.after(), &sale.subject, issue)?)?;
    }
    // What other packings of this plan take is not available to this one.
    let earlier = steps.added.iter().filter_map(|step| match &step.payload {
        Payload::Packed(packed) => Some(packed.packages.clone()),
        _ => None,
    });
    let goods = Loose {
        lines,
        origin: answer.origin.clone(),
        shortfall: answer.shortfall.clone(),
        at,
        made_by,
        taken: earlier.flatten().collect(),
    };
    let packing = loose::pack(steps.after(), &shipment, &leg.from, goods)?;
    let movements = journey(steps.after(), &sale.holder, &leg, &packing.packed)?;
    let mut changes = packing.changes;
    changes.extend(movements.into_iter().map(|movement| (movement, PrivateValues::new())));
    for change in admitting_recalled(steps.after(), &packing.packed, changes)? {
        steps.add(vec![change])?;
    }
    let booked = effect_message("consequence.goods-issue", []).with_value("number", number_of(&shipment));
    steps.explain(booked.with_value("date", day));
    for lot in packing.made {
        let made = effect_message("consequence.goods-issue-made", []).with_value("lot", lot.number);
        steps.explain(made.with_value("article", number_of(&lot.product)));
    }
    Ok(packing.warnings)
}
