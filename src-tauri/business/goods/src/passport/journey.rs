//! Publishes the routes of the shipments that the owner of a lot chooses for its passport.
//!
//! A route is copied from the shipment's public evidence. That evidence itself stays out of the passport, because it
//! names the shipment and everything else in it.

use super::page::public_evidence;
use super::types::PassportShipment;
use crate::publications::{self, Publication};
use crate::supply_chain::goods::our_goods;
use crate::supply_chain::links;
use crate::trace;
use base::error::{ErrorCode, Result};
use ledger::{Subject, ids};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use systems::logistics::state::Stage;
use systems::projection::{AttestedEvent, AttestedFacts, AttestedShipment};
use systems::shared::annotation::Annotation;
use systems::shared::places::localised_name;
use systems::{HasSubjectType, KindId, Payload, State, SubjectType};
use workspace::open_ledger::Workspace;
use workspace::query::searches;
use workspace::reads::if_on_this_device;
use workspace::records::details::{self, Change, Details, Merge};
use workspace::records::shape::Shape;
use workspace::signing::review::sign_changes;
use workspace::signing::types::SignResult;

/// Maximum routes of a lot.
const MAX_ROUTES: usize = 5;
/// Maximum stops of a route; the last one is always kept.
const MAX_STOPS: usize = 30;

#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Journey {
    routes: Vec<Vec<Stop>>,
}

impl Publication for Journey {
    const TOPIC: &'static str = "passport-journey";
    // The routes follow from `Chosen`, and `refresh` derives them again, so the later version can win.
    const MERGE: Merge = Merge::Latest;
}

#[derive(Debug, PartialEq, Serialize, Deserialize)]
struct Stop {
    /// `departed`, `arrived`, `delivered`, or `planned` for an end of the route that has no event.
    what: String,
    locode: String,
    /// The local day, `YYYY-MM-DD`.
    day: Option<String>,
}

/// The shipments that the owner has chosen. They stay sealed, and only their routes are published.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Chosen {
    shipments: BTreeSet<Subject>,
}

impl Details for Chosen {
    const NAME: &'static str = "passport_shipments";
    const KIND: fn(Annotation) -> Payload = Payload::SupplyChainAnnotated;
    // The set merges as a whole, so two colleagues who choose differently are in conflict.
    const MERGE: Merge = Merge::Fields(&Shape::FLAT);
}

fn chosen(workspace: &Workspace, lot: &Subject) -> Result<BTreeSet<Subject>> {
    Ok(details::read::<Chosen>(workspace, lot)?.unwrap_or_default().shipments)
}

