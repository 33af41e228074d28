//! Reads where our open shipments are and which stops lie ahead of them.

pub mod calls;
mod types;

use crate::containers::types::CargoStatus;
use crate::freight::facts::Freight;
use base::convert::saturating_u32;
use base::error::Result;
use formats::gazetteer;
use formats::gazetteer::types::PlaceList;
use ledger::Subject;
use node::RowQuery;
use std::collections::{BTreeMap, BTreeSet};
use systems::SubjectType;
use systems::logistics::view::MovementKind;
use systems::logistics::view::ShipmentView;
use systems::shared::goods::Place;
use systems::view::{Row, Stage};
use types::{MappedShipment, MappedStop, ShipmentMap};
use workspace::open_ledger::Workspace;
use workspace::query::shipments::board;
use workspace::query::view_types::View;

/// Shipments on the map at once; each one's records are read.
const PAGE_SIZE: u32 = 5_000;

/// Places with coordinates, each stored once.
#[derive(Default)]
struct PlaceIndex {
    places: Vec<Place>,
    by_point: BTreeMap<(i64, i64), u32>,
}

impl PlaceIndex {
    /// Adds the place if it is new. None if its coordinates are not known.
    fn index_of(&mut self, place: &Place) -> Option<u32> {
        let places = vec![place.clone()];
        let point = gazetteer::calls::locate(&PlaceList { places }).pop()?.point?;
        let index = self.by_point.entry((point.lat_e6, point.lon_e6)).or_insert_with(|| {
            self.places.push(Place {
                point: Some(point),
                ..place.clone()
            });
            saturating_u32(self.places.len() as u64 - 1)
        });
        Some(*index)
    }
}

/// Finds a shipment's position on the map, and the planned stops after the last one that it has reached.
fn place_shipment(row: Row, view: &ShipmentView, freight: Freight, index: &mut PlaceIndex) -> MappedShipment {
    let moves = view
        .movements
        .iter()
        .filter(|moved| moved.event != MovementKind::Packed);
    let moves: Vec<_> = moves
        .filter_map(|moved| Some((index.index_of(&moved.place)?, moved)))
        .collect();
    let mut reported = freight.progress.place.as_ref().and_then(|place| index.index_of(place));
    // Cargo in transit is reported at the place that it has left. If that is the place of the last signed movement, the
    // report adds nothing and would hide the departure.
    let last_signed = moves.last().map(|(place, _)| *place);
    if freight.progress.status == CargoStatus::InTransit && reported == last_signed {
        reported = None;
    }
    let eta = freight
        .facts
        .lines
        .first()
        .and_then(|line| Some(line.eta.as_ref()?.time.to_string()));
    let stops: Vec<Option<u32>> = view.legs.iter().map(|leg| index.index_of(&leg.to)).collect();
    let reached: Vec<u32> = moves.iter().map(|(place, _)| *place).chain(reported).collect();
    let is_reached = |stop: &Option<u32>| stop.is_some_and(|stop| reached.contains(&stop));
    let next = stops.iter().rposition(is_reached).map_or(0, |last| last + 1);
    let ahead = view.legs.iter().zip(&stops).enumerate().skip(next);
    // A stop without coordinates is left out. The last one shows the ETA, else the planned or the agreed date.
    let ahead = ahead.filter_map(|(n, (leg, stop))| {
        let planned = leg.arrives.map(|time| time.to_string());
        Some(MappedStop {
            place: (*stop)?,
            mode: leg.mode,
            arrives: if n + 1 == stops.len() {
                eta.clone().or(planned).or_else(|| view.due.clone())
            } else {
                planned
            },
        })
    });
    // It is between two places only if no status has shown it elsewhere since its signed departure.
    let departed = match moves.last() {
        Some((_, last)) if reported.is_none() && last.event == MovementKind::Departed => Some(last.at.time),
        _ => None,
    };
    let is_under_way = row.has_status(Stage::UnderWay);
    MappedShipment {
        at: reached
            .last()
            .copied()
            .or_else(|| index.index_of(&view.legs.first()?.from)),
        ahead: ahead.collect(),
        departed: departed.filter(|_| is_under_way).map(|time| time.to_string()),
        lines: Some(freight.facts.lines),
        row,
    }
}

/// The late or held shipments among all pages of a query.
fn late_or_held(workspace: &Workspace, query: &RowQuery) -> Result<Vec<Subject>> {
    let mut subjects = BTreeSet::new();
    for chip in ["late", "held"] {
        let all = RowQuery {
            chip: chip.to_owned(),
            offset: 0,
            limit: u32::MAX,
            ..query.clone()
        };
        subjects.extend(board(workspace, all)?.rows.into_iter().map(|row| row.subject));
    }
    Ok(Vec::from_iter(subjects))
}

/// A page of our shipments that are neither delivered nor cancelled and contain the words of `text`.
pub(crate) fn read(workspace: &Workspace, text: &str, offset: u32, is_late_only: bool) -> Result<ShipmentMap> {
    let query = RowQuery {
        type_filter: vec![SubjectType::Shipment],
        text: text.to_owned(),
        reader: Some(workspace.party()),
        open: true,
        // A delivered shipment counts as open business while it has a discrepancy.
        chip: "open".to_owned(),
        sort: "at".to_owned(),
        descending: true,
        offset,
        limit: PAGE_SIZE,
        now: workspace.clock.now().to_string(),
        ..RowQuery::default()
    };
    let late = RowQuery {
        among: Some(late_or_held(workspace, &query)?),
        ..query.clone()
    };
    // The reply has both totals, so the list that is not shown is still counted.
    let (shown, counted) = if is_late_only { (late, query) } else { (query, late) };
    let page = board(workspace, shown)?;
    let others = board(workspace, RowQuery { limit: 1, ..counted })?.total;
    let (open, late) = if is_late_only {
        (others, page.total)
    } else {
        (page.total, others)
    };
    let pending = workspace.pending();
    let mut index = PlaceIndex::default();
    let mut shipments = Vec::new();
    for mut row in page.rows {
        if let Some(View::Shipment(view)) = pending.view(&row.subject)? {
            let freight = Freight::of_row(&pending, &mut row)?.unwrap_or_default();
            shipments.push(place_shipment(row, &view, freight, &mut index));
        }
    }
    Ok(ShipmentMap {
        places: index.places,
        shipments,
        total: page.total,
        open,
        late,
    })
}
