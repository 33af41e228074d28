//! Finds what the shipments of a bulk action have in common, to prefill it.

use super::distinct_shipments;
use super::rolled_etas::rolled_apart;
use super::route::{MAX_STOPS, place_key};
use super::shipment::Shipment;
use super::trains::shipments_of;
use super::types::{BulkDraft, TrainRun};
use base::error::Result;
use formats::gazetteer::is_same_place;
use ledger::Subject;
use std::collections::{BTreeMap, BTreeSet};
use systems::logistics::view::Stage;
use systems::shared::goods::Place;
use workspace::open_ledger::Workspace;

fn most_common<'a>(places: impl Iterator<Item = &'a Place>) -> Option<Place> {
    let mut counts: BTreeMap<&str, (usize, &Place)> = BTreeMap::new();
    for place in places {
        counts.entry(place_key(place)).or_insert((0, place)).0 += 1;
    }
    let most = counts.into_values().max_by_key(|(count, _)| *count);
    most.map(|(_, place)| place.clone())
}

/// The values with which the dialog for these shipments starts.
pub(crate) fn draft(
    workspace: &Workspace,
    shipments: Option<Vec<Subject>>,
    train: Option<&TrainRun>,
) -> Result<BulkDraft> {
    let mut shipments = shipments.unwrap_or_default();
    if let Some(train) = train {
        shipments.extend(shipments_of(workspace, train)?);
    }
    let found = Shipment::load_all(&workspace.pending(), &distinct_shipments(&shipments)?)?;
    let mut open = Vec::from_iter(found.into_values());
    open.retain(|shipment| shipment.require_open().is_ok());
    let mut stops: Vec<Place> = Vec::new();
    for stop in open.iter().flat_map(Shipment::stops_ahead) {
        if stops.len() + 1 < MAX_STOPS && !stops.iter().any(|known| is_same_place(known, stop)) {
            stops.push(stop.clone());
        }
    }
    let travelling = open.iter().filter(|shipment| !shipment.is_at_destination());
    let is_under_way = |shipment: &&Shipment| shipment.view.stage == Stage::UnderWay;
    // A shipment that the ledger has under way can still depart from a later stop at which it was reported.
    let waiting = travelling
        .filter(|shipment| !is_under_way(shipment) || !is_same_place(shipment.present_place(), shipment.place()));
    let conveyance = open.first().and_then(Shipment::conveyance);
    let is_shared = open.iter().all(|shipment| shipment.conveyance() == conveyance);
    // The vessels of containers that have missed their own, which an action can address separately.
    let rolled_onto = BTreeSet::from_iter(
        open.iter()
            .flat_map(rolled_apart)
            .filter_map(|cargo| cargo.conveyance.clone()),
    );
    Ok(BulkDraft {
        shipments,
        departs_from: most_common(waiting.map(Shipment::present_place)),
        destination: most_common(open.iter().map(|shipment| &shipment.destination)),
        conveyance: conveyance.filter(|_| is_shared).cloned(),
        rolled_onto: Some(Vec::from_iter(rolled_onto)).filter(|vessels| !vessels.is_empty()),
        stops,
    })
}