/// Whether a record of a chosen shipment was voided or corrected after a block.
pub(super) fn is_corrected_since(workspace: &Workspace, goods: &Subject, height: u64) -> Result<bool> {
    for shipment in if_on_this_device(chosen(workspace, goods))?.unwrap_or_default() {
        let records = searches::of_kinds(
            workspace,
            &shipment,
            &[KindId::LogisticsVoided, KindId::ShipmentCorrected],
        )?;
        if records.iter().any(|stored| stored.height > height) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Whether a chosen shipment has changed after a block.
pub(super) fn has_moved_since(workspace: &Workspace, goods: &Subject, height: u64) -> Result<bool> {
    for shipment in if_on_this_device(chosen(workspace, goods))?.unwrap_or_default() {
        if workspace
            .node
            .entry(&shipment)?
            .is_some_and(|entry| entry.changed > height)
        {
            return Ok(true);
        }
    }
    Ok(false)
}

/// The places of the journeys in a statement.
pub(super) fn locodes(facts: &AttestedFacts) -> Vec<String> {
    let all = facts.goods.iter().flat_map(|goods| &goods.publications);
    let routes = all.filter_map(publications::attested::<Journey>);
    let stops = routes.flat_map(|(_, journey)| journey.routes).flatten();
    stops.map(|stop| stop.locode).collect()
}

/// The shipments of a lot that can be shown. A chosen one is listed even if it was cancelled or no longer holds the
/// lot, so that the user can deselect it.
pub(super) fn choices(workspace: &Workspace, goods: &Subject) -> Result<Vec<PassportShipment>> {
    if !goods.is_a(SubjectType::Lot) {
        return Ok(Vec::new());
    }
    let shown = chosen(workspace, goods)?;
    let mut found = Vec::new();
    for subject in trace::shipments_containing(workspace, goods)?.union(&shown) {
        if let Some(State::Shipment(state)) = workspace.confirmed_state(subject)?.as_deref()
            && (state.stage != Stage::Cancelled || shown.contains(subject))
        {
            found.push(PassportShipment {
                subject: subject.clone(),
                number: ids::decode(links::local_part(subject)),
                from: localised_name(&state.origin),
                to: localised_name(&state.destination),
                is_shown: shown.contains(subject),
            });
        }
    }
    Ok(found)
}

/// The stop that an event makes, if it is a departure, an arrival or a delivery at a place with a UN/LOCODE.
fn stop(event: &AttestedEvent) -> Option<Stop> {
    let what = event.kind.strip_prefix("logistics.")?;
    let offset: chrono::FixedOffset = event.at.zone.parse().ok()?;
    let time = chrono::DateTime::from_timestamp_millis(event.at.time.millis())?;
    matches!(what, "departed" | "arrived" | "delivered").then_some(Stop {
        what: what.to_owned(),
        locode: event.place.as_ref()?.locode.clone()?,
        day: Some(time.with_timezone(&offset).date_naive().to_string()),
    })
}

/// A stop for the origin or destination, unless an event has already been reported there.
fn planned_stop(locode: Option<&str>, stops: &[Stop]) -> Option<Stop> {
    let locode = locode?;
    if stops.iter().any(|stop| stop.locode == locode) {
        return None;
    }
    Some(Stop {
        what: "planned".to_owned(),
        locode: locode.to_owned(),
        day: None,
    })
}

fn route(shipment: &AttestedShipment) -> Vec<Stop> {
    let mut stops: Vec<Stop> = shipment.events.iter().filter_map(stop).collect();
    if let Some(origin) = planned_stop(shipment.origin.locode.as_deref(), &stops) {
        stops.insert(0, origin);
    }
    // A delivered shipment has ended where it was delivered, whatever was planned.
    if shipment.stage != Stage::Delivered {
        stops.extend(planned_stop(shipment.destination.locode.as_deref(), &stops));
    }
    while stops.len() > MAX_STOPS {
        stops.remove(MAX_STOPS - 1);
    }
    stops
}

/// The publication of these shipments' routes, unless it is the current one.
fn journey_change(workspace: &Workspace, lot: &Subject, shipments: &BTreeSet<Subject>) -> Result<Option<Change>> {
    let mut routes = Vec::new();
    // The lot may have been unpacked since the shipment was chosen.
    for subject in shipments.intersection(&trace::shipments_containing(workspace, lot)?) {
        let (_, facts) = public_evidence(workspace, subject)?;
        let mut attested = facts.shipments.iter();
        let shipment = attested.find(|shipment| shipment.subject == *subject && shipment.stage != Stage::Cancelled);
        routes.extend(shipment.map(route).filter(|stops| !stops.is_empty()));
    }
    let journey = (!routes.is_empty()).then_some(Journey { routes });
    let current = publications::read::<Journey>(workspace, lot)?.remove("");
    Ok((journey != current).then(|| publications::change(lot, "", journey.as_ref())))
}

/// Signs which shipments the passport of a lot shows, and their routes.
pub(crate) fn choose(workspace: &Workspace, lot: &str, shipments: &[String]) -> Result<SignResult> {
    let lot = our_goods(workspace, lot)?;
    if shipments.len() > MAX_ROUTES {
        return Err(ErrorCode::PassportRoutes.at("shipments").with("expected", MAX_ROUTES));
    }
    let known = choices(workspace, &lot)?;
    let find = |text: &String| {
        let found = known.iter().find(|one| one.subject.as_str() == text);
        found
            .map(|one| one.subject.clone())
            .ok_or_else(|| ErrorCode::UnknownSubject.at("shipments").with("value", text))
    };
    let shipments: BTreeSet<Subject> = shipments.iter().map(find).collect::<Result<_>>()?;
    let mut changes = Vec::from_iter(journey_change(workspace, &lot, &shipments)?);
    changes.push(details::change(workspace, &lot, &Chosen { shipments })?);
    sign_changes(workspace, changes)
}

/// Publishes the routes again if the chosen shipments have moved on.
pub(super) fn refresh(workspace: &Workspace, goods: &Subject) -> Result<()> {
    let shipments = chosen(workspace, goods)?;
    if !shipments.is_empty()
        && let Some(change) = journey_change(workspace, goods, &shipments)?
    {
        sign_changes(workspace, vec![change])?;
    }
    Ok(())
}
