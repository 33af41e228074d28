//! Handles the `places` and `locate` calls, which search the gazetteer.

use super::search::search;
use super::types::{PlaceList, PlaceLocation, PlaceMatch, PlaceQuery};
use super::{entry_of, possible_zones};
use base::convert::check_limit;
use base::error::Result;
use chrono::Utc;
use chrono_tz::Tz;
use systems::shared::goods::Place;

pub fn search_places(query: &PlaceQuery) -> Result<Vec<PlaceMatch>> {
    let limit = check_limit(query.limit, 100)? as usize;
    let found = search(&query.text).into_iter().take(limit).map(|entry| PlaceMatch {
        place: entry.to_place(),
        official_name: entry.official_name.to_owned(),
        region: entry.region_name().map(str::to_owned),
    });
    Ok(found.collect())
}

fn unambiguous_zone(place: &Place) -> Option<String> {
    let zones = possible_zones(place);
    let now = Utc::now();
    let clock = |zone: &Tz| now.with_timezone(zone).naive_local();
    let first = zones.first()?;
    let agree = zones.iter().all(|zone| clock(zone) == clock(first));
    agree.then(|| first.name().to_owned())
}

pub fn locate(list: &PlaceList) -> Vec<PlaceLocation> {
    let locate = |place: &Place| PlaceLocation {
        point: place.point.or_else(|| entry_of(place)?.point),
        zone: unambiguous_zone(place),
    };
    list.places.iter().map(locate).collect()
}
