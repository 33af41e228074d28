//! Plans and delivers the shipments that only book stock: those of goods receipts, goods issues and returns. Stock
//! moves only with a shipment, so these get a minimal one: a single leg, and just the records that the rules require.

use super::stated_route::{PLACEHOLDER_MODE, is_unknown, mode_by_terms};
use base::error::{ErrorCode, Result};
use formats::gazetteer::is_same_place;
use formats::incoterms::names_origin;
use ledger::Subject;
use systems::logistics::records::{Arrived, Cargo, Delivered, Leg, ShipmentPlanned};
use systems::logistics::state::ShipmentState;
use systems::marketplace::records::Delivery;
use systems::shared::goods::{EventTime, PartyRef, Place};
use systems::shared::places::country_name;
use systems::view::Stage;
use systems::{Payload, State};
use workspace::hooks::effects::effect_message;
use workspace::open_ledger::Workspace;
use workspace::query::days::{start_of, today};
use workspace::query::names::{self, number_of};
use workspace::query::shipments::shipment_view;
use workspace::signing::plan::Plan;
use workspace::signing::versions;

/// A place that names only a country, for an address that must stay sealed, such as a consumer's.
pub fn country_place(country: &str) -> Place {
    // Our own country is unknown until the firm has stated it.
    if country.is_empty() {
        return formats::places::unlisted_place("—", None);
    }
    Place {
        name: country_name(country)
            .and_then(|name| name.en)
            .unwrap_or_else(|| country.to_owned()),
        country: Some(country.to_owned()),
        locode: None,
        gln: None,
        point: None,
    }
}

/// The plan of a shipment of which only the two sides and the way are known.
pub fn plain_plan(number: String, [consignor, consignee]: [PartyRef; 2], leg: Leg) -> ShipmentPlanned {
    ShipmentPlanned {
        number,
        consignor,
        consignee,
        legs: vec![leg],
        container: None,
        tracking: None,
        due: None,
        orders: None,
        more_containers: None,
        bill_of_lading: None,
        reference: None,
        carrier: None,
        conveyance: None,
        eta: None,
        cargo: None,
        forwarder: None,
    }
}

pub(crate) fn shipment_state(workspace: &Workspace, shipment: &Subject) -> Result<ShipmentState> {
    match workspace.pending().state(shipment)?.as_deref() {
        Some(State::Shipment(state)) => Ok(ShipmentState::clone(state)),
        _ => Err(ErrorCode::UnknownSubject.at("shipment").with("value", shipment)),
    }
}

/// Adds a sentence about a shipment to the review.
pub(crate) fn explain(plan: &mut Plan, code: &str, shipment: &Subject) {
    plan.explain(effect_message(code, []).with_value("number", number_of(shipment)));
}

pub(crate) fn country_of(workspace: &Workspace, firm: &PartyRef) -> Result<Option<String>> {
    Ok(names::row(workspace, &names::subject_of(firm))?.country)
}

/// The one leg from seller to buyer. The Incoterm's place is one end. The other end is only the firm's country, since
/// addresses are sealed. Its mode is a placeholder, unless the terms imply one.
pub(crate) fn route(
    workspace: &Workspace,
    [seller, buyer]: [&PartyRef; 2],
    delivery: Option<&Delivery>,
) -> Result<Leg> {
    let end_at = |firm: &PartyRef, is_start: bool| -> Result<Place> {
        // An Incoterm such as FOB names the start; one such as DAP names the end.
        let is_named = delivery
            .is_some_and(|delivery| names_origin(delivery.incoterm) == is_start && !is_unknown(&delivery.place));
        let country = country_of(workspace, firm)?.filter(|_| !is_named);
        let place = country.as_deref().map(country_place);
        let place = place.or_else(|| Some(delivery?.place.clone()));
        place.ok_or_else(|| ErrorCode::SalesMissing.at("delivery"))
    };
    Ok(Leg {
        from: end_at(seller, true)?,
        to: end_at(buyer, false)?,
        mode: delivery.and_then(mode_by_terms).unwrap_or(PLACEHOLDER_MODE),
        departs: None,
        arrives: None,
    })
}

/// The records that deliver a shipment. The rules require packages and an arrival first, so an unpacked shipment gets
/// `cargo` as its description, and one that is not at its destination gets an arrival.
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
            // Without a departure before it, the rules accept an arrival only as `reported`.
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

pub(crate) fn now(workspace: &Workspace) -> Result<EventTime> {
    Ok(EventTime {
        time: workspace.clock.now(),
        zone: start_of(today(workspace))?.zone,
    })
}

/// The arrival and delivery of a shipment at the end of a leg.
pub fn delivery(shipment: &Subject, leg: &Leg, at: &EventTime, packages: u32) -> [Payload; 2] {
    let arrived = Arrived {
        shipment: shipment.clone(),
        place: leg.to.clone(),
        at: at.clone(),
        mode: leg.mode,
        reported: Some(true),
    };
    let delivered = Delivered {
        shipment: shipment.clone(),
        place: leg.to.clone(),
        at: at.clone(),
        packages,
    };
    [Payload::Arrived(arrived), Payload::Delivered(delivered)]
}
