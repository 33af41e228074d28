//! Brings a purchase's shipment to where its goods receipt needs it, and takes those steps back.

use super::entry::Entry;
use super::purchase::Purchase;
use crate::consumers::country_place;
use crate::dispatches::goods_issue::plain_plan;
use base::error::{ErrorCode, Result};
use formats::gazetteer::is_same_place;
use formats::incoterms::{is_by_sea, names_origin};
use goods::supply_chain::receiving::suppliers::own_subject;
use ledger::{Subject, Time};
use systems::logistics::records::{Arrived, Cargo, Delivered, Leg, ShipmentPlanned, ShipmentReceived};
use systems::logistics::state::ShipmentState;
use systems::marketplace::records::Delivery;
use systems::shared::goods::{EventTime, Mode, PartyRef, Place};
use systems::view::Stage;
use systems::{KindId, Payload, State, SubjectType};
use workspace::hooks::effects::effect_message;
use workspace::keys;
use workspace::open_ledger::Workspace;
use workspace::query::names::{self, number_of};
use workspace::query::shipments::shipment_view;
use workspace::records::compose::PrivateValues;
use workspace::signing::plan::Plan;
use workspace::signing::versions;

pub(crate) fn shipment_state(workspace: &Workspace, shipment: &Subject) -> Result<ShipmentState> {
    match workspace.pending().state(shipment)?.as_deref() {
        Some(State::Shipment(state)) => Ok(ShipmentState::clone(state)),
        _ => Err(ErrorCode::UnknownSubject.at("shipment").with("value", shipment)),
    }
}

/// A warehouse's key may be limited to shipments, and an accountant's to orders.
pub fn may_sign(workspace: &Workspace, kind: KindId) -> Result<bool> {
    let identity = workspace.identity();
    if let Some(key) = workspace.public_key(&identity.key)
        && let Some(state) = keys::party_state(workspace, &identity.party)?
        && let Ok(kind) = kind.text().parse()
    {
        let height = workspace.height().saturating_add(1);
        return Ok(state.may_sign(&identity.party, &key, &kind, height, workspace.clock.now()));
    }
    Ok(false)
}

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

/// Adds a sentence about a shipment to the review.
pub(crate) fn explain(plan: &mut Plan, code: &str, shipment: &Subject) {
    plan.explain(effect_message(code, []).with_value("number", number_of(shipment)));
}

fn add(plan: &mut Plan, steps: Vec<Payload>) -> Result<()> {
    let changes = steps.into_iter().map(|step| (step, PrivateValues::new()));
    plan.add(changes.collect()).map(drop)
}

fn country_of(workspace: &Workspace, firm: &PartyRef) -> Result<Option<String>> {
    Ok(names::row(workspace, &names::subject_of(firm))?.country)
}

/// An order's `delivery` names one end of the way. Of any other only the country is stated, since addresses are sealed.
pub(crate) fn route(
    workspace: &Workspace,
    [seller, buyer]: [&PartyRef; 2],
    delivery: Option<&Delivery>,
) -> Result<Leg> {
    let end_at = |firm: &PartyRef, is_start: bool| -> Result<Place> {
        let is_named = delivery.is_some_and(|delivery| names_origin(delivery.incoterm) == is_start);
        let country = country_of(workspace, firm)?.filter(|_| !is_named);
        let place = country.as_deref().map(country_place);
        let place = place.or_else(|| Some(delivery?.place.clone()));
        place.ok_or_else(|| ErrorCode::SalesMissing.at("delivery"))
    };
    let is_by_sea = delivery.is_some_and(|delivery| is_by_sea(delivery.incoterm));
    Ok(Leg {
        from: end_at(seller, true)?,
        to: end_at(buyer, false)?,
        mode: if is_by_sea { Mode::Vessel } else { Mode::Truck },
        departs: None,
        arrives: None,
    })
}

fn cargo(order: &Subject, packages: u32) -> Cargo {
    Cargo {
        description: number_of(order),
        packages,
        gross_grams: None,
    }
}

