//! Compares the places of status events with those of a route.

use formats::gazetteer::{self, is_same_place};
use systems::shared::goods::Place;

/// The place as the route's `stops` name it. A place off the route is kept if a code or coordinates identify it. A bare
/// name is looked up, and of several places with that name, the one with the shortest detour is taken.
pub(super) fn on_route(place: &Place, stops: &[&Place]) -> Place {
    if let Some(stop) = stops.iter().find(|stop| is_same_place(stop, place)) {
        return (*stop).clone();
    }
    if place.locode.is_some() || place.point.is_some() {
        return place.clone();
    }
    let namesakes = gazetteer::trade_places_named(&place.name).into_iter();
    let namesakes = namesakes.filter(|entry| {
        place
            .country
            .as_deref()
            .is_none_or(|country| country == entry.country())
    });
    let detours = namesakes.filter_map(|entry| {
        let found = entry.to_place();
        Some((
            distance(stops.first()?, &found)? + distance(stops.last()?, &found)?,
            found,
        ))
    });
    let nearest = detours.min_by_key(|(detour, _)| *detour);
    nearest.map_or_else(|| place.clone(), |(_, found)| found)
}

fn distance(a: &Place, b: &Place) -> Option<i64> {
    Some(gazetteer::flat_distance(a.point?, b.point?))
}
