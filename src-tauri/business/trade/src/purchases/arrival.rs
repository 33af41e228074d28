//! Plans the shipment records that a goods receipt needs (plan, arrival, delivery), and takes them back.
//!
//! An order counts goods by shipment, so a delivery that nobody has entered first gets a shipment of our own.

use super::entry::Entry;
use super::purchase::Purchase;
use crate::orders::overland::is_overland;
use crate::shipments::stated_packages::{StatedOnePackage, has_unknown_cargo, receipt_cargo};
use crate::shipments::stated_route::{RECEIPT_PREFIX, StatedMode, looks_like_placeholder, mode_by_terms};
use crate::shipments::steps::{country_of, delivery_steps, explain, plain_plan, route, shipment_state};
use base::error::{ErrorCode, Result};
use formats::gazetteer::known_country;
use formats::incoterms::names_origin;
use goods::supply_chain::foreign_keys::own_subject;
use ledger::{Subject, Time};
use systems::logistics::records::{Arrived, Delivered, ShipmentPlanned, ShipmentReceived};
use systems::logistics::state::ShipmentState;
use systems::shared::goods::{Mode, PartyRef};
use systems::view::Stage;
use systems::{KindId, Payload, State, SubjectType};
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::names::number_of;
use workspace::query::shipments::shipment_view;
use workspace::records::compose::PrivateValues;
use workspace::records::details;
use workspace::signing::plan::Plan;
use workspace::signing::sign::may_sign;

/// Whether the rules let us count a shipment on its order.
pub(super) fn is_countable(workspace: &Workspace, order: &Subject, shipment: &Subject) -> Result<bool> {
    let pending = workspace.pending();
    let sent = pending.state(shipment)?;
    let facts = sent.as_ref().and_then(|state| state.shipment());
    Ok(match pending.state(order)?.as_deref() {
        Some(State::Order(order)) => order.countable_shipment(shipment, facts, &workspace.party()).is_some(),
        _ => false,
    })
}

fn add(plan: &mut Plan, steps: Vec<Payload>) -> Result<()> {
    let changes = steps.into_iter().map(|step| (step, PrivateValues::new()));
    plan.add(changes.collect()).map(drop)
}

/// Numbers a receipt's shipment after its order. Two computers that enter the same delivery while apart choose the same
/// number, so only one of them books it.
fn next_shipment(workspace: &Workspace, purchase: &Purchase) -> Result<Subject> {
    let mut position = purchase.shipments.len();
    loop {
        position += 1;
        let number = format!("{RECEIPT_PREFIX}{:.50}-{position}", purchase.view.number);
        let shipment = own_subject(workspace, SubjectType::Shipment, &number)?;
        if workspace.pending().state(&shipment)?.is_none() {
            return Ok(shipment);
        }
    }
}

/// Whether a receipt that makes a shipment must say how the goods came. Customs ask that of goods from overseas; for
/// others the mode may stay unknown.
pub(super) fn needs_mode(workspace: &Workspace, purchase: &Purchase) -> Result<bool> {
    let delivery = purchase.view.delivery.as_ref();
    let country_at = |firm: &PartyRef, is_start: bool| -> Result<Option<String>> {
        let named = delivery.filter(|delivery| names_origin(delivery.incoterm) == is_start);
        let named = named.and_then(|delivery| known_country(&delivery.place));
        Ok(named
            .or(country_of(workspace, firm)?)
            .filter(|country| !country.is_empty()))
    };
    let ends = country_at(&purchase.view.seller, true)?.zip(country_at(&purchase.view.buyer, false)?);
    let is_overseas = ends.is_some_and(|(from, to)| !is_overland(Some(&from), Some(&to)));
    Ok(is_overseas && delivery.and_then(mode_by_terms).is_none())
}

/// Plans the shipment of a delivery that nobody has entered.
pub(super) fn add_shipment(plan: &mut Plan, purchase: &Purchase, packages: u32, mode: Option<Mode>) -> Result<Subject> {
    if mode.is_none() && needs_mode(plan.after(), purchase)? {
        return Err(ErrorCode::PurchaseMode.at("mode"));
    }
    let shipment = next_shipment(plan.after(), purchase)?;
    let sides = [purchase.view.seller.clone(), purchase.view.buyer.clone()];
    let mut leg = route(plan.after(), sides.each_ref(), purchase.view.delivery.as_ref())?;
    leg.mode = mode.unwrap_or(leg.mode);
    let stated = mode.filter(|_| looks_like_placeholder(&leg)).map(StatedMode);
    let planned = ShipmentPlanned {
        orders: Some(vec![purchase.subject.clone()]),
        cargo: Some(receipt_cargo(&purchase.subject, packages)),
        ..plain_plan(number_of(&shipment), sides, leg)
    };
    add(plan, vec![Payload::ShipmentPlanned(planned)])?;
    if let Some(stated) = stated {
        let change = details::change(plan.after(), &shipment, &stated)?;
        plan.add(vec![change])?;
    }
    Ok(shipment)
}