/// Two computers that receive a delivery while apart choose the same number, so only one of them books it.
fn next_shipment(workspace: &Workspace, purchase: &Purchase) -> Result<Subject> {
    let mut position = purchase.shipments.len();
    loop {
        position += 1;
        let number = format!("IN-{:.50}-{position}", purchase.view.number);
        let shipment = own_subject(workspace, SubjectType::Shipment, &number)?;
        if workspace.pending().state(&shipment)?.is_none() {
            return Ok(shipment);
        }
    }
}

/// Plans the shipment of a delivery that nobody has entered.
pub(super) fn add_shipment(plan: &mut Plan, purchase: &Purchase, packages: u32) -> Result<Subject> {
    let shipment = next_shipment(plan.after(), purchase)?;
    let sides = [purchase.view.seller.clone(), purchase.view.buyer.clone()];
    let leg = route(plan.after(), sides.each_ref(), purchase.view.delivery.as_ref())?;
    let planned = ShipmentPlanned {
        orders: Some(vec![purchase.subject.clone()]),
        cargo: Some(cargo(&purchase.subject, packages)),
        ..plain_plan(number_of(&shipment), sides, leg)
    };
    add(plan, vec![Payload::ShipmentPlanned(planned)])?;
    Ok(shipment)
}

/// Only a shipment with packages can be delivered, and only after its arrival.
pub(crate) fn delivery_steps(
    workspace: &Workspace,
    shipment: &Subject,
    at: &EventTime,
    cargo: Option<Cargo>,
) -> Result<Vec<Payload>> {
    let view = shipment_view(&workspace.pending(), shipment)?;
    let leg = view.legs.last().ok_or(ErrorCode::BadRecord)?;
    let mut packages = shipment_state(workspace, shipment)?.packages;
    let mut steps = Vec::new();
    if let Some(cargo) = cargo.filter(|_| view.stage == Stage::Planned)
        && let Payload::ShipmentAmended(mut amendment) =
            versions::next_amendment(&versions::load(workspace, shipment)?)?
    {
        packages = cargo.packages;
        amendment.details.cargo = Some(cargo);
        steps.push(Payload::ShipmentAmended(amendment));
    }
    let last_stop = view.movements.last().map(|movement| &movement.place);
    let rests_at = last_stop.filter(|place| view.stage == Stage::AtPlace && is_same_place(place, &leg.to));
    if rests_at.is_none() {
        steps.push(Payload::Arrived(Arrived {
            shipment: shipment.clone(),
            place: leg.to.clone(),
            at: at.clone(),
            mode: leg.mode,
            reported: (view.stage != Stage::UnderWay).then_some(true),
        }));
    }
    steps.push(Payload::Delivered(Delivered {
        shipment: shipment.clone(),
        place: rests_at.unwrap_or(&leg.to).clone(),
        at: at.clone(),
        packages,
    }));
    Ok(steps)
}

/// Delivers a shipment to us whose movements we record, and notes that in the entry.
pub(super) fn deliver(plan: &mut Plan, shipment: &Subject, entry: &mut Entry, packages: Option<u32>) -> Result<()> {
    let workspace = plan.after();
    let state = shipment_state(workspace, shipment)?;
    let us = PartyRef::Party(workspace.party());
    let has_custody = state.holder == us || (state.holder_has_no_key() && shipment.owner() == Some(workspace.party()));
    let is_awaited = state.consignee == us && !matches!(state.stage, Stage::Delivered | Stage::Cancelled);
    let Some(at) = entry.at.as_ref().filter(|_| has_custody && is_awaited) else {
        return Ok(());
    };
    let behind = (workspace.systems.questions.containers_behind)(&workspace.pending(), shipment)?;
    if !behind.is_empty() {
        plan.explain(effect_message("consequence.purchase-containers", []).with_value("containers", behind.join(", ")));
        return Ok(());
    }
    let cargo = packages.map(|packages| cargo(&entry.order, packages));
    match delivery_steps(plan.after(), shipment, at, cargo).and_then(|steps| add(plan, steps)) {
        Ok(()) => entry.delivered = Some(at.time),
        Err(error) if error.is_storage_failure() => return Err(error),
        // This key may not sign for shipments, or the receipt precedes their last event.
        Err(_) => explain(plan, "consequence.purchase-open", shipment),
    }
    Ok(())
}

/// The sentence that says why we cannot open the stock of an undelivered shipment, if we cannot.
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
