//! Resolves typed places and changes the stops of a route.

use super::types::StopChange;
use formats::gazetteer::{is_same_place, trade_places_named};
use systems::logistics::records::Leg;
use systems::shared::goods::{Place, Point};
use systems::shared::places::trade_place;

/// A route has at most 12 legs.
pub(super) const MAX_STOPS: usize = 12;

/// Gives a place that was typed but not picked its code, if only one trade place has that name.
pub fn resolve(place: &Place) -> Place {
    match trade_places_named(&place.name).as_slice() {
        [only] if place.locode.is_none() && place.gln.is_none() && place.point.is_none() => Place {
            name: place.name.clone(),
            ..only.to_place()
        },
        _ => place.clone(),
    }
}

/// The code of a place's town, or else its name.
pub(super) fn place_key(place: &Place) -> &str {
    match &place.locode {
        Some(code) => trade_place(code).map_or(code.as_str(), |town| town.code),
        None => &place.name,
    }
}

/// The angle between two points, which is enough to compare detours.
fn distance(a: Point, b: Point) -> f64 {
    let radians = |micro: i64| (micro as f64 / 1e6).to_radians();
    let from = radians(a.lat_e6);
    let to = radians(b.lat_e6);
    let across = radians(a.lon_e6 - b.lon_e6);
    let cosine = from.sin() * to.sin() + from.cos() * to.cos() * across.cos();
    cosine.clamp(-1.0, 1.0).acos()
}

/// Divides the leg on which `stop` is the shortest detour; without coordinates, the last.
fn add_stop(legs: &mut Vec<Leg>, stop: Place) {
    let detour = |(index, leg): (usize, &Leg)| {
        let from = leg.from.point?;
        let via = stop.point?;
        let to = leg.to.point?;
        Some((index, distance(from, via) + distance(via, to) - distance(from, to)))
    };
    let shortest = legs
        .iter()
        .enumerate()
        .filter_map(detour)
        .min_by(|a, b| a.1.total_cmp(&b.1));
    let index = shortest.map_or(legs.len().saturating_sub(1), |(index, _)| index);
    let Some(leg) = legs.get_mut(index) else { return };
    let rest = Leg {
        from: stop.clone(),
        departs: None,
        ..leg.clone()
    };
    leg.to = stop;
    leg.arrives = None;
    legs.insert(index + 1, rest);
}

/// Joins the leg at `index` with the next one, whose mode is given up.
fn remove_stop(legs: &mut Vec<Leg>, index: usize) {
    let next = legs.remove(index + 1);
    legs[index].to = next.to;
    legs[index].arrives = next.arrives;
}

/// Changes the stops of the legs that lie ahead. A route without any stops gets the new ones, since sheets often give
/// only origin and destination.
pub fn change_stops(route: &mut Vec<Leg>, legs_done: usize, changes: &[StopChange]) {
    let is_direct = route.len() == 1;
    let mut legs = route.split_off(legs_done.min(route.len()));
    for change in changes {
        // The leg that ends at the stop to be replaced.
        let index = change.instead_of.as_ref().map(resolve).and_then(|old| {
            let mut stops = legs.iter().skip(1);
            stops.position(|leg| is_same_place(&leg.from, &old))
        });
        let is_new = |stop: &Place| {
            let has_stop = |leg: &Leg| is_same_place(&leg.from, stop) || is_same_place(&leg.to, stop);
            !route.iter().chain(&legs).any(has_stop)
        };
        match (index, change.via.as_ref().map(resolve)) {
            (Some(index), Some(stop)) if is_same_place(&legs[index].to, &stop) => {}
            (Some(index), Some(stop)) if is_new(&stop) => {
                legs[index].to = stop.clone();
                legs[index].arrives = None;
                legs[index + 1].from = stop;
                legs[index + 1].departs = None;
            }
            // No new stop is given, or the route already has it.
            (Some(index), _) => remove_stop(&mut legs, index),
            (None, Some(stop)) if is_new(&stop) && (is_direct || change.instead_of.is_none()) => {
                add_stop(&mut legs, stop);
            }
            (None, _) => {}
        }
    }
    route.extend(legs);
}