/// Records the delivery of a shipment that is addressed to us and whose movements we record, and notes its time in the
/// entry. A shipment with containers that are still behind stays undelivered.
pub(super) fn deliver(plan: &mut Plan, shipment: &Subject, entry: &mut Entry, packages: Option<u32>) -> Result<()> {
    let workspace = plan.after();
    let state = shipment_state(workspace, shipment)?;
    let us = PartyRef::Party(workspace.party());
    // The holder of the goods records their movements. For a holder that cannot sign, the shipment's owner does.
    let has_custody = state.holder == us || (state.holder_has_no_key() && shipment.owner() == Some(workspace.party()));
    let is_awaited = state.consignee == us && !matches!(state.stage, Stage::Delivered | Stage::Cancelled);
    if !has_custody || !is_awaited {
        return Ok(());
    }
    let Some(at) = &entry.at else { return Ok(()) };
    let behind = (workspace.systems.questions.containers_behind)(&workspace.pending(), shipment)?;
    if !behind.is_empty() {
        plan.explain(effect_message("consequence.purchase-containers", []).with_value("containers", behind.join(", ")));
        return Ok(());
    }
    let cargo = packages.map(|packages| receipt_cargo(&entry.order, packages));
    match delivery_steps(plan.after(), shipment, at, cargo).and_then(|steps| add(plan, steps)) {
        Ok(()) => entry.delivered = Some(at.time),
        Err(error) if error.is_storage_failure() => return Err(error),
        // This key may not sign for shipments, or the receipt precedes their last event.
        Err(_) => explain(plan, "consequence.purchase-open", shipment),
    }
    Ok(())
}

/// Notes that a shipment really was one package, if its cargo would otherwise pass for a placeholder.
pub(super) fn confirm_one_package(plan: &mut Plan, shipment: &Subject) -> Result<()> {
    let view = shipment_view(&plan.after().pending(), shipment)?;
    if has_unknown_cargo(plan.after(), &view)? {
        let change = details::change(plan.after(), shipment, &StatedOnePackage(true))?;
        plan.add(vec![change])?;
    }
    Ok(())
}

/// Why the goods of an undelivered shipment cannot be used yet, as the code of a message; `None` if they can.
pub(super) fn obstacle(workspace: &Workspace, shipment: &Subject, state: &ShipmentState) -> Option<&'static str> {
    if state.consignee != PartyRef::Party(workspace.party()) {
        Some("consequence.purchase-awaits-delivery")
    } else if state.has_left_sender(shipment) {
        None
    } else {
        Some("consequence.purchase-not-departed")
    }
}

/// Makes packed goods usable before their delivery is reported, or says why they are not.
pub(super) fn open_stock(plan: &mut Plan, shipment: &Subject) -> Result<()> {
    let state = shipment_state(plan.after(), shipment)?;
    if state.is_with_consignee() {
        return Ok(());
    }
    let lacks_mandate = !may_sign(plan.after(), KindId::ShipmentReceived)?;
    let refusal = lacks_mandate.then_some("consequence.purchase-no-mandate");
    if let Some(code) = obstacle(plan.after(), shipment, &state).or(refusal) {
        explain(plan, code, shipment);
        return Ok(());
    }
    let shipment = shipment.clone();
    add(plan, vec![Payload::ShipmentReceived(ShipmentReceived { shipment })])
}

/// Takes back some of our records of a shipment, the newest first.
pub(super) fn take_back(plan: &mut Plan, shipment: &Subject, is_meant: impl Fn(&Payload) -> bool) -> Result<()> {
    for decoded in plan.after().pending().history(shipment)?.iter().rev() {
        let record = &decoded.stored.record;
        if *record.party() == plan.after().party() && is_meant(&decoded.payload) {
            plan.take_back(&record.id())?;
        }
    }
    Ok(())
}

/// Whether a record is the arrival or the delivery at this time.
pub(super) fn is_arrival_at(payload: &Payload, time: Option<Time>) -> bool {
    match payload {
        Payload::Arrived(Arrived { at, .. }) | Payload::Delivered(Delivered { at, .. }) => Some(at.time) == time,
        _ => false,
    }
}
